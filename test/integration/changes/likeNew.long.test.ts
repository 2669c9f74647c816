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

/** The first apply of an adoption makes it immutable, so the second one cannot remove a key. */
const OPEN = /^adopted \{data: \{b: Yg==\}\} to \{immutable: true/;

interface Change {
  from: Variant;
  to: Variant;
  isAdopted: boolean;
}

async function faultOf({ from, to, isAdopted }: Change, isAsWanted: (got?: string) => boolean) {
  const live = await another(from.object);
  try {
    const first = await (isAdopted ? live.createAsHelm(from.object) : live.apply(from.object));
    if (first !== undefined) return `is not created: ${first}`;
    const isUpdate = isAsWanted(await live.replaced(to.sent));
    const refusal = await live.apply(to.object);
    if (refusal !== undefined && isUpdate) return `is rejected: ${refusal}`;
    const again = refusal === undefined ? undefined : await live.apply(to.object, 'Recreate');
    if (again !== undefined) return `is not recreated: ${again}`;
    const got = await live.read();
    return isAsWanted(got) ? undefined : `gives ${got}`;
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
        const how = change.isAdopted ? 'adopted' : 'applied';
        if (fault !== undefined) faults.push(`${how} {${change.from.text}} to {${to.text}} ${fault}`);
      };
      const changes = variants.flatMap((from) => [false, true].map((isAdopted) => ({ from, to, isAdopted })));
      await pMap(changes, judge, { concurrency: 8 });
    }
    expect(faults.filter((fault) => !OPEN.test(fault))).toEqual([]);
  },
);
