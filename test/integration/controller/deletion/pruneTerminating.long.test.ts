import { expect, test } from 'vitest';
import { configMapYaml, readyMessage, releasesPath } from '../../../support/releases.ts';
import { condition, documents, NAME, useReleases } from '../fixture.ts';
import { boatCrdYaml, boatYaml, namespaceYaml } from '../objects.ts';

const releases = useReleases();

const PRUNE = { prune: { orphaned: true, grace: '0s' } };
const KEEP = configMapYaml('keep');
const HOLD = 'test.convoy.kumodo.io/hold';

/** An object that another user is deleting, and that a finalizer blocks. */
interface Held {
  source: string;
  /** Name of the blocked object in messages. */
  name: string;
  /** The reason in the message. */
  says: string;
  /** Deletes the object as another user. */
  remove: () => Promise<void>;
  removeFinalizer: () => Promise<void>;
}

const api = () => releases.cluster.api;
const remove = (path: string) => async (): Promise<void> => {
  await api().must('DELETE', path);
};
const removeFinalizer = (path: string) => async (): Promise<void> => {
  await api().must('PATCH', path, { metadata: { finalizers: null } });
};

function configMap(): Held {
  const path = `/api/v1/namespaces/${releases.namespace}/configmaps/old`;
  return {
    source: configMapYaml(`old, finalizers: [${HOLD}]`),
    name: `ConfigMap old in ${releases.namespace}`,
    says: HOLD,
    remove: remove(path),
    removeFinalizer: removeFinalizer(path),
  };
}

function claim(): Held {
  const path = `/api/v1/namespaces/${releases.namespace}/persistentvolumeclaims/old`;
  return {
    source: `
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: old, finalizers: [${HOLD}], annotations: {convoy.kumodo.io/health: ignore, convoy.kumodo.io/prune: enabled}}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
`,
    name: `PersistentVolumeClaim old in ${releases.namespace}`,
    says: HOLD,
    remove: remove(path),
    removeFinalizer: removeFinalizer(path),
  };
}

/** Blocked by an object that another user created in it. */
function namespace(): Held {
  const name = `${releases.namespace}-old`;
  return {
    source: namespaceYaml(name),
    name: `Namespace ${name}`,
    says: HOLD,
    remove: async () => {
      await api().must('POST', `/api/v1/namespaces/${name}/configmaps`, {
        metadata: { name: 'foreign', finalizers: [HOLD] },
      });
      await api().must('DELETE', `/api/v1/namespaces/${name}`);
    },
    removeFinalizer: removeFinalizer(`/api/v1/namespaces/${name}/configmaps/foreign`),
  };
}

/** Blocked by an instance that another user created. */
function type(): Held {
  const group = `${releases.namespace}.convoy.kumodo.io`;
  const crds = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
  const boats = `/apis/${group}/v1/namespaces/${releases.namespace}/boats`;
  return {
    source: documents(boatCrdYaml(group), boatYaml(group, 'own')),
    name: `CustomResourceDefinition boats.${group}`,
    says: 'customresourcecleanup.apiextensions.k8s.io',
    remove: async () => {
      await api().must('POST', boats, {
        apiVersion: `${group}/v1`,
        kind: 'Boat',
        metadata: { name: 'foreign', finalizers: [HOLD] },
      });
      await api().must('DELETE', `${crds}/boats.${group}`);
    },
    removeFinalizer: removeFinalizer(`${boats}/foreign`),
  };
}

const CASES: readonly [string, () => Held][] = [
  ['a ConfigMap', configMap],
  ['a claim', claim],
  ['a Namespace', namespace],
  ['a CRD', type],
];

/** Creates a Release with the object, which another user then starts to delete. */
async function terminating(make: () => Held): Promise<Held> {
  const held = make();
  await releases.create({ source: { inline: documents(KEEP, held.source) }, syncPolicy: PRUNE });
  await releases.ready('Applied');
  await releases.suspend();
  await held.remove();
  return held;
}

// A claim is blocked like a ConfigMap, and a prune reports this only after ten seconds.
test.each(CASES.filter(([name]) => name !== 'a claim'))(
  'A prune waits for %s that another user is already deleting, and reports what blocks it',
  async (_, make) => {
    const held = await terminating(make);
    await releases.patch({ spec: { suspend: false, source: { inline: KEEP } } });
    const blocked = await releases.ready('PruneFailed');
    expect(readyMessage(blocked)).toContain(`${held.name} is being deleted`);
    await releases.until((release) => condition(release, 'Ready')?.message?.includes(held.says) === true);
    expect(condition(blocked, 'Applied')).toMatchObject({ status: 'True' });
    expect(await releases.listed()).toHaveLength(2);
    await held.removeFinalizer();
    await releases.ready('Applied');
    expect(await releases.listed()).toEqual(['keep']);
  },
);

test.each(CASES)(
  'A deletion waits for %s that another user is already deleting, and reports what blocks it',
  async (_, make) => {
    const held = await terminating(make);
    await api().must('DELETE', `${releasesPath(releases.namespace)}/${NAME}`);
    const blocked = await releases.ready('Deleting');
    expect(readyMessage(blocked)).toContain(`${held.name} is being deleted`);
    await held.removeFinalizer();
    await api().waitForGone(releasesPath(releases.namespace), NAME);
    expect(await releases.inventory()).toEqual([]);
  },
);

test('A prune succeeds if its objects are already deleted', async () => {
  const group = `${releases.namespace}.convoy.kumodo.io`;
  const own = `${releases.namespace}-own`;
  const inline = documents(
    KEEP,
    configMapYaml('old'),
    namespaceYaml(own),
    boatCrdYaml(group),
    boatYaml(group, 'own'),
  );
  await releases.create({ source: { inline }, syncPolicy: PRUNE });
  await releases.ready('Applied');
  await releases.suspend();
  const names = [`configmap/old`, `namespace/${own}`, `crd/boats.${group}`];
  for (const name of names) await releases.cluster.kubectl('delete', '-n', releases.namespace, name);
  await releases.patch({ spec: { suspend: false, source: { inline: KEEP } } });
  await releases.ready('Applied');
  expect(await releases.listed()).toEqual(['keep']);
});
