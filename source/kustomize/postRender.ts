import { keyOf, keyString, type KubeObject } from '../../api/object.ts';
import type { Content } from '../../api/release.ts';
import { jsonAsYaml } from '../../engine/objects/canonical.ts';
import { Problems } from '../../engine/objects/errors.ts';
import { helmPhasesOf, isInCrds } from '../../engine/objects/helmAnnotations.ts';
import { objectFindings } from '../../engine/objects/kubeObject.ts';
import { RENDER_LIMITS } from '../../engine/objects/limits.ts';
import { passHookToItems } from '../../engine/render/chartObjects.ts';
import { unfold } from '../../engine/render/toObjects.ts';
import { resolvePlain } from '../../engine/yaml/scalar.ts';
import { parseYaml } from '../../engine/yaml/yaml.ts';
import type { TextFile } from '../../engine/source/files.ts';
import { kustomize, type KustomizeCall } from './build.ts';

export type PostRenderers = NonNullable<NonNullable<Content['helm']>['postRenderers']>;

/** Runs kustomize over the output of helm, without `crds/` (docs/reference/content-helm.md, "Dependencies"). @throws RenderError */
export async function postRendered(
  texts: readonly TextFile[],
  renderers: PostRenderers,
  call: KustomizeCall,
): Promise<TextFile[]> {
  const written = new Map(texts.filter(({ path }) => !isInCrds(path)).flatMap(withTheirTexts));
  const asText = (objects: readonly unknown[]): string =>
    objects.map((one) => `---\n${written.get(one) ?? ''}\n`).join('');
  const { patched, others } = sorted([...written.keys()]);
  if (patched.length === 0) return [...texts];
  let text = asText(patched);
  for (const [index, settings] of renderers.entries()) {
    const path = `spec.content.helm.postRenderers[${index}]`;
    const source = { files: [{ path: `${path}/chart.yaml`, content: text }], archives: [] };
    const [built] = await kustomize({ source, content: { path, kustomize: settings }, bases: [] }, call);
    text = built?.text ?? '';
  }
  const made = [text, asText(others)].map((one): TextFile => ({
    path: 'the chart after its post-renderers',
    text: one,
    madeBy: 'helm',
  }));
  return [...texts.filter(({ path }) => isInCrds(path)), ...made];
}

/** A field with a word or a percentage, in YAML without quotes and with them, and in JSON. */
const PLAIN_FIELD = /(?<![\w./-])[\w./-]+: +(?:\d+%|[a-z][\w.-]*)(?![^\s,}])/gi;
const QUOTED_FIELD = /(?<![\w./-])[\w./-]+: +["'][\w.%-]+["']/g;
const JSON_FIELD = /(?<=[{,])"([\w./-]+)":"([\w.%-]+)"/g;

/** A patched value keeps the quotes of the one that it replaces: `0` in place of `"25%"` is a string. So words get none that they lack. */
function withTheirTexts(file: TextFile): [object: unknown, text: string][] {
  const plain = new Set(file.text.match(PLAIN_FIELD)?.map((field) => field.replaceAll(' ', '')));
  for (const field of file.text.match(QUOTED_FIELD) ?? []) plain.delete(field.replaceAll(/[ "']/g, ''));
  const asWritten = (field: string, key: string, word: string): string =>
    plain.has(`${key}:${word}`) && resolvePlain(word) === word ? `"${key}": ${word}` : field;
  return objectsIn(file).map((object) => [object, jsonAsYaml(object).replaceAll(JSON_FIELD, asWritten)]);
}

function objectsIn({ path, text }: TextFile): unknown[] {
  return parseYaml(text, path, { ...RENDER_LIMITS, isLenient: true }).flatMap(({ value }) => {
    passHookToItems(value);
    const problems = new Problems();
    const objects = [...unfold(value, path, problems, 0)].map(({ object }) => object);
    problems.throwIfAny();
    return objects;
  });
}

/** kustomize takes no object without a name, and no hook with the name of another object. */
function sorted(all: readonly unknown[]): { patched: unknown[]; others: unknown[] } {
  const objects = all.filter((one) => objectFindings(one).length === 0) as KubeObject[];
  const copies = Map.groupBy(objects, (object) => keyString(keyOf(object))).values();
  const patched = new Set<unknown>(
    copies.map((same) => same.find((one) => helmPhasesOf(one).length === 0) ?? same[0]),
  );
  return { patched: [...patched], others: all.filter((one) => !patched.has(one)) };
}
