import { randomUUID } from 'node:crypto';
import { promisify } from 'node:util';
import zlib from 'node:zlib';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';

const PARTS = [
  [Map, 'groupBy'],
  [Map.prototype, 'getOrInsertComputed'],
  [WeakMap.prototype, 'getOrInsertComputed'],
  [Promise, 'withResolvers'],
  [Object, 'groupBy'],
  [URL, 'parse'],
  [JSON, 'rawJSON'],
  [JSON, 'isRawJSON'],
  [zlib, 'zstdDecompress'],
  [zlib, 'zstdCompressSync'],
  [zlib, 'createZstdDecompress'],
] as const;
const native = PARTS.map(([owner, name]) => Object.getOwnPropertyDescriptor(owner, name) ?? {});
const { stringify } = JSON;
const nativeGroupBy = Map.groupBy.bind(Map);

// Simulates Node 20, which has none of these functions.
beforeEach(async () => {
  for (const [owner, name] of PARTS) Reflect.deleteProperty(owner, name);
  // A unique URL, so that the module is evaluated again for each test.
  for (const name of ['olderNode', 'olderZlib']) {
    const module = new URL(`../../../../plugin/bundle/${name}.ts?${randomUUID()}`, import.meta.url);
    await import(module.href);
  }
});
afterEach(() => {
  JSON.stringify = stringify;
  PARTS.forEach(([owner, name], index) => Object.defineProperty(owner, name, native[index] ?? {}));
});

describe('on Node 20', () => {
  it('Map.groupBy works as in newer versions', () => {
    const items = ['a', 'bb', 'cc', 'd'];
    const byLength = (item: string) => item.length;
    expect(Map.groupBy(items, byLength)).toEqual(nativeGroupBy(items, byLength));
    expect([...Map.groupBy(items, (_, index) => index % 2).keys()]).toEqual([0, 1]);
  });

  it.each([new Map<object, unknown>(), new WeakMap<object, unknown>()])(
    'getOrInsertComputed computes a value once, also undefined',
    (map) => {
      const [key, other] = [{}, {}];
      expect([
        map.getOrInsertComputed(key, (given) => [given]),
        map.getOrInsertComputed(key, () => 1),
      ]).toEqual([[key], [key]]);
      expect([
        map.getOrInsertComputed(other, () => undefined),
        map.getOrInsertComputed(other, () => 1),
      ]).toEqual([undefined, undefined]);
    },
  );

  it('Object.groupBy and URL.parse work as in newer versions', () => {
    expect({ ...Object.groupBy([1, 2, 3], (item) => String(item > 1)) }).toEqual({
      false: [1],
      true: [2, 3],
    });
    expect([URL.parse('b', 'https://a')?.href, URL.parse('b')]).toEqual(['https://a/b', null]);
  });

  it.each([0, 5, 128 * 1024, 300_000])(
    'zstdCompressSync writes a frame of %i bytes that zstd reads',
    (size) => {
      const text = 'ab'.repeat(size).slice(0, size);
      expect(zlib.zstdDecompressSync(zlib.zstdCompressSync(text)).toString()).toBe(text);
    },
  );

  it('JSON.isRawJSON recognizes only raw numbers', () => {
    const raw = JSON.rawJSON('12345678901234567890');
    expect(raw.rawJSON).toBe('12345678901234567890');
    expect(JSON.stringify({ raw })).toBe('{"raw":12345678901234567890}');
    expect(JSON.isRawJSON(raw)).toBe(true);
    for (const other of [{ rawJSON: '1' }, null, 1, 'x', undefined])
      expect(JSON.isRawJSON(other)).toBe(false);
  });

  it('Promise.withResolvers resolves and rejects its promise', async () => {
    const { promise, resolve } = Promise.withResolvers<number>();
    resolve(1);
    expect(await promise).toBe(1);
    const failing = Promise.withResolvers<number>();
    failing.reject(new Error('no'));
    await expect(failing.promise).rejects.toThrow('no');
  });

  it('canonicalJson keeps the exact digits of numbers', async () => {
    const { canonicalJson } = await import('../../../../engine/objects/canonical.ts');
    const { exactNumber } = await import('../../../../engine/objects/value.ts');
    expect(canonicalJson({ a: [exactNumber('12345678901234567890')] })).toBe('{"a":[12345678901234567890]}');
  });

  it('undici can be loaded, which binds a function that does not exist', () => {
    expect(zlib.createZstdDecompress.bind(null)).toBeInstanceOf(Function);
    expect(() => zlib.createZstdDecompress()).toThrow('Node 22');
  });

  it('zstdDecompress decompresses data up to the size limit', async () => {
    const text = JSON.stringify(Array.from({ length: 20_000 }, (_, index) => `object ${index % 700}`));
    const packed = zlib.zstdCompressSync(text);
    const read = promisify(zlib.zstdDecompress);
    expect((await read(packed, { maxOutputLength: text.length })).toString()).toBe(text);
    await expect(read(packed, { maxOutputLength: text.length - 1 })).rejects.toThrow('larger than');
    await expect(read(packed.subarray(0, 100), { maxOutputLength: text.length })).rejects.toThrow();
    await expect(read(Buffer.from('no zstd'), { maxOutputLength: 100 })).rejects.toThrow();
  });
});
