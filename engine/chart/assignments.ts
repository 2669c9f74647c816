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

const PLAIN = /^((?:\\.|[^=\\])+)=((?:\\.|[^{\\])(?:\\.|[^\\])*|)$/s;
const WORDS: Readonly<Record<string, unknown>> = { true: true, false: false, null: null };

/**
 * The values as helm records them after such arguments. Only to compare them: helm itself reads the arguments for a render.
 * @param flags such as `--set=a=1,b=2` or `--set-string=a=1`
 * @returns undefined for a list in braces
 */
export function withAssignments(values: unknown, flags: readonly string[]): unknown {
  let result = values;
  for (const flag of flags) {
    if (flag.startsWith(SET_LITERAL)) {
      const [path, text] = partsOfFlag(flag);
      result = withValue(result, stepsOf(path), text);
      continue;
    }
    for (const part of flag.slice(flag.indexOf('=') + 1).match(/(?:\\.|[^,\\])+/gs) ?? []) {
      const [, path, text = ''] = PLAIN.exec(part) ?? [];
      if (path === undefined) return undefined;
      result = withValue(
        result,
        stepsOf(path),
        flag.startsWith('--set=') ? typed(unescaped(text)) : unescaped(text),
      );
    }
  }
  return result;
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
