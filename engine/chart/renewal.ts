// Renews the random values of named Secrets or keys, and keeps all others (docs/reference/content-helm.md, "Replace a generated value").
// For example, `secret/login/key` gives that key a new value, and also a URL in another Secret that repeats it.
import { problem } from '../objects/errors.ts';
import { valueAt } from '../objects/pointer.ts';
import { isSecretObject } from '../source/secretObject.ts';
import { isAmong, nameOfKey } from './generated.ts';
import { base64 } from './output.ts';
import { randomParts } from './randomText.ts';
import type { RandomValues } from './randomValues.ts';

/** A random value in the first and in the second render. */
type Pair = Record<'own' | 'twin', string>;

/**
 * An upgrade keeps only what differs between its two renders. So a value is renewed by writing it into the second render too.
 * @param names such as `login` or `login/key`
 * @returns a function that does so for a text of the second render
 * @throws RenderError if a name has no random value
 */
export function renewalOf(random: RandomValues, names: readonly string[]): (twin: string) => string {
  const pairs = names
    .flatMap((name) => randomValuesOf(random, name))
    .flatMap((pair) => [pair, ...partsOf(pair)])
    .flatMap(({ own, twin }) => [
      { own, twin },
      { own: base64(own), twin: base64(twin) },
    ]);
  return (text) => pairs.reduce((all, { own, twin }) => all.split(twin).join(own), text);
}

function randomValuesOf({ rendered }: RandomValues, name: string): Pair[] {
  const pairs: Pair[] = [];
  for (const { object, twin: second } of rendered.filter((one) => isSecretObject(one.object)))
    for (const [key, own] of Object.entries(object['data'] as Record<string, string>)) {
      const twin = valueAt(second, `/data/${key}`);
      if (isAmong([name], nameOfKey(object, key)) && typeof twin === 'string' && twin !== own)
        pairs.push({ own, twin });
    }
  if (pairs.length > 0) return pairs;
  throw problem(
    `secret/${name}`,
    'the chart makes no random value for it, so there is nothing to renew',
    'check the name. If the chart looks the value up, write the new value into the live Secret',
  );
}

/** Shorter parts may stand in other texts by chance. */
const MIN_REPEATED = 6;

function partsOf({ own, twin }: Pair): Pair[] {
  const twins = randomParts(twin, own)?.random ?? [];
  return (randomParts(own, twin)?.random ?? [])
    .map((part, index) => ({ own: part, twin: twins[index] ?? '' }))
    .filter((pair) => pair.twin.length >= MIN_REPEATED);
}
