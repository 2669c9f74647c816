// How `diff --base` treats files of SOPS, for which it has no key (docs/guides/git-hosts.md, "The diff of a pull request").
import { hash } from 'node:crypto';
import { firstLines } from '../../api/text.ts';
import { ChartRejected } from '../../engine/chart/chart.ts';
import { leavesBelow } from '../../engine/chart/secretAssignments.ts';
import { RenderError, unlessInvalid } from '../../engine/objects/errors.ts';
import { isMap, omit } from '../../engine/objects/value.ts';
import { manifestText } from '../../engine/source/encoding.ts';
import { CIPHERTEXT, isEncrypted } from '../../engine/source/encrypted.ts';
import type { SourceFile, TextFile } from '../../engine/source/files.ts';
import { parseValues } from '../../engine/yaml/yaml.ts';

const STAND_IN = /SOPS[\da-f]{12}/i;

export function encryptedAmong(files: readonly SourceFile[]): TextFile[] {
  return files
    .filter(({ content }) => isEncrypted(content))
    .map(({ path, content }) => ({ path, text: manifestText(content) }));
}

/** The file without the metadata of SOPS, and with a stand-in of the same type for each value. An object of unknown kind or name is left out. */
export function withoutCiphertext(text: string): string {
  return documentsIn(text)
    .filter((document) => !isNameless(document))
    .join('---')
    .replaceAll(/^sops:\r?\n(?:[ \t].*(?:\r?\n|$))*|^sops_.*$|^\[sops\][^]*/gm, '')
    .replace(/,\s*"sops"\s*:\s*\{[^]*\}(?=\s*\}\s*$)/, '')
    .replaceAll(/(["']?)(ENC\[AES256_GCM,[^\]]*\])\1/g, (_, quote: string, cipher: string) =>
      standInFor(cipher, quote),
    );
}

/** A text changes with its ciphertext. A number does not, since a chart may count up to it. */
function standInFor(cipher: string, quote: string): string {
  if (cipher.endsWith('type:bool]')) return 'true';
  return /type:(?:int|float)\]$/.test(cipher)
    ? '1'
    : `${quote}SOPS${hash('sha256', cipher).slice(0, 12)}${quote}`;
}

function documentsIn(text: string): string[] {
  return text.split(/^---(?=\s)/m);
}

function mapsIn(text: string): Record<string, unknown>[] {
  return (unlessInvalid(() => parseValues(text)) ?? []).filter(isMap);
}

function isNameless(document: string): boolean {
  const [{ apiVersion, kind, metadata } = {}] = mapsIn(document);
  const identity =
    isMap(metadata) && kind !== undefined ? [apiVersion, kind, metadata['name'], metadata['namespace']] : [];
  return JSON.stringify(identity).includes(CIPHERTEXT);
}

/** Whether a document has no readable name, so that it cannot be among the objects. */
export function hasNameless(files: readonly TextFile[]): boolean {
  return files.some(({ text }) => documentsIn(text).some(isNameless));
}

/** Each encrypted file that differs, with the keys whose values do. */
export function changedCiphertext(before: readonly TextFile[], after: readonly TextFile[]): string[] {
  return [...new Set([...before, ...after].map(({ path }) => path))].sort().flatMap((path) => {
    const [was, would] = [before, after].map((files) => files.find((one) => one.path === path)?.text);
    if (was === would) return [];
    if (was === undefined || would === undefined)
      return `${path}: ${was === undefined ? 'added' : 'removed'}`;
    const [old, now] = [valuesByKey(was), valuesByKey(would)];
    const keys = [...new Set([...old.keys(), ...now.keys()])].filter((key) => old.get(key) !== now.get(key));
    return `${path}: ${keys.length === 0 ? 'changed' : firstLines(keys, 20).join(', ')}`;
  });
}

/** Of YAML and JSON, or else of lines as in `.env`. */
function valuesByKey(text: string): Map<string, unknown> {
  const maps = mapsIn(text).map((one) => omit(one, 'sops'));
  if (maps.length > 0)
    return new Map(
      leavesBelow(maps.length === 1 ? maps[0] : maps).map(([steps, value]) => [steps.join('.'), value]),
    );
  return new Map(
    Array.from(
      text.replace(/^\[sops\][^]*/m, '').matchAll(/^(?!sops_)([\w.-]+) *=(.*)/gm),
      ([, key = '', value]) => [key, value],
    ),
  );
}

/** Whether a render may have failed only because it had stand-ins. A chart can do anything with a value, once its templates are parsed. */
export function mayBeFromStandIn(error: Error, encrypted: readonly TextFile[], isChart: boolean): boolean {
  if (encrypted.length === 0 || !(error instanceof RenderError)) return false;
  if (isChart || error instanceof ChartRejected) return !error.message.includes('parse error at (');
  const isMissed = hasNameless(encrypted) && /patch|target|replacement|empty/i.test(error.message);
  return (
    isMissed || STAND_IN.test(error.message) || encrypted.some(({ path }) => error.message.includes(path))
  );
}
