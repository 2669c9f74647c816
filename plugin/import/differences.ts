// For `import --verify`: compares what Convoy would apply with what Flux or Argo CD has applied. A handover is safe if nothing would be
// created, changed or lost, apart from the labels and annotations with which each tool marks its objects.
import { describe, keyOf, type KubeObject, type ObjectKey } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { firstLines, count } from '../../api/text.ts';
import { type ObjectPreview, REPAIRED } from '../../apply/preview/objectPreview.ts';
import type { Finding } from '../../engine/import/fields.ts';
import { objectFindings } from '../../engine/objects/kubeObject.ts';
import { RENDER_LIMITS } from '../../engine/objects/limits.ts';
import { valueAt } from '../../engine/objects/pointer.ts';
import { sameJson } from '../../engine/objects/value.ts';
import { keepsPodsRunning } from '../../engine/pods/workload.ts';
import { isKindOf, withoutHash } from '../../engine/render/otherTools.ts';
import { parseParts } from '../../engine/yaml/yaml.ts';
import { fieldChanges } from '../../client/compare/compare.ts';
import type { ReleasePreview } from '../../client/diff/diffRelease.ts';

/** What the other tool has applied. */
export interface Running {
  keys: ObjectKey[];
  /** As Helm has sent them. */
  manifests: KubeObject[];
}

/** Without what the Releases of the other sources have. */
export function withoutOthers(running: Running, others: readonly ReleasePreview[]): Running {
  const theirs = others.flatMap(keysIn);
  return { ...running, keys: running.keys.filter((key) => !theirs.some((one) => isSame(key, one))) };
}

function keysIn({ previews, plan }: Pick<ReleasePreview, 'previews' | 'plan'>): ObjectKey[] {
  return [...previews.map((one) => one.key), ...plan.hooks.map(({ object }) => keyOf(object))];
}

export function runningIn(manifest: string): Running {
  const parts = [...parseParts(manifest, 'the record of Helm', { ...RENDER_LIMITS, isLenient: true })];
  const values = parts
    .flatMap((part) => ('documents' in part ? part.documents : []))
    .map(({ value }) => value);
  const manifests = values.filter((value) => objectFindings(value).length === 0) as KubeObject[];
  return { keys: manifests.map(keyOf), manifests };
}

const MAX_NAMED = 10;

/** What a handover would change. Only the names of fields are shown, since their values may be secret. */
export function differencesIn(preview: ReleasePreview, release: Release, running: Running): Finding[] {
  const differences = [
    ...changedObjects(preview, release, running),
    ...lostObjects(preview, release, running),
  ];
  const findings = firstLines(differences, MAX_NAMED).map((why) => onCluster('edit', why));
  const verified = onCluster('note', `verified, ${count(preview.previews.length, 'object')} equal`);
  return [...(findings.length > 0 ? findings : [verified]), ...hooksThatRun(preview)];
}

/** An object of `stableNames` is new on purpose: it replaces one with a hash in its name. */
function changedObjects(
  { previews, secrecy }: ReleasePreview,
  { spec }: Release,
  running: Running,
): string[] {
  const { stableNames = [] } = spec.content ?? {};
  return previews.flatMap((preview) => {
    const { key, action } = preview;
    if (action === 'create' && stableNames.includes(key.name)) return [];
    const what = changeOf(
      preview,
      running.manifests.find((one) => isSame(keyOf(one), key)),
    );
    return what === undefined
      ? []
      : secrecy.say(`${describe(key)} ${what}`, [preview.rendered, preview.before, preview.after]);
  });
}

/** What the other tool has applied, and no Release would. */
function lostObjects(preview: ReleasePreview, { spec }: Release, running: Running): string[] {
  const { stableNames = [], leaveOut = [] } = spec.content ?? {};
  const rendered = keysIn(preview);
  const isKept = (key: ObjectKey): boolean =>
    rendered.some((one) => isSame(key, one)) ||
    stableNames.includes(withoutHash(key.name) ?? '') ||
    leaveOut.some((tool) => isKindOf(tool, key));
  return running.keys.filter((key) => !isKept(key)).map((key) => `${describe(key)} is not in the render`);
}

function hooksThatRun({ plan }: ReleasePreview): Finding[] {
  const hooks = plan.hooks.filter(({ phase }) => phase === 'preSync' || phase === 'postSync');
  const names = firstLines(hooks, 3, ({ object }) => `${object.kind} ${object.metadata.name}`).join(', ');
  return hooks.length === 0 ? [] : [onCluster('differs', `the handover runs hooks: ${names}`)];
}

export function onCluster(fate: Finding['fate'], why: string): Finding {
  return { field: 'on the cluster', fate, why };
}

/** A key from a manifest may lack its namespace. */
function isSame(written: ObjectKey, key: ObjectKey): boolean {
  const isThere = written.namespace === key.namespace || written.namespace === '' || key.namespace === '';
  return isThere && written.name === key.name && written.kind === key.kind && written.group === key.group;
}

/** What would happen to an object; undefined for nothing. @param manifest the object as Helm has sent it, if Helm has */
function changeOf(preview: ObjectPreview, manifest: KubeObject | undefined): string | undefined {
  const { action, remarks, before, after } = preview;
  if (action === 'refused') return `would be rejected: ${remarks.join('; ')}`;
  if (action === 'create' || action === 'recreate')
    return `would be ${action === 'create' ? 'created' : 'deleted and created again'}`;
  if (before === undefined || after === undefined) return undefined;
  const changes = [
    ...fieldChanges(withoutMarks(before), withoutMarks(after)),
    ...droppedFields(preview, manifest),
  ];
  const paths = [...new Set(changes.map(({ path }) => path))];
  if (paths.length === 0)
    return action === 'change' && remarks.includes(REPAIRED) ? 'would change' : undefined;
  const restarts = keepsPodsRunning(before) && paths.some((path) => path.startsWith('/spec/template'));
  return `would ${restarts ? 'restart its pods' : 'change'}: ${firstLines(paths, 3).join(', ')}`;
}

/**
 * The fields that Helm has sent and the live object still has, but the render lacks. The dry run keeps them, because Helm wrote them
 * without server-side apply. The handover removes them.
 */
function droppedFields(
  { before: live, rendered }: ObjectPreview,
  manifest: KubeObject | undefined,
): ReturnType<typeof fieldChanges> {
  const isEmpty = (value: unknown): boolean => /^(?:null|\{\}|\[\])$/.test(JSON.stringify(value));
  if (manifest === undefined) return [];
  return fieldChanges(withoutMarks(manifest), withoutMarks(rendered)).filter(
    ({ path, before: sent, after }) =>
      after === undefined &&
      !isEmpty(sent) &&
      !path.startsWith('/metadata/namespace') &&
      sameJson(valueAt(live, path), sent),
  );
}

/** With these labels and annotations, a tool says which objects are its own. */
const MARK =
  /^(?:convoy\.kumodo\.io|meta\.helm\.sh|argocd\.argoproj\.io|\w+\.toolkit\.fluxcd\.io)\/|^app\.kubernetes\.io\/(?:managed-by|instance)$|\/last-applied-configuration$/;

function withoutMarks(object: KubeObject | undefined): object {
  const unmarked = (map: Record<string, string> | undefined): object =>
    Object.fromEntries(Object.entries(map ?? {}).filter(([key]) => !MARK.test(key)));
  const { labels, annotations, ...metadata } = object?.metadata ?? {};
  return {
    ...object,
    metadata: { ...metadata, labels: unmarked(labels), annotations: unmarked(annotations) },
  };
}
