import { IMAGE, NAME, NOW, type Step } from '../failures.ts';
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
      ...containerStatus(container, isSidecar ? running(now) : terminated(now)),
      ready: true,
      started: isSidecar ? true : undefined,
    };
  }),
  ...addresses(),
});

export const completed: Status = ({ spec }, { now }) => ({
  phase: 'Succeeded',
  conditions: readiness(now, { status: 'False', reason: 'PodCompleted' }),
  containerStatuses: spec.containers.map((container) => containerStatus(container, terminated(now))),
});

/** Gives each container of the pod the status of the recorded one. */
export function replayed(recorded: Step['status']): Status {
  return ({ spec }, { now }) => {
    const text = JSON.stringify(recorded).replaceAll(NOW, now);
    const {
      initContainerStatuses: [init] = [],
      containerStatuses: [main] = [],
      ...rest
    } = JSON.parse(text) as Step['status'];
    const of = (one: object | undefined, containers: readonly Container[] = []): unknown =>
      one &&
      containers.map(({ name, image }): unknown =>
        JSON.parse(JSON.stringify(one).replaceAll(NAME, name).replaceAll(IMAGE, image)),
      );
    return {
      ...rest,
      initContainerStatuses: of(init, spec.initContainers),
      containerStatuses: of(main, spec.containers),
    };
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

function terminated(now: string): object {
  return { terminated: { exitCode: 0, reason: 'Completed', startedAt: now, finishedAt: now } };
}
