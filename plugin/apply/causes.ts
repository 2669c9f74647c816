import { describe, keyString } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { CliProblem } from '../../client/base/problem.ts';
import type { Session } from '../../client/session/session.ts';
import { podGroupText } from '../../engine/pods/podGroups.ts';
import { podState } from '../../engine/pods/podState.ts';
import type { Pod } from '../../engine/pods/podStatus.ts';
import { workloadOf } from '../../kube/find.ts';
import { PODS } from '../../kube/resource.ts';
import { KubeError } from '../../kube/transport/errors.ts';
import { type Reflector, reflectorOf } from '../../kube/watch/reflector.ts';
import type { Io } from '../cli/io.ts';
import type { SyncView } from '../release/syncPage.ts';

/** A rollout that ends sooner needs no watch of pods (ms). */
const PATIENCE_MS = 2_000;
const MAX_NAMESPACES = 5;
/** A pod's name begins with at least this much of the name of its workload. */
const NAME_START = 50;
/** How podGroupText begins, after the object. */
const ABOUT_PODS = /^(.*?): \d+ pods?(?: of another version)?: ([^,:]+(?:, exit code)?)/;

/** Finds out why the pods of one Release fail, while it is rolled out. Each cause is found once. */
export class Causes {
  readonly #session: Session;
  readonly #io: Io;
  readonly #stop = new AbortController();
  readonly #pods = new Map<string, Reflector<Pod>>();
  readonly #watching: Promise<void>[] = [];
  readonly #found = new Map<string, string>();
  readonly #seen = new Set<string>();

  constructor(session: Session, io: Io) {
    this.#session = session;
    this.#io = io;
  }

  /** @returns the causes so far, each with the command that shows more in a second line */
  async look({ release, inventory, since }: SyncView): Promise<string[]> {
    const now = this.#io.now().getTime();
    const isDue =
      now - since >= PATIENCE_MS && release.spec.clusterRef === undefined && !('unreadable' in inventory);
    const unwell = (isDue ? inventory : []).filter(
      (one) =>
        (one.health?.state ?? 'Healthy') !== 'Healthy' &&
        (one.kind === 'Pod' || workloadOf(one) !== undefined),
    );
    const before = this.#seen.size;
    for (const [namespace, entries] of Map.groupBy(unwell, (one) => one.namespace))
      for (const pod of this.#podsIn(namespace)) {
        const { severity, reason } = podState(pod, now);
        for (const entry of severity === 'failing' ? entries : [])
          if (pod.metadata.name.startsWith(entry.name.slice(0, NAME_START)))
            this.#seen.add(`${keyString(entry)} ${pod.metadata.name} ${reason}`);
      }
    if (this.#seen.size > before) await this.#read(release);
    return [...this.#found.values()];
  }

  async stop(): Promise<void> {
    this.#stop.abort();
    await Promise.all(this.#watching);
  }

  /** Without the right to watch pods, the cause comes with the result. */
  #podsIn(namespace: string): Pod[] {
    if (!this.#pods.has(namespace) && this.#pods.size < MAX_NAMESPACES) {
      const pods = reflectorOf<Pod>(this.#session.client, PODS, {
        scope: { namespace },
        onFault: () => undefined,
      });
      this.#pods.set(namespace, pods);
      this.#watching.push(pods.run(this.#stop.signal));
    }
    return this.#pods.get(namespace)?.list() ?? [];
  }

  async #read({ metadata: { name, namespace = '' } }: Release): Promise<void> {
    const [{ readWhy }, { failing, nextStep }] = await Promise.all([
      import('../../client/why/readWhy.ts'),
      import('../../client/why/whyReport.ts'),
    ]);
    try {
      const { objects } = await readWhy({ ...this.#session, namespace }, name, {
        logs: false,
        now: () => this.#io.now(),
        warn: () => undefined,
      });
      for (const { key, pods = [] } of objects) {
        const worst = 'unreadable' in pods ? undefined : failing(pods);
        if (worst?.severity !== 'failing' || worst.isOtherVersion === true) continue;
        const line = [describe(key), podGroupText(worst), worst.message.replaceAll('\n', ' ')]
          .filter(Boolean)
          .join(': ');
        this.#found.getOrInsertComputed(causeIn(line) ?? '', () => `${line}\n${nextStep({ key, pods })}`);
      }
    } catch (error) {
      // The rollout has to go on, and its result names the cause too.
      if (!(error instanceof CliProblem || error instanceof KubeError)) throw error;
    }
  }
}

/** Identifies the cause in a line about pods. The kubelet has two names for one cause, between its tries and during them. */
export function causeIn(line: string): string | undefined {
  const [, object, reason = ''] = ABOUT_PODS.exec(line) ?? [];
  return (
    object &&
    `${object} ${reason.includes('ImagePull') ? 'pull' : /exit code|CrashLoop/.test(reason) ? 'crash' : reason}`
  );
}

/** The Release for the lines of progress: without what its messages say about pods, and with short digests. */
export function inShort(release: Release): Release {
  const { conditions = [], rollout } = release.status ?? {};
  const short = (message = ''): string =>
    shortDigests(message)
      .split('\n')
      .filter((line) => causeIn(line) === undefined)
      .join('\n');
  const status = {
    ...release.status,
    conditions: conditions.map((one) => ({ ...one, message: short(one.message) })),
    ...(rollout && { rollout: { ...rollout, message: short(rollout.message).split('\n')[0] ?? '' } }),
  };
  return { ...release, status };
}

export function shortDigests(text: string): string {
  return text.replaceAll(/(?<= sha256:\w{12})\w{52}/g, '');
}
