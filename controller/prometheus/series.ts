import type { Series } from '../../engine/signals/answers.ts';

interface Sample {
  metric: Record<string, string>;
  value: [number, string];
}

/** The server has answered, but not with what a signal needs. */
export class UnusableAnswer extends Error {}

/** @param data that of an answer @throws UnusableAnswer if the result has no single value for each series */
export function seriesIn(data: unknown): Series[] {
  const { resultType, result } = data as { resultType?: string; result?: unknown };
  if (resultType !== 'scalar' && resultType !== 'vector')
    throw new UnusableAnswer(`the result is a ${resultType ?? 'nothing'}, but must be a vector or a scalar`);
  const samples = (resultType === 'scalar' ? [{ metric: {}, value: result }] : result) as Sample[];
  if (samples.some((sample) => 'histogram' in sample))
    throw new UnusableAnswer(
      'the result is a native histogram: reduce it to a number, as with histogram_quantile()',
    );
  return samples.map(({ metric, value: [, text] }) => ({
    labels: metric,
    value: Number(text.replace('Inf', 'Infinity')),
  }));
}

/** @param query is quoted, and the error is then not cut. That is for a log */
export function whyUnanswered(server: string, error: unknown, query?: string): string {
  const why = error instanceof Error ? error.message : String(error);
  const [what, to] =
    error instanceof UnusableAnswer ? ['gives no usable answer', ' to'] : ['does not answer', ''];
  return query === undefined
    ? `Prometheus ${server} ${what}: ${why.slice(0, 300)}`
    : `Prometheus ${server} ${what}${to} \`${query}\`: ${why}`;
}
