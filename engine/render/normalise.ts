import { groupKindOf, type KubeObject } from '../../api/object.ts';
import { clientsOf } from '../objects/clients.ts';
import type { Problems } from '../objects/errors.ts';
import { containersOf, listAt } from '../objects/podSpec.ts';
import { quote } from '../objects/syntax.ts';
import { isMap } from '../objects/value.ts';
import type { SourceObject } from '../objects/kubeObject.ts';

/** Values of `caBundle` that charts use as a placeholder for a CA injector; `Cg==` is an encoded line break. */
const PLACEHOLDERS: readonly unknown[] = ['', null, 'Cg=='];

/**
 * Removes fields that another controller fills in, because applying them would overwrite its values each time: the
 * `rules` of a ClusterRole with an aggregationRule, and `caBundle` without a certificate. Modifies the object.
 */
export function leaveToOthers(object: KubeObject): void {
  const type = groupKindOf(object);
  if (type === 'rbac.authorization.k8s.io/ClusterRole' && isMap(object['aggregationRule']))
    delete object['rules'];
  for (const client of clientsOf(object)) {
    if (isMap(client) && PLACEHOLDERS.includes(client['caBundle'])) delete client['caBundle'];
  }
}

/**
 * Adjusts objects for server-side apply. `stringData` is moved to `data`, because keys that are removed from it would
 * otherwise remain on the cluster (k8s#108008). `protocol: TCP` is added to ports, because it is part of their merge
 * key (structured-merge-diff#130). Fields of other controllers are removed. Modifies the object.
 */
export function normalise({ object, where }: SourceObject, problems: Problems): void {
  const type = groupKindOf(object);
  if (type === '/Secret') foldStringData(object, where, problems);
  if (type === '/Service') defaultProtocol(object, ['spec', 'ports']);
  for (const container of containersOf(object)) defaultProtocol(container, ['ports']);
  leaveToOthers(object);
}

/** Overrides `data` with the same keys in `stringData`, as the API server does. */
function foldStringData(secret: KubeObject, where: string, problems: Problems): void {
  const { stringData, data } = secret;
  if (stringData === undefined) return;
  delete secret['stringData'];
  if (stringData === null) return;
  if (!isMap(stringData) || (data !== undefined && data !== null && !isMap(data))) {
    problems.add({
      where,
      what: 'stringData and data of a Secret must be maps',
      remedy: 'write them as key: "value"',
    });
    return;
  }
  const folded = { ...(isMap(data) ? data : {}) };
  for (const [key, text] of Object.entries(stringData)) {
    if (text === null) folded[key] = '';
    else if (typeof text === 'string') folded[key] = Buffer.from(text, 'utf8').toString('base64');
    else
      problems.add({ where, what: `stringData ${quote(key)} is not a string`, remedy: 'put it in quotes' });
  }
  secret['data'] = folded;
}

function defaultProtocol(object: unknown, ports: readonly string[]): void {
  for (const port of listAt(object, ports)) {
    if (isMap(port)) port['protocol'] ??= 'TCP';
  }
}
