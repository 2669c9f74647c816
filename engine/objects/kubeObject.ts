import type { KubeObject } from '../../api/object.ts';
import { isMap } from './value.ts';
import { quote } from './syntax.ts';
import type { ChartRender } from '../../api/release.ts';
import { isDnsLabel } from '../../api/names.ts';

const GROUP_VERSION = /^(?:[a-z0-9](?:[-a-z0-9.]*[a-z0-9])?\/)?[a-z0-9](?:[-a-z0-9]*[a-z0-9])?$/;
const KIND = /^[A-Za-z][A-Za-z0-9]*$/;
/** Accepts every name that is valid in an API path; the API server checks the specific rules of each kind. */
const NAME = /^(?!\.{1,2}$)[^/%\s\u0000-\u001f]{1,253}$/;
/** Roles and their bindings are often named after groups of users, which have spaces. */
const RBAC_NAME = /^(?!\.{1,2}$)(?:[^/%\s\u0000-\u001f]| ){1,253}$/;

type ObjectFinding = readonly [what: string, remedy: string];

/**
 * Validates the general structure of a Kubernetes object. @returns the errors; if there are none, the value is a
 * KubeObject
 */
export function objectFindings(value: unknown): ObjectFinding[] {
  return [...checkObject(value)];
}

function* checkObject(value: unknown): Generator<ObjectFinding> {
  if (!isMap(value)) {
    yield ['this document is not a Kubernetes object', 'write a map with apiVersion, kind and metadata.name'];
    return;
  }
  const { apiVersion, kind, metadata } = value;
  if (isSet(apiVersion) || isSet(kind)) yield* checkText('apiVersion', apiVersion, GROUP_VERSION);
  else yield ['apiVersion is missing', 'add it, or leave the file out with spec.content.exclude'];
  yield* checkText('kind', kind, KIND);
  if (metadata === undefined || metadata === null) {
    yield ['metadata.name is missing', 'add a name'];
  } else if (isMap(metadata)) {
    const isRbac = typeof apiVersion === 'string' && apiVersion.startsWith('rbac.authorization.k8s.io/');
    yield* checkMetadata(metadata, isRbac ? RBAC_NAME : NAME);
  } else {
    yield ['metadata is not a map', 'write name, namespace, labels and annotations as its fields'];
  }
}

function* checkMetadata(metadata: Record<string, unknown>, names: RegExp): Generator<ObjectFinding> {
  const { generateName, name, namespace } = metadata;
  // The API server ignores generateName if there is a name, as in objects that were exported from a cluster.
  if (isSet(generateName) && !isSet(name)) {
    yield ['metadata.generateName would create a new object with each apply', 'use metadata.name instead'];
  } else {
    yield* checkText('metadata.name', name, names);
  }
  if (isSet(namespace)) {
    yield* checkText('metadata.namespace', namespace, { test: isDnsLabel });
  }
  yield* checkTexts('metadata.labels', metadata['labels']);
  yield* checkTexts('metadata.annotations', metadata['annotations']);
}

function isSet(value: unknown): boolean {
  return value !== undefined && value !== null && value !== '';
}

function* checkText(field: string, value: unknown, pattern: Pick<RegExp, 'test'>): Generator<ObjectFinding> {
  if (!isSet(value)) {
    yield [`${field} is missing`, 'add it'];
  } else if (typeof value !== 'string') {
    yield [`${field} is ${typeName(value)}, not a string`, 'put it in quotes'];
  } else if (!pattern.test(value)) {
    yield [`${field} ${quote(value)} is invalid`, 'correct it'];
  }
}

/** Checks labels and annotations. The API server would reject other types too, but without the line number. */
function* checkTexts(field: string, value: unknown): Generator<ObjectFinding> {
  if (value === undefined || value === null) return;
  if (!isMap(value)) {
    yield [`${field} is not a map`, 'write it as key: "value"'];
    return;
  }
  for (const [key, text] of Object.entries(value)) {
    if (typeof text !== 'string' && text !== null) {
      yield [`${field} ${quote(key)} is ${typeName(text)}, not a string`, 'put it in quotes'];
    }
  }
}

function typeName(value: unknown): string {
  if (Array.isArray(value)) return 'a list';
  return isMap(value) ? 'a map' : typeof value === 'boolean' ? 'a boolean' : 'a number';
}

/** An object and its position in the source, such as `web.yaml:12` or `web.yaml:1 items[3]`. */
export interface SourceObject {
  object: KubeObject;
  where: string;
  /** The metadata with its nulls, if it had any. */
  writtenMetadata?: KubeObject['metadata'];
  /** See TextFile. */
  madeBy?: 'kustomize' | 'helm' | 'sops' | undefined;
  /** Set for the objects of a chart. */
  helmAction?: HelmAction | undefined;
}

/** What a render of a chart is for Helm. `deleteHooks`: the Release asks for them. */
export type HelmAction = Pick<ChartRender, 'revision' | 'hooks' | 'format'> & { deleteHooks?: boolean };
