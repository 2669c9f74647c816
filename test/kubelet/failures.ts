import type { ContainerStatus, Pod } from '../../engine/pods/podStatus.ts';
import { recordingOf } from './recordings.ts';

// The steps of simulated pods that fail: the statuses that a real kubelet wrote, without the pauses between them. kwok gets them as
// stages, and its stand-in reads them here.

type Status = NonNullable<Pod['status']>;

/** The values of the annotation `test-fail` (docs/development/testing.md, "Pods that fail"). */
const FAILURES = [
  'crash',
  'crash-later',
  'exit',
  'image-pull',
  'unready',
  'oom',
  'init-crash',
  'evicted',
] as const;

const POLICIES = ['Always', 'OnFailure', 'Never'] as const;
/** Without `test-delay`. A ReplicaSet replaces each evicted pod at once. */
const DELAYS_MS: Readonly<Record<string, number>> = { 'crash-later': 1_000, evicted: 5_000 };

/** In a step, these stand for the time, and for the name and the image of each container. */
export const [NOW, NAME, IMAGE] = ['<now>', '<name>', '<image>'];

export interface Step {
  fail: string;
  restartPolicy: string;
  /** The marks of the statuses that it follows, or, for the first step, of those that it does not follow. */
  marks: string[];
  /** Only the first step waits for `test-delay`, or else this long. */
  first?: { delayMs: number; needsReady: boolean };
  status: Status;
}

/** What tells the steps of one failure apart. */
export function markOf({ phase, initContainerStatuses = [], containerStatuses = [] }: Status): string {
  const container: Partial<ContainerStatus> =
    initContainerStatuses.find(({ ready }) => ready !== true) ?? containerStatuses[0] ?? {};
  const { state = {}, ready = false, restartCount = 0 } = container;
  const reason = state.waiting?.reason ?? state.terminated?.reason ?? '';
  return `${phase ?? ''} ${reason} ${ready} ${restartCount > 0}`;
}

/** The same in the language of kwok. */
export const MARK_QUERY = `.status as $s
| ([$s.initContainerStatuses[]? | select(.ready != true)] + ($s.containerStatuses // []))[0]
| "\\($s.phase // "") \\(.state.waiting.reason // .state.terminated.reason // "") \\(.ready // false) \\((.restartCount // 0) > 0)"`;

export function failureSteps(): Step[] {
  return FAILURES.flatMap(stepsOf);
}

function stepsOf(fail: string): Step[] {
  const [own, crash] = [statusesOf(fail), statusesOf('crash')];
  return POLICIES.flatMap((restartPolicy) => {
    // A ReplicaSet would replace failed pods endlessly.
    const all = fail === 'exit' && restartPolicy === 'Always' ? crash : own;
    // The API server does not let a container start again that must not be restarted.
    const statuses = restartPolicy === 'Never' && fail !== 'exit' ? all.slice(-1) : all;
    const marks = statuses.map(markOf);
    const first = { delayMs: DELAYS_MS[fail] ?? 0, needsReady: fail === 'crash-later' };
    return statuses.map((status, index): Step => {
      const before = marks[index - 1];
      return {
        fail,
        restartPolicy,
        status,
        ...(before === undefined ? { marks, first } : { marks: [before] }),
      };
    });
  });
}

/** The last status with each mark. A pod whose container starts, or is ready for the first time, has not failed yet. */
function statusesOf(fail: string): Status[] {
  const recorded = recordingOf(fail).statuses.map(({ status }) => status);
  const marks = recorded.map(markOf);
  return recorded
    .filter((_, index) => marks.lastIndexOf(marks[index] ?? '') === index)
    .filter((status) => !/^Pending (ContainerCreating|PodInitializing)| true false$/.test(markOf(status)))
    .map(general);
}

function general(status: Status): Status {
  const text = JSON.stringify(status)
    .replaceAll(/\d{4}-\d\d-\d\dT[\d:]+Z/g, NOW)
    .replaceAll(/example\.com\/box:\w+/g, IMAGE)
    .replaceAll(/ pod=[^"]+/g, '')
    .replaceAll(/(?<="name":"|container=)\w+/g, NAME);
  return JSON.parse(text) as Status;
}
