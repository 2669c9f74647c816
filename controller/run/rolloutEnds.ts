// The rollouts that end with a change of the status, and their events.
import type { ReleaseStatus } from '../../api/release.ts';
import { strandedVersion } from '../../api/version.ts';
import type { EventInput } from '../../kube/events.ts';

const EVENTS = {
  Succeeded: { type: 'Normal', reason: 'RolloutSucceeded' },
  Failed: { type: 'Warning', reason: 'RolloutFailed' },
  RolledBack: { type: 'Warning', reason: 'RolledBack' },
} as const;

interface RolloutEnd {
  state: keyof typeof EVENTS;
  renderRef: string;
  startedAt: string | undefined;
  event: Omit<EventInput, 'regarding'>;
}

/** The rollouts that have ended, or now end in another way than before. */
export function rolloutEnds(before: ReleaseStatus | undefined, after: ReleaseStatus): RolloutEnd[] {
  // A rollout moves between the status and `status.stranded`.
  const stranded = strandedVersion(after);
  const isAside = stranded !== undefined && stranded.renderRef === after.rollout?.renderRef;
  return [stranded, isAside ? undefined : after.rollout].flatMap((rollout): RolloutEnd[] => {
    if (rollout === undefined || rollout.state === 'Progressing' || rollout.state === 'RollingBack')
      return [];
    const { state, renderRef, startedAt, message = '' } = rollout;
    const earlier = [strandedVersion(before), before?.rollout].find((one) => one?.renderRef === renderRef);
    if (earlier?.state === state && earlier.startedAt === startedAt) return [];
    const event = { ...EVENTS[state], action: 'RollOut', message: `${message} (render ${renderRef})` };
    return [{ state, renderRef, startedAt, event }];
  });
}
