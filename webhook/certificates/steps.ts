import { randomBytes } from 'node:crypto';
import { type KeyPair, type Material, namesOf } from './material.ts';
import { AUTHORITY_LIFETIMES, type Circumstances, type CertificateStep } from './schedule.ts';

/** @returns the certificates after the step */
export async function takeStep(
  step: CertificateStep,
  material: Material | undefined,
  { names, lifetimeMs }: Pick<Circumstances, 'names' | 'lifetimeMs'>,
  now: Date,
): Promise<Material> {
  const issue = async (authority: KeyPair, also: readonly string[] = []): Promise<KeyPair> =>
    (await import('./issue.ts')).issueServing(authority, [...new Set([...names, ...also])], now, lifetimeMs);
  const newAuthority = async (): Promise<KeyPair> =>
    (await import('./issue.ts')).createAuthority(now, lifetimeMs * AUTHORITY_LIFETIMES);
  if (material === undefined || step === 'create') {
    const authority = await newAuthority();
    return { authority, serving: await issue(authority), secretPath: newPath() };
  }
  const { authority, next, serving, secretPath } = material;
  if (step === 'announce') return { ...material, next: await newAuthority() };
  if (step === 'promote' && next !== undefined)
    return { authority: next, serving: await issue(next), previous: authority.cert, secretPath };
  return {
    ...material,
    secretPath: secretPath === '' ? newPath() : secretPath,
    // Keep the names of the old certificate. Otherwise replicas with different names, as during an update,
    // would replace each other's certificate forever.
    serving: step === 'issue' ? await issue(authority, namesOf(serving.cert)) : serving,
  };
}

/** Returns a new secret path. */
export function newPath(): string {
  return randomBytes(16).toString('hex');
}
