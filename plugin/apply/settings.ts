import { formatDuration } from '../../api/duration.ts';
import type { ReleaseSpec } from '../../api/release.ts';
import type { Flags } from '../cli/flags.ts';
import { usageProblem } from '../cli/problem.ts';

type Settings = Pick<Flags, 'health' | 'deadlineMs' | 'rollback' | 'prune' | 'sopsSecret' | 'remotes'>;

const DEADLINE = '5m';

/**
 * Changes the fields that the flags name.
 * @param isNew the others get what a careful user would set
 */
export function withSettings(given: ReleaseSpec, flags: Settings, isNew: boolean): ReleaseSpec {
  const { deadlineMs, sopsSecret, remotes } = flags;
  const needsHealth = deadlineMs !== undefined || flags.rollback === true;
  if (flags.health === false && needsHealth)
    throw usageProblem('--deadline and --rollback need --health', 'remove --health=false');
  const health = flags.health ?? (isNew || needsHealth ? true : undefined);
  const rollback = health === false ? undefined : (flags.rollback ?? (isNew ? true : undefined));
  const prune = flags.prune ?? (isNew ? true : undefined);
  const spec = structuredClone(given);
  if (health === false) {
    delete spec.healthAssessment;
    delete spec.failurePolicy;
  } else if (health === true) {
    const deadline =
      deadlineMs === undefined ? (spec.healthAssessment?.deadline ?? DEADLINE) : formatDuration(deadlineMs);
    spec.healthAssessment = { ...spec.healthAssessment, deadline };
    // Without a policy, no deadline is kept.
    spec.failurePolicy ??= { rollback: 'Never' };
  }
  if (rollback === false || (rollback === true && (spec.failurePolicy?.rollback ?? 'Never') === 'Never'))
    spec.failurePolicy = { ...spec.failurePolicy, rollback: rollback ? 'OnWaveFailure' : 'Never' };
  if (prune !== undefined)
    spec.syncPolicy = {
      ...spec.syncPolicy,
      prune: { after: 'Healthy', ...spec.syncPolicy?.prune, orphaned: prune },
    };
  if (sopsSecret !== undefined)
    spec.content = {
      ...spec.content,
      decryption: { sops: { ...spec.content?.decryption?.sops, secretRef: { name: sopsSecret } } },
    };
  if (remotes.length > 0)
    spec.content = {
      ...spec.content,
      remotes: remotes.map((url) => spec.content?.remotes?.find((one) => one.url === url) ?? { url }),
    };
  return spec;
}
