// From format 1 to 2.
import type { Attempt, ReleaseStatus } from '../../api/release.ts';
import { defined } from '../objects/value.ts';
import { conditionIn, type Step, type StoredStatus } from './step.ts';

export const FROM_1: Step = { release: withAttempt };

type Wave = NonNullable<ReleaseStatus['waves']>[number];

/** Format 1 listed the waves that are partly applied, too, and counted their applied objects. */
interface FirstWave extends Omit<Wave, 'applied' | 'completedAt'> {
  applied: number | boolean;
  completedAt?: string;
}

/** The reasons of Applied with which format 1 stopped after it had begun to apply the render. */
const UNDER_WAY: ReadonlySet<string> = new Set([
  'WaitingForWaveHealth',
  'WaitingForStage',
  'WaveFailed',
  'RolloutFailed',
  'Retrying',
  'ApplyFailed',
]);

/** Format 1 had no `attempt`. */
function withAttempt({ status }: StoredStatus): ReleaseStatus {
  const waves: readonly FirstWave[] = status.waves ?? [];
  if (status.sync?.active === undefined && waves.every(({ applied }) => typeof applied !== 'number'))
    return status;
  const { active: _, ...sync } = status.sync ?? {};
  const attempt = attemptOf(status, waves);
  const whole = waves.flatMap(({ completedAt, ...wave }) =>
    completedAt === undefined ? [] : [{ ...wave, applied: true, completedAt }],
  );
  return { ...status, ...defined({ waves: status.waves && whole, sync: status.sync && sync, attempt }) };
}

/** Keeps the clocks of the waves, and the request that has authorized them. */
function attemptOf(status: ReleaseStatus, waves: readonly FirstWave[]): Attempt | undefined {
  const { lastAttempted, rollout, sync: { active } = {} } = status;
  const renderRef = active?.renderRef ?? lastAttempted?.renderRef;
  if (lastAttempted === undefined || renderRef === undefined || rollout?.state === 'RolledBack')
    return undefined;
  const request = active === undefined ? {} : { request: { id: active.id, force: active.force } };
  const begun = { renderRef, kind: 'Sync', ...request } as const;
  const [first] = waves;
  if (first === undefined || !UNDER_WAY.has(conditionIn(status, 'Applied')?.reason ?? ''))
    return active && { ...begun, startedAt: lastAttempted.at, dryRunPassed: false };
  const underWay = waves
    .filter(({ completedAt }) => completedAt === undefined)
    .map((wave) => {
      const { state: _, applied, ...rest } = wave;
      return { ...rest, applied: Number(applied) };
    });
  return { ...begun, startedAt: first.startedAt, dryRunPassed: true, waves: underWay };
}
