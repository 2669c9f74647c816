import { Ajv, type ErrorObject, type SchemaValidateFunction, type ValidateFunction } from 'ajv';
import { kindSchema } from '../crd.ts';
import type { ConvoyKind } from '../group.ts';
import { KINDS } from '../kinds.ts';
import { INT_OR_STRING, type KeywordRule, OWN_KEYWORDS, RULES_KEYWORD } from '../schema.ts';

type Json = Record<string, unknown>;
interface Schema extends Json {
  properties?: Record<string, Schema>;
  items?: Schema;
}

const PRESERVE = 'x-kubernetes-preserve-unknown-fields';
const KEYS_KEYWORD = 'x-kubernetes-list-map-keys';
const RFC3339 = /^\d{4}-\d{2}-\d{2}T\d{2}:\d{2}:\d{2}(\.\d+)?(Z|[+-]\d{2}:\d{2})$/;

/** Halves the time to compile. The schemas are Convoy's own, and the API server checks them as CRDs. */
const QUICK_START = { meta: false, validateSchema: false, code: { optimize: false } } as const;

/** Metadata fields that are accepted here; the API server validates their values itself. */
const metadata: Schema = {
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

/** Returns the errors of an object. */
export type Validator = (object: unknown) => ErrorObject[];

/** The validator of one kind, from its CRD schema: unknown fields are errors, and CEL rules run as TypeScript checks. */
export function validatorOf(kind: ConvoyKind): Validator {
  const schema = kindSchema(KINDS[kind]) as Schema;
  const whole = pieceOf({ ...schema, properties: { ...schema.properties, metadata } });
  return (object) => {
    const errors: ErrorObject[] = [];
    whole(object, '', errors);
    return errors;
  };
}

type Piece = (value: unknown, pointer: string, errors: ErrorObject[]) => void;

/**
 * Each object of a schema is compiled by itself, when the first value has it. One function for all of a Release would take 10 MiB, and
 * V8 would take 120 MiB more to optimize it.
 */
function pieceOf(schema: Schema): Piece {
  let compiled: { check: ValidateFunction; fields: [string, Piece][]; items: Piece | undefined } | undefined;
  return (value, pointer, errors) => {
    const { check, fields, items } = (compiled ??= {
      check: (ajv ??= createAjv()).compile(shallow(schema)),
      fields: Object.entries(schema.properties ?? {}).flatMap(([name, field]) =>
        hasObjects(field) ? [[name, pieceOf(field)]] : [],
      ),
      items: schema.items !== undefined && hasObjects(schema.items) ? pieceOf(schema.items) : undefined,
    });
    if (!check(value))
      for (const error of check.errors ?? [])
        errors.push({ ...error, instancePath: pointer + error.instancePath });
    if (Array.isArray(value))
      for (const [index, item] of value.entries()) items?.(item, `${pointer}/${index}`, errors);
    else if (typeof value === 'object' && value !== null)
      for (const [name, piece] of fields) {
        const field = (value as Json)[name];
        if (field !== undefined) piece(field, `${pointer}/${name}`, errors);
      }
  };
}

function hasObjects({ properties, items }: Schema): boolean {
  return properties !== undefined || (items !== undefined && hasObjects(items));
}

let ajv: Ajv | undefined;

function createAjv(): Ajv {
  const created = new Ajv({
    allErrors: true,
    verbose: true,
    strict: true,
    allowUnionTypes: true,
    ...QUICK_START,
  });
  created.addFormat('date-time', (text) => RFC3339.test(text) && !Number.isNaN(Date.parse(text)));
  // Accepts every value: the schema has `minimum` and `maximum` next to the format.
  for (const format of ['int32', 'int64']) created.addFormat(format, true);
  created.addVocabulary([
    ...Object.values(OWN_KEYWORDS),
    PRESERVE,
    'x-kubernetes-list-type',
    'x-kubernetes-map-type',
  ]);
  created.addKeyword({ keyword: RULES_KEYWORD, type: ['object', 'array', 'string'], validate: checkRules });
  created.addKeyword({ keyword: KEYS_KEYWORD, type: 'array', validate: checkKeys });
  return created;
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

/**
 * Leaves out the objects inside, and disallows unknown fields: the API server drops or rejects them, but ajv accepts them by default.
 */
function shallow({ properties, items, ...own }: Schema): Json {
  const inner = (schema: Schema): Json => (hasObjects(schema) ? {} : shallow(schema));
  const fields = Object.entries(properties ?? {}).map(([name, field]) => [name, inner(field)]);
  return {
    ...('type' in own ? own : typed(own)),
    ...(items !== undefined && { items: inner(items) }),
    ...(properties !== undefined && {
      additionalProperties: false,
      properties: Object.fromEntries(fields) as Json,
    }),
  };
}

/** Drops `nullable`, which ajv rejects in a schema without a `type`; such a schema accepts null anyway. */
function typed({ [INT_OR_STRING]: isEither, ...schema }: Json): Json {
  if (isEither === true) return { ...schema, type: ['integer', 'string'] };
  return Object.fromEntries(Object.entries(schema).filter(([keyword]) => keyword !== 'nullable'));
}
