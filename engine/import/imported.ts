import { API_VERSION } from '../../api/group.ts';
import type { KubeObject } from '../../api/object.ts';
import type { Release, Source } from '../../api/release.ts';
import { isMap } from '../objects/value.ts';
import type { Finding } from './fields.ts';

/** An object of another tool. */
export interface Foreign {
  object: KubeObject;
  /** Empty if it is not from a file. */
  file: string;
}

/** What the conversions know besides the object itself. */
export interface Surroundings {
  all: readonly Foreign[];
  /** The address for a source that is not among the objects. */
  repository: string | undefined;
  /** What a folder of a repository contains, if the repository is at hand. */
  typeAt: (from: Foreign, path: string) => 'helm' | 'kustomize' | 'yaml' | undefined;
}

/** A command, word by word. `|` is a pipe. */
export type Step = readonly string[];

/** One application of another tool as a Release. */
export interface Imported {
  from: Foreign;
  /** Undefined if it cannot be one; then the findings say why. */
  release: Release | undefined;
  findings: Finding[];
  /** The commands of the handover, by phase. */
  steps: Partial<Record<'prepare' | 'stop' | 'remove' | 'finish', Step[]>>;
}

/** A Release of fields that may be undefined. It has to be validated. */
export function releaseWith(
  metadata: { name: string; namespace: string; annotations?: object | undefined },
  spec: Record<string, unknown>,
): Release {
  return defined({ apiVersion: API_VERSION, kind: 'Release', metadata, spec }) as Release;
}

/** Fields whose content is the user's, or that mean something if they are empty. */
const VERBATIM: ReadonlySet<string> = new Set([
  'values',
  'mergePatch',
  'value',
  'healthAssessment',
  'createNamespace',
]);

function defined(value: unknown): unknown {
  if (Array.isArray(value)) return value.length === 0 ? undefined : value.map(defined);
  if (!isMap(value)) return value;
  const entries = Object.entries(value).map(
    ([name, field]) => [name, VERBATIM.has(name) ? field : defined(field)] as const,
  );
  const set = entries.filter(([, field]) => field !== undefined);
  return set.length === 0 ? undefined : Object.fromEntries(set);
}

const EXACT = /^v?\d+\.\d+\.\d+(?:[-+][\w.+-]+)?$/;

/** A chart in a Helm repository. Argo CD writes a registry without its scheme. */
export function chartSource(url: string, name: string, version = '*', secretRef?: { name: string }): Source {
  const which = EXACT.test(version) ? { version } : { semver: version };
  // In a registry, the name can have folders.
  const folders = name.split('/');
  const base = url.includes('://') ? url : `oci://${url}`;
  const address = folders.length === 1 ? base : [base.replace(/\/$/, ''), ...folders.slice(0, -1)].join('/');
  return { chart: { url: address, name: folders.at(-1) ?? '', ...which, ...(secretRef && { secretRef }) } };
}

/** `./a/b/` as `a/b`; undefined for the root. */
export function pathOf(path = ''): string | undefined {
  return (
    path
      .split('/')
      .filter((part) => part !== '' && part !== '.')
      .join('/') || undefined
  );
}

export function patchStep(
  resource: string,
  { name, namespace = '' }: KubeObject['metadata'],
  patch: object,
): Step {
  return [
    'kubectl',
    '-n',
    namespace,
    'patch',
    resource,
    name,
    '--type',
    'merge',
    '-p',
    JSON.stringify(patch),
  ];
}

export function deleteStep(resource: string, { name, namespace = '' }: KubeObject['metadata']): Step {
  return ['kubectl', '-n', namespace, 'delete', resource, name];
}

/** Without its records, nobody can uninstall the release with Helm by mistake. */
export function forgetHelmStep(name: string, namespace: string, resource = 'secrets'): Step {
  return ['kubectl', '-n', namespace, 'delete', resource, '-l', `owner=helm,name=${name}`];
}
