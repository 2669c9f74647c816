import type { KubeObject } from '../../api/object.ts';
import type { Content } from '../../api/release.ts';
import { objectFindings } from '../objects/kubeObject.ts';
import { type Problems, tooLarge, unlessInvalid } from '../objects/errors.ts';
import { countLines, quote } from '../objects/syntax.ts';
import { isMap } from '../objects/value.ts';
import type { TextFile } from '../source/files.ts';
import { expand, type ExpandOptions, referenceEnd, type Variables } from './expansion.ts';
import { isOf, type Tool } from './otherTools.ts';
import { commentsIn, type PlainScalar, plainScalarsIn, type Span } from '../yaml/spans.ts';
import { parseYaml } from '../yaml/yaml.ts';

export interface Substitution {
  variables: Variables;
  /** How many characters the values may add; reduced by those that they add. */
  room: { characters: number };
  /** As in Flux, a name without a value is empty. */
  isFlux?: boolean;
  mayBeEmpty?: ExpandOptions['mayBeEmpty'];
  isPartial?: boolean;
  /** The objects of these tools keep their text, since they are not applied. */
  leaveOut?: readonly Tool[] | undefined;
  warnings?: string[];
}

/** With the value `disabled` as an annotation or label, an object keeps its text. */
const SUBSTITUTE = 'kustomize.toolkit.fluxcd.io/substitute';

/** @param metadata of an object, or the options of a generator */
export function keepsItsText(metadata: unknown): boolean {
  const maps = isMap(metadata) ? [metadata['annotations'], metadata['labels']] : [];
  return maps.some((map) => isMap(map) && map[SUBSTITUTE] === 'disabled');
}

/** The variables to replace, by `content.substitute`. @returns undefined if the text stays as it is */
export function variablesInUse(
  given: Variables | undefined,
  when: Content['substitute'],
): Variables | undefined {
  if (when === 'Always') return given ?? new Map();
  return when === 'WithVariables' && given?.size === 0 ? undefined : given;
}

/**
 * Replaces the variables in a file, and `$$` with a dollar sign (docs/reference/content.md, "Variables"). References in values and in comments
 * are not replaced.
 * @param problems receives an error for each variable without a value
 * @throws RenderError if the values add too much
 */
export function substitute(file: TextFile, substitution: Substitution, problems: Problems): TextFile {
  const { path, text } = file;
  let offset = 0;
  const documents = text.split(/^(?=---(?:\s|$))/m).map((document) => {
    const start = offset;
    offset += document.length;
    if (isDisabled(document, path, substitution.leaveOut)) return document;
    return replaced(document, { ...substitution, path, madeBy: file.madeBy }, (at, finding) =>
      problems.add({ where: `${path}:${countLines(text, 0, start + at) + 1}`, ...finding }),
    );
  });
  return { ...file, text: documents.join('') };
}

/** Without quotes, YAML reads such a password or color as an anchor, a tag or a comment, and so as an empty value. */
const VANISHING = /^(?:(?:&|!(?!!))\S+|#\S.*)\n?$/;
/** These lose a part. Correcting that could change a password that is in use. */
const AT_START = /^(?:[&#]|!(?!!))\S.*\n?$/;
const CUT = /^[^\n"'#]+ #.*\n?$/;

type Finding = { what: string; remedy: string };

function replaced(
  text: string,
  {
    variables,
    room,
    isFlux = false,
    mayBeEmpty,
    isPartial,
    path,
    madeBy,
    warnings,
  }: Substitution & { path: string; madeBy: TextFile['madeBy'] },
  report: (at: number, finding: Finding) => void,
): string {
  const comments = commentsIn(text);
  let scalars: PlainScalar[] | undefined;
  const asYaml = (value: string, { start, end }: Span): string => {
    if (!AT_START.test(value) && !CUT.test(value)) return value;
    const scalar = (scalars ??= plainScalarsIn(text)).find((one) => one.start <= start && end <= one.end);
    if (scalar === undefined) return value;
    if (scalar.start === start && scalar.end === end && scalar.isValue && VANISHING.test(value))
      return JSON.stringify(value.trimEnd());
    if (CUT.test(value) || scalar.start === start)
      warnings?.push(
        `${path}: YAML reads a part of the value of ${quote(text.slice(start, end))} as a comment, a tag or an anchor: put quotes around the reference`,
      );
    return value;
  };
  const starts = /\$[${]/g;
  let result = '';
  let done = 0;
  for (let found = starts.exec(text); found !== null; found = starts.exec(text)) {
    const { index } = found;
    while ((comments.at(-1)?.end ?? Infinity) <= index) comments.pop();
    if ((comments.at(-1)?.start ?? Infinity) <= index) continue;
    const end = found[0] === '$$' ? index + 2 : referenceEnd(text, index, madeBy === 'kustomize');
    const reference = text.slice(index, end);
    const value =
      reference === '$$'
        ? '$'
        : expand(reference, variables, { isFlux, mayBeEmpty, isPartial, maxLength: room.characters });
    if (typeof value === 'string') {
      room.characters -= value.length;
      if (room.characters < 0)
        throw tooLarge(
          path,
          'the values of its variables make it too large',
          'use shorter values, or fewer references',
        );
    } else report(index, value.name === undefined ? malformed(reference) : undefinedName(value.name));
    result +=
      text.slice(done, index) +
      (typeof value === 'string' ? asYaml(value, { start: index, end }) : reference);
    done = starts.lastIndex = end;
  }
  return result + text.slice(done);
}

function isDisabled(document: string, path: string, leaveOut: readonly Tool[] = []): boolean {
  if (!document.includes(SUBSTITUTE) && (leaveOut.length === 0 || !document.includes('${'))) return false;
  // It may only be valid with its variables replaced.
  const value = unlessInvalid(() => parseYaml(document, path)[0]?.value);
  if (objectFindings(value).length === 0 && leaveOut.some((tool) => isOf(tool, value as KubeObject)))
    return true;
  return isMap(value) && keepsItsText(value['metadata']);
}

function undefinedName(name: string): Finding {
  const ofFleet = name === 'version' ? '. A member of a Fleet gets it from the Fleet' : '';
  return {
    what: `the variable ${name} has no value`,
    remedy: `set it in spec.content.variables or variablesFrom, add a default (\${${name}:=…}), or write $\${${name}} to keep the text unchanged${ofFleet}`,
  };
}

function malformed(found: string): Finding {
  return {
    what: `${quote(found.replace(/\n.*/s, ''))} is not a valid variable`,
    remedy: 'write ${NAME} or ${NAME:=default}, or use $$ for a literal dollar sign',
  };
}
