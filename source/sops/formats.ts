import { isUtf8 } from 'node:buffer';
import {
  type Document,
  isAlias,
  isMap,
  isScalar,
  isSeq,
  type Node,
  parseAllDocuments,
  type Scalar,
  type ScalarTag,
  visit,
} from 'yaml';
import { problem } from '../../engine/objects/errors.ts';
import type { Keys } from '../../engine/source/fetched.ts';
import { type Metadata, Seal, type Value } from './seal.ts';
import { isForOperator } from '../../engine/source/encrypted.ts';
import { withQuickWords } from '../../engine/render/quickWords.ts';
import { readEnvelope, unflattened } from './envelope.ts';
import { masked } from '../../engine/source/masked.ts';

/** A decrypted file, and the values that were encrypted in it. */
export interface Opened {
  content: string | Uint8Array;
  secrets: string[];
  /** Set for YAML: the content with other text in place of these values, without parsing the file again. */
  blind?: () => string;
}

/** Decrypts a file in any format of SOPS: YAML, JSON, dotenv, INI or binary. @throws RenderError */
export async function decrypt(file: string, text: string, keys: Keys): Promise<Opened> {
  const secrets: string[] = [];
  const reveal = (value: string): string => {
    secrets.push(value);
    return keys.isBlind === true ? masked(value) : value;
  };
  const open = /^\[sops\]\r?$/m.test(text) ? openIni : /^sops_mac=/m.test(text) ? openDotenv : openTree;
  const opened = await open(text, { file, keys, reveal });
  return { ...(typeof opened === 'object' && 'blind' in opened ? opened : { content: opened }), secrets };
}

interface Opening {
  file: string;
  keys: Keys;
  /** Is told each value that was encrypted. @returns what stands for it */
  reveal: (value: string) => string;
}

const COMMENT = /ENC\[AES256_GCM,data:[\w+/=]*,iv:[\w+/=]+,tag:[\w+/=]+,type:comment\]/g;

type Walk = Opening & { seal: Seal };
/** `masks` gets what puts other text in place of each decrypted value. */
type TreeWalk = Walk & { masks: (() => void)[] };

function openComments(text: string, paths: readonly (readonly string[])[], { seal, reveal }: Walk): string {
  return text.replaceAll(COMMENT, (comment) => reveal(seal.comment(comment, paths) ?? ''));
}

/** @throws RenderError, since other letters in place of these bytes would be another password */
function utf8Of(bytes: Buffer, file: string): string {
  if (isUtf8(bytes)) return bytes.toString();
  throw problem(
    file,
    'a value that SOPS has encrypted in it is not UTF-8',
    'convert the file, or encrypt it with --input-type binary',
  );
}

async function openDotenv(text: string, opening: Opening): Promise<string> {
  const { file, keys, reveal } = opening;
  // A carriage return is part of a value, unless a checkout has added one to every line.
  const lines = text
    .split(/^sops_mac=.*\r\n/m.test(text) ? '\r\n' : '\n')
    .filter((line) => line !== '')
    .map((line) => {
      const [, key, value = ''] = /^([^#=][^=]*)=(.*)$/s.exec(line) ?? [];
      return { line, key, value };
    });
  const own = lines.flatMap(({ key, value }) =>
    key?.startsWith('sops_') === true ? [[key.slice('sops_'.length), value] as const] : [],
  );
  const seal = await Seal.open(file, metadataOf(unflattened(own)), keys);
  const plain = lines
    .filter(({ key }) => key?.startsWith('sops_') !== true)
    .map(({ line, key, value }) => {
      if (key === undefined) {
        if (!line.startsWith('#')) throw seal.changed();
        return openComments(line, [[]], { ...opening, seal });
      }
      const opened = seal.next(value.replaceAll('\\n', '\n'), [key]);
      return opened ? `${key}=${reveal(utf8Of(opened.bytes, file)).replaceAll('\n', '\\n')}` : line;
    });
  seal.verify();
  return plain.map((line) => `${line}\n`).join('');
}

/** A line of INI, or several if the value is in triple quotes: what precedes the value, the key in it, and the value. */
const INI_LINE = /(?:((`[^`\n]*` *|[^;#[=\n][^=\n]*)= ?)("""[^]*?"""|[^\n]*)|[^\n]*)(?:\n|$)/g;

async function openIni(text: string, opening: Opening): Promise<string> {
  const { file, keys, reveal } = opening;
  const unquoted = (quoted: string): string =>
    (/^"""(.*)"""$/s.exec(quoted) ?? /^`(.*)`$/s.exec(quoted) ?? /^"([^"]*)"$/.exec(quoted))?.[1] ?? quoted;
  const sections = ['DEFAULT'];
  const lines = [...text.replaceAll('\r\n', '\n').matchAll(INI_LINE)].map(
    ([line, start, key = '', value = '']) => {
      const name = /^\[(.*)\]\n$/.exec(line)?.[1];
      if (name !== undefined) sections.push(name);
      return {
        line,
        start,
        key: unquoted(key.trim()),
        value: unquoted(value.trim()),
        at: sections.length - 1,
      };
    },
  );
  const own = lines
    .filter(({ at }) => sections[at] === 'sops')
    .map(({ key, value }) => [key, value] as const);
  const seal = await Seal.open(file, metadataOf(unflattened(own)), keys);
  const plain = lines
    .filter(({ at }) => sections[at] !== 'sops')
    .map(({ line, start, key, value, at }) => {
      const [section = '', next = ''] = sections.slice(at, at + 2);
      if (start === undefined) return openComments(line, [[section], [next]], { ...opening, seal });
      const opened = seal.next(value, [section, key]);
      return opened ? `${start}${iniValue(reveal(utf8Of(opened.bytes, file)))}\n` : line;
    });
  seal.verify();
  return plain.join('').replace(/\n\n$/, '\n');
}

/** As SOPS quotes it. */
function iniValue(value: string): string {
  if (/[\n`]/.test(value)) return `"""${value}"""`;
  if (/[#;]/.test(value)) return `\`${value}\``;
  return value.trim() === value ? value : `"${value}"`;
}

/** Paths of an object that its status and inventory name anyway. */
const PUBLIC = /^(?:apiVersion|kind|type|metadata:(?:name|namespace))$/;

const MERGE = 'tag:yaml.org,2002:merge';
const MERGE_KEY = Symbol('<<');
/** SOPS writes a merge key as `!!merge <<`, and manifests can have it only without a tag and quotes. */
const PLAIN_MERGE: ScalarTag = {
  tag: '!plain-merge',
  default: true,
  identify: (value) => value === MERGE_KEY,
  resolve: (text) => text,
  stringify: () => '<<',
};

/** YAML, JSON, and binary files, which are JSON with the one field `data`. */
async function openTree(
  text: string,
  opening: Opening,
): Promise<Opened['content'] | Required<Omit<Opened, 'secrets'>>> {
  const { file, keys, reveal } = opening;
  const documents: Document[] = parseAllDocuments(text, {
    intAsBigInt: true,
    compat: 'yaml-1.1',
    resolveKnownTags: false,
    customTags: (tags) => [...tags.map(withQuickWords), PLAIN_MERGE],
    // This check takes quadratic time. A repeated key changes the MAC, and is reported by the render.
    uniqueKeys: false,
  });
  if (documents.some(({ errors }) => errors.length > 0))
    throw problem(file, 'it is encrypted with SOPS, but is not valid YAML or JSON', 'restore it');
  const isJson = text.trimStart().startsWith('{');
  const sealed = documents.filter(
    (one) => isMap(one.contents) && one.has('sops') && !isForOperator(one.get('kind')),
  );
  if (sealed.some((one) => !isMap(one.get('sops'))))
    throw problem(
      file,
      'it is encrypted with SOPS, but its `sops` section is damaged or cut off',
      'restore it',
    );
  const masks: TreeWalk['masks'] = [];
  // The documents that were encrypted together have one MAC.
  for (const group of Map.groupBy(sealed, (one) => one.getIn(['sops', 'mac'])).values()) {
    const seal = await Seal.open(
      file,
      metadataOf((group[0]?.get('sops') as Node).toJSON() as Record<string, unknown>),
      keys,
    );
    for (const document of group) document.delete('sops');
    const data = isJson && !/\.json$/i.test(file) ? soleData(group[0]) : undefined;
    if (data !== undefined) {
      const bytes = seal.next(data, ['data'])?.bytes ?? Buffer.from(data);
      seal.verify();
      return reveal(bytes.toString()) === bytes.toString() ? bytes : masked(bytes.toString());
    }
    const walk = { ...opening, seal, masks };
    for (const document of group) {
      openCommentsOf(document, [], walk);
      openCommentsOf(document.contents, [], walk);
      openNode(document.contents, [], walk);
    }
    seal.verify();
  }
  if (isJson) return `${jsonOf(documents[0]?.contents, '\n')}\n`;
  const blind = (): string => {
    for (const mask of masks) mask();
    return yamlOf(documents);
  };
  return { content: yamlOf(documents), blind };
}

function yamlOf(documents: readonly Document[]): string {
  for (const document of documents) visit(document, { Scalar: (_, node) => quoteIfFragile(node) });
  return documents
    .map((one) => one.toString({ indent: 4, lineWidth: 0, directives: false, doubleQuotedAsJSON: true }))
    .join('---\n')
    .replaceAll(UNPRINTABLE, escaped);
}

/** What the YAML of Go rejects or takes for a line break, and JSON does not escape. */
const UNPRINTABLE = /[\u007F-\u009F\u2028\u2029\uFEFF\uFFFE\uFFFF]/g;
/** Strings that some parser would read as a number without quotes. */
const LIKE_NUMBER = /^[-+.\d][\w.+-]*$/;
const BLANK_AT_END = /^\s|\n[ \t]+\n*$/;
const BINARY = 'tag:yaml.org,2002:binary';

/** Only double quotes keep these strings as they are, whether they were encrypted or not. */
function quoteIfFragile(node: Scalar): void {
  const { value } = node;
  if (typeof value === 'string' && (BLANK_AT_END.test(value) || value.search(UNPRINTABLE) >= 0))
    node.type = 'QUOTE_DOUBLE';
}

function escaped(letter: string): string {
  return `\\u${letter.charCodeAt(0).toString(16).padStart(4, '0')}`;
}

/** As SOPS writes it, since the text of a file can be the value of a Secret. @param line what starts a line at this depth */
function jsonOf(node: unknown, line: string): string {
  if (!isMap(node) && !isSeq(node)) {
    const value = isScalar(node) ? node.value : null;
    return typeof value === 'bigint'
      ? String(value)
      : JSON.stringify(value).replaceAll(/[<>&\u2028\u2029]/g, escaped);
  }
  const inner = `${line}\t`;
  const items = isMap(node)
    ? node.items.map(({ key, value }) => `${jsonOf(key, inner)}: ${jsonOf(value, inner)}`)
    : node.items.map((item) => jsonOf(item, inner));
  const body = items.length === 0 ? '' : inner + items.join(`,${inner}`) + line;
  return isMap(node) ? `{${body}}` : `[${body}]`;
}

function soleData(document: Document | undefined): string | undefined {
  const data = document?.get('data');
  return isMap(document?.contents) && document.contents.items.length === 1 && typeof data === 'string'
    ? data
    : undefined;
}

function metadataOf(section: Record<string, unknown>): Metadata {
  const text = (value: unknown): string => (typeof value === 'string' ? value : '');
  return {
    envelope: readEnvelope(section),
    mac: text(section['mac']),
    lastModified: text(section['lastmodified']),
    isMacOfEncrypted: section['mac_only_encrypted'] === true || section['mac_only_encrypted'] === 'true',
  };
}

/** Decrypts in place. @returns false for a node that is only a comment */
function openNode(node: unknown, path: readonly string[], walk: TreeWalk): boolean {
  // SOPS writes no alias, and its value would not be part of the MAC.
  if (isAlias(node)) throw walk.seal.changed();
  if (isScalar(node)) return openScalar(node, path, walk);
  if (isMap(node))
    for (const { key, value } of node.items) {
      const below = [...path, String(key)];
      openCommentsOf(key, path, walk);
      openCommentsOf(value, below, walk);
      openNode(value, below, walk);
      if (isScalar(key) && key.tag === MERGE) {
        key.value = MERGE_KEY;
        delete key.tag;
      }
    }
  if (!isSeq(node)) return true;
  let comments: string[] = [];
  const { length } = node.items;
  node.items = (node.items as Node[]).filter((item) => {
    openCommentsOf(item, path, walk);
    const isValue = openNode(item, path, walk);
    if (typeof item.commentBefore === 'string') comments.push(item.commentBefore);
    if (!isValue) comments.push(openComments(String((item as Scalar).value), [path], walk));
    else if (comments.length > 0) [item.commentBefore, comments] = [comments.join('\n'), []];
    return isValue;
  });
  if (comments.length > 0) node.comment = [...comments, node.comment ?? []].flat().join('\n');
  if (node.items.length < length) walk.masks.push(() => [node, ...node.items].forEach(maskComments));
  return true;
}

function openCommentsOf(node: unknown, path: readonly string[], walk: TreeWalk): void {
  const commented = (node ?? {}) as Partial<Node>;
  for (const field of ['commentBefore', 'comment'] as const) {
    const text = commented[field];
    if (typeof text !== 'string') continue;
    commented[field] = openComments(text, [path, ...path.map((_, length) => path.slice(0, length))], walk);
    if (commented[field] !== text) walk.masks.push(() => maskComments(node));
  }
}

function maskComments(node: unknown): void {
  const commented = node as Partial<Node>;
  for (const field of ['commentBefore', 'comment'] as const)
    if (typeof commented[field] === 'string') commented[field] = masked(commented[field]);
}

function openScalar(node: Scalar, path: readonly string[], { seal, reveal, masks }: TreeWalk): boolean {
  if (node.value === null) return true;
  if (node.tag === MERGE) delete node.tag;
  const stored = node.value as Value;
  const opened = seal.next(node.tag === BINARY ? Buffer.from(String(stored), 'base64') : stored, path);
  if (!opened) return opened === undefined;
  const isText = isUtf8(opened.bytes);
  const value = isText ? opened.value : opened.bytes.toString('base64');
  if (!isText) node.tag = BINARY;
  const isHidden = typeof value !== 'boolean' && !PUBLIC.test(path.join(':'));
  const shown = isHidden ? reveal(String(value)) : String(value);
  // The data of a Secret is also told in its decoded form.
  if (path.length === 2 && path[0] === 'data') reveal(Buffer.from(String(value), 'base64').toString());
  put(node, value, shown);
  if (isHidden) masks.push(() => put(node, value, masked(String(value))));
  return true;
}

function put(node: Scalar, value: Value, shown: string): void {
  // In place of a number there has to be another one.
  node.value =
    shown === String(value) ? value : typeof value === 'string' ? shown : Number(value) === 1 ? 2 : 1;
  delete node.type;
  delete node.source;
  if (typeof value === 'string' && LIKE_NUMBER.test(shown)) node.type = 'QUOTE_DOUBLE';
}
