import type { CelFunc } from '@bufbuild/cel';
import { closest } from '../../api/text.ts';
import { COST_LIMIT } from './cost.ts';
import { readPattern } from './functions.ts';
import {
  childrenOf,
  type Comprehension,
  type Expr,
  ExpressionError,
  type FunctionCall,
  type Parsed,
} from './parse.ts';

/** Assumed length of lists whose length is unknown until the expression is evaluated. */
const USUAL_LENGTH = 8;

/** Estimates the steps of an evaluation with lists of usual length, without the cost of function arguments. */
function estimateCost(expr: Expr): number {
  return cost(expr, (loop) => {
    const round = estimateAll([loop.loopCondition, loop.loopStep]);
    return estimateAll([loop.iterRange, loop.accuInit, loop.result]) + lengthOf(loop.iterRange) * round;
  });
}

/** Steps of one iteration, without the iterations of nested loops, which are counted separately. */
export function roundCost({ loopCondition, loopStep }: Comprehension): number {
  return countOf(loopCondition) + countOf(loopStep);
}

/** Steps of an expression without the iterations of its loops. */
export function countOf(expr: Expr | undefined): number {
  if (expr === undefined) return 0;
  return cost(
    expr,
    ({ iterRange, accuInit, result }) => countOf(iterRange) + countOf(accuInit) + countOf(result),
  );
}

function cost(expr: Expr, ofLoop: (loop: Comprehension) => number): number {
  const { exprKind } = expr;
  if (exprKind.case === 'comprehensionExpr') return 1 + ofLoop(exprKind.value);
  return childrenOf(expr).reduce((sum, child) => sum + cost(child, ofLoop), 1);
}

function estimateAll(expressions: readonly (Expr | undefined)[]): number {
  return expressions.reduce((sum, expr) => sum + (expr === undefined ? 0 : estimateCost(expr)), 0);
}

function lengthOf(range: Expr | undefined): number {
  return range?.exprKind.case === 'listExpr' ? range.exprKind.value.elements.length : USUAL_LENGTH;
}

/** Variables that an expression can use. */
const VARIABLES = ['self', 'metadata', 'spec', 'status', 'data', 'now'] as const;
const TYPES = ['int', 'uint', 'double', 'bool', 'string', 'bytes', 'list', 'map', 'null_type', 'type'];
/** Operators that the CEL library does not list as functions. */
const OPERATORS = new Set(['_&&_', '_||_', '_?_:_', '_[_]', '@not_strictly_false']);

/**
 * Checks an expression without evaluating it: variables, functions, regular expressions and the estimated cost.
 * @throws ExpressionError with the position of the first error
 */
export function inspect(
  parsed: Parsed,
  functions: readonly CelFunc[],
  variables: readonly string[] = VARIABLES,
): void {
  new Inspection(parsed, functions).check(parsed.expr, new Set(variables));
  const steps = estimateCost(parsed.expr);
  if (steps > COST_LIMIT)
    throw new ExpressionError(
      `costs too much: about ${steps} steps even with short lists, at most ${COST_LIMIT} are allowed: use fewer nested loops`,
    );
}

class Inspection {
  readonly #parsed: Parsed;
  readonly #functions: readonly CelFunc[];

  constructor(parsed: Parsed, functions: readonly CelFunc[]) {
    this.#parsed = parsed;
    this.#functions = functions;
  }

  check(expr: Expr, scope: ReadonlySet<string>): void {
    const { exprKind } = expr;
    if (exprKind.case === 'identExpr') this.#checkName(expr, exprKind.value.name, scope);
    else if (exprKind.case === 'callExpr') this.#checkCall(expr, exprKind.value);
    else if (exprKind.case === 'structExpr' && exprKind.value.messageName !== '')
      throw this.#error(expr, `messages such as ${exprKind.value.messageName} cannot be created`);
    if (exprKind.case === 'comprehensionExpr') this.#checkLoop(exprKind.value, scope);
    else for (const child of childrenOf(expr)) this.check(child, scope);
  }

  #checkName(expr: Expr, name: string, scope: ReadonlySet<string>): void {
    if (scope.has(name) || TYPES.includes(name)) return;
    const meant = closest(name, [...scope]);
    const hint =
      meant === undefined
        ? `available are ${[...scope].filter((one) => !one.startsWith('@')).join(', ')}`
        : `did you mean ${meant}?`;
    throw this.#error(expr, `unknown variable ${name}; ${hint}`);
  }

  #checkCall(expr: Expr, { function: name, target, args }: FunctionCall): void {
    if (OPERATORS.has(name)) return;
    if (name === 'has') throw this.#error(expr, 'has() needs a field, such as has(status.conditions)');
    if (['orValue', 'hasValue'].includes(name))
      throw this.#error(expr, `${name}() needs an optional, such as status.?phase`);
    const named = this.#functions.filter((func) => func.name === name);
    if (named.length === 0) throw this.#error(expr, this.#unknownFunction(name));
    const fits = named.some(
      (func) =>
        func.arguments.length === args.length && (func.target === undefined) === (target === undefined),
    );
    if (!fits) throw this.#error(expr, `${name} cannot be called this way with ${args.length} arguments`);
    if (name === 'matches') this.#checkPattern(expr, args[0]);
  }

  #unknownFunction(name: string): string {
    const meant = closest(name, [...new Set(this.#functions.map((func) => func.name))]);
    return `unknown function ${name}${meant === undefined ? '' : `; did you mean ${meant}?`}`;
  }

  #checkPattern(expr: Expr, pattern: Expr | undefined): void {
    const constant = pattern?.exprKind.case === 'constExpr' ? pattern.exprKind.value.constantKind : undefined;
    if (constant?.case !== 'stringValue')
      throw this.#error(expr, 'the regular expression of matches() must be a string literal');
    try {
      readPattern(constant.value);
    } catch (error) {
      throw this.#error(expr, error instanceof Error ? error.message : String(error));
    }
  }

  /** The body of the loop can use the loop variable, but the list expression cannot. */
  #checkLoop(loop: Comprehension, scope: ReadonlySet<string>): void {
    const { iterRange, accuInit, accuVar, iterVar, loopCondition, loopStep, result } = loop;
    const inner = new Set([...scope, accuVar, iterVar]);
    for (const expr of [iterRange, accuInit]) if (expr !== undefined) this.check(expr, scope);
    for (const expr of [loopCondition, loopStep]) if (expr !== undefined) this.check(expr, inner);
    if (result !== undefined) this.check(result, new Set([...scope, accuVar]));
  }

  #error({ id }: Expr, what: string): ExpressionError {
    return new ExpressionError(what, this.#parsed.positionOf(id));
  }
}
