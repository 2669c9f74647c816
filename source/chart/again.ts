import type { KubeObject } from '../../api/object.ts';
import { editsOf, keptEdits, leftOut, lookedUpAmong } from '../../engine/chart/edits.ts';
import type { Lookup, Question } from '../../engine/chart/lookups.ts';
import { objectsAmong, objectsIn, parsed } from '../../engine/chart/output.ts';
import { RandomValues } from '../../engine/chart/randomValues.ts';
import { hasOtherPassword, withEarlierValues } from '../../engine/chart/sameInput.ts';
import { mapTemplates, withCallsPiped } from '../../engine/chart/templates.ts';
import type { TextFile } from '../../engine/source/files.ts';
import type { Chart } from './files.ts';
import { type ChartState, template, templateAgain } from './template.ts';

// Renders an input that has a stored output once more, with fresh lookups and the random values of that output.

export interface Again {
  chart: Chart;
  state: ChartState;
  stored: readonly TextFile[];
  signal: AbortSignal;
}

type Outcome = { question: Question } | { texts: readonly TextFile[]; notes: string[] };

/** The render of a revert. @throws RenderError */
export async function reverted(again: Again): Promise<Outcome> {
  const random = await renderedTwice(again);
  if ('question' in random) return random;
  const earlier = objectsIn(again.stored);
  const unsalted = hasOtherPassword(random, earlier) ? await withoutSalt(again) : undefined;
  if (unsalted !== undefined && 'question' in unsalted) return unsalted;
  return withEarlierValues(random, earlier, { unsalted, ifMixed: 'new' });
}

/**
 * The render with the edits of live objects that an upgrade would keep. It is for the same revision as the stored one.
 * @param kinds those that the chart may look up
 * @param running undefined until the objects that it asks for are read
 * @returns undefined if there is no such edit
 * @throws RenderError
 */
export async function withEdits(
  again: Again,
  kinds: readonly string[],
  running: readonly KubeObject[] | undefined,
): Promise<Outcome | { wanted: Lookup[] } | undefined> {
  const { chart, state } = again;
  const { namespace } = chart.input;
  const stored = parsed(again.stored);
  const objects = stored.flatMap(({ documents }) => objectsAmong(documents));
  if (running === undefined) return { wanted: lookedUpAmong(objects, kinds, namespace) };
  const edits = editsOf(objects, running, namespace);
  if (edits.length === 0) return undefined;
  // Some charts look up their password only in an upgrade.
  const upgrade = await renderedTwice({
    ...again,
    state: { ...state, revision: Math.max(2, state.revision) },
  });
  if ('question' in upgrade) return upgrade;
  const kept = keptEdits(edits, upgrade);
  if (kept.size === 0) return undefined;
  const random = state.revision > 1 ? upgrade : await renderedTwice(again);
  if ('question' in random) return random;
  const unsalted = await withoutSalt(again);
  if (unsalted !== undefined && 'question' in unsalted) return unsalted;
  const earlier = objects.map((object) => kept.get(object) ?? object);
  const { texts, ids, notes } = withEarlierValues(random, earlier, { unsalted, ifMixed: 'earlier' });
  return { texts: [...texts, ...leftOut(stored, { ids, kept, namespace })], notes };
}

async function renderedTwice({
  chart,
  state,
  signal,
}: Again): Promise<RandomValues | { question: Question }> {
  const first = await template(chart, state, signal);
  if ('question' in first) return first;
  const second = await templateAgain(chart, state, signal);
  return 'question' in second ? second : new RandomValues(first.texts, second.texts, chart.input.namespace);
}

const UNSALTED = new Map([
  ['bcrypt', 'toJson | sha256sum'],
  ['htpasswd', 'toJson | sha256sum | print "user:"'],
]);

/** The hash of a password looks random, but has to follow the password. @returns undefined if the chart makes no such hash */
async function withoutSalt(again: Again): Promise<RandomValues | { question: Question } | undefined> {
  const { chart } = again;
  const files = mapTemplates(chart.files, chart.folder, (text) => withCallsPiped(text, UNSALTED));
  if (files.every((file, index) => file === chart.files[index])) return undefined;
  return await renderedTwice({ ...again, chart: { ...chart, files } });
}
