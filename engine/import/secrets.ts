import type { KubeObject } from '../../api/object.ts';
import { firstLines } from '../../api/text.ts';
import { textAt } from '../objects/pointer.ts';
import { isMap } from '../objects/value.ts';
import { parseKustomizeParts } from '../yaml/yaml.ts';

import { hasCredentials } from '../source/gitUrl.ts';
import { publicUrl } from '../source/urlSecrets.ts';
import type { Finding } from './fields.ts';
import type { Imported, Path } from './imported.ts';

// The output of `import` is meant for Git, so it has no password, token or ciphertext (docs/guides/import.md, "Secret values").

const HIDDEN = 'HIDDEN';
/** Without its comma, which is escaped in an assignment. */
const CIPHERTEXT = /ENC\[AES256_GCM/;
const PASSWORD_KEY =
  /(?:passw(?:or)?d|passphrase|[_-]pass|pwd|token|(?:api|access|secret|private|license|encryption|master|signing|auth|app)[_-]?key|(?:client|app|jwt|cookie|session|shared|webhook)[_-]?secret|secret[_-]?key[_-]?base|dsn|connection[_-]?string)$/i;
/** Not `bypass`, or the `proxyPass` of a web server. */
const PASS_KEY = /^(?:pass|PASS)$|[a-z\d](?<![pP]roxy|[bB]y)Pass$/;
/** These keys have a password or the name of a Secret. */
const AMBIGUOUS_KEY = /(?:secret|credentials?)$/i;
const NAMING_KEY = /^(?:existing|automount|(?:use|create|enable)(?![a-z]))/;
/** These keys have a password, or the name of a key in a Secret: words with few digits. */
const KEY_OF_SECRET = /(?:Secret|Password|Token)Key$/;
const WORDS = /^[_.-]?(?:[a-z]+(?:\d{1,3}[a-z]*)?(?:[_.-]+|$)|\d{1,3}(?:[_.-]+|$))+$/i;
/** A setting in a flag, a variable, a connection string or a file. It only looks ahead, since a value can have further settings. */
const SETTING =
  /(?<![\w-])-*(\w[\w-]*)["']?(?: *= *|: (?<!\w [\w-]+: ) *|(?<="):)(?=["']?([^\s"';,&}]{1,64}))/g;
/** Such a value is filled in later, is on the next lines, or is a switch. */
const PLACEHOLDER =
  /^(?:[${[<%|>!*#=\\`~]|[\w.]+[([]|os\.environ|process\.env|vault:|(?:none|yes|no|on|off|0|1)$)/i;
const SECRET_TEXT =
  /:\/\/[^/\s:@]*:(?!\$\w+@)(?:(?!\$[{(]|\{\{)[^/\s@])+@|PRIVATE KEY-----|\b(?:gh[pousr]_|github_pat_|glpat-|xox[abp]-|AKIA|AGE-SECRET-KEY-)[\w-]{12}|hooks\.slack\.com\/services\/\w|\/api\/webhooks\/\d+\/\w/;
const LOGIN_HEADER = /authorization["']?[:=] *["']?(?:bearer|basic|token) +[\w+/]/i;
const TOKEN_IN_QUERY = /[?&][\w-]*(?:token|sig|signature|key|password|secret)=[^&\s${]{8}/i;
/** A template, a variable or a file stands for the value. */
const REFERENCE =
  /\{\{[^{}]*\}\}|\$\{[^{}]+\}|\$\([^()]+\)|^\$\w+$|^(?:\/[\w.-]+){2,}\/?$|^(?:true|false|null)$/i;

export function looksSecret(text: string): boolean {
  return SECRET_TEXT.test(text) || TOKEN_IN_QUERY.test(text);
}

export function isPasswordKey(key: string): boolean {
  return PASSWORD_KEY.test(key) || PASS_KEY.test(key);
}

interface Secrecy {
  showsSecrets: boolean;
  /** Texts that are secret wherever they occur. */
  secretTexts?: readonly string[] | undefined;
  /** The value is a patch whose target is a Secret. */
  isForSecret?: boolean;
  /** False for a text that is searched field by field, or is a name or an expression. */
  hasSettings?: boolean;
}

/** The secret values of variables, unless they are so short that other texts have them by chance. */
export function secretTextsOf(variables: ReadonlyMap<string, string>): string[] {
  return [...variables].flatMap(([name, text]) =>
    text.length >= 4 && isSecret(name, text, { showsSecrets: false }) ? text : [],
  );
}

function isSecret(
  key: string,
  value: unknown,
  { showsSecrets, secretTexts = [], hasSettings = true }: Secrecy,
): boolean {
  const text = typeof value === 'string' || typeof value === 'number' ? String(value) : '';
  // SOPS has the encrypted data key in `enc`.
  if (CIPHERTEXT.test(text) || (key === 'enc' && text.length > 40)) return true;
  if (showsSecrets || text === '') return false;
  if (looksSecret(text) || secretTexts.some((secret) => text.includes(secret))) return true;
  return (
    isNamedSecret(key, text) ||
    LOGIN_HEADER.test(`${key}: ${text}`) ||
    (hasSettings && hasSecretSetting(text))
  );
}

function isNamedSecret(key: string, text: string): boolean {
  if (REFERENCE.test(text) || NAMING_KEY.test(key)) return false;
  if (KEY_OF_SECRET.test(key)) return !WORDS.test(text);
  return isPasswordKey(key) || (AMBIGUOUS_KEY.test(key) && !/^[a-z][a-z\d.-]*$/.test(text));
}

function hasSecretSetting(text: string): boolean {
  for (const [, key = '', value = ''] of text.matchAll(SETTING)) {
    // As in an ExternalSecret.
    if (key === 'secretKey' && WORDS.test(value)) continue;
    if (isPasswordKey(key) && !PLACEHOLDER.test(value) && isNamedSecret(key, value)) return true;
  }
  return false;
}

/** The flag for a password, if an item of a list is its argument. */
function flagBefore(items: readonly unknown[], index: number): string | undefined {
  const [before, item] = [items[index - 1], items[index]];
  if (typeof before !== 'string' || typeof item !== 'string' || item.startsWith('-')) return undefined;
  return /^--(?!no-)[\w-]+$/.test(before) && isPasswordKey(before) ? before.slice(2) : undefined;
}

/** `secretKey` is the password of an object store, unless a field beside it names a Secret or its origin. */
function namesKey(field: string, text: string, siblings: Record<string, unknown>): boolean {
  const namesSecret = ([name, value]: [string, unknown]): boolean =>
    /^(?:existing\w*secret\w*|\w*secret_?(?:name|ref)|remote_?(?:key|ref))$/i.test(name) &&
    name !== field &&
    (isMap(value) || (typeof value === 'string' && value !== ''));
  return /^secret_?key$/i.test(field) && WORDS.test(text) && Object.entries(siblings).some(namesSecret);
}

/** The places of the secret values below one. @param key what the value is called */
export function secretsIn(value: unknown, secrecy: Secrecy, key = ''): Path[] {
  if (Array.isArray(value))
    return value.flatMap((item, index) =>
      secretsIn(item, secrecy, flagBefore(value, index) ?? key).map((path) => [index, ...path]),
    );
  if (!isMap(value)) return isSecret(key, value, secrecy) ? [[]] : [];
  // As in the `env` of a container, or in a JSON patch.
  const name = [value['name'], value['path']].find((one) => typeof one === 'string') ?? key;
  const isData = key === 'stringData';
  const isOfSecret = value['kind'] === 'Secret' || secrecy.isForSecret === true;
  const [, top, entry] = /^\/(stringData|data)(\/.+)?$/.exec(name) ?? [];
  const setsData = top === 'stringData' || (top === 'data' && isOfSecret);
  const valueName = setsData ? (entry === undefined ? 'stringData' : 'password') : name;
  return Object.entries(value).flatMap(([field, below]) => {
    const called = isData
      ? 'password'
      : field === 'value'
        ? valueName
        : field === 'data' && isOfSecret
          ? 'stringData'
          : field;
    // `secretKeyRef: {name, key}` and its like only name a Secret.
    const isName =
      typeof below === 'string' &&
      (/(?:Ref|existingSecret|secretKeys)$/i.test(key) || namesKey(field, below, value));
    return secretsIn(below, secrecy, isName ? '' : called).map((path) => [field, ...path]);
  });
}

/** Maps whose keys say what their values are. */
const BY_NAME =
  /^(?:spec\.(?:content\.variables|generators\[\d+\]\.list\[\d+\]|values|overrides\[\d+\]\.values|mutations\[\d+\]\.annotations|content\.kustomize\.commonAnnotations)|metadata\.annotations)\./;

/**
 * Replaces the secret values that are left in a Release, a set or a Cluster, which then needs an edit.
 * @param fillsSecret whether the template of a set has this parameter in a secret place
 */
export function withoutSecrets(
  one: Imported,
  showsSecrets: boolean,
  fillsSecret: (parameter: string) => boolean = () => false,
): Imported {
  const { release, made } = one;
  const kind = made?.kind ?? 'Release';
  const hidden: string[] = [];
  const findings: Finding[] = [];
  const visit = (value: unknown, path: string, key: string, parent?: unknown): unknown => {
    // It was a Release before.
    if (path === 'spec.template') return value;
    if (Array.isArray(value))
      return value.map((item, index) => visit(item, `${path}[${index}]`, key, parent));
    if (isMap(value))
      return Object.fromEntries(
        Object.entries(value).map(([name, below]) => [name, visit(below, `${path}.${name}`, name, value)]),
      );
    if (typeof value !== 'string' || (made !== undefined && /^<< [^>]* >>$/.test(value))) return value;
    if (
      key === 'url' &&
      !path.includes('.values.') &&
      (hasCredentials(value) || TOKEN_IN_QUERY.test(value))
    ) {
      const why = 'its credentials are left out: put them into a Secret, and name it in secretRef';
      findings.push({ field: `${path} of the ${kind}`, fate: 'edit', why });
      return publicUrl(value);
    }
    const name = fillsSecret(key) ? 'password' : key.replace(/.*[./]/, '');
    const isByName = BY_NAME.test(path);
    const secretTexts = isByName || key === 'patch' ? one.from.secretTexts : [];
    const isForSecret = textAt(parent, '/target/kind') === 'Secret';
    const text = shown(value, {
      key,
      name: isByName ? name : '',
      parent,
      showsSecrets,
      secretTexts,
      isForSecret,
    });
    if (text !== value) hidden.push(path);
    return text;
  };
  const clean = <T extends KubeObject>(object: T, field: 'spec' | 'metadata'): T => ({
    ...object,
    [field]: visit(object[field], field, ''),
  });
  const cleaned = made
    ? { made: clean(made, kind === 'Cluster' ? 'metadata' : 'spec') }
    : { release: release && clean(release, 'spec') };
  if (hidden.length > 0)
    findings.push({
      field: `${firstLines(hidden, 5).join(', ')} of the ${kind}`,
      fate: 'edit',
      why: `${HIDDEN} stands for a value that is secret or encrypted with SOPS: put it into a Secret, and name that in valuesFrom or variablesFrom`,
    });
  return { ...one, ...cleaned, findings: [...one.findings, ...findings] };
}

function shown(
  text: string,
  { key, name: called, parent, ...secrecy }: { key: string; name: string; parent: unknown } & Secrecy,
): string {
  if (key === 'set' || key === 'setString') {
    const [name = '', value] = text.split(/=(.*)/s);
    return isSecret(parameterName(name, parent), value, secrecy) ? `${name}=${HIDDEN}` : text;
  }
  if (key !== 'patch')
    return isSecret(called, text, { ...secrecy, hasSettings: called !== '' }) ? HIDDEN : text;
  const parts = parseKustomizeParts(text, 'patch');
  // What cannot be parsed cannot be hidden value by value.
  if (parts.some((part) => 'problem' in part) && mayHaveSecret(text, secrecy)) return HIDDEN;
  const patches = parts
    .flatMap((part) => ('documents' in part ? part.documents : []))
    .map(({ value }) => value);
  const paths = secretsIn(patches, secrecy);
  if (paths.length === 0) return isSecret('', text, { ...secrecy, hasSettings: false }) ? HIDDEN : text;
  return (withValuesAt(patches, paths, () => HIDDEN) as unknown[])
    .map((patch) => JSON.stringify(patch))
    .join('\n---\n');
}

/** What an assigned value is called. `env[0].value` has its name in another assignment. */
function parameterName(path: string, helm: unknown): string {
  const [last = '', above = ''] = path.split('.').reverse();
  if (last !== 'value') return last;
  const start = path.replace(/value$/, 'name=');
  const all = isMap(helm) ? [helm['set'], helm['setString']].flat() : [];
  return (
    all
      .map(String)
      .find((one) => one.startsWith(start))
      ?.slice(start.length) ?? above
  );
}

function mayHaveSecret(patch: string, { showsSecrets, isForSecret = false }: Secrecy): boolean {
  const isTelling = (word: string): boolean =>
    isPasswordKey(word) || word === 'Secret' || word === 'stringData';
  return !showsSecrets && (isForSecret || patch.split(/[^\w-]+/).some(isTelling));
}

/** A copy with other values at some places. Where `made` returns undefined, a field is left out. */
export function withValuesAt(
  value: unknown,
  paths: readonly Path[],
  made: (before: unknown, path: Path) => unknown,
  above: Path = [],
): unknown {
  const here = paths.filter((path) => above.length === 0 || path[above.length - 1] === above.at(-1));
  if (here.some((path) => path.length === above.length)) return made(value, above);
  if (here.length === 0) return value;
  if (Array.isArray(value))
    return value.map((item, index) => withValuesAt(item, here, made, [...above, index]));
  if (!isMap(value)) return value;
  const entries = Object.entries(value).map(
    ([name, below]) => [name, withValuesAt(below, here, made, [...above, name])] as const,
  );
  return Object.fromEntries(entries.filter(([, below]) => below !== undefined));
}
