import { setImmediate as nextTurn } from 'node:timers/promises';
import type { KubeObject } from '../../../../api/object.ts';
import { Reflector, type ReflectorFault, type ReflectorOptions } from '../../../../kube/watch/reflector.ts';
import { WAIT_LIMIT_MS } from '../../../controlplane/limits.ts';
import { CollectionServer } from '../reflectorServer.ts';
import { ManualClock } from '../../runtime/time/manualClock.ts';

/**
 * Records the calls of a handler: `add web@101`, `update web@102`, `delete web@103`; `delete? …` if the final
 * state is unknown.
 */
export function recorder(told: string[]): {
  onAdd: (object: KubeObject) => void;
  onUpdate: (object: KubeObject) => void;
  onDelete: (object: KubeObject, finalStateKnown: boolean) => void;
} {
  const name = ({ metadata }: KubeObject): string => `${metadata.name}@${metadata.resourceVersion ?? ''}`;
  return {
    onAdd: (object) => told.push(`add ${name(object)}`),
    onUpdate: (object) => told.push(`update ${name(object)}`),
    onDelete: (object, finalStateKnown) => told.push(`delete${finalStateKnown ? '' : '?'} ${name(object)}`),
  };
}

/** Records the calls of a handler, for tests in real time that wait for them. */
export class Tale {
  readonly lines: string[] = [];
  readonly handler = recorder(this.lines);

  /** Waits for this number of calls. */
  until(count: number): Promise<void> {
    return this.settled(() => this.lines.length >= count);
  }

  /** Waits until `condition` is true. */
  async settled(condition: () => boolean): Promise<void> {
    const deadline = performance.now() + WAIT_LIMIT_MS;
    while (!condition()) {
      if (performance.now() > deadline) throw new Error(`timed out; calls so far: ${this.lines.join(', ')}`);
      await nextTurn();
    }
  }
}

export interface Bench {
  server: CollectionServer;
  clock: ManualClock;
  reflector: Reflector<KubeObject>;
  told: string[];
  faults: ReflectorFault[];
  /** Starts the reflector and waits until it has done everything that does not depend on time. */
  start: () => Promise<void>;
  stop: () => Promise<void>;
}

/** Creates a reflector with a simulated server, a manual clock and medium jitter. */
export function bench(options: Partial<ReflectorOptions<KubeObject>> = {}): Bench {
  const server = new CollectionServer();
  const clock = new ManualClock();
  const told: string[] = [];
  const faults: ReflectorFault[] = [];
  const reflector = new Reflector<KubeObject>(server, {
    onFault: (fault) => faults.push(fault),
    clock,
    random: () => 0.5,
    ...options,
  });
  reflector.addHandler(recorder(told));
  const stop = new AbortController();
  let running: Promise<void> | undefined;
  return {
    server,
    clock,
    reflector,
    told,
    faults,
    start: async () => {
      running = reflector.run(stop.signal);
      await clock.settle();
    },
    stop: async () => {
      stop.abort();
      await running;
    },
  };
}
