import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { keyString, type KubeObject } from '../../../api/object.ts';
import { canonicalJson, sortObjects } from '../../../engine/objects/canonical.ts';
import { orderProblems } from '../../../engine/plan/order.ts';
import { planOf } from '../../../engine/plan/plan.ts';
import { digestOf } from '../../../api/digest.ts';
import { parseJson } from '../../../engine/yaml/json.ts';
import type { SourceFile } from '../../../engine/source/files.ts';
import { NEEDS_DATA } from '../../support/manifests.ts';
import { render } from './render/renderFiles.ts';
import { OPTIONS } from './render/support.ts';

const refOf = (objects: readonly KubeObject[]) => digestOf(canonicalJson(sortObjects(objects)));

/** Manifests of real projects, which are stored next to the repository. */
const DATA = join(import.meta.dirname, '../../../../shared/data/manifests');

function load(name: string): SourceFile[] {
  const folder = join(DATA, name);
  return globSync('**/*.{yaml,yml,json}', { cwd: folder }).map((path) => ({
    path,
    content: readFileSync(join(folder, path)),
  }));
}

describe('kube-prometheus', NEEDS_DATA, () => {
  let files: SourceFile[] = [];
  beforeAll(() => {
    files = load('kube-prometheus');
  });

  test('is planned completely, with CRDs and namespaces before the objects that need them', () => {
    const { objects } = render(files, {}, OPTIONS);
    expect(objects).toHaveLength(131);
    expect(orderProblems(objects)).toEqual([]);
    const { waves } = planOf(objects);
    expect(
      waves.map(({ number, stages }) => [
        number,
        ...stages.map(({ name, objects: inStage }) => `${name} ${inStage.length}`),
      ]),
    ).toEqual([
      [
        0,
        'Namespaces 1',
        'Types 10',
        expect.stringMatching(/^Prerequisites/),
        expect.stringMatching(/^Regular/),
        'Late 1',
        expect.stringMatching(/^Instances/),
      ],
    ]);
    const planned = waves.flatMap(({ stages }) => stages.flatMap((stage) => stage.objects));
    expect(new Set(planned.map(({ key }) => keyString(key))).size).toBe(131);
  });

  test('does not change when it is converted to JSON and back', () => {
    const { objects } = render(files, {}, OPTIONS);
    const copies = objects.map((object) => parseJson(JSON.stringify(object)) as typeof object);
    expect(refOf(copies)).toBe(refOf(objects));
  });
});

describe.each([
  ['online-boutique', 30],
  ['podinfo', 3],
  ['ingress-nginx', 15],
])('%s', NEEDS_DATA, (name, atLeast) => {
  test('is planned completely', () => {
    const { objects } = render(load(name), {}, { ...OPTIONS, type: 'yaml' });
    expect(objects.length).toBeGreaterThanOrEqual(atLeast);
    expect(orderProblems(objects)).toEqual([]);
    const planned = planOf(objects).waves.flatMap(({ stages }) => stages.flatMap((stage) => stage.objects));
    expect(planned).toHaveLength(objects.length);
  });
});
