import { describe, type ObjectKey, type ObjectMeta } from '../../api/object.ts';
import { closest, firstLines } from '../../api/text.ts';
import { CliProblem, usageProblem } from '../base/problem.ts';

/** Those of kubectl, for the kinds that are edited most. */
const SHORT_NAMES: Readonly<Record<string, string>> = {
  CronJob: 'cj',
  ConfigMap: 'cm',
  DaemonSet: 'ds',
  Deployment: 'deploy',
  HorizontalPodAutoscaler: 'hpa',
  Ingress: 'ing',
  Namespace: 'ns',
  NetworkPolicy: 'netpol',
  PersistentVolumeClaim: 'pvc',
  PodDisruptionBudget: 'pdb',
  Service: 'svc',
  ServiceAccount: 'sa',
  StatefulSet: 'sts',
};

const NAMED = 5;

/**
 * Finds the object of a Release that `[NAMESPACE/]KIND[.GROUP]/NAME` stands for.
 * @throws CliProblem unless there is exactly one
 */
export function namedObject(
  text: string,
  entries: readonly ObjectKey[],
  { name: release, namespace: home = '' }: ObjectMeta,
): ObjectKey {
  const [name = '', type = '', namespace, ...more] = text.split('/').reverse();
  if (name === '' || type === '' || more.length > 0)
    throw usageProblem(
      `${JSON.stringify(text)} does not name an object`,
      'use KIND/NAME, as in deployment/web',
    );
  const found = entries.filter(
    (entry) =>
      entry.name === name &&
      isOfType(entry, type.toLowerCase()) &&
      (namespace ?? entry.namespace) === entry.namespace,
  );
  const [first] = found;
  if (first !== undefined && found.length === 1)
    return { group: first.group, kind: first.kind, namespace: first.namespace, name };
  if (first !== undefined)
    throw new CliProblem(`${text} stands for ${found.length} objects of Release ${release}`, {
      why: firstLines(found, NAMED, describe),
      hints: [`name the namespace and the group, as in ${fullName(first)}`],
    });
  const nearName = closest(
    name,
    entries.map((entry) => entry.name),
  );
  const similar = entries.filter((entry) => entry.name === nearName);
  const [near] = [...similar.filter((entry) => isOfType(entry, type.toLowerCase())), ...similar].map(
    shortName,
  );
  throw new CliProblem(`Release ${release} has no object ${text}`, {
    hints: [
      near === undefined
        ? `to list its objects: kubectl convoy release status ${release} -n ${home} -o wide`
        : `use ${near}`,
    ],
  });
}

function isOfType({ group, kind }: ObjectKey, type: string): boolean {
  const [word = '', ...rest] = type.split('.');
  const singular = kind.toLowerCase();
  const words = [singular, `${singular}s`, `${singular}es`, singular.replace(/y$/, 'ies'), SHORT_NAMES[kind]];
  return words.includes(word) && (rest.length === 0 || rest.join('.') === group);
}

/** The shortest word that `namedObject` takes for this one of the entries. */
export function wordFor(key: ObjectKey, entries: readonly ObjectKey[]): string {
  return entries.filter((one) => shortName(one) === shortName(key)).length > 1
    ? fullName(key)
    : shortName(key);
}

function fullName({ group, kind, namespace, name }: ObjectKey): string {
  return [namespace, [kind.toLowerCase(), group].filter(Boolean).join('.'), name].filter(Boolean).join('/');
}

function shortName({ kind, name }: ObjectKey): string {
  return `${kind.toLowerCase()}/${name}`;
}
