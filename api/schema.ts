import Type, {
  type TArray,
  type TBoolean,
  type TInteger,
  type TNumber,
  type TObject,
  type TProperties,
  type TSchema,
  type TString,
  type TUnsafe,
} from 'typebox';
import { parseDuration } from './duration.ts';
import { LABEL_PATTERN, NAME_PATTERN } from './names.ts';

/** Our own schema keywords, which are removed from the CRDs. */
export const OWN_KEYWORDS = {
  default: 'x-convoy-default',
  expected: 'x-convoy-expected',
  type: 'x-convoy-type',
} as const;
export const RULES_KEYWORD = 'x-kubernetes-validations';
/** The API server requires it in place of a `type`. */
export const INT_OR_STRING = 'x-kubernetes-int-or-string';

/** A validation rule for the API server (CEL) and the same rule for ajv (`check`). */
export interface KeywordRule {
  /** CEL expression over `self`. A transition rule also reads `oldSelf` and has no `check`. */
  rule: string;
  /** Says what to do, not only what is wrong. */
  message: string;
  check?: (self: never) => boolean;
}

/**
 * The functions below build TypeBox schemas. Each schema is used as TypeScript type, for ajv, and as structural
 * schema of a CRD. Therefore it never contains anyOf, oneOf or const, and always limits sizes, which the API server
 * needs to estimate the cost of CEL rules.
 */
export const optional = Type.Optional;

export interface FieldOptions {
  /** A CRD default, which the API server writes into the object. */
  default?: unknown;
  /** A default that Convoy applies when it reads the field; only documented in the schema. */
  documentedDefault?: unknown;
}

interface StringOptions extends FieldOptions {
  pattern?: string;
  /** Describes the pattern in error messages: `a duration such as 30s`. */
  expected?: string;
  /** Name of the type in the API reference. */
  typeName?: string;
  minLength?: number;
  format?: string;
  rules?: readonly KeywordRule[];
}

function described(description: string, options: FieldOptions): Record<string, unknown> {
  const { documentedDefault, ...others } = options;
  if (documentedDefault === undefined) return { description, ...others };
  return { description, ...others, [OWN_KEYWORDS.default]: documentedDefault };
}

function validated(rules: readonly KeywordRule[] | undefined): Record<string, unknown> {
  return rules === undefined || rules.length === 0 ? {} : { [RULES_KEYWORD]: rules };
}

export function object<P extends TProperties>(
  description: string,
  properties: P,
  options: { rules?: readonly KeywordRule[]; minProperties?: number; typeName?: string } = {},
): TObject<P> {
  const { rules, typeName, ...others } = options;
  const named = typeName === undefined ? {} : { [OWN_KEYWORDS.type]: typeName };
  return Type.Object(properties, { description, ...others, ...named, ...validated(rules) });
}

export function string(description: string, maxLength: number, options: StringOptions = {}): TString {
  const { rules, expected, typeName, ...others } = options;
  const words = {
    ...(expected === undefined ? {} : { [OWN_KEYWORDS.expected]: expected }),
    ...(typeName === undefined ? {} : { [OWN_KEYWORDS.type]: typeName }),
  };
  return Type.String({ ...described(description, others), maxLength, ...words, ...validated(rules) });
}

export function oneOf<const V extends readonly string[]>(
  description: string,
  values: V,
  options: FieldOptions = {},
): TUnsafe<V[number]> {
  return Type.Unsafe<V[number]>({ type: 'string', enum: [...values], ...described(description, options) });
}

export function integer(
  description: string,
  options: FieldOptions & { minimum?: number; maximum?: number } = {},
): TInteger {
  const { minimum = 0, maximum = Number.MAX_SAFE_INTEGER, ...others } = options;
  const format = maximum > 0x7fffffff ? 'int64' : 'int32';
  return Type.Integer({ ...described(description, others), format, minimum, maximum });
}

export function number(description: string): TNumber {
  return Type.Number({ description });
}

/** A percentage as text, such as `5%`. */
const PERCENTAGE = '^(100|[0-9]{1,2})%$';

/** A number of objects, or a percentage of all. */
export function countOrPercentage(
  description: string,
  documentedDefault: number | string,
): TUnsafe<number | string> {
  return Type.Unsafe<number | string>({
    ...described(description, { documentedDefault }),
    [INT_OR_STRING]: true,
    minimum: 0,
    pattern: PERCENTAGE,
    [OWN_KEYWORDS.type]: 'integer or percentage',
    [OWN_KEYWORDS.expected]: 'a number, or a percentage such as 5%',
  });
}

export function boolean(description: string, options: FieldOptions = {}): TBoolean {
  return Type.Boolean(described(description, options));
}

/**
 * A list. With `keys` it is of type `map`: items are unique by these fields, and server-side apply merges them. With
 * `set`, values are unique. Otherwise the list is replaced as a whole.
 */
export function list<T extends TSchema>(
  description: string,
  items: T,
  options: {
    maxItems: number;
    minItems?: number;
    keys?: readonly string[];
    set?: boolean;
    rules?: readonly KeywordRule[];
  },
): TArray<T> {
  const { keys, set, rules, ...limits } = options;
  return Type.Array(items, { description, ...limits, ...listType(keys, set), ...validated(rules) });
}

function listType(keys: readonly string[] | undefined, set: boolean | undefined): Record<string, unknown> {
  if (keys !== undefined) return { 'x-kubernetes-list-type': 'map', 'x-kubernetes-list-map-keys': [...keys] };
  return { 'x-kubernetes-list-type': set === true ? 'set' : 'atomic' };
}

export function stringMap(
  description: string,
  options: { maxProperties: number; maxLength: number },
): TUnsafe<Record<string, string>> {
  const { maxProperties, maxLength } = options;
  return Type.Unsafe<Record<string, string>>({
    type: 'object',
    description,
    maxProperties,
    additionalProperties: { type: 'string', maxLength },
  });
}

/** Numbers by name. */
export function mapOfOne<const Value extends string>(
  description: string,
  values: readonly Value[],
  { maxProperties }: { maxProperties: number },
): TUnsafe<Record<string, Value>> {
  const additionalProperties = { type: 'string', enum: values };
  return Type.Unsafe<Record<string, Value>>({
    type: 'object',
    description,
    maxProperties,
    additionalProperties,
  });
}

export function numberMap(
  description: string,
  { maxProperties }: { maxProperties: number },
): TUnsafe<Record<string, number>> {
  return Type.Unsafe<Record<string, number>>({
    type: 'object',
    description,
    maxProperties,
    additionalProperties: { type: 'number' },
  });
}

/** An object with arbitrary fields, which the code that uses it has to validate. */
export function freeForm(description: string): TUnsafe<Record<string, unknown>> {
  return Type.Unsafe<Record<string, unknown>>({
    type: 'object',
    description,
    'x-kubernetes-preserve-unknown-fields': true,
  });
}

/** Any JSON value including null, which the API server would otherwise drop. */
export function anyValue(description: string): TUnsafe {
  return Type.Unsafe<unknown>({ description, nullable: true, 'x-kubernetes-preserve-unknown-fields': true });
}

const DURATION = '^([0-9]+(\\.[0-9]+)?(ns|us|µs|ms|s|m|h))+$';
const SECOND_MS = 1000;

/** A Go duration greater than zero. */
export function duration(description: string, options: FieldOptions = {}): TString {
  return bounded(description, options, {
    rule: "duration(self) > duration('0s')",
    message: 'must be longer than 0s, for example 30s or 5m',
    check: lasts((milliseconds) => milliseconds > 0),
  });
}

/** A Go duration from zero to a day. */
export function delay(description: string, options: FieldOptions = {}): TString {
  return bounded(description, options, {
    rule: "duration(self) <= duration('24h')",
    message: 'must be 24h or shorter, for example 30s',
    check: lasts((milliseconds) => milliseconds <= 86_400 * SECOND_MS),
  });
}

/** A Go duration from zero to a year. */
export function period(description: string, options: FieldOptions = {}): TString {
  return bounded(description, options, {
    rule: "duration(self) <= duration('8760h')",
    message: 'must be 8760h or shorter, for example 24h',
    check: lasts((milliseconds) => milliseconds <= 8760 * 3600 * SECOND_MS),
  });
}

/** A Go duration of at least one second, to prevent busy loops. */
export function interval(description: string, options: FieldOptions = {}): TString {
  return bounded(description, options, {
    rule: "duration(self) >= duration('1s')",
    message: 'must be 1s or longer, for example 10m',
    check: lasts((milliseconds) => milliseconds >= SECOND_MS),
  });
}

/** Ignores text that is not a duration, because the pattern already reports it. */
function lasts(long: (milliseconds: number) => boolean): (self: string) => boolean {
  return (self) => !new RegExp(DURATION, 'u').test(self) || long(parseDuration(self) ?? NaN);
}

function bounded(description: string, options: FieldOptions, rule: KeywordRule): TString {
  return string(description, 32, {
    ...options,
    pattern: DURATION,
    typeName: 'duration',
    expected: 'a duration such as 30s, 5m or 1h30m',
    rules: [rule],
  });
}

/** A time in RFC 3339 format. */
export function time(description: string): TString {
  return string(description, 64, { format: 'date-time' });
}

export function digest(description: string): TString {
  return string(description, 71, {
    pattern: '^sha256:[0-9a-f]{64}$',
    typeName: 'digest',
    expected: 'sha256: and 64 hex digits',
  });
}

/** The name of an object (a DNS subdomain). */
export function objectName(description: string): TString {
  return string(description, 253, {
    minLength: 1,
    pattern: NAME_PATTERN,
    typeName: 'name of an object',
    expected: 'the name of an object: lower case letters, digits, - and .',
  });
}

/** The name of a Namespace (a DNS label). */
export function namespaceName(description: string): TString {
  return string(description, 63, {
    minLength: 1,
    pattern: LABEL_PATTERN,
    typeName: 'name of a Namespace',
    expected: 'the name of a Namespace: lower case letters, digits and -',
  });
}

/** Makes rules for how many of some fields are set. */
function setFields(test: string, isValid: (count: number) => boolean) {
  return (fields: readonly string[], message: string): KeywordRule => ({
    rule: `[${fields.map((field) => `has(self.${field})`).join(', ')}].filter(set, set).size() ${test}`,
    message,
    check: (self: Record<string, unknown>) =>
      isValid(fields.filter((field) => self[field] !== undefined).length),
  });
}

export const exactlyOne = setFields('== 1', (count) => count === 1);
export const atMostOne = setFields('<= 1', (count) => count <= 1);
export const atLeastOne = setFields('>= 1', (count) => count >= 1);
