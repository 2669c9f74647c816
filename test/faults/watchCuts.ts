import { join } from 'node:path';
import * as fc from 'fast-check';
import { KubeClient } from '../../kube/client.ts';
import { connect, loadConfig } from '../../kube/config/config.ts';
import type { AuditEvent } from '../controlplane/audit.ts';
import { type ControlPlane, startControlPlane } from '../controlplane/controlPlane.ts';
import { installCrds } from '../controlplane/crds.ts';
import { createNamespace } from '../controlplane/fixture.ts';
import { isByConvoy } from '../support/auditOrder.ts';
import { ControllerProcess } from '../support/controllerProcess.ts';
import { FaultyProxy } from '../support/faultyProxy.ts';
import { type PutRight, SpoiltReleases } from './spoiltReleases.ts';

/**
 * `expired`: connections are rejected while objects change, until the history of the API server has expired
 * (410).
 */
export const CUTS = ['cut', 'freeze', 'restart', 'expired'] as const;
type Kind = (typeof CUTS)[number];

/** Result of one interruption. */
interface Cut {
  kind: Kind;
  /**
   * The longest time from a change to the wanted state, in milliseconds. If the API server was down, the time
   * starts when it is back.
   */
  longestMs: number;
}

export interface WatchCuts {
  cuts: Cut[];
  longestMs: number;
  restarts: number;
  /** Number of lists that the watches of the controller requested after the first interruption, by type. */
  lists: Record<string, number>;
  /** Objects that did not have the wanted state in the end. */
  wrong: string[];
}

/** One interruption: how many changes happen before and during it, and which connections it affects. */
interface Plan {
  kind: Kind;
  before: number;
  within: number;
  /** Whether a Release also changes during the interruption. */
  changes: boolean;
  isKilled: boolean;
  /** Fraction of the affected connections. */
  part: number;
}

const plan = (kind: fc.Arbitrary<Kind>): fc.Arbitrary<Plan> =>
  fc.record({
    kind,
    before: fc.integer({ min: 0, max: 3 }),
    within: fc.integer({ min: 1, max: 4 }),
    changes: fc.boolean(),
    isKilled: fc.boolean(),
    part: fc.constantFrom(1, 1, 0.5),
  });

/** A restart takes a few seconds and a freeze half a minute, so faster interruptions are more frequent. */
const drawn = plan(
  fc.oneof(
    { weight: 5, arbitrary: fc.constant<Kind>('cut') },
    { weight: 3, arbitrary: fc.constant<Kind>('freeze') },
    { weight: 1, arbitrary: fc.constant<Kind>('restart') },
    { weight: 1, arbitrary: fc.constant<Kind>('expired') },
  ),
);

/**
 * Repeatedly interrupts the connections between the controller and the API server, while objects are edited
 * and deleted and Releases change. Waits for the wanted state after each interruption.
 * @param kinds the first interruptions; the others are random
 * @param seed seed of the random interruptions
 */
export async function watchCuts(
  { cuts, seed, kinds = [] }: { cuts: number; seed: number; kinds?: readonly Kind[] },
  say: (line: string) => void,
): Promise<WatchCuts> {
  const plane = await startControlPlane({ kwok: false, say });
  const proxy = await FaultyProxy.start(plane.port);
  const transport = connect(await loadConfig({ kubeconfig: plane.kubeconfigPath }), { userAgent: 'tester' });
  const ends = [() => transport.close(), () => proxy.close(), () => plane.stop()];
  try {
    await installCrds(join(plane.binDir, 'kubectl'), plane.kubeconfigPath);
    const controller = await ControllerProcess.start(await proxy.kubeconfig(plane.kubeconfigPath), [
      '--act-as-controller',
    ]);
    ends.unshift(() => controller.stop().then(() => undefined));
    const namespace = await createNamespace(plane.api, 'cuts');
    const releases = await SpoiltReleases.create(new KubeClient(transport), namespace, seed);
    ends.unshift(() => releases.stop());
    const first = await fc.sample(plan(fc.constant<Kind>('cut')), { numRuns: kinds.length || 1, seed });
    const plans = [
      ...kinds.map((kind, index) => ({ ...(first[index] as Plan), kind })),
      ...(await fc.sample(drawn, { numRuns: cuts, seed })),
    ].slice(0, cuts);
    const audit = await plane.audit.tail();
    const done: Cut[] = [];
    for (const one of plans) {
      const longestMs = await cutOnce(one, { plane, proxy, releases });
      done.push({ kind: one.kind, longestMs });
      say(`${done.length} of ${cuts}: ${one.kind}, restored within ${longestMs.toFixed(0)} ms`);
    }
    return {
      cuts: done,
      longestMs: Math.max(...done.map((cut) => cut.longestMs)),
      restarts: done.filter(({ kind }) => kind === 'restart' || kind === 'expired').length,
      lists: listsIn(await audit.read()),
      wrong: await releases.wrong(),
    };
  } finally {
    for (const end of ends) await end();
  }
}

interface Stage {
  plane: ControlPlane;
  proxy: FaultyProxy;
  releases: SpoiltReleases;
}

/**
 * @returns the longest time until the wanted state was reached, in milliseconds since the API server was
 * available
 */
async function cutOnce(
  { kind, before, within, changes, isKilled, part }: Plan,
  { plane, proxy, releases }: Stage,
): Promise<number> {
  const isChosen = (): boolean => Math.random() < part;
  const spoilt: Promise<PutRight>[] = [];
  let backAt = 0;
  const spoil = (count: number): void => {
    for (let index = 0; index < count; index += 1) spoilt.push(releases.spoilAny());
  };
  const restart = async (): Promise<void> => {
    await plane.stopApiServer(isKilled ? 'SIGKILL' : 'SIGTERM');
    await plane.startApiServer();
    proxy.refusing = false;
    backAt = performance.now();
  };
  spoil(before);
  if (kind === 'cut') proxy.cut(isChosen);
  else if (kind === 'freeze') proxy.freeze(isChosen);
  else if (kind === 'restart') {
    await releases.sent();
    await restart();
  } else {
    proxy.refusing = true;
    proxy.cut();
  }
  spoil(within);
  if (changes) spoilt.push(releases.changeAny());
  if (kind === 'expired') {
    await releases.sent();
    await restart();
  }
  const all = await Promise.all(spoilt);
  return Math.max(0, ...all.map(({ askedAt, rightAt }) => rightAt - Math.max(askedAt, backAt)));
}

/** Lists of watches. Those in the namespace belong to reconciles, such as that of the stored renders after each change. */
function listsIn(events: readonly AuditEvent[]): Record<string, number> {
  const lists = events.filter(
    (event) => event.verb === 'list' && event.stage === 'RequestReceived' && isByConvoy(event),
  );
  const ofWatches = lists.filter(({ objectRef }) => objectRef?.namespace === undefined);
  const byType = Map.groupBy(ofWatches, ({ objectRef }) => objectRef?.resource ?? '');
  return Object.fromEntries([...byType].map(([type, of]) => [type, of.length]));
}
