import { type Document, isMap, isScalar, isSeq, type Node, parseAllDocuments, type Scalar } from 'yaml';
import { problem } from '../../engine/objects/errors.ts';
import { masked } from '../../engine/render/job.ts';
import type { Keys } from '../../engine/source/fetched.ts';
import { type Metadata, Seal, type Value } from './seal.ts';

/** A decrypted file, and the values that were encrypted in it. */
export interface Opened {
  content: string | Uint8Array;
  secrets: string[];
}

/** Decrypts a file in any format of SOPS: YAML, JSON, dotenv, INI or binary. @throws RenderError */
export async function decrypt(file: string, text: string, keys: Keys): Promise<Opened> {
  const secrets: string[] = [];
  const reveal = (value: string): string => {
    secrets.push(value);
    return keys.isBlind === true ? masked(value) : value;
  };
  const open = /^sops_mac=|^\[sops\]\r?$/m.test(text) ? openLines : openTree;
  return { content: await open(text, { file, keys, reveal }), secrets };
}

interface Opening {
  file: string;
  keys: Keys;
  /** Is told each value that was encrypted. @returns what stands for it */
  reveal: (value: string) => string;
}

/** dotenv and INI, whose metadata is flattened. */
async function openLines(text: string, { file, keys, reveal }: Opening): Promise<string> {
  const isIni = /^\[sops\]\r?$/m.test(text);
  let section = 'DEFAULT';
  const lines = text.split(/\r?\n/).map((line) => {
    section = (isIni ? /^\[(.*)\]$/.exec(line)?.[1] : undefined) ?? section;
    const [, start = line, key, value = ''] =
      (isIni ? /^(([^;#=][^=]*?)\s*=\s*)(.*)$/ : /^(([^#=][^=]*)=)(.*)$/).exec(line) ?? [];
    const own = isIni ? section === 'sops' : key?.startsWith('sops_') === true;
    return { start, key, value, own, above: isIni ? [section] : [] };
  });
  const flat = new Map(
    lines
      .filter(({ own }) => own)
      .map(({ key = '', value }) => [key.replace(/^sops_/, ''), value.replaceAll('\\n', '\n')]),
  );
  const age = [...flat].flatMap(([key, enc]) =>
    /(?:^|_)age__list_\d+__map_enc$/.test(key)
      ? [{ enc, recipient: flat.get(key.replace(/enc$/, 'recipient')) ?? '' }]
      : [],
  );
  const metadata = {
    age,
    mac: flat.get('mac') ?? '',
    lastModified: flat.get('lastmodified') ?? '',
    isMacOfEncrypted: flat.get('mac_only_encrypted') === 'true',
  };
  const seal = await Seal.open(file, metadata, keys);
  const plain = lines
    .filter(({ own }) => !own)
    .map(({ start, key, value, above }) => {
      if (key === undefined)
        return start.replace(/ENC\[.*\]/, (comment) => reveal(seal.comment(comment, above) ?? ''));
      const opened = seal.next(isIni ? value : value.replaceAll('\\n', '\n'), [...above, key]);
      return start + (opened ? reveal(opened.bytes.toString()).replaceAll('\n', '\\n') : value);
    });
  seal.verify();
  return `${plain.join('\n').replace(/\n+$/, '')}\n`;
}

/** Paths of an object that its status and inventory name anyway. */
const PUBLIC = /^(?:apiVersion|kind|type|metadata:(?:name|namespace))$/;

/** YAML, JSON, and binary files, which are JSON with the one field `data`. */
async function openTree(text: string, opening: Opening): Promise<Opened['content']> {
  const { file, keys, reveal } = opening;
  const documents: Document[] = parseAllDocuments(text, { intAsBigInt: true, compat: 'yaml-1.1' });
  if (documents.some(({ errors }) => errors.length > 0))
    throw problem(file, 'it is encrypted with SOPS, but is not valid YAML or JSON', 'restore it');
  const isJson = text.trimStart().startsWith('{');
  const sealed = documents.filter(
    (one) => isMap(one.contents) && isMap(one.get('sops')) && !/^Sops[A-Z]/.test(String(one.get('kind'))),
  );
  const comments = new Map<string, string>();
  // The documents that were encrypted together have one MAC.
  for (const group of Map.groupBy(sealed, (one) => one.getIn(['sops', 'mac'])).values()) {
    const seal = await Seal.open(file, metadataOf(group[0]), keys);
    for (const document of group) document.delete('sops');
    const data = isJson && !/\.json$/i.test(file) ? soleData(group[0]) : undefined;
    if (data !== undefined) {
      const bytes = seal.next(data, ['data'])?.bytes ?? Buffer.alloc(0);
      seal.verify();
      return reveal(bytes.toString()) === bytes.toString() ? bytes : masked(bytes.toString());
    }
    for (const { contents } of group) openNode(contents, [], { ...opening, seal, comments });
    seal.verify();
  }
  if (isJson) return `${JSON.stringify(documents[0]?.toJS(), exact, '\t')}\n`;
  const plain = documents
    .map((one) => one.toString({ indent: 4, lineWidth: 0, directives: false }))
    .join('---\n');
  return plain.replaceAll(/ENC\[[^\]]*type:comment\]/g, (comment) => comments.get(comment) ?? '');
}

function exact(_: string, value: unknown): unknown {
  return typeof value === 'bigint'
    ? (JSON as unknown as { rawJSON: (text: string) => unknown }).rawJSON(String(value))
    : value;
}

function soleData(document: Document | undefined): string | undefined {
  const data = document?.get('data');
  return isMap(document?.contents) && document.contents.items.length === 1 && typeof data === 'string'
    ? data
    : undefined;
}

function metadataOf(document: Document | undefined): Metadata {
  interface Stored {
    age?: unknown;
    key_groups?: ({ age?: unknown } | null)[] | null;
    [field: string]: unknown;
  }
  const stored = (document?.get('sops') as Node).toJSON() as Stored;
  const { age } = stored.key_groups?.length === 1 ? (stored.key_groups[0] ?? {}) : stored;
  const text = (value: unknown): string => (typeof value === 'string' ? value : '');
  return {
    age: (Array.isArray(age) ? (age as (Stored | null)[]) : []).map((one) => ({
      recipient: text(one?.['recipient']),
      enc: text(one?.['enc']),
    })),
    mac: text(stored['mac']),
    lastModified: text(stored['lastmodified']),
    isMacOfEncrypted: stored['mac_only_encrypted'] === true,
  };
}

type Walk = Opening & { seal: Seal; comments: Map<string, string> };

/** Decrypts in place. @returns false for a node that is only a comment */
function openNode(node: unknown, path: readonly string[], walk: Walk): boolean {
  if (isScalar(node)) return openScalar(node, path, walk);
  if (!isMap(node) && !isSeq(node)) return true;
  const children = isMap(node) ? node.items.flatMap(({ key, value }) => [key, value]) : node.items;
  for (const { comment, commentBefore } of [node, ...children].map((one) => (one ?? {}) as Partial<Node>))
    for (const text of `${comment ?? ''}\n${commentBefore ?? ''}`.match(/ENC\[[^\]]*\]/g) ?? []) {
      const opened = walk.seal.comment(text, path);
      if (opened !== undefined) walk.comments.set(text, walk.reveal(opened));
    }
  if (isSeq(node)) node.items = node.items.filter((item) => openNode(item, path, walk));
  else for (const { key, value } of node.items) openNode(value, [...path, String(key)], walk);
  return true;
}

function openScalar(node: Scalar, path: readonly string[], { seal, reveal }: Walk): boolean {
  if (node.value === null) return true;
  const opened = seal.next(node.value as Value, path);
  if (!opened) return opened === undefined;
  const { value } = opened;
  const isHidden = typeof value !== 'boolean' && !PUBLIC.test(path.join(':'));
  const shown = isHidden ? reveal(String(value)) : String(value);
  // The data of a Secret is also told in its decoded form.
  if (path.length === 2 && path[0] === 'data') reveal(Buffer.from(String(value), 'base64').toString());
  // In place of a number there has to be another one.
  node.value =
    shown === String(value) ? value : typeof value === 'string' ? shown : Number(value) === 1 ? 2 : 1;
  delete node.type;
  delete node.source;
  return true;
}
