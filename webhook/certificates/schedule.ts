import { type Material, servesFor, validityOf } from './material.ts';

/** Certificates are backdated by this time, because clocks differ between machines (ms). */
export const BACKDATE_MS = 300_000;
/** Lifetime of an authority, as a multiple of the lifetime of a serving certificate. */
export const AUTHORITY_LIFETIMES = 3;
/** Renew a serving certificate after this fraction of its lifetime. */
const RENEWED_AFTER = 2 / 3;
/**
 * How long a new authority must be trusted before it issues certificates, so that every API server knows it;
 * as a fraction of the lifetime of a serving certificate.
 */
const OVERLAP = 1 / 4;
/** Maximum time between checks whether the API server trusts the next authority (ms). */
const RECHECK_MS = 60_000;

/**
 * `create`: create everything; `issue`: issue a serving certificate; `announce`: create the next authority;
 * `promote`: replace the authority with the next one.
 */
export type CertificateStep = 'create' | 'issue' | 'announce' | 'promote';

export interface Due {
  step: CertificateStep;
  /** Milliseconds since the epoch. */
  atMs: number;
}

export interface Circumstances {
  /** DNS names and IP addresses of the serving certificate. */
  names: readonly string[];
  /** Lifetime of a serving certificate. */
  lifetimeMs: number;
  /** Whether the API server trusts the next authority. */
  isAnnounced: boolean;
}

/**
 * Returns the next step of the certificate rotation and when it is due. A new authority is first added to the
 * CA bundles and issues certificates only after an overlap; the previous authority stays in the bundles until
 * the next rotation.
 * @param material undefined if there are no valid certificates
 */
export function nextStep(material: Material | undefined, at: Circumstances, nowMs: number): Due {
  if (material === undefined) return { step: 'create', atMs: nowMs };
  const authority = authorityDue(material, at, nowMs);
  const serving = { step: 'issue' as const, atMs: renewalOf(material, at) };
  if (authority.atMs <= nowMs) return authority;
  return serving.atMs < authority.atMs ? serving : authority;
}

function authorityDue({ authority, next }: Material, at: Circumstances, nowMs: number): Due {
  const { isAnnounced } = at;
  const lifetimeMs = Math.min(at.lifetimeMs, lifetimeOf(authority.cert) / AUTHORITY_LIFETIMES);
  if (next === undefined) return { step: 'announce', atMs: createdAt(authority.cert) + lifetimeMs };
  // There is no need to wait for the overlap if the current authority has expired.
  const dueMs = Math.min(createdAt(next.cert) + lifetimeMs * OVERLAP, validityOf(authority.cert).toMs);
  const againMs = nowMs + Math.min(RECHECK_MS, lifetimeMs * OVERLAP);
  return { step: 'promote', atMs: isAnnounced ? dueMs : Math.max(dueMs, againMs) };
}

/** A certificate with missing names or from another authority is renewed immediately, and a missing path created. */
function renewalOf(material: Material, { names, lifetimeMs }: Circumstances): number {
  if (material.secretPath === '' || !servesFor(material, names)) return 0;
  return (
    createdAt(material.serving.cert) + Math.min(lifetimeMs, lifetimeOf(material.serving.cert)) * RENEWED_AFTER
  );
}

/** It is shorter than the configured one if that was raised since. */
function lifetimeOf(pem: string): number {
  return validityOf(pem).toMs - createdAt(pem);
}

function createdAt(pem: string): number {
  return validityOf(pem).fromMs + BACKDATE_MS;
}
