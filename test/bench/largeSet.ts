// Expands one set of largeSets.ts, and prints what that has cost. A process of its own has its own peak of memory.
import { renderOf } from '../../engine/revisions/revision.ts';
import { decideSet } from '../../engine/sets/decide.ts';
import { ExpansionError } from '../../engine/sets/errors.ts';
import { expandSet, type SetReader } from '../../source/sets/expandSet.ts';
import { COSTLY, TOO_LARGE } from '../support/largeSets.ts';

const [name = ''] = process.argv.slice(2);
const set = { ...TOO_LARGE, ...COSTLY }[name]?.();
if (set === undefined) throw new Error(`there is no set ${name}`);
const started = performance.now();
let outcome = 'expanded';
try {
  const latest = await expandSet(set, {} as SetReader);
  const { store } = decideSet({
    set,
    latest,
    releases: new Map(),
    fleet: undefined,
    revisions: new Map(),
    now: new Date(),
  });
  for (const { releases } of store) renderOf(releases);
} catch (error) {
  if (!(error instanceof ExpansionError)) throw error;
  outcome = error.message.slice(0, 120);
}
const [ms, peakMiB] = [performance.now() - started, process.resourceUsage().maxRSS / 1024].map(Math.round);
process.stdout.write(`${JSON.stringify({ name, ms, peakMiB, outcome })}\n`);
