import type { Fleet } from '../../api/fleet/fleet.ts';
import type { FleetSignal } from '../../api/fleet/signal.ts';
import type { KubeObject } from '../../api/object.ts';
import type { Member } from '../../engine/fleet/members/member.ts';
import { worstOf } from '../../engine/fleet/evidence/signals.ts';
import type { MemberExpressions } from './expressions.ts';
import { joinKey, type Queries } from './queries.ts';

type Values = Pick<Member, 'values' | 'idle'>;
type Prometheus = NonNullable<FleetSignal['prometheus']>;

const NONE: Values = { values: {}, idle: new Set() };

/** The signals of the members that their pods do not report. */
export interface SignalValues {
  of: (object: KubeObject) => Values;
  /** Why a query that the gate needs has no recent answer. */
  unanswered: string | undefined;
  /** Whether such a query has neither been answered nor failed yet. */
  isAsking: boolean;
}

export function signalValues(
  fleet: Fleet,
  { expressions, queries }: { expressions: MemberExpressions; queries: Queries },
): SignalValues {
  const { namespace = '', name } = fleet.metadata;
  const signals = (fleet.spec.gate?.signals ?? []).filter(({ pods }) => pods === undefined);
  const found: SignalValues = { of: () => NONE, unanswered: undefined, isAsking: false };
  if (signals.length === 0) return found;
  const evaluate = (text: string, object: KubeObject) => expressions.evaluate(text, object, namespace);
  /** The series of a member; undefined if they are not known. */
  const joined = (signal: FleetSignal, query: string, prometheus: Prometheus) => {
    const isNeeded = signal.onBreach !== 'Observe';
    const results = queries.resultsOf(`${namespace}/${name}`, query, prometheus, isNeeded);
    if ('why' in results && isNeeded) {
      found.unanswered ??= `${signal.name}: ${results.why}`;
      found.isAsking ||= results.isAsking;
    }
    const { join = {}, scope } = prometheus;
    const all = 'why' in results ? undefined : [...results.values()].flat();
    return (object: KubeObject): readonly number[] | undefined => {
      if ('why' in results || scope === 'Fleet') return all;
      const labels = Object.values(join).map((part) => textOf(evaluate(part, object)));
      return labels.includes(undefined) ? undefined : (results.get(joinKey(labels as string[])) ?? []);
    };
  };
  const readers = signals.map((signal): ((object: KubeObject) => number | 'idle' | undefined) => {
    const { member = '', prometheus } = signal;
    if (prometheus === undefined)
      return (object) => worstOf([numberOf(evaluate(member, object)) ?? NaN], signal);
    const { traffic, absent } = prometheus;
    const seriesOf = joined(signal, prometheus.query, prometheus);
    const trafficOf = traffic && joined(signal, traffic.query, prometheus);
    return (object) => {
      const requests = trafficOf?.(object)?.reduce((sum, one) => sum + (one || 0), 0);
      if (requests !== undefined && requests < (traffic?.atLeast ?? 0)) return 'idle';
      const series = seriesOf(object);
      return series?.length === 0 && absent === 'Zero' ? 0 : worstOf(series ?? [], signal);
    };
  });
  found.of = (object) => {
    const values: Record<string, number> = {};
    const idle = new Set<string>();
    for (const [index, { name: signal }] of signals.entries()) {
      const value = readers[index]?.(object);
      if (value === 'idle') idle.add(signal);
      else if (value !== undefined) values[signal] = value;
    }
    return { values, idle };
  };
  return found;
}

/** Labels of Prometheus are texts. */
function textOf(value: unknown): string | undefined {
  return typeof value === 'string' ? value : numberOf(value)?.toString();
}

function numberOf(value: unknown): number | undefined {
  return typeof value === 'number' || typeof value === 'bigint' || typeof value === 'boolean'
    ? Number(value)
    : undefined;
}
