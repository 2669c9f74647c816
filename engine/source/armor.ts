/** The binary form of each OpenPGP key in the output of `gpg --armor`. Keyrings on disk have this form. */
export function keyBlocksIn(text: string, kind: 'PUBLIC' | 'PRIVATE'): Buffer[] {
  return text
    .split(`-----BEGIN PGP ${kind} KEY BLOCK-----`)
    .slice(1)
    .map((block) => {
      const lines = (block.split('-----END')[0] ?? '').split('\n').map((line) => line.trim());
      // Headers have a colon, and the checksum starts with `=`.
      return Buffer.from(lines.filter((line) => /^[A-Za-z\d+/]+=*$/.test(line)).join(''), 'base64');
    });
}
