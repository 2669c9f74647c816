// Input that would give a wrong result as plain manifests (docs/reference/sources.md, "Content types"). Earlier releases of Convoy have
// applied it, so a Release may run a version that has it.
import { HOOK } from '../../api/annotations.ts';
import { describe, keyOf, type KubeObject } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { hasAppliedVersion } from '../../api/version.ts';
import { type RenderProblem, unlessInvalid } from '../objects/errors.ts';
import { helmPhasesOf, listIn } from '../objects/helmAnnotations.ts';
import { contentTypeOf, type KnownType } from '../source/contentType.ts';
import { parseYaml, type YamlDocument } from '../yaml/yaml.ts';
import { DELETE, ROLLBACK, SYNC } from '../objects/helmPhases.ts';
import { isKustomization } from './toObjects.ts';
import { manifestText } from '../source/encoding.ts';
import type { SourceFile } from '../source/files.ts';

const AS_PLAIN = 'spec.content.type: yaml to apply the files as they are';
const AS_HOOK = 'set spec.content.compatibility: [ArgoCD] to run it as a hook';

/** The lines of a message that refuse such input. A render fails in another process, from which only its text comes back. */
export function misreadLines(message: string): string[] {
  return message.split('\n').filter((line) => line.includes(AS_PLAIN) || line.includes(AS_HOOK));
}

/** Why a Release that ran before `auto` was the default does not follow what its files are; undefined if it does. */
export function appliedRaw({ spec, status = {} }: Release, found: KnownType): string | undefined {
  const isUndecided = (spec.content?.type ?? status.contentType) === undefined;
  if (!isUndecided || !hasAppliedVersion(status) || found === contentTypeOf(spec)) return undefined;
  const what = found === 'helm' ? 'a chart' : 'a kustomization';
  return `the source is ${what}, but its files were applied as plain YAML: set spec.content.type: ${found} to build it, or ${AS_PLAIN}`;
}

type Refusal = Omit<RenderProblem, 'where'>;

/** The files beside a kustomization would be applied without its changes. */
export const STRAY_KUSTOMIZATION: Refusal = {
  what: 'this is a kustomization, but it lies among files that are read as plain YAML',
  remedy: `name its folder in spec.content.path, or set ${AS_PLAIN}`,
};

export function hasKustomization(documents: readonly YamlDocument[], file: string): boolean {
  return documents.some(({ value }) => isKustomization(value, file));
}

/** The paths of those files that have one. The render reports a file that is invalid. */
export function kustomizationsAmong(files: readonly SourceFile[]): string[] {
  return files.flatMap(({ path, content }) => {
    const text = manifestText(content);
    const documents = /kustomiz/i.test(path + text) ? unlessInvalid(() => parseYaml(text, path)) : undefined;
    return hasKustomization(documents ?? [], path) ? path : [];
  });
}

const LATER = [...DELETE, ...ROLLBACK, 'predelete', 'postdelete', 'syncfail'];
const NOW = [...SYNC, 'presync', 'sync', 'postsync'];

/** Among plain manifests, such as the output of `helm template`, a Job for the uninstall would run at the install. */
export function misplacedHook(object: KubeObject): Refusal | undefined {
  const phases = [...helmPhasesOf(object), ...listIn(object, 'argocd.argoproj.io/hook')];
  const isFor = (some: readonly string[]): boolean => phases.some((one) => some.includes(one.toLowerCase()));
  if (!isFor(LATER) || isFor(NOW) || object.metadata.annotations?.[HOOK] !== undefined) return undefined;
  return {
    what: `${describe(keyOf(object))} is a hook for ${phases.join(', ')}, and would be applied as an ordinary object`,
    remedy: `remove it, or ${AS_HOOK}`,
  };
}
