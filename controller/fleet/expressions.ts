import type { CelValue } from '@bufbuild/cel';
import type { KubeObject } from '../../api/object.ts';
import { COST_LIMIT, FEW_STEPS } from '../../engine/cel/cost.ts';
import { bindingsOf, compileExpression, type Expression, METER } from '../../engine/cel/evaluate.ts';
import { ExpressionError } from '../../engine/cel/parse.ts';
import { RuleBudget } from '../observer/ruleBudget.ts';

/** Estimated cost of compiling an expression. */
const STEPS_PER_CHARACTER = 15;
const MAX_COMPILED = 1_000;

/** Evaluates expressions of Fleets over their members. Like health rules, those of a namespace have a share of the CPU time. */
export class MemberExpressions {
  readonly #budget = new RuleBudget(() => performance.now());
  readonly #now: () => Date;
  /** Undefined for an expression with an error. */
  readonly #compiled = new Map<string, Expression | undefined>();
  readonly #answers = new WeakMap<KubeObject, Map<string, CelValue | undefined>>();

  constructor(now: () => Date) {
    this.#now = now;
  }

  /**
   * @param namespace of the Fleet
   * @returns undefined if the expression fails, for example because a field is missing
   */
  evaluate(text: string, object: KubeObject, namespace: string): CelValue | undefined {
    const known = this.#answers.get(object) ?? new Map<string, CelValue | undefined>();
    if (known.has(text)) return known.get(text);
    const share = this.#budget.shareOf(namespace);
    if (share.isUsedUp()) return undefined;
    const expression = this.#compile(text, share.use);
    METER.start();
    const outcome = expression?.evaluate(bindingsOf(object, this.#now(), METER));
    const steps = COST_LIMIT - METER.left;
    if (steps > FEW_STEPS) share.use(steps);
    const value = outcome !== undefined && 'value' in outcome ? outcome.value : undefined;
    if (expression?.usesNow !== true) this.#answers.set(object, known.set(text, value));
    return value;
  }

  /** False if `evaluate` gives no answer only because the namespace has used up its share. */
  isAnswered(text: string, object: KubeObject, namespace: string): boolean {
    return this.#answers.get(object)?.has(text) === true || !this.#budget.shareOf(namespace).isUsedUp();
  }

  #compile(text: string, use: (steps: number) => void): Expression | undefined {
    if (this.#compiled.has(text)) return this.#compiled.get(text);
    if (this.#compiled.size >= MAX_COMPILED) this.#compiled.clear();
    use(text.length * STEPS_PER_CHARACTER);
    const expression = compiled(text);
    this.#compiled.set(text, expression);
    return expression;
  }
}

function compiled(text: string): Expression | undefined {
  try {
    return compileExpression(text);
  } catch (error) {
    if (!(error instanceof ExpressionError)) throw error;
    return undefined;
  }
}
