import { type Problems, tooLarge } from '../objects/errors.ts';
import { countLines, quote } from '../objects/syntax.ts';
import type { TextFile } from '../source/files.ts';

/** Variable values by name. */
export type Variables = ReadonlyMap<string, string>;

/** Matches `$$`, `${name}`, `${name:=default}`, and malformed references. */
const REFERENCE = /\$(?:\$|\{(?:(?<name>[A-Za-z_][A-Za-z0-9_]*)(?::=(?<standard>[^}\n]*))?\}|[^}\n]*\}?))/g;

/**
 * Replaces `${name}` and `${name:=default}` in a file, and `$$` with a dollar sign (docs/sources.md, "Variables").
 * References inside of values are not replaced.
 * @param room how many characters the values may add; reduced by those that they add
 * @param problems receives an error for each variable without a value
 * @throws RenderError if the values add too much
 */
export function substitute(
  { path, text }: TextFile,
  variables: Variables,
  room: { characters: number },
  problems: Problems,
): TextFile {
  const replaced = text.replace(REFERENCE, (found: string, ...rest: unknown[]) => {
    if (found === '$$') return '$';
    const { name, standard } = rest.at(-1) as { name?: string; standard?: string };
    const value = name === undefined ? undefined : (variables.get(name) ?? standard);
    room.characters -= value?.length ?? 0;
    if (room.characters < 0)
      throw tooLarge(
        path,
        'the values of its variables make it too large',
        'use shorter values, or fewer references',
      );
    if (value !== undefined) return value;
    const line = countLines(text, 0, rest.at(-3) as number) + 1;
    problems.add({
      where: `${path}:${line}`,
      ...(name === undefined ? malformed(found) : undefinedName(name)),
    });
    return found;
  });
  return { path, text: replaced };
}

function undefinedName(name: string): { what: string; remedy: string } {
  const ofFleet = name === 'version' ? '. A member of a Fleet gets it from the Fleet' : '';
  return {
    what: `the variable ${name} has no value`,
    remedy: `set it in spec.content.variables or variablesFrom, add a default (\${${name}:=…}), or write $\${${name}} to keep the text unchanged${ofFleet}`,
  };
}

function malformed(found: string): { what: string; remedy: string } {
  return {
    what: `${quote(found)} is not a valid variable`,
    remedy: 'write ${NAME} or ${NAME:=default}, or use $$ for a literal dollar sign',
  };
}
