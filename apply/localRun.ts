import type { GlobalHealthRuleSet } from '../api/healthRules.ts';
import type { Release } from '../api/release.ts';
import type { KnownResults } from '../engine/render/known.ts';
import type { Discovery } from '../kube/discovery/discovery.ts';
import type { Transport } from '../kube/transport/transport.ts';

/** What the plugin gives the controller that it starts for `--local` (docs/development/design.md, "Local runs"). */
export interface LocalRun {
  /** With the login of the user. */
  transport: Transport;
  discovery: Discovery;
  /** `namespace/name` of the only Releases that are reconciled. The plugin has written them. */
  releases: readonly string[];
  /** Whether they are deleted instead of applied. */
  deletes: boolean;
  /** Set if the user may only watch this namespace. */
  onlyNamespace: string | undefined;
  /** Where most objects are. It is watched by itself, so that the rest of the cluster is only listed if that has objects too. */
  mainNamespace: string | undefined;
  ruleSets: GlobalHealthRuleSet[];
  known: KnownResults;
  /** Called before each write. @throws LeadershipOver if the command does not hold its Leases */
  check: () => void;
  /** Awaited before a rollback replaces the pods of a failed version, with `namespace/name` of the Release. */
  beforeRollback: (release: string) => Promise<void>;
  /** Called with a Release after a whole reconcile. Only this shows that its status is not from an earlier command. */
  onReconciled: (release: Release) => void;
}

/** Runs the controller until the signal aborts. */
export type RunLocally = (run: LocalRun, signal: AbortSignal) => Promise<void>;
