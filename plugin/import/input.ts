import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import type { KubeObject } from '../../api/object.ts';
import { notImported } from '../../engine/import/contained.ts';
import type { Foreign, Imported } from '../../engine/import/imported.ts';
import { Problems } from '../../engine/objects/errors.ts';
import { isMap } from '../../engine/objects/value.ts';
import { KUSTOMIZATION_NAMES } from '../../engine/render/kustomization.ts';
import { withoutNulls } from '../../engine/render/nulls.ts';
import { unfold } from '../../engine/render/toObjects.ts';
import { parseKustomizeParts } from '../../engine/yaml/yaml.ts';
import type { TextFile } from '../../engine/source/files.ts';

const MAY_BE_FOREIGN = /argoproj\.io\/|fluxcd\.(?:controlplane\.)?io\//;

/**
 * The objects of Argo CD and Flux in files, and the ConfigMaps, Secrets and ServiceAccounts with their settings. A repository also has templates
 * and other YAML, so what cannot be read is no error.
 * @param unreadable receives the applications among that
 */
export function objectsIn(files: readonly TextFile[], unreadable: Imported[] = []): KubeObject[] {
  return files
    .filter(
      ({ text }) =>
        MAY_BE_FOREIGN.test(text) || /ConfigMap|kind["' :]+(?:Secret|ServiceAccount)|part-of/.test(text),
    )
    .flatMap(({ path, text }) =>
      parseKustomizeParts(text, path).flatMap((part) => {
        if (!('problem' in part))
          return part.documents
            .flatMap(({ value }) => [...unfold(value, path, new Problems(), 0)].map(({ object }) => object))
            .filter(isForeign)
            .map(withoutNulls);
        const [, kind] = /^kind: *(Application(?:Set)?|Kustomization|HelmRelease)\s*$/m.exec(part.text) ?? [];
        const why = `it cannot be read: ${part.problem.what}: ${part.problem.remedy}; if it is a template, import the output of \`kubectl convoy render\``;
        if (kind !== undefined && MAY_BE_FOREIGN.test(part.text))
          unreadable.push(
            notImported({ group: '', kind, namespace: '', name: `at line ${part.line}` }, why, path),
          );
        return [];
      }),
    );
}

/** @param namespace for objects that get none from a kustomization above their file */
export function inNamespaces(found: readonly Foreign[], namespace: string | undefined): Foreign[] {
  return found.map((one) => {
    const { object, file } = one;
    const standard = object.apiVersion.startsWith('argoproj') ? 'argocd' : 'flux-system';
    const placed =
      object.metadata.namespace ??
      (file === '' ? undefined : inherited(file, found)) ??
      namespace ??
      standard;
    const hasOwnNamespace = object.metadata.namespace !== undefined;
    return {
      ...one,
      hasOwnNamespace,
      object: { ...object, metadata: { ...object.metadata, namespace: placed } },
    };
  });
}

function isForeign(value: unknown): value is KubeObject {
  if (
    !isMap(value) ||
    typeof value['apiVersion'] !== 'string' ||
    typeof value['kind'] !== 'string' ||
    !isMap(value['metadata'])
  )
    return false;
  const { name, namespace, labels } = value['metadata'];
  const isPart = isMap(labels) && ['flux', 'argocd'].includes(labels['app.kubernetes.io/part-of'] as string);
  return (
    (MAY_BE_FOREIGN.test(value['apiVersion']) ||
      ['ConfigMap', 'Secret', 'ServiceAccount'].includes(value['kind']) ||
      isPart) &&
    typeof name === 'string' &&
    typeof (namespace ?? '') === 'string'
  );
}

/** The namespace that the closest kustomization above a file sets, or the Kustomization of Flux for that folder. */
function inherited(file: string, all: readonly Foreign[]): string | undefined {
  for (const folder of foldersAbove(file)) {
    const owner = all
      .map(({ object }) => (object['spec'] ?? {}) as Record<string, unknown>)
      .find(
        ({ path, targetNamespace }) =>
          typeof path === 'string' &&
          typeof targetNamespace === 'string' &&
          folder.endsWith(resolve('/', path)) &&
          path.length > 2,
      );
    const kustomization = KUSTOMIZATION_NAMES.map((name) => join(folder, name)).find((one) =>
      existsSync(one),
    );
    const set =
      owner?.['targetNamespace'] ??
      (kustomization && /^namespace: *["']?([a-z\d-]+)/m.exec(readFileSync(kustomization, 'utf8'))?.[1]);
    if (typeof set === 'string') return set;
  }
  return undefined;
}

/** From the closest one to the root of the checkout. */
export function* foldersAbove(file: string): Generator<string> {
  for (let folder = dirname(resolve(file)); folder !== dirname(folder); folder = dirname(folder)) {
    yield folder;
    if (existsSync(join(folder, '.git'))) return;
  }
}
