import type { KubeObject } from '../../api/object.ts';
import type { StoredRender } from '../../api/storedRender.ts';
import { isMap } from '../objects/value.ts';
import { FRAGMENT, piecesOf } from './secretForms.ts';
import { isSecretObject } from './secretObject.ts';
import { containedIn } from './textIndex.ts';

/** Limit for the values of its own Secrets, in characters. Passwords come first: long values are files. */
const MAX_OWN = 32 * 1024;

/**
 * The values that no output about a render may contain: those that were stored with it, which came from Secrets or from SOPS, and those
 * of the Secrets among its objects. The controller and the plugin take them from here, for each version.
 */
export function secretValuesOf({ text, hidden }: StoredRender): string[] {
  if (!text.includes('"kind":"Secret"')) return [...hidden];
  const objects = (JSON.parse(text) as unknown[]).filter(isObject);
  const others = JSON.stringify(objects.filter((object) => !isSecretObject(object)));
  let room = MAX_OWN;
  const own = [...new Set(objects.filter(isSecretObject).flatMap(plainValues).flatMap(partsOf))]
    .filter((value) => value.length >= FRAGMENT)
    .sort((a, b) => a.length - b.length)
    .filter((value) => (room -= value.length) >= 0);
  const inJson = (value: string): string => JSON.stringify(value).slice(1, -1);
  // The name of a database or a host is often in a Secret, and also where everybody can read it.
  const known = containedIn(others, own.map(inJson));
  return [...hidden, ...own.filter((value) => !known.has(inJson(value)))];
}

/** A file has words that are everywhere, so each of its pieces is judged on its own. */
function partsOf(value: string): string[] {
  const pieces = piecesOf(value).filter((piece) => piece.length >= FRAGMENT);
  const isConfiguration =
    value.split('\n').filter((line) => /^[\s"-]*\w[\w.-]*"? ?[:=]/.test(line)).length > 1;
  if (isConfiguration) return pieces.filter((piece) => !/^[A-Za-z][a-z]{0,10}$/.test(piece));
  return pieces.length === 0 ? [value] : pieces;
}

/** Where a value has a password among other things: in a URL, after `KEY=` or `key:` up to the end of the line, or as one of several pairs. */
const PLACES: readonly RegExp[] = [
  /:\/\/[^\s:/@]*:([^\s@]+)@/g,
  /^[^\n:=]*[:=] *["']?([^\n"']+)/gm,
  /(?:=|": ?)["']?([^\s"';&,]+)/g,
];

/** What a program that reads a Secret may print of it. A log is free text, so short values and the parts of values count too. */
export function loggedValuesOf(secret: KubeObject): string[] {
  return plainValues(secret).flatMap((value) => [
    value,
    ...PLACES.flatMap((place) =>
      Array.from(value.slice(0, MAX_OWN).matchAll(place), ([, part = '']) => part),
    ),
  ]);
}

function isObject(value: unknown): value is KubeObject {
  return isMap(value) && typeof value['apiVersion'] === 'string';
}

export function plainValues({ data, stringData }: KubeObject): string[] {
  const texts = (map: unknown): string[] =>
    Object.values(isMap(map) ? map : {}).filter((value) => typeof value === 'string');
  return [...texts(stringData), ...texts(data).map((value) => Buffer.from(value, 'base64').toString())];
}
