import type { GlobalHealthRuleSet, HealthRule, HealthState } from '../../api/healthRules.ts';
import { groupOf, type KubeObject, versionOf } from '../../api/object.ts';
import { COST_LIMIT, CostError, FEW_STEPS } from '../cel/cost.ts';
import {
  atTime,
  type Bindings,
  bindingsOf,
  compileExpression,
  type Expression,
  METER,
  NO_STATUS,
  type RuleOutcome,
} from '../cel/evaluate.ts';
import { ExpressionError } from '../cel/parse.ts';
import { asText, typeName } from '../cel/values.ts';
import { type Selector, selects } from '../mutations/target.ts';
import { type Assessment, progressing, unknown } from './assessment.ts';
import { isShipped } from './shipped.ts';

/** Returns the total length of all expressions in characters. */
export function expressionsLength(rules: readonly HealthRule[]): number {
  return rules
    .flatMap(({ degraded, progressing, healthy, message }) => [degraded, progressing, healthy, message])
    .reduce((sum, text = '') => sum + text.length, 0);
}

const SECOND_MS = 1000;
/** Factor by which the distance grows with each check. */
const FACTOR = 4;
/** How far nextChange looks ahead (ms). */
const LOOKAHEAD_MS = 24 * 3600 * SECOND_MS;

/**
 * Finds out when the result changes without a change of the object, which is when it has to be assessed again. A
 * change that is reverted between two checks may be missed.
 * @param answerAt returns the result at the given number of milliseconds from now
 * @returns milliseconds from now, rounded up to a full second
 */
function nextChange(answerAt: (aheadMs: number) => string): number {
  const now = answerAt(0);
  let same = 0;
  for (let ahead = SECOND_MS; same < LOOKAHEAD_MS; ahead = Math.min(LOOKAHEAD_MS, ahead * FACTOR)) {
    if (answerAt(ahead) !== now) return firstOther(answerAt, now, same, ahead);
    same = ahead;
  }
  return LOOKAHEAD_MS;
}

function firstOther(answerAt: (aheadMs: number) => string, now: string, same: number, other: number): number {
  if (other - same <= SECOND_MS) return other;
  const middle = same + Math.ceil((other - same) / 2 / SECOND_MS) * SECOND_MS;
  if (middle >= other) return other;
  return answerAt(middle) === now
    ? firstOther(answerAt, now, middle, other)
    : firstOther(answerAt, now, same, middle);
}

/** In order of precedence: the first expression that is true determines the state. */
const STATES = [
  ['degraded', 'Degraded'],
  ['progressing', 'Progressing'],
  ['healthy', 'Healthy'],
] as const satisfies readonly (readonly [keyof HealthRule, HealthState])[];
const FIELDS = [...STATES.map(([field]) => field), 'message'] as const;

type Field = (typeof FIELDS)[number];
type Expressions = Readonly<Partial<Record<Field, Expression>>>;

/** Estimated cost of compiling an expression. */
const STEPS_PER_CHARACTER = 15;

/** Time until the next assessment if the cost limit prevents finding the exact time (ms). */
const RECHECK_MS = 60_000;

/** A health rule. Its expressions are compiled when they are first needed. */
export class Rule {
  /** Name of the rule in messages, such as `rules[2] of cert-manager`. */
  readonly where: string;
  /** The rule set that contains it; undefined for a rule of a Release. */
  readonly set: string | undefined;
  readonly spec: HealthRule;
  #compiled: Expressions | undefined;
  #problems: readonly string[] = [];

  /**
   * @param set undefined if the rule belongs to a Release. Its compilation then counts towards the cost, because any
   * user can create many such rules.
   */
  constructor(spec: HealthRule, where: string, set?: string) {
    this.spec = spec;
    this.where = where;
    this.set = set;
  }

  isFor(object: KubeObject): boolean {
    return isFor(this.spec.target, object);
  }

  /** Compiles the expressions in advance, which judge() would do otherwise. */
  read(): void {
    this.#expressions();
  }

  /** Errors in the expressions, such as `healthy: column 8: unknown variable …`. */
  get problems(): readonly string[] {
    this.#expressions();
    return this.#problems;
  }

  /**
   * Assesses an object that the rule matches. Never throws: if an expression is invalid or too expensive, the result is
   * Unknown. If it fails on this object, `fault` is set, and the state does not count.
   */
  judge(object: KubeObject, now: Date): Assessment {
    const reading = this.#readingSteps();
    const expressions = this.#expressions();
    const [problem] = this.#problems;
    if (problem !== undefined) return counted(unknown(`${this.where}: ${problem}`), reading);
    METER.start();
    const bindings = bindingsOf(object, now, METER);
    const decided = this.#decide(expressions, bindings);
    const assessment = { ...decided, message: decided.message || this.#message(expressions, bindings) };
    const steps = reading + COST_LIMIT - METER.left;
    const usesNow = STATES.some(([field]) => expressions[field]?.usesNow === true);
    if (!usesNow) return counted(assessment, steps);
    const recheckAfterMs = this.#recheckAfter(expressions, bindings, now);
    return counted({ ...assessment, recheckAfterMs }, steps + COST_LIMIT - METER.left);
  }

  #readingSteps(): number {
    const isFree = this.set !== undefined || this.#compiled !== undefined;
    return isFree ? 0 : STEPS_PER_CHARACTER * expressionsLength([this.spec]);
  }

  /** The message is empty if an expression determined the state. */
  #decide(expressions: Expressions, bindings: Bindings): Assessment {
    for (const [field, state] of STATES) {
      const outcome = expressions[field]?.evaluate(bindings) ?? { value: false };
      if ('error' in outcome) return this.#failed(field, outcome.error);
      if (outcome.value === true) return { state, message: '' };
      if (outcome.value !== false)
        return this.#failed(field, `returns ${typeName(outcome.value)}, but must return true or false`);
    }
    return { state: 'Unknown', message: '' };
  }

  #failed(field: Field, error: string): Assessment {
    if (error === NO_STATUS) return progressing(NO_STATUS);
    const fault = `${this.where}: ${field}: ${error}`;
    return error === new CostError().message ? unknown(fault) : { ...unknown(fault), fault };
  }

  #message({ message }: Expressions, bindings: Bindings): string {
    const own = `according to ${this.where}`;
    if (message === undefined) return own;
    const outcome: RuleOutcome = message.evaluate(bindings);
    if ('error' in outcome) return `${own} (error in message: ${outcome.error})`;
    const text = asText(outcome.value);
    if (text === undefined) return `${own} (message returns ${typeName(outcome.value)} instead of a string)`;
    return text === '' ? own : text;
  }

  #recheckAfter(expressions: Expressions, bindings: Bindings, now: Date): number {
    METER.start(COST_LIMIT);
    const afterMs = nextChange((aheadMs) => {
      const later = new Date(now.getTime() + aheadMs);
      return this.#decide(expressions, atTime(bindings, later)).state;
    });
    return METER.isExhausted ? RECHECK_MS : afterMs;
  }

  #expressions(): Expressions {
    if (this.#compiled !== undefined) return this.#compiled;
    const compiled: Partial<Record<Field, Expression>> = {};
    const problems: string[] = [];
    for (const field of FIELDS) {
      const text = this.spec[field];
      if (text === undefined) continue;
      try {
        compiled[field] = compileExpression(text);
      } catch (error) {
        if (!(error instanceof ExpressionError)) throw error;
        problems.push(`${field}: ${error.message}`);
      }
    }
    this.#problems = problems;
    this.#compiled = compiled;
    return compiled;
  }
}

function counted(assessment: Assessment, steps: number): Assessment {
  return steps > FEW_STEPS ? { ...assessment, steps } : assessment;
}

/** Field of a Release that contains health rules. */
export const LOCAL_RULES = 'spec.healthAssessment.rules';

/** Returns the rules in the spec of a Release. */
export function localRules(rules: readonly HealthRule[]): Rule[] {
  return rules.map((rule, index) => new Rule(rule, `${LOCAL_RULES}[${index}]`));
}

/** Returns the rules of a rule set. */
export function rulesOfSet({ metadata, spec }: GlobalHealthRuleSet): Rule[] {
  return spec.rules.map(
    (rule, index) => new Rule(rule, `rules[${index}] of ${metadata.name}`, metadata.name),
  );
}

/** Returns the rule sets that match a selector, sorted by name; those that come with Convoy if the selector is undefined. */
export function selectedSets<Set extends Pick<GlobalHealthRuleSet, 'metadata'>>(
  sets: Iterable<Set>,
  selector: Selector | undefined,
): Set[] {
  return [...sets]
    .filter(({ metadata }) =>
      selector === undefined ? isShipped(metadata) : selects(selector, metadata.labels ?? {}),
    )
    .sort((a, b) => (a.metadata.name < b.metadata.name ? -1 : 1));
}

type RuleTarget = HealthRule['target'];

/** Describes the target of a rule in messages: `Certificate of cert-manager.io`, `Service api in shop`. */
export function describeTarget({ group, version, kind, name, namespace }: RuleTarget): string {
  const type = [group, version].filter((part) => part !== undefined && part !== '').join('/');
  return [
    name === undefined ? kind : `${kind} ${name}`,
    ...(type === '' ? [] : [`of ${type}`]),
    ...(namespace === undefined ? [] : [`in ${namespace}`]),
  ].join(' ');
}

/** Whether the target of a rule matches an object. */
function isFor(target: RuleTarget, { apiVersion, kind, metadata }: KubeObject): boolean {
  if (target.kind !== kind) return false;
  return covers(target, { ...metadata, group: groupOf(apiVersion), version: versionOf(apiVersion), kind });
}

/** Whether `target` matches every object that `other` matches. */
export function covers(target: RuleTarget, other: RuleTarget): boolean {
  const isSameKind = target.group === other.group && target.kind === other.kind;
  return (
    isSameKind &&
    (['version', 'name', 'namespace'] as const).every(
      (field) => target[field] === undefined || target[field] === other[field],
    )
  );
}
