import { Ajv, type SchemaValidateFunction, type ValidateFunction } from 'ajv';
import { kindSchema } from '../crd.ts';
import type { ConvoyKind } from '../group.ts';
import { KINDS } from '../kinds.ts';
import { INT_OR_STRING, type KeywordRule, OWN_KEYWORDS, RULES_KEYWORD } from '../schema.ts';

type Json = Record<string, unknown>;

const PRESERVE = 'x-kubernetes-preserve-unknown-fields';
const KEYS_KEYWORD = 'x-kubernetes-list-map-keys';
const RFC3339 = /^\d{4}-\d{2}-\d{2}T\d{2}:\d{2}:\d{2}(\.\d+)?(Z|[+-]\d{2}:\d{2})$/;

/** Halves the time to compile. The schemas are Convoy's own, and the API server checks them as CRDs. */
const QUICK_START = { meta: false, validateSchema: false, code: { optimize: false } } as const;

/** Metadata fields that are accepted here; the API server validates their values itself. */
const metadata: Json = {
  type: 'object',
  additionalProperties: false,
  properties: {
    name: { type: 'string', maxLength: 253 },
    generateName: { type: 'string', maxLength: 253 },
    namespace: { type: 'string', maxLength: 63 },
    labels: { type: 'object', additionalProperties: { type: 'string' } },
    annotations: { type: 'object', additionalProperties: { type: 'string' } },
    ...Object.fromEntries(
      [
        'uid',
        'resourceVersion',
        'generation',
        'creationTimestamp',
        'deletionTimestamp',
        'deletionGracePeriodSeconds',
        'finalizers',
        'ownerReferences',
        'managedFields',
        'selfLink',
      ].map((field) => [field, {}]),
    ),
  },
};

/**
 * Compiles the validator of one kind from its CRD schema: unknown fields are errors, and CEL rules run as TypeScript
 * checks.
 * @param only the only objects that it gets: fields that they lack are not compiled
 */
export function compile(kind: ConvoyKind, only?: readonly unknown[]): ValidateFunction {
  const ajv = new Ajv({
    allErrors: true,
    verbose: true,
    strict: true,
    allowUnionTypes: true,
    ...QUICK_START,
  });
  ajv.addFormat('date-time', (text) => RFC3339.test(text) && !Number.isNaN(Date.parse(text)));
  // Accepts every value: the schema has `minimum` and `maximum` next to the format.
  for (const format of ['int32', 'int64']) ajv.addFormat(format, true);
  ajv.addVocabulary([
    ...Object.values(OWN_KEYWORDS),
    PRESERVE,
    'x-kubernetes-list-type',
    'x-kubernetes-map-type',
  ]);
  ajv.addKeyword({ keyword: RULES_KEYWORD, type: ['object', 'array', 'string'], validate: checkRules });
  ajv.addKeyword({ keyword: KEYS_KEYWORD, type: 'array', validate: checkKeys });
  const whole = kindSchema(KINDS[kind]);
  const schema = closed(only === undefined ? whole : neededFor(whole, only)) as { properties: Json };
  return ajv.compile({ ...schema, properties: { ...schema.properties, metadata } });
}

const checkRules: SchemaValidateFunction = (rules: readonly KeywordRule[], data: unknown, schema?: Json) => {
  if (schema?.type !== (Array.isArray(data) ? 'array' : typeof data)) return true;
  const broken = rules.filter(({ check }) => check?.(data as never) === false);
  checkRules.errors = broken.map(({ message }) => ({ keyword: RULES_KEYWORD, message, params: {} }));
  return broken.length === 0;
};

/** Rejects duplicate keys in a list of type `map`, as the API server does. */
const checkKeys: SchemaValidateFunction = (keys: readonly string[], items: readonly unknown[]) => {
  const seen = new Set<string>();
  const twice = items.map((item) =>
    keys.map((key) => JSON.stringify((item as Json | null)?.[key])).join('/'),
  );
  const duplicates = twice.filter((identity) => seen.size === seen.add(identity).size);
  const message = `has two items with ${keys.join('/')} ${duplicates.join(', ')}`;
  checkKeys.errors = duplicates.length === 0 ? [] : [{ keyword: KEYS_KEYWORD, message, params: {} }];
  return duplicates.length === 0;
};

/** The names of the other fields stay, for suggestions. */
function neededFor(schema: unknown, values: readonly unknown[]): unknown {
  if (values.length === 0) return {};
  const { properties, items, ...own } = schema as { properties?: Json; items?: unknown };
  const fieldOf = (name: string): unknown[] =>
    values.flatMap((value) => (Object.hasOwn(Object(value) as object, name) ? [(value as Json)[name]] : []));
  const fields = Object.entries(properties ?? {}).map(([name, field]) => [
    name,
    neededFor(field, fieldOf(name)),
  ]);
  return {
    ...own,
    ...(items !== undefined && { items: neededFor(items, values.filter(Array.isArray).flat()) }),
    ...(properties && { properties: Object.fromEntries(fields) as Json }),
  };
}

/** Disallows unknown fields at every level: the API server drops or rejects them, but ajv accepts them by default. */
function closed(schema: unknown): unknown {
  if (Array.isArray(schema)) return schema;
  if (typeof schema !== 'object' || schema === null) return schema;
  const { properties, items, ...own } = schema as { properties?: Json; items?: unknown } & Json;
  const others = 'type' in own ? own : typed(own);
  return {
    ...others,
    ...(items === undefined ? {} : { items: closed(items) }),
    ...(properties === undefined
      ? {}
      : {
          additionalProperties: false,
          properties: Object.fromEntries(
            Object.entries(properties).map(([name, field]) => [name, closed(field)]),
          ),
        }),
  };
}

/** Drops `nullable`, which ajv rejects in a schema without a `type`; such a schema accepts null anyway. */
function typed({ [INT_OR_STRING]: isEither, ...schema }: Json): Json {
  if (isEither === true) return { ...schema, type: ['integer', 'string'] };
  return Object.fromEntries(Object.entries(schema).filter(([keyword]) => keyword !== 'nullable'));
}
