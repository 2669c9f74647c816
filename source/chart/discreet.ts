import { RenderError } from '../../engine/objects/errors.ts';
import { maskerOf } from '../../engine/render/chartValues.ts';
import { buildChart, type BuiltChart } from './build.ts';
import { ChartRejected } from '../../engine/chart/chart.ts';
import { Redaction } from '../../engine/source/redaction.ts';
import { SourceError } from '../../engine/source/fetched.ts';
import type { FetchedValues } from '../read/read.ts';
import { discreetly, masked } from '../../engine/source/masked.ts';
import type { ChartContext } from './output.ts';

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
  const buildMasked = (): Promise<BuiltChart> => {
    const mask = maskerOf(values.secret);
    const input = { ...work.input, values: work.input.values.map(mask.text) };
    const passwords = work.passwords && ('masked' as const);
    const other = { ...work, flags: (work.flags ?? []).map(mask.flag), passwords, input };
    return buildChart(release, { source, work: other }, { ...context, hide: () => undefined, isBlind: true });
  };
  return await discreetly(
    (isMasked) => (isMasked ? buildMasked() : buildChart(release, { source, work }, { ...context, hide })),
    {
      mayQuote: (error) => error instanceof ChartRejected && seen.length > 0 && context.blind === undefined,
      instead: (second, first) => {
        const again = second && rejectionIn(second);
        if (again === first.message) return first;
        const redacted = new Redaction(seen).apply(first.message);
        const isSame = redacted === new Redaction(seen.map(masked)).apply(again ?? '');
        return new ChartRejected(isSame ? redacted : undisclosed(first.message, again));
      },
    },
  );
}

/** Other values can also make the chart look up what it may not, which says nothing about the first error. */
function rejectionIn(error: Error): string | undefined {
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
