// Polyfills for Node 20, which lacks some functions that the plugin uses.

interface LaterMap {
  groupBy?: <K, T>(items: Iterable<T>, keyOf: (item: T, index: number) => K) => Map<K, T[]>;
}

interface LaterPromise {
  withResolvers?: <T>() => PromiseWithResolvers<T>;
}

interface LaterJson {
  rawJSON?: (text: string) => object;
  isRawJSON?: (value: unknown) => boolean;
}

for (const { prototype } of [Map, WeakMap])
  if (!('getOrInsertComputed' in prototype))
    Object.defineProperty(prototype, 'getOrInsertComputed', {
      configurable: true,
      writable: true,
      value<K, V>(this: Map<K, V>, key: K, compute: (key: K) => V): V | undefined {
        if (!this.has(key)) this.set(key, compute(key));
        return this.get(key);
      },
    });

(Map as LaterMap).groupBy ??= <K, T>(items: Iterable<T>, keyOf: (item: T, index: number) => K) => {
  const groups = new Map<K, T[]>();
  let index = 0;
  for (const item of items) groups.getOrInsertComputed(keyOf(item, index++), () => []).push(item);
  return groups;
};

(Object as { groupBy?: unknown }).groupBy ??= <T>(
  items: Iterable<T>,
  keyOf: (item: T, index: number) => PropertyKey,
) => Object.assign(Object.create(null) as object, Object.fromEntries(Map.groupBy(items, keyOf)));

(URL as { parse?: unknown }).parse ??= (url: string, base?: string) =>
  URL.canParse(url, base) ? new URL(url, base) : null;

(Promise as LaterPromise).withResolvers ??= <T>() => {
  const parts: Partial<PromiseWithResolvers<T>> = {};
  const promise = new Promise<T>((resolve, reject) => Object.assign(parts, { resolve, reject }));
  return { promise, ...parts } as PromiseWithResolvers<T>;
};

// Unlike the real helpers of iterators, these read all items at once.
const iterators = Object.getPrototypeOf(Object.getPrototypeOf([].values())) as Record<string, unknown>;
for (const name of ['map', 'filter', 'flatMap', 'every', 'some', 'find', 'reduce', 'forEach'] as const)
  if (iterators[name] === undefined)
    Object.defineProperty(iterators, name, {
      configurable: true,
      writable: true,
      value(this: Iterable<unknown>, ...args: unknown[]): unknown {
        const items = [...this];
        const result = (items[name] as (...given: unknown[]) => unknown)(...args);
        return ['map', 'filter', 'flatMap'].includes(name) ? (result as unknown[]).values() : result;
      },
    });

const json = JSON as LaterJson;
if (json.rawJSON === undefined) {
  const raw = new WeakSet();
  // A raw number passes through `stringify` as a string with a mark that no input has.
  const mark = `raw${Math.random().toString().slice(2)}:`;
  const marked = new RegExp(`"${mark}([^"]*)"`, 'g');
  const { stringify } = JSON;
  const withRaw = (...args: Parameters<typeof stringify>): string | undefined =>
    (stringify(...args) as string | undefined)?.replace(marked, '$1');
  json.rawJSON = (rawJSON) => {
    JSON.stringify = withRaw as typeof stringify;
    const value = Object.freeze(
      Object.defineProperty({ rawJSON }, 'toJSON', { value: () => mark + rawJSON }),
    );
    raw.add(value);
    return value;
  };
  json.isRawJSON = (value) => typeof value === 'object' && value !== null && raw.has(value);
}
