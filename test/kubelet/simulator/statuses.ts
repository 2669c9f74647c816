import type { Container, Pod } from './pod.ts';

// The statuses that the templates in test/controlplane/stages write, as strategic merge patches.

/** What a status depends on, apart from the pod. */
export interface Moment {
  now: string;
  /** The fields with the addresses of the pod and its node. Assigns an address if the pod has none. */
  addresses: () => object;
}

export type Status = (pod: Pod, moment: Moment) => object;

export const ready: Status = ({ spec, status }, { now, addresses }) => ({
  phase: 'Running',
  startTime: status.startTime ?? now,
  conditions: [
    condition('Initialized', now, { status: 'True' }),
    ...readiness(now, { status: 'True', reason: null, message: null }),
    ...(spec.readinessGates ?? []).map((gate) => condition(gate.conditionType, now, { status: 'True' })),
  ],
  containerStatuses: spec.containers.map((container, index) => ({
    ...containerStatus(container, running(now)),
    ready: true,
    started: true,
    restartCount: status.containerStatuses?.[index]?.restartCount ?? 0,
  })),
  initContainerStatuses: spec.initContainers?.map((container) => {
    const isSidecar = container.restartPolicy === 'Always';
    return {
      ...containerStatus(container, isSidecar ? running(now) : terminated(0, now)),
      ready: true,
      started: isSidecar ? true : undefined,
    };
  }),
  ...addresses(),
});

export const completed: Status = ({ spec }, { now }) => ({
  phase: 'Succeeded',
  conditions: readiness(now, { status: 'False', reason: 'PodCompleted' }),
  containerStatuses: spec.containers.map((container) => containerStatus(container, terminated(0, now))),
});

export const failed: Status = ({ spec, status }, { now }) => ({
  phase: 'Failed',
  startTime: status.startTime ?? now,
  conditions: [
    condition('Initialized', now, { status: 'True' }),
    ...readiness(now, { status: 'False', reason: 'PodFailed' }),
  ],
  containerStatuses: spec.containers.map((container) => containerStatus(container, terminated(1, now))),
});

export const crashing: Status = (pod, { now }) =>
  notReady(pod, now, 'Running', (container) => ({
    ...containerStatus(
      container,
      waiting('CrashLoopBackOff', `back-off 40s restarting failed container=${container.name}`),
    ),
    restartCount: 3,
    lastState: terminated(1, now),
  }));

export const withoutImage: Status = (pod, { now }) =>
  notReady(pod, now, 'Pending', (container) =>
    containerStatus(container, waiting('ImagePullBackOff', `Back-off pulling image ${container.image}`)),
  );

export const unready: Status = (pod, { now }) =>
  notReady(pod, now, 'Running', (container) => ({
    ...containerStatus(container, running(now)),
    started: true,
  }));

function notReady(
  { spec, status }: Pod,
  now: string,
  phase: string,
  statusOf: (container: Container) => object,
): object {
  const message = `containers with unready status: [${spec.containers.map(({ name }) => name).join(' ')}]`;
  return {
    phase,
    startTime: status.startTime ?? now,
    conditions: [
      condition('Initialized', now, { status: 'True' }),
      ...readiness(now, { status: 'False', reason: 'ContainersNotReady', message }),
    ],
    containerStatuses: spec.containers.map(statusOf),
  };
}

function readiness(now: string, fields: object): object[] {
  return ['Ready', 'ContainersReady'].map((type) => condition(type, now, fields));
}

function condition(type: string, now: string, fields: object): object {
  return { type, lastTransitionTime: now, ...fields };
}

function containerStatus({ name, image }: Container, state: object): object {
  return { name, image, imageID: '', ready: false, started: false, restartCount: 0, state };
}

function running(now: string): object {
  return { running: { startedAt: now } };
}

function waiting(reason: string, message: string): object {
  return { waiting: { reason, message } };
}

function terminated(exitCode: number, now: string): object {
  const reason = exitCode === 0 ? 'Completed' : 'Error';
  return { terminated: { exitCode, reason, startedAt: now, finishedAt: now } };
}
