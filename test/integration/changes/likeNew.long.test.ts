import pMap from 'p-map';
import { expect, test } from 'vitest';
import type { KubeObject } from '../../../api/object.ts';
import { useCluster, useNamespace } from '../../controlplane/fixture.ts';
import { useClient } from '../kube/clientFixture.ts';
import { subject } from './subject.ts';
import { FAMILIES, type Variant } from './variants.ts';

// The judge is the API server: a changed object must be like one that is created from the same manifest. A change may be rejected only
// if an update with the whole manifest cannot do it either, and then `Recreate` must do it.

const cluster = useCluster();
const namespace = useNamespace(cluster);
const admin = useClient(cluster);

const another = (like: KubeObject) =>
  subject({ api: cluster.api, admin: admin(), namespace: namespace() }, like);

/** What stays as it is with `kubectl apply` and Helm, too (docs/reference/drift.md, "Fields of others"). */
const KEPT: Readonly<Record<string, RegExp>> = {
  'the type of a Service': /,"(?:ipFamilyPolicy":"\w+"|nodePort":1)/g,
  'the strategy of a StatefulSet': /,"rollingUpdate":\{"partition":0[^}]*\}/g,
  'the strategy of a DaemonSet': /(?<="OnDelete"),"rollingUpdate":\{[^}]*\}/g,
  'the image of a container': /"imagePullPolicy":"(?:Always|IfNotPresent)"/g,
  'a Job': /"completions":1,/g,
};

/** Changes that Convoy reports as rejected, although it should make them. */
const OPEN = [
  // The first apply of an adoption makes it immutable, so the second one cannot remove a key.
  /^of \w+ \{data: \{b: Yg==\}\} to \{immutable: true.* is rejected/,
  // The rejected field is not beside the edit.
  /^edited \{binaryData: .* is rejected/,
  // The API server does not say that the scopes are immutable while they are invalid.
  /^of \w+ \{hard: .*BestEffort\]\} to \{hard: \{replicationcontrollers.* is not recreated/,
];

type Subject = Awaited<ReturnType<typeof subject>>;

/** How the object comes to be as `from` says. False if that is not possible. */
const HISTORIES: Record<string, (live: Subject, from: Variant, to: Variant) => Promise<boolean>> = {
  applied: async (live, from) => (await live.apply(from.object)) === undefined,
  'of Helm': (live, from) => live.createAsHelm(from.object),
  'of Flux': (live, from) => live.applyAsFlux(from.object),
  edited: async (live, from, to) =>
    (await live.apply(to.object)) === undefined && (await live.editByHand(from.object)),
};

interface Change {
  history: string;
  from: Variant;
  to: Variant;
}

/** An adopted claim keeps its volume and class if the manifest names none (docs/reference/applying.md, "Objects that exist already"). */
function withoutBinding(got: string | undefined, to: Variant) {
  if (to.object.kind !== 'PersistentVolumeClaim') return got;
  return got?.replaceAll(/"(volumeName|storageClassName)":"\w*",/g, (all, field: string) =>
    to.text.includes(field) ? all : '',
  );
}

async function faultOf({ history, from, to }: Change, isAsWanted: (got?: string) => boolean) {
  const live = await another(from.object);
  try {
    if (!(await HISTORIES[history]?.(live, from, to)))
      return history === 'applied' ? 'is not created' : undefined;
    const isUpdate = isAsWanted(await live.replaced(to.sent));
    const refusal = await live.apply(to.object);
    if (refusal !== undefined && isUpdate) return `is rejected: ${refusal}`;
    // Fields that were added by hand stay.
    if (history === 'edited') return undefined;
    const again = refusal === undefined ? undefined : await live.apply(to.object, 'Recreate');
    if (again !== undefined) return `is not recreated: ${again}`;
    const got = await live.read();
    return isAsWanted(history === 'applied' ? got : withoutBinding(got, to)) ? undefined : `gives ${got}`;
  } finally {
    await live.remove();
  }
}

test.each(FAMILIES)(
  'After each change, $what is like a new one',
  { timeout: 300_000 },
  async ({ what, variants }) => {
    const comparable = (text = '') => text.replace(KEPT[what] ?? '', '');
    const faults: string[] = [];
    for (const to of variants) {
      const fresh = await another(to.object);
      await fresh.createAsHelm(to.sent);
      const wanted = comparable(await fresh.read());
      await fresh.remove();
      const judge = async (change: Change) => {
        const fault = await faultOf(change, (got) => comparable(got) === wanted);
        if (fault !== undefined)
          faults.push(`${change.history} {${change.from.text}} to {${to.text}} ${fault}`);
      };
      const changes = variants.flatMap((from) =>
        Object.keys(HISTORIES).map((history) => ({ history, from, to })),
      );
      await pMap(changes, judge, { concurrency: 8 });
    }
    expect(faults.filter((fault) => !OPEN.some((known) => known.test(fault)))).toEqual([]);
  },
);
