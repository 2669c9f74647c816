import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Uses } from '../../../../controller/base/uses.ts';

const KEYS = ['a', 'b', 'c'];
const key = fc.constantFrom(...KEYS);

test('After any changes, both directions agree with a list of pairs, and nothing empty is kept', async () => {
  const steps = fc.array(fc.tuple(fc.constantFrom('add', 'remove', 'forget'), key, key));
  await fc.assert(
    fc.property(steps, (script) => {
      const uses = new Uses();
      let pairs: string[] = [];
      for (const [verb, release, thing] of script) {
        uses[verb](release, thing);
        pairs = pairs.filter((pair) => !pair.startsWith(verb === 'forget' ? release : release + thing));
        if (verb === 'add') pairs.push(release + thing);
      }
      pairs.sort();
      expect(KEYS.flatMap((one) => [...uses.usedBy(one)].map((thing) => one + thing)).sort()).toEqual(pairs);
      expect(KEYS.flatMap((thing) => [...uses.usersOf(thing)].map((one) => one + thing)).sort()).toEqual(
        pairs,
      );
      expect(new Set(uses.releases())).toEqual(new Set(pairs.map((pair) => pair[0])));
    }),
    { seed: 1 },
  );
});
