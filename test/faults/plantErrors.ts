import { readFileSync } from 'node:fs';
import { registerHooks } from 'node:module';

// node --import ./test/faults/plantErrors.ts controller/main.ts
// Lets each function in the list CONVOY_PLANTABLE throw a TypeError while the file CONVOY_PLANTED contains its name.

const FILE = process.env['CONVOY_PLANTED'] ?? '';
const NAMES = process.env['CONVOY_PLANTABLE']?.split(',') ?? [];

Object.assign(globalThis, {
  throwIfPlanted(name: string): void {
    if (readFileSync(FILE, 'utf8') === name) throw new TypeError(`planted in ${name}`);
  },
});

/** The head of a function or method, up to the brace at the end of a line with which its body begins. */
const HEAD = new RegExp(
  String.raw`^(?:(?:export )?(?:async )?function |  async )(${NAMES.join('|')})[(<][^]*?\{$(?<=\)(?::.*)? \{)`,
  'gm',
);

registerHooks({
  load(url, context, next) {
    const loaded = next(url, context);
    if (!/\/(?:controller|engine)\/.*\.ts$/.test(url) || url.includes('/node_modules/')) return loaded;
    const text = readFileSync(new URL(url), 'utf8');
    return {
      ...loaded,
      source: text.replaceAll(HEAD, (head, name: string) => `${head} throwIfPlanted('${name}');`),
    };
  },
});
