import { jsonIn } from '../../api/json.ts';
import { isMap } from '../objects/value.ts';

// Arguments of helm's `--set`.

type Step = string | number;

/** `a.b[0]=value` */
export function assignment(path: readonly Step[], value: string): string {
  const steps = path.map((step) =>
    typeof step === 'number' ? `[${step}]` : `.${step.replaceAll(/[.,=[\\]/g, '\\$&')}`,
  );
  return `${steps.join('').slice(1)}=${value}`;
}

/** The path and the value of a flag with one assignment. */
export function partsOfFlag(flag: string): [path: string, value: string] {
  const [, path = '', value = ''] = /^[^=]*=((?:\\.|[^=\\])*)=?(.*)$/s.exec(flag) ?? [];
  return [path, value];
}

/** The value of this flag is a text as it is written. */
export const SET_LITERAL = '--set-literal=';

/** The fields of `content.helm` with such arguments, and their flags. helm reads them in this order. */
export const SET_FLAGS = { setJson: '--set-json=', set: '--set=', setString: '--set-string=' } as const;
type SetField = keyof typeof SET_FLAGS;
export const SET_FIELDS = Object.keys(SET_FLAGS) as SetField[];

export function flagsOf(helm: Partial<Record<SetField, readonly string[]>>): string[] {
  return SET_FIELDS.flatMap((field) => (helm[field] ?? []).map((text) => SET_FLAGS[field] + text));
}

/** One of the assignments that commas separate in a flag. */
interface Assignment {
  /** As it is written. */
  text: string;
  path: string;
  value: unknown;
}

const PATH = /^((?:\\.|[^=,\\])+)=/s;
const VALUE = /^(?:\{((?:\\.|[^}\\])*)\}|(?!\{)(?:\\.|[^,\\])*)(?=,|$)/s;
const JSON_TOKEN = /"(?:\\.|[^"\\])*"|[[\]{},]/gs;
const WORDS: Readonly<Record<string, unknown>> = { true: true, false: false, null: null };

/**
 * @param flag such as `--set=a=1,b={2,3}`, `--set-json=a=[1]` or `--set-file=a=file`
 * @returns undefined if helm would reject it
 */
export function assignmentsOf(flag: string): Assignment[] | undefined {
  const [name = '', whole = ''] = flag.split(/(?<=^[^=]*=)/);
  const isJson = name === SET_FLAGS.setJson;
  if (isJson && whole.trimStart().startsWith('{')) return fieldsOf(jsonIn(whole), []);
  if (name === SET_LITERAL) return [{ text: whole, path: partsOfFlag(flag)[0], value: partsOfFlag(flag)[1] }];
  const scalar = (text: string): unknown =>
    name === SET_FLAGS.set ? typed(unescaped(text)) : unescaped(text);
  const found: Assignment[] = [];
  for (let rest = whole; rest !== '';) {
    const [start, path] = PATH.exec(rest) ?? [];
    if (start === undefined || path === undefined) return undefined;
    const [text, value] = isJson
      ? firstJson(rest.slice(start.length))
      : firstValue(rest.slice(start.length), scalar);
    if (value === undefined) return undefined;
    found.push({ text: start + text, path, value });
    rest = rest.slice(start.length + text.length + 1);
  }
  return found;
}

function firstValue(rest: string, scalar: (text: string) => unknown): [text: string, value: unknown] {
  const [text, items] = VALUE.exec(rest) ?? [];
  if (text === undefined) return ['', undefined];
  const list = items === undefined ? undefined : [...`${items},`.matchAll(/((?:\\.|[^,\\])*),/gs)];
  return [text, list?.map(([, item = '']) => scalar(item)) ?? scalar(text)];
}

function firstJson(rest: string): [text: string, value: unknown] {
  let depth = 0;
  const comma = [...rest.matchAll(JSON_TOKEN)].find(([token]) => {
    depth += Number('[{'.includes(token)) - Number(']}'.includes(token));
    return token === ',' && depth === 0;
  });
  const text = rest.slice(0, comma?.index);
  return [text, text.trim() === '' ? null : jsonIn(text)];
}

/** The assignments of an argument of `--set-json`, with one for each field of a map, so that they leave its other fields alone. */
export function fieldByField(argument: string): Pick<Assignment, 'text' | 'path'>[] {
  const all = assignmentsOf(SET_FLAGS.setJson + argument);
  if (all === undefined) return [{ text: argument, path: '' }];
  return all.flatMap((one) => {
    const fields = fieldsOf(one.value, stepsOf(one.path)) ?? [];
    return fields.length === 0 ? one : fields;
  });
}

/** A whole object is merged as a values file is. */
function fieldsOf(object: unknown, above: readonly Step[]): Assignment[] | undefined {
  if (!isMap(object)) return undefined;
  return Object.entries(object).flatMap(([key, value]) => {
    const below = fieldsOf(value, [...above, key]) ?? [];
    const path = assignment([...above, key], '').slice(0, -1);
    return below.length > 0 ? below : { text: `${path}=${JSON.stringify(value)}`, path, value };
  });
}

/**
 * The values as helm records them after such flags. Only to compare them: helm itself reads the flags for a render.
 * @returns undefined if helm would reject one
 */
export function withAssignments(values: unknown, flags: readonly string[]): unknown {
  const all = flags.map(assignmentsOf);
  if (all.includes(undefined)) return undefined;
  return all
    .flatMap((one) => one ?? [])
    .reduce((sum, { path, value }) => withValue(sum, stepsOf(path), value), values);
}

export function stepsOf(path: string): Step[] {
  return Array.from(path.matchAll(/\[(\d{1,4})\]|(?:\\.|[^.[\\])+/gs), ([name, index]) =>
    index === undefined ? unescaped(name) : Number(index),
  );
}

function unescaped(text: string): string {
  return text.replaceAll(/\\(.)/gs, '$1');
}

export function typed(text: string): unknown {
  if (Object.hasOwn(WORDS, text.toLowerCase())) return WORDS[text.toLowerCase()];
  return /^(?:0|-?[1-9]\d*)$/.test(text) ? Number(text) : text;
}

function withValue(before: unknown, [step, ...rest]: readonly Step[], value: unknown): unknown {
  if (step === undefined) return value;
  if (typeof step === 'string') {
    const map = isMap(before) ? before : {};
    return { ...map, [step]: withValue(map[step], rest, value) };
  }
  const list: unknown[] = Array.isArray(before) ? before : [];
  return Array.from({ length: Math.max(list.length, step + 1) }, (_, index) =>
    index === step ? withValue(list[index], rest, value) : (list[index] ?? null),
  );
}
