import type { GlobalHealthRuleSet } from '../api/healthRules.ts';
import type { Release } from '../api/release.ts';
import type { KnownResults } from '../engine/render/known.ts';
import type { ConnectionConfig } from '../kube/transport/connection.ts';

// What the plugin and the controller that it starts for `--local` tell each other (docs/development/design.md, "Local runs").

/** The first argument with which the bundle runs the controller instead of the plugin. */
export const CONTROLLER_ARGUMENT = '__controller';

export interface LocalConnection {
  connection: Omit<ConnectionConfig, 'credentials'>;
  /** The plugin has a credential plugin, and answers questions for its credential. */
  hasCredentials: boolean;
}

export interface LocalRun {
  /** Whether they are deleted instead of applied. */
  deletes: boolean;
  /** Set if the user may only watch this namespace. */
  onlyNamespace: string | undefined;
  /** Where most objects are. It is watched by itself, so that the rest of the cluster is only listed if that has objects too. */
  mainNamespace: string | undefined;
  ruleSets: GlobalHealthRuleSet[];
  known: KnownResults;
}

export interface Credential {
  authorization: string | undefined;
  certificate: { certPem: string; keyPem: string } | undefined;
  /** Whether there is another one, if that was the question. */
  isRenewed: boolean;
}

export type ToController =
  | { connect: LocalConnection }
  | { prepare: LocalRun }
  /** `namespace/name` of the only Releases that are reconciled. The plugin has written them. */
  | { run: string[] }
  /** The plugin holds the Leases until this time, by `sharedTimeMs`. */
  | { heldUntil: number }
  | { credential: Credential }
  | { stop: true };

export type FromController =
  /** A Release after a whole reconcile. Only this shows that its status is not from an earlier command. */
  | { reconciled: Release }
  | { wantsCredential: 'present' | 'renewed' }
  /** It writes nothing more. */
  | { stopped: true };

/** A monotonic time that is the same in all processes of a machine. */
export function sharedTimeMs(): number {
  return Number(process.hrtime.bigint() / 1_000_000n);
}
