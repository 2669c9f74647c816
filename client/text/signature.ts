/** Says "signed by" only if that is true of the whole version. @returns undefined without a signer */
export function signatureText({
  signer,
  unverified = [],
}: {
  signer?: string;
  unverified?: readonly string[];
}): string | undefined {
  if (signer === undefined) return undefined;
  return unverified.length === 0
    ? `signed by ${signer}`
    : `not verified: ${unverified.join(', ')}. Only the source has a signature, of ${signer}`;
}
