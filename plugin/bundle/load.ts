import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type * as sea from 'node:sea';
import { pathToFileURL } from 'node:url';
import type * as zlib from 'node:zlib';
import { CompileCache } from './compileCache.ts';
import { LateOptimizedWasm } from './wasm.ts';

/** Set by tools/plugin/chunks.ts. */
declare const BUILD: string;

const ofNode = createRequire(__filename);
const bundleUrl = pathToFileURL(__filename).href;
const loaded = new Map<string, { exports: object }>();
/** Read at once: the file may be replaced while a command runs. */
const chunks = embedded();
/** With the controller, other functions of a shared chunk run. */
const variant = process.argv.includes('--local') ? 'local-' : '';
const cache = new CompileCache(BUILD, process.env);
process.once('exit', () => cache.store());

/** Runs a chunk that tools/plugin/chunks.ts has embedded in this program, once; other names are modules of Node. */
export function load(name: string): unknown {
  if (!name.startsWith('./')) return ofNode(name);
  const known = loaded.get(name);
  if (known !== undefined) return known.exports;

  const module = { exports: {} };
  loaded.set(name, module);
  const given = {
    module,
    exports: module.exports,
    require: deferred,
    bundleUrl,
    loadProgram: load,
    loadKnown,
    LateOptimizedWasm,
  };
  // Strict, as every module is: otherwise the functions of CEL get their strings as objects.
  const code = (): string => `(function(${Object.keys(given).join()}){"use strict";${unpacked(name)}\n})`;
  const script = cache.compile(variant + name.slice(2), code);
  Reflect.apply(script.runInThisContext() as () => void, undefined, Object.values(given));
  return module.exports;
}

/** A shared chunk runs when one of its exports is first read, as with `import defer`. So no module may be imported for its side effects. */
function deferred(name: string): unknown {
  if (!name.startsWith('./chunk-') || loaded.has(name)) return load(name);
  const get = (_: object, key: string, exports: object): unknown =>
    Reflect.get(Object.setPrototypeOf(exports, load(name) as object) as object, key);
  return Object.create(new Proxy({}, { get }));
}

/** For a command that waits: loads the shared chunks that it has needed in earlier runs, while `mayGoOn`. */
async function loadKnown(mayGoOn: () => boolean): Promise<void> {
  for (const file of cache.names()) {
    const name = `./${file.slice(variant.length)}`;
    if (!file.startsWith(`${variant}chunk-`) || !file.endsWith('.js') || loaded.has(name)) continue;
    await new Promise(setImmediate);
    if (mayGoOn()) load(name);
  }
}

/** Each chunk is a comment of one line: `//chunk:`, its name, a colon and its compressed code. */
function unpacked(name: string): string {
  const mark = `\n//chunk:${name}:`;
  const start = chunks.indexOf(mark);
  const end = chunks.indexOf('\n', start + 1);
  if (start < 0 || end < 0)
    throw new Error(`this copy of kubectl-convoy is incomplete: ${name} is missing. Install it again`);
  const packed = Buffer.from(chunks.toString('latin1', start + mark.length, end), 'base64');
  return (ofNode('node:zlib') as typeof zlib).brotliDecompressSync(packed).toString('latin1');
}

/** A single executable has the chunks as an asset: to read its whole file would take a second. */
function embedded(): Buffer {
  if (__filename !== process.execPath) return readFileSync(__filename);
  return Buffer.from((ofNode('node:sea') as typeof sea).getRawAsset('chunks'));
}
