import { MAX_NAMED_BY_SET } from '../../api/limits.ts';
import type { ApplicationRow } from '../../api/set.ts';
import { defined } from '../objects/value.ts';
import { installedFirst } from './arrivals.ts';
import type { SetDecision } from './decide.ts';
import { courseOf } from './plan.ts';
import { type Change, isSameContent } from './record.ts';
import { nameOf, outcomeOf } from './situation.ts';

const ORDER: readonly ApplicationRow['state'][] = ['Failed', 'Stopped', 'RollingOut', 'Waiting', 'Proven'];

/** `status.applications`: the record for people. Those that need attention come first. */
export function rowsOf(decision: SetDecision): ApplicationRow[] {
  const { record, scene } = decision;
  if (record === undefined) return [];
  const changing = new Set(record.changes.map(({ name }) => name));
  const proven = [...scene.applications]
    .filter(([name]) => !changing.has(name))
    .map(([name]): ApplicationRow => ({ name, state: 'Proven', ...countsOf(decision, name) }));
  return [...record.changes.map((change) => rowOf(decision, change)), ...proven]
    .sort((a, b) => ORDER.indexOf(a.state) - ORDER.indexOf(b.state) || (a.name < b.name ? -1 : 1))
    .slice(0, MAX_NAMED_BY_SET);
}

function countsOf(
  { scene: { applications, live } }: SetDecision,
  name: string,
): Pick<ApplicationRow, 'releases' | 'updated'> {
  const generated = applications.get(name) ?? [];
  return {
    releases: generated.length,
    updated: generated.filter((one) => isSameContent(one, live.get(nameOf(one)))).length,
  };
}

function rowOf(decision: SetDecision, change: Change): ApplicationRow {
  const { scene, record, waiting } = decision;
  const { name, kind, state, wanted, why, release, goesBack } = change;
  const gone = wanted.filter(([one]) => !scene.live.has(one)).length;
  const row = {
    name,
    ...(kind === 'Deletion' ? { releases: wanted.length, updated: gone } : countsOf(decision, name)),
  };
  if (state !== 'Open') {
    const { currentVersion } = scene.fleet?.status ?? {};
    const earlier = scene.revisions.get(currentVersion ?? '')?.releases;
    const canGoBack = kind === 'Content' && goesBack !== true && wanted.some(([one]) => earlier?.has(one));
    return defined({
      ...row,
      state,
      message: why,
      release,
      lastGood: canGoBack ? currentVersion : undefined,
      isHeld: true,
    });
  }
  if (kind === 'Install') {
    const failed = installedFirst(scene, change)
      .map(nameOf)
      .find((one) => [scene.live.get(one)].some((live) => live && outcomeOf(live) === 'failed'));
    const message = 'its other Releases are created when it is ready in its first wave';
    return defined({
      ...row,
      state: failed === undefined ? 'RollingOut' : 'Failed',
      message,
      release: failed,
    });
  }
  const { version } = record?.plans[0] ?? {};
  if (version !== undefined && change.plan === version && courseOf(scene, version) === 'Running')
    return { ...row, state: 'RollingOut' };
  return {
    ...row,
    state: 'Waiting',
    message: waiting?.get(name)?.slice(0, 1024) ?? 'the Fleet is paused, or busy with another rollout',
  };
}
