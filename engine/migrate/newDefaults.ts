// The Releases for which an upgrade to format 9 changes a default. For example, one without `syncPolicy` prunes from then on.
import { isHealthOff } from '../../api/command.ts';
import type { Release } from '../../api/release.ts';
import { firstLines } from '../../api/text.ts';
import { policyOf } from '../objects/policy.ts';

const NAMED = 50;

interface NewDefault {
  changes: (release: Release) => boolean;
  what: string;
  toKeep: string;
}

const NEW_DEFAULTS: readonly NewDefault[] = [
  {
    changes: (release) => policyOf(release).prunes && !policyOf(release).prunesEarlier,
    what: 'after the upgrade, these Releases prune what leaves their source. What has left before stays',
    toKeep: 'to keep a Release from pruning, set spec.syncPolicy.prune.orphaned: false',
  },
  {
    changes: (release) => release.spec.healthAssessment === undefined && !isHealthOff(release),
    what: 'after the upgrade, the gates of these Releases wait, and their workloads without a probe must stay healthy for 10s',
    toKeep: 'to keep a Release from waiting, set spec.healthAssessment.wait: false right after the upgrade',
  },
];

export interface ChangedDefault extends Omit<NewDefault, 'changes'> {
  /** A line for each of the first Releases. */
  releases: string[];
}

export function newDefaultsFor(earlier: readonly Release[]): ChangedDefault[] {
  return NEW_DEFAULTS.map(({ changes, ...texts }) => ({
    ...texts,
    releases: firstLines(
      earlier.filter(changes),
      NAMED,
      ({ metadata }) => `${metadata.name} in ${metadata.namespace ?? ''}`,
    ),
  })).filter(({ releases }) => releases.length > 0);
}
