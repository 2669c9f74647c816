// Reads a number for each member and each of `spec.gate.signals`: from a CEL expression on the member, or from Prometheus.
// The gate (engine/fleet/evidence) compares these numbers with their limits. Signals that pods report are not read here.
import type { Fleet } from '../../api/fleet/fleet.ts';
import type { FleetSignal } from '../../api/fleet/signal.ts';
import type { KubeObject } from '../../api/object.ts';
import type { Member } from '../../engine/fleet/members/member.ts';
import { worstOf } from '../../engine/fleet/evidence/signals.ts';
import type { MemberExpressions } from './expressions.ts';
import { joinKey, type Queries } from './queries.ts';

type Values = Pick<Member, 'values' | 'idle'>;
type Prometheus = NonNullable<FleetSignal['prometheus']>;
type Answer = ReturnType<Queries['resultsOf']>;

const NONE: Values = { values: {}, idle: new Set() };

/** The signals of the members that their pods do not report. */
export interface SignalValues {
  of: (object: KubeObject) => Values;
  /** Why a query that the gate needs has no recent answer. */
  unanswered: string | undefined;
  /** Whether such a query has neither been answered nor failed yet. */
  isAsking: boolean;
}

/** The value of one signal for a member. `idle`: it has too little traffic to be judged. Undefined: the value is not known. */
type ReadValue = (member: KubeObject) => number | 'idle' | undefined;

/** The values of the series that belong to a member. Empty: Prometheus has none. Undefined: they are not known. */
type ReadSeries = (member: KubeObject) => readonly number[] | undefined;

interface Sources {
  evaluate: (expression: string, member: KubeObject) => unknown;
  /** Returns the latest answer at once. Queries run in the background. */
  answerTo: (query: string, prometheus: Prometheus, isNeeded: boolean) => Answer;
}

interface SignalReader {
  name: string;
  read: ReadValue;
  /** Its queries that the gate needs, and that have no answer. */
  unanswered: { why: string; isAsking: boolean }[];
}

/** Prepares a reader for each signal. This happens once in a tick, which then reads thousands of members. */
export function signalValues(
  fleet: Fleet,
  { expressions, queries }: { expressions: MemberExpressions; queries: Queries },
): SignalValues {
  const { namespace = '', name } = fleet.metadata;
  const sources: Sources = {
    evaluate: (expression, member) => expressions.evaluate(expression, member, namespace),
    answerTo: (...question) => queries.resultsOf(`${namespace}/${name}`, ...question),
  };
  const readers = (fleet.spec.gate?.signals ?? [])
    .filter(({ pods }) => pods === undefined)
    .map((signal) =>
      signal.prometheus === undefined
        ? expressionReader(signal, sources)
        : queryReader(signal, signal.prometheus, sources),
    );
  const unanswered = readers.flatMap((reader) => reader.unanswered);
  return {
    of: (member) => readMember(readers, member),
    unanswered: unanswered[0]?.why,
    isAsking: unanswered.some(({ isAsking }) => isAsking),
  };
}

function readMember(readers: readonly SignalReader[], member: KubeObject): Values {
  if (readers.length === 0) return NONE;
  const values: Record<string, number> = {};
  const idle = new Set<string>();
  for (const { name, read } of readers) {
    const value = read(member);
    if (value === 'idle') idle.add(name);
    else if (value !== undefined) values[name] = value;
  }
  return { values, idle };
}

function expressionReader(signal: FleetSignal, { evaluate }: Sources): SignalReader {
  const { name, member: expression = '' } = signal;
  return {
    name,
    unanswered: [],
    read: (member) => worstOf([numberOf(evaluate(expression, member)) ?? NaN], signal),
  };
}

/** If a member has several series, the worst one counts. */
function queryReader(signal: FleetSignal, prometheus: Prometheus, sources: Sources): SignalReader {
  const { name, onBreach } = signal;
  const { query, traffic, absent } = prometheus;
  const isNeeded = onBreach !== 'Observe';
  const answer = sources.answerTo(query, prometheus, isNeeded);
  const trafficAnswer = traffic && sources.answerTo(traffic.query, prometheus, isNeeded);
  const readSeries = joinToMembers(answer, prometheus, sources);
  const readTraffic = trafficAnswer && joinToMembers(trafficAnswer, prometheus, sources);
  const read: ReadValue = (member) => {
    const requests = readTraffic?.(member)?.reduce((sum, one) => sum + (one || 0), 0);
    if (requests !== undefined && requests < (traffic?.atLeast ?? 0)) return 'idle';
    const series = readSeries(member);
    return series?.length === 0 && absent === 'Zero' ? 0 : worstOf(series ?? [], signal);
  };
  const unanswered = [answer, trafficAnswer].flatMap((one) =>
    isNeeded && one !== undefined && 'why' in one ? { ...one, why: `${name}: ${one.why}` } : [],
  );
  return { name, read, unanswered };
}

/** One query answers for all members. `join` has an expression for each label by which the series of a member are found. */
function joinToMembers(answer: Answer, { join = {}, scope }: Prometheus, { evaluate }: Sources): ReadSeries {
  if ('why' in answer) return () => undefined;
  if (scope === 'Fleet') {
    const all = [...answer.values()].flat();
    return () => all;
  }
  return (member) => {
    const labels = Object.values(join).map((expression) => textOf(evaluate(expression, member)));
    return labels.every((label) => label !== undefined) ? (answer.get(joinKey(labels)) ?? []) : undefined;
  };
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
