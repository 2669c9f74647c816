import {
  celFunc,
  type CelFunc,
  CelScalar,
  type CelValue,
  isCelList,
  isCelMap,
  listType,
} from '@bufbuild/cel';
import { call, childrenOf, constant, type Expr, ExpressionError, ident, type Parsed } from './parse.ts';
import { typeName } from './values.ts';

const { BOOL, DYN } = CelScalar;
/** At run time, an optional is a list with one value or none. */
const OPTIONAL = listType(DYN);

export const OPTIONAL_FUNCTIONS: readonly CelFunc[] = [
  celFunc('@none', [], OPTIONAL, () => []),
  celFunc('@of', [DYN], OPTIONAL, (value) => [value]),
  celFunc('@hasValue', [OPTIONAL], BOOL, (optional) => optional.size > 0),
  celFunc('@value', [OPTIONAL], DYN, (optional) => {
    const value = optional.get(0);
    if (value === undefined) throw new Error('the optional has no value');
    return value;
  }),
  celFunc('@entry', [OPTIONAL, DYN], OPTIONAL, (optional, key) => {
    const entry = entryOf(optional.get(0) ?? null, key);
    // As for has(), a field that is null does not exist.
    return entry === null ? [] : [entry];
  }),
];

function entryOf(holder: CelValue, key: CelValue): CelValue {
  if (holder === null) return null;
  if (isCelList(holder) && typeof key === 'bigint') return holder.get(Number(key)) ?? null;
  if (isCelMap(holder) && (typeof key === 'string' || typeof key === 'bigint' || typeof key === 'boolean'))
    return holder.get(key) ?? null;
  throw new Error(`${typeName(holder)} has no entries by ${typeName(key)}`);
}

/**
 * Replaces the optionals (`a.?b`, `a[?b]`, `orValue` and so on), which the library lacks, by OPTIONAL_FUNCTIONS, in
 * place. The syntax shows which values are optional, so none can be taken for a list.
 * @throws ExpressionError if an optional is where a value is needed
 */
export function replaceOptionals({ expr: root, positionOf, isOptional }: Parsed): void {
  const optionals = new Set<Expr | undefined>();
  const failure = ({ id }: Expr, what: string): Error => new ExpressionError(what, positionOf(id));
  const needValues = (values: readonly Expr[]): void => {
    const wrong = values.find((value) => optionals.has(value));
    if (wrong !== undefined)
      throw failure(wrong, 'this value is optional: add orValue(DEFAULT) or hasValue()');
  };
  const visit = (expr: Expr): void => {
    const children = childrenOf(expr);
    children.forEach(visit);
    const replaced = replacementOf(expr, (child) => optionals.has(child), isOptional(expr.id));
    needValues(replaced?.values ?? children);
    if (replaced === undefined) return;
    expr.exprKind = replaced.by.exprKind;
    if (replaced.isOptional === true) optionals.add(expr);
  };
  visit(root);
  needValues([root]);
}

interface Replacement {
  by: Expr;
  isOptional?: boolean;
  /** The children that must not be optional. */
  values: readonly Expr[];
}

/** @param isMarked whether the field or index has a question mark */
function replacementOf(
  expr: Expr,
  isOptional: (child: Expr | undefined) => boolean,
  isMarked: boolean,
): Replacement | undefined {
  const { exprKind } = expr;
  const children = childrenOf(expr);
  const [first, second, third] = children;
  if (first === undefined) return undefined;
  const entry = (key: Expr): Expr =>
    call(expr, '@entry', [isOptional(first) ? first : call(expr, '@of', [first]), key]);
  if (exprKind.case === 'selectExpr' && (isMarked || isOptional(first))) {
    const field = entry(constant(expr, exprKind.value.field));
    return exprKind.value.testOnly
      ? { by: call(expr, '@hasValue', [field]), values: [] }
      : { by: field, isOptional: true, values: [] };
  }
  if (exprKind.case !== 'callExpr') return undefined;
  const { function: name, target } = exprKind.value;
  if (name === '_[_]' && second !== undefined && (isMarked || isOptional(first)))
    return { by: entry(second), isOptional: true, values: [second] };
  if ((name === '_==_' || name === '_!=_') && children.every(isOptional)) return { by: expr, values: [] };
  if (name === '_?_:_' && isOptional(second) && isOptional(third))
    return { by: expr, isOptional: true, values: [first] };
  return target && methodOf(expr, name, children, isOptional);
}

function methodOf(
  expr: Expr,
  name: string,
  [target, ...args]: readonly Expr[],
  isOptional: (child: Expr | undefined) => boolean,
): Replacement | undefined {
  const [other] = args;
  const signature = `${name}/${args.length}`;
  if (target?.exprKind.case === 'identExpr' && target.exprKind.value.name === 'optional')
    return signature === 'of/1' || signature === 'none/0'
      ? { by: call(expr, `@${name}`, args), isOptional: true, values: args }
      : undefined;
  if (target === undefined || !isOptional(target)) return undefined;
  if (signature === 'hasValue/0' || signature === 'value/0')
    return { by: call(expr, `@${name}`, [target]), values: [] };
  const held = { ...expr, exprKind: ident(HELD) };
  const choice = (present: Expr, absent: Expr): Expr =>
    bound(target, call(expr, '_?_:_', [call(expr, '@hasValue', [held]), present, absent]));
  if (signature === 'orValue/1' && other !== undefined)
    return { by: choice(call(expr, '@value', [held]), other), values: args };
  if (signature === 'or/1' && other !== undefined && isOptional(other))
    return { by: choice(held, other), isOptional: true, values: [] };
  return undefined;
}

const HELD = '@held';

/** Evaluates `value` once, and `result` with it in HELD: in CEL, that is a loop without iterations. */
function bound(value: Expr, result: Expr): Expr {
  const held = { ...result, exprKind: ident(HELD) };
  const loop = {
    $typeName: 'cel.expr.Expr.Comprehension',
    iterVar: '@unused',
    iterVar2: '',
    iterRange: call(result, '@none', []),
    accuVar: HELD,
    accuInit: value,
    loopCondition: held,
    loopStep: held,
    result,
  } as const;
  return { ...result, exprKind: { case: 'comprehensionExpr', value: loop } };
}
