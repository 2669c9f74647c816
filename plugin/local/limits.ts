import { formatDuration, parseDuration } from '../../api/duration.ts';
import { storeKey } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { appliedVersion } from '../../api/version.ts';
import { CliProblem } from '../../client/base/problem.ts';
import type { Session } from '../../client/session/session.ts';
import { releaseCondition } from '../../client/state/readiness.ts';
import { dependenciesOf } from '../../engine/waves/dependencies.ts';
import { policyOf } from '../../engine/objects/policy.ts';

// What follows from the fact that nothing runs between commands with `--local`.

interface Reader {
  session: Session;
  find: (place: { namespace: string; name: string }) => Promise<Release | undefined>;
}

/**
 * The local controller judges a dependency by its stored status, which is as old as the last command for it.
 * @param change `company`: the Releases of the command, which are assessed anyway; `renderRef`: the render that it would apply
 * @throws CliProblem if a new render depends on a Release that is no longer healthy
 */
export async function refuseUnhealthyDependency(
  reader: Reader,
  release: Release,
  change: { company: readonly Release[]; renderRef?: string | undefined },
): Promise<void> {
  const { attempt, rollout } = release.status ?? {};
  const applied = appliedVersion(release.status);
  // Like the controller, this holds back no render that has begun.
  const begun = [applied, attempt?.waves && attempt, attempt?.kind === 'Rollback' ? rollout : undefined];
  if (begun.some((one) => one !== undefined && one.renderRef === change.renderRef)) return;
  for (const { key, strategy, namespace, name } of dependenciesOf(release)) {
    if (strategy === 'waitForApplied' || change.company.some((one) => storeKey(one) === key)) continue;
    const other = await reader.find({ namespace, name });
    if (other?.status?.local === undefined || releaseCondition(other, 'Healthy')?.reason !== 'AllHealthy')
      continue;
    const { HealthNow } = await import('../../client/session/healthNow.ts');
    const healthy = releaseCondition((await new HealthNow(reader.session).of(other)).shown, 'Healthy');
    if (healthy?.status === 'True') continue;
    throw new CliProblem(
      `Release ${release.metadata.name} depends on ${key}, which is not healthy now, so nothing was changed`,
      {
        why: [healthy?.message ?? ''],
        hints: [`to repair it: kubectl convoy apply ${name} -n ${namespace} --local`],
      },
    );
  }
}

/** The warning if the command would end before a version that does not become healthy is taken back. */
export function earlyTimeout({ metadata, spec }: Release, timeoutMs = Infinity): string[] {
  const deadlineMs = parseDuration(spec.healthAssessment?.deadline ?? '') ?? 0;
  if (timeoutMs > deadlineMs || !policyOf({ spec }).rollsBack) return [];
  return [
    `--timeout ends the command before the deadline of Release ${metadata.name} (${formatDuration(deadlineMs)}), so a version that does not become healthy is not rolled back: set --deadline in place of --timeout`,
  ];
}
