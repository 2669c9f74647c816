import { RenderError } from '../../engine/objects/errors.ts';
import { maskedValues } from '../../engine/render/chartValues.ts';
import { buildChart, type BuiltChart, type ChartContext } from './build.ts';
import { ChartRejected } from '../../engine/render/chart.ts';

type Build = Parameters<typeof buildChart>;

/**
 * Like buildChart. helm quotes any part of what it rejects, so if the chart has seen a Secret, the error is that of a second run with other
 * text in place of the values.
 * @param secret those texts of its values that are from Secrets
 */
export async function buildDiscreetly(
  release: Build[0],
  { source, work, secret }: Build[1] & { secret: ReadonlySet<string> },
  context: ChartContext,
): Promise<BuiltChart> {
  let hasSeen = secret.size > 0;
  const hide = (values: readonly string[]): void => {
    hasSeen ||= values.length > 0;
    context.hide(values);
  };
  try {
    return await buildChart(release, { source, work }, { ...context, hide });
  } catch (error) {
    if (!(error instanceof ChartRejected) || !hasSeen || context.blind !== undefined) throw error;
    const values = work.input.values.map((text) => (secret.has(text) ? maskedValues(text) : text));
    const other = { source, work: { ...work, input: { ...work.input, values } } };
    const again = await buildChart(release, other, { ...context, hide: () => undefined, isBlind: true }).then(
      () => undefined,
      (thrown: unknown) => thrown,
    );
    if (again instanceof Error && again.message === error.message) throw error;
    throw undisclosed(error, again);
  }
}

/** The position in the chart is no secret. */
const TEMPLATE =
  /(?:execution error at \(|YAML parse error on |template: )([\w./-]+\/templates\/[\w./-]+(?::\d+)*)/;

function undisclosed(error: ChartRejected, again: unknown): RenderError {
  const problems = [
    {
      where: TEMPLATE.exec(error.message)?.[1] ?? 'the chart',
      what: 'helm failed, with a message that may quote a value from a Secret and is not shown',
      remedy: 'check the values in the Secrets, and that the template passes them through `quote`',
    },
  ];
  const rejection = new RenderError(problems);
  if (again instanceof ChartRejected)
    rejection.message += `\nwith x in place of their letters: ${again.message}`;
  return rejection;
}
