import { readFile } from 'node:fs/promises';
import * as fc from 'fast-check';
import pMap from 'p-map';
import { beforeAll, describe, expect, it } from 'vitest';
import { API_VERSION } from '../../api/group.ts';
import type { KubeObject } from '../../api/object.ts';
import { sameContent } from '../../engine/drift/sameContent.ts';
import type { ApiObject } from '../controlplane/apiAccess.ts';
import type { AuditEvent } from '../controlplane/audit.ts';
import type { Cluster } from '../controlplane/cluster.ts';
import { createNamespace, useAuditedCluster, useControlPlane } from '../controlplane/fixture.ts';
import { useConvoy } from '../integration/plugin/plugin.ts';
import { liveIn } from '../model/live.ts';
import { ReleaseModel } from '../model/releaseModel.ts';
import { renderOf, type Scenario, scenario, sourceOf } from '../model/scenario.ts';
import { HOLD, idOf, type World, worldOf } from '../model/world.ts';
import { createRelease, patchRelease, waitForReady } from '../support/releases.ts';
import { LONG_ONLY, repeats, SEED, sized } from '../support/size.ts';
import { useOwnController } from '../support/useController.ts';
import type { ReleaseSpec } from '../../api/release.ts';
import { chartArchive, ROUND } from '../sources/chart.ts';

const RUNS = repeats({ short: 1, long: 4 });
const AT_ONCE = 3;
const NAME = 'random';
const ELSEWHERE = 'elsewhere';

const home = useAuditedCluster();
/** Only started for the test that needs it. */
let other: ReturnType<typeof useControlPlane>;
useOwnController(home, ['--act-as-controller', '--allow-loopback-clusters']);
const convoy = useConvoy(home);

interface Preview {
  items: { object: { kind: string; namespace: string; name: string }; action: string; message?: string }[];
}

/** Ids of objects, sorted. */
interface Changes {
  created: string[];
  changed: string[];
  deleted: string[];
}

/** What the diff said before a sync, and what the cluster looked like around it. */
interface Step {
  what: string;
  world: World;
  announced: Changes;
  before: ReadonlyMap<string, ApiObject>;
  after: ReadonlyMap<string, ApiObject>;
  from: string;
  to: string;
}

/** Suspends a Release with a new source, asks what a sync would change, and lets the sync happen. */
async function stepsOf(drawn: Scenario, what: string, target: Pick<Cluster, 'api'>): Promise<Step[]> {
  const namespace = await createNamespace(home.api, 'diff');
  const isElsewhere = target.api !== home.api;
  if (isElsewhere) await connect(namespace, target);
  const world = worldOf(namespace);
  const model = new ReleaseModel(drawn.prune);
  const steps: Step[] = [];
  const at = { namespace, name: NAME };
  for (const [index, step] of drawn.steps.entries()) {
    const render = renderOf(
      world,
      model,
      { ...drawn, foreignBoat: false },
      { ...step, inOrder: true },
    ).filter(({ object }) => !JSON.stringify(object.metadata).includes(HOLD));
    model.apply(render);
    const source = { inline: sourceOf(render) };
    const syncPolicy = { prune: { orphaned: drawn.prune } };
    const clusterRef = isElsewhere ? { clusterRef: { name: ELSEWHERE } } : {};
    if (index === 0)
      await createRelease(home.api, { ...at, spec: { source, syncPolicy, suspend: true, ...clusterRef } });
    else await patchRelease(home.api, at, { spec: { source, suspend: true } });
    steps.push(await resumed(`${what}, step ${index + 1}`, world, target));
  }
  return steps;
}

async function resumed(what: string, world: World, target: Pick<Cluster, 'api'>): Promise<Step> {
  const at = { namespace: world.home, name: NAME };
  await waitForReady(home.api, at, 'Suspended');
  const announced = await announcedChanges(world.home);
  const before = await liveIn(target.api, world);
  const from = new Date().toISOString();
  await patchRelease(home.api, at, { spec: { suspend: false } });
  await waitForReady(home.api, at, 'Applied');
  const to = new Date().toISOString();
  return { what, world, announced, before, after: await liveIn(target.api, world), from, to };
}

/** `kept` has a random value that a lookup keeps, and the others depend on the values. */
const CHART = `{{ $old := lookup "v1" "ConfigMap" .Release.Namespace "kept" }}
{apiVersion: v1, kind: ConfigMap, metadata: {name: kept}, data: {a: {{ dig "data" "a" (randAlpha 9) $old }} }}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: only-{{ .Values.round }} }}
---
${ROUND}`;

/** A chart is installed, gets other values from a ConfigMap, and is synced without a change. */
async function stepsOfChart(what: string, target: Pick<Cluster, 'api'>): Promise<Step[]> {
  const namespace = await createNamespace(home.api, 'diff');
  const isElsewhere = target.api !== home.api;
  if (isElsewhere) await connect(namespace, target);
  const maps = `/api/v1/namespaces/${namespace}/configmaps`;
  const binaryData = { 'chart.tgz': chartArchive(CHART).toString('base64') };
  await home.api.must('POST', maps, { metadata: { name: 'source' }, binaryData });
  await home.api.must('POST', maps, { metadata: { name: 'values' } });
  const at = { namespace, name: NAME };
  const spec: ReleaseSpec = {
    source: { configMap: { name: 'source' } },
    content: { type: 'helm', helm: { valuesFrom: [{ kind: 'ConfigMap', name: 'values' }] } },
    syncPolicy: { prune: { orphaned: true } },
    ...(isElsewhere && { clusterRef: { name: ELSEWHERE } }),
  };
  await createRelease(home.api, { ...at, spec: { ...spec, suspend: true } });
  const steps: Step[] = [];
  for (const round of [1, 2, 2]) {
    await patchRelease(home.api, at, { spec: { suspend: true } });
    await waitForReady(home.api, at, 'Suspended');
    await home.api.must('PATCH', `${maps}/values`, { data: { 'values.yaml': `round: ${round}` } });
    steps.push(await resumed(`${what}, chart, step ${steps.length + 1}`, worldOf(namespace), target));
  }
  expect(steps.map(({ announced }) => Object.values(announced).flat().length)).toEqual([3, 3, 0]);
  return steps;
}

/** The same namespace on another cluster, and the Cluster that leads there. */
async function connect(namespace: string, target: Pick<Cluster, 'api'>): Promise<void> {
  await target.api.must('POST', '/api/v1/namespaces', { metadata: { name: namespace } });
  // The plugin acts as this ServiceAccount there.
  await other().kubectl(
    ...['create', 'clusterrolebinding', namespace, '--clusterrole=cluster-admin'],
    `--serviceaccount=${namespace}:deployer`,
  );
  const kubeconfig = await readFile(other().kubeconfigPath, 'utf8');
  await home.api.must('POST', `/api/v1/namespaces/${namespace}/secrets`, {
    metadata: { name: ELSEWHERE },
    data: { value: Buffer.from(kubeconfig).toString('base64') },
  });
  await home.api.must('POST', `/apis/${API_VERSION}/namespaces/${namespace}/clusters`, {
    apiVersion: API_VERSION,
    kind: 'Cluster',
    metadata: { name: ELSEWHERE },
    spec: { kubeconfig: { secretRef: { name: ELSEWHERE } } },
  });
}

async function announcedChanges(namespace: string): Promise<Changes> {
  const { code, stdout, stderr } = await convoy(['release', 'diff', NAME, '-n', namespace, '-o', 'json']);
  expect({ code: code <= 1 ? 0 : code, stderr }).toEqual({ code: 0, stderr: '' });
  const { items } = JSON.parse(stdout) as Preview;
  const idsWith = (...actions: string[]): string[] =>
    items
      .filter(({ action }) => actions.includes(action))
      .map(({ object }) => idOf(object))
      .sort();
  return { created: idsWith('create'), changed: idsWith('change', 'recreate'), deleted: idsWith('delete') };
}

/** What the controller has done in a step, by the audit log of the cluster. */
function changesIn(events: readonly AuditEvent[], { world, before, after, from, to }: Step): Changes {
  const own = events.filter(
    ({ stage, userAgent = '', requestURI, requestReceivedTimestamp: at, responseStatus }) =>
      stage === 'ResponseComplete' &&
      userAgent.startsWith('convoy/') &&
      !requestURI.includes('dryRun=All') &&
      (responseStatus?.code ?? 500) < 300 &&
      at >= from &&
      at <= to,
  );
  const idsOf = (isMeant: (event: AuditEvent, id: string) => boolean): string[] => {
    const ids = own.flatMap((event) => {
      const { resource = '', namespace = '', name = '', subresource } = event.objectRef ?? {};
      const id = `${resource}/${resource === 'namespaces' ? '' : namespace}/${name}`;
      const isKnown = before.has(id) || after.has(id);
      const isOfWorld = [world.home, world.own, ''].includes(namespace) || name === world.own;
      return subresource === undefined && isKnown && isOfWorld && isMeant(event, id) ? [id] : [];
    });
    return [...new Set(ids)].sort();
  };
  return {
    created: idsOf(({ verb, responseStatus }) => verb === 'patch' && responseStatus?.code === 201),
    changed: idsOf(({ verb, responseStatus }, id) => {
      const [old, now] = [before.get(id), after.get(id)] as (KubeObject | undefined)[];
      const isPatched = verb === 'patch' && responseStatus?.code === 200;
      return isPatched && old !== undefined && now !== undefined && !sameContent(old, now);
    }),
    deleted: idsOf(({ verb }) => verb === 'delete'),
  };
}

async function holdAgainstAuditLog(what: string, target: Pick<Cluster, 'api' | 'audit'>): Promise<void> {
  const drawn = await fc.sample(scenario, { numRuns: RUNS, seed: SEED });
  const steps = await pMap(drawn, (one, index) => stepsOf(one, `${what} ${index}`, target), {
    concurrency: AT_ONCE,
  });
  if (sized({ short: target.api !== home.api, long: true })) steps.push(await stepsOfChart(what, target));
  const events = await target.audit.events();
  expect(steps.flat().length).toBeGreaterThanOrEqual(RUNS);
  for (const step of steps.flat()) {
    expect({ what: step.what, ...step.announced }).toEqual({ what: step.what, ...changesIn(events, step) });
  }
}

describe(`release diff names exactly the objects that the next sync creates, changes and deletes (CONVOY_TEST_SEED=${SEED})`, () => {
  it('on the cluster of the Release', LONG_ONLY, async () => {
    await holdAgainstAuditLog('here', home);
  });

  describe('on another cluster', LONG_ONLY, () => {
    other = useControlPlane();
    beforeAll(() => other().api.must('GET', '/version'));

    it('that it reaches by the kubeconfig of its Cluster', async () => {
      await holdAgainstAuditLog('elsewhere', other());
    });
  });
});
