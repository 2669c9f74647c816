import { groupOf, type KubeObject } from '../../api/object.ts';
import { isMap } from '../objects/value.ts';
import { Redaction } from './redaction.ts';

/** The fields of a Secret that contain secret values. */
export const SECRET_FIELDS = ['data', 'stringData'] as const;

/** Matches a value that the API server quotes because it has the wrong type. */
const QUOTED_VALUE = /\bgot &value\.valueUnstructured\{.*?\}(?=; \.|$)/gs;

/** Whether the object is a core Secret. */
export function isSecretObject({ apiVersion, kind }: KubeObject): boolean {
  return kind === 'Secret' && groupOf(apiVersion) === '';
}

/**
 * Redacts the values of Secrets in a text.
 * @param objects objects that the text may quote; those that are not Secrets are ignored
 * @param values further values to redact
 */
export function withoutSecretValues(
  text: string,
  objects: readonly KubeObject[],
  values: readonly string[] = [],
): string {
  const secrets = objects.filter(isSecretObject);
  const redaction = new Redaction([...values, ...secrets.flatMap(valuesOf)]);
  return redaction.apply(
    secrets.length === 0 ? text : text.replaceAll(QUOTED_VALUE, 'got a value of another type'),
  );
}

/** Returns the values of a Secret, both encoded and decoded. */
function valuesOf(secret: KubeObject): string[] {
  return SECRET_FIELDS.flatMap((field) => {
    const map = secret[field];
    const values: unknown[] = isMap(map) ? Object.values(map) : [map];
    return values
      .filter((value) => value !== undefined && value !== null)
      .map((value) => (typeof value === 'string' ? value : JSON.stringify(value)))
      .flatMap((value) => [value, Buffer.from(value, 'base64').toString()]);
  });
}
