import type { KubeObject } from '../../api/object.ts';
import type { Content } from '../../api/release.ts';
import type { V1ConfigMap, Wire } from '../../api/wire.ts';
import { SourceError } from './fetched.ts';

/** An entry of `spec.content.variablesFrom`. */
export type VariablesReference = NonNullable<Content['variablesFrom']>[number];

/** The values of `${name}` references in a source. */
export interface FetchedVariables {
  /** Undefined if the Release does not define variables; then references are not replaced. */
  values: Map<string, string> | undefined;
  /** Names of the variables whose values come from Secrets and must not appear in messages. */
  secret: Set<string>;
}

/** A ConfigMap or Secret with variables. */
export interface DataObject extends KubeObject, Pick<Wire<V1ConfigMap>, 'data'> {}

const UTF8 = new TextDecoder('utf-8', { fatal: true });

/**
 * Returns the variables of a Release. Later entries of `variablesFrom` override earlier ones, and `variables`
 * overrides them all (docs/reference/content.md, "Variables").
 * @param namespace namespace of the objects
 * @param found the object for each entry of `variablesFrom`; undefined if it does not exist
 * @throws SourceError if a required object does not exist or a value is not text
 */
export function variablesOf(
  { variables = {}, variablesFrom = [], compatibility = [] }: Content,
  namespace: string,
  found: readonly (DataObject | undefined)[],
): FetchedVariables {
  const secret = new Set<string>();
  const isGiven = Object.keys(variables).length > 0 || variablesFrom.length > 0;
  if (!isGiven) return { values: undefined, secret };
  const values = new Map<string, string>();
  for (const [index, reference] of variablesFrom.entries()) {
    for (const [name, value] of entriesOf(reference, namespace, found[index])) {
      // Flux drops the line breaks, such as the one that ends a file.
      values.set(name, compatibility.includes('Flux') ? value.replaceAll('\n', '') : value);
      if (reference.kind === 'Secret') secret.add(name);
      else secret.delete(name);
    }
  }
  for (const [name, value] of Object.entries(variables)) {
    values.set(name, value);
    secret.delete(name);
  }
  return { values, secret };
}

/** Returns the values that must not appear in messages. */
export function secretValues({
  values,
  secret,
}: {
  values: ReadonlyMap<string, string> | undefined;
  secret: ReadonlySet<string>;
}): string[] {
  return [...secret].flatMap((name) => values?.get(name) ?? []);
}

/** Describes an entry of `variablesFrom` in messages. */
export function describeReference({ kind, name }: VariablesReference, namespace: string): string {
  return `${kind} ${name} in ${namespace} (from spec.content.variablesFrom)`;
}

function entriesOf(
  reference: VariablesReference,
  namespace: string,
  object: DataObject | undefined,
): [string, string][] {
  const what = describeReference(reference, namespace);
  if (object === undefined) {
    if (reference.optional === true) return [];
    throw new SourceError(`${what} does not exist: create it, correct the name, or mark it as optional`);
  }
  const entries = Object.entries(object.data ?? {});
  if (reference.kind !== 'Secret') return entries;
  return entries.map(([key, value]) => [key, decoded(value, `${what} key ${key}`)]);
}

/** The text of a key of a Secret. @throws SourceError if it is not text */
export function decoded(base64: string, what: string): string {
  try {
    return UTF8.decode(Buffer.from(base64, 'base64'));
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
    throw new SourceError(`${what} is not UTF-8 text: remove the key`, { cause: error });
  }
}
