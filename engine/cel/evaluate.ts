import {
  celEnv,
  celError,
  type CelError,
  type CelFunc,
  type CelInput,
  type CelValue,
  isCelError,
  plan,
} from '@bufbuild/cel';
import { timestampFromDate } from '@bufbuild/protobuf/wkt';
import type { KubeObject } from '../../api/object.ts';
import { countOf, inspect, roundCost } from './check.ts';
import { CostError, Meter } from './cost.ts';
import { APPEND, COLLECT, meteredFunctions, RANGE, STEP } from './functions.ts';
import { replaceOptionals } from './optionals.ts';
import {
  call,
  childrenOf,
  type Comprehension,
  constant,
  type Expr,
  ident,
  type Parsed,
  readExpression,
  withChildren,
} from './parse.ts';
import { fromJson } from './values.ts';

/** Values of the variables of an expression, by name. */
export type Bindings = Readonly<Record<string, CelInput>>;

/** Error of an expression that reads the status of an object without one. */
export const NO_STATUS = 'no status yet';

/** Returns the variables for an object. Reading a part that the object does not have is an error. */
export function bindingsOf(object: KubeObject, now: Date, meter: Meter): Bindings {
  const part = (name: string, error = `the object has no ${name}`): CelInput => {
    const value = object[name];
    // The library accepts errors as values, although its types do not include them.
    return value === undefined || value === null ? (celError(error) as never) : fromJson(value, meter);
  };
  return {
    self: fromJson(object, meter),
    metadata: part('metadata'),
    spec: part('spec'),
    data: part('data'),
    [STATUS]: part('status', NO_STATUS),
    now: timestampFromDate(now),
  };
}

export function atTime(bindings: Bindings, now: Date): Bindings {
  return { ...bindings, now: timestampFromDate(now) };
}

/** Shared by all expressions. Evaluation is synchronous, so only one assessment uses it at a time. */
export const METER = new Meter();

/** The functions that expressions can call. */
export interface Library {
  functions: readonly CelFunc[];
  environment: ReturnType<typeof celEnv>;
}

export function libraryWith(more: readonly CelFunc[]): Library {
  const functions = meteredFunctions(METER, more);
  return { functions, environment: celEnv({ funcs: functions }) };
}

const STANDARD = libraryWith([]);

/** Result of an expression: its value or its error. */
export type RuleOutcome = { value: CelValue } | { error: string };

/** A compiled expression. */
export interface Expression {
  /** Whether the result can change over time without a change of the object. */
  usesNow: boolean;
  /** Charges METER. Never throws. */
  evaluate: (bindings: Bindings) => RuleOutcome;
}

/**
 * Parses and checks a CEL expression (docs/reference/health.md, "Rules of your own").
 * @param variables in place of those for an object
 * @throws ExpressionError with the error and its position
 */
export function compileExpression(
  text: string,
  library = STANDARD,
  variables?: readonly string[],
): Expression {
  const parsed = readExpression(text);
  replaceOptionals(parsed);
  inspect(parsed, library.functions, variables);
  const run = plan(library.environment, instrument(parsed.expr, variables));
  const steps = countOf(parsed.expr);
  return {
    usesNow: isNamed('now', parsed.expr),
    evaluate: (bindings) => {
      try {
        METER.spend(steps);
      } catch (error) {
        if (error instanceof CostError) return { error: error.message };
        throw error;
      }
      const result = run(bindings);
      if (METER.isExhausted) return { error: new CostError().message };
      return isCelError(result) ? { error: reasonOf(result, parsed) } : { value: result };
    },
  };
}

/** The library reports a wrong length for lists that are too short, so it is removed from the message. */
const BOUNDS = / of bounds \[0, -1\)$/;

function reasonOf({ message, exprId }: CelError, { positionOf }: Parsed): string {
  const position = positionOf(exprId);
  const what = message.replace(BOUNDS, ' of bounds');
  return position === undefined ? what : `${what} (${position})`;
}

function isNamed(name: string, expr: Expr): boolean {
  const { exprKind } = expr;
  const isSame = exprKind.case === 'identExpr' && exprKind.value.name === name;
  return isSame || childrenOf(expr).some((child) => isNamed(name, child));
}

/** Variable that replaces `self.status` and `status`; no loop variable can shadow it. */
const STATUS = '@status';

/**
 * Rewrites an expression so that loops are charged for their list and for each iteration, `map` and `filter` append
 * to one list instead of copying it, and a missing status gives the error NO_STATUS.
 */
function instrument(expr: Expr, variables: readonly string[] = []): Expr {
  return rewrite(expr, new Set(variables));
}

/** @param hidden names that are shadowed by loop variables */
function rewrite(expr: Expr, hidden: ReadonlySet<string>): Expr {
  const { exprKind } = expr;
  if (isStatus(expr, hidden)) return { ...expr, exprKind: ident(STATUS) };
  if (exprKind.case === 'comprehensionExpr') return rewriteLoop(expr, exprKind.value, hidden);
  return withChildren(expr, (child) => rewrite(child, hidden));
}

function isStatus({ exprKind }: Expr, hidden: ReadonlySet<string>): boolean {
  if (exprKind.case === 'identExpr') return exprKind.value.name === 'status' && !hidden.has('status');
  if (exprKind.case !== 'selectExpr' || exprKind.value.testOnly || exprKind.value.field !== 'status')
    return false;
  const operand = exprKind.value.operand?.exprKind;
  return operand?.case === 'identExpr' && operand.value.name === 'self' && !hidden.has('self');
}

function rewriteLoop(expr: Expr, loop: Comprehension, hidden: ReadonlySet<string>): Expr {
  const inner = new Set([...hidden, loop.iterVar]);
  const range = loop.iterRange && call(expr, RANGE, [rewrite(loop.iterRange, hidden)]);
  const condition =
    loop.loopCondition &&
    call(expr, STEP, [rewrite(loop.loopCondition, inner), constant(expr, roundCost(loop))]);
  const step = loop.loopStep && gather(rewrite(loop.loopStep, inner), loop.accuVar);
  const isList = loop.accuInit?.exprKind.case === 'listExpr';
  const start = isList ? call(expr, COLLECT, []) : loop.accuInit && rewrite(loop.accuInit, hidden);
  const value = {
    ...loop,
    ...(range && { iterRange: range }),
    ...(condition && { loopCondition: condition }),
    ...(step && { loopStep: step }),
    ...(start && { accuInit: start }),
    ...(loop.result && { result: rewrite(loop.result, hidden) }),
  };
  return { ...expr, exprKind: { case: 'comprehensionExpr', value } };
}

/**
 * Replaces `@result + [x]`, which only macros generate, by `@append(@result, x)`, also inside a conditional
 * expression.
 */
function gather(step: Expr, accuVar: string): Expr {
  const { exprKind } = step;
  if (exprKind.case !== 'callExpr') return step;
  const { function: name, args } = exprKind.value;
  const [accu, added] = args;
  if (name === '_?_:_') {
    const value = { ...exprKind.value, args: args.map((arg) => gather(arg, accuVar)) };
    return { ...step, exprKind: { case: 'callExpr', value } };
  }
  const isGathering =
    name === '_+_' && accu?.exprKind.case === 'identExpr' && accu.exprKind.value.name === accuVar;
  if (!isGathering || added?.exprKind.case !== 'listExpr') return step;
  return call(step, APPEND, [accu, ...added.exprKind.value.elements]);
}
