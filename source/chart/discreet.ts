import { RenderError } from '../../engine/objects/errors.ts';
import { maskedFlag, maskedValues } from '../../engine/render/chartValues.ts';
import { buildChart, type BuiltChart, type ChartContext } from './build.ts';
import { ChartRejected } from '../../engine/chart/chart.ts';
import { Redaction } from '../../engine/source/redaction.ts';
import { masked } from '../../engine/render/job.ts';
import { SourceError } from '../../engine/source/fetched.ts';
import type { FetchedValues } from '../read/read.ts';

type Build = Parameters<typeof buildChart>;

/**
 * Like buildChart. helm quotes any part of what it rejects, so if the chart has seen a Secret, it is run again with other text in place of
 * the values. The first error is only shown as far as the second one agrees.
 */
export async function buildDiscreetly(
  release: Build[0],
  { source, work, values }: Build[1] & { values: FetchedValues },
  context: ChartContext,
): Promise<BuiltChart> {
  let seen: readonly string[] = values.hidden;
  const hide = (found: readonly string[]): void => {
    seen = seen.concat(found);
    context.hide(found);
  };
  try {
    return await buildChart(release, { source, work }, { ...context, hide });
  } catch (error) {
    if (!(error instanceof ChartRejected) || seen.length === 0 || context.blind !== undefined) throw error;
    const texts = work.input.values.map((text) => (values.secret.has(text) ? maskedValues(text) : text));
    const flags = (work.flags ?? []).map((flag) => (values.secret.has(flag) ? maskedFlag(flag) : flag));
    const passwords = work.passwords && ('masked' as const);
    const other = { source, work: { ...work, flags, passwords, input: { ...work.input, values: texts } } };
    const again = await buildChart(release, other, { ...context, hide: () => undefined, isBlind: true }).then(
      () => undefined,
      rejectionIn,
    );
    if (again === error.message) throw error;
    const redacted = new Redaction(seen).apply(error.message);
    const isSame = redacted === new Redaction(seen.map(masked)).apply(again ?? '');
    throw new ChartRejected(isSame ? redacted : undisclosed(error.message, again));
  }
}

/** Other values can also make the chart look up what it may not, which says nothing about the first error. */
function rejectionIn(error: unknown): string | undefined {
  if (error instanceof ChartRejected) return error.message;
  if (error instanceof RenderError || error instanceof SourceError) return undefined;
  throw error;
}

/** The position in the chart is no secret. */
const TEMPLATE =
  /(?:execution error at \(|YAML parse error on |template: )([\w./-]+\/templates\/[\w./-]+(?::\d+)*)/;

function undisclosed(message: string, again: string | undefined): string {
  const where = TEMPLATE.exec(message)?.[1] ?? 'the chart';
  const what = 'helm failed, with a message that may quote a value from a Secret and is not shown';
  const remedy = 'check the values in the Secrets, and that the template passes them through `quote`';
  return `${where}: ${what}: ${remedy}${again === undefined ? '' : `\nwith x in place of their letters: ${again}`}`;
}
