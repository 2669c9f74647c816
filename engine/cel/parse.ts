import { parse } from '@bufbuild/cel';

export type Expr = ReturnType<typeof parse>['expr'];
type TokenKind = Expr['exprKind'];
type Of<Case extends TokenKind['case']> = Extract<TokenKind, { case: Case }>['value'];
export type FunctionCall = Of<'callExpr'>;
export type Comprehension = Of<'comprehensionExpr'>;
type Struct = Of<'structExpr'>;

/** An error in an expression, with its position. */
export class ExpressionError extends Error {
  constructor(what: string, position?: string) {
    super(position === undefined ? what : `${position}: ${what}`);
    this.name = 'ExpressionError';
  }
}

/** A parsed expression. */
export interface Parsed {
  expr: Expr;
  /** Position of a node in the text: `column 8`, or `line 2, column 8`. */
  positionOf: (id: bigint | undefined) => string | undefined;
  /** Whether a field or an index has a question mark, as in `a.?b` and `a[?0]`. */
  isOptional: (id: bigint) => boolean;
}

/** Limits the time that parsing takes. */
const MAX_TOKENS = 1000;
/** Limits the nesting of brackets, because the parser is recursive. */
const MAX_BRACKETS = 32;
/** Limits the depth of the syntax tree, because it is processed recursively. */
const MAX_DEPTH = 200;
/** Matches white space, a comment, a string (a raw string has no escapes), a word, or any other character. */
const TOKEN =
  /\s+|\/\/.*|[bB]?[rR][bB]?(?:'''[^]*?'''|"""[^]*?"""|'[^'\n]*'|"[^"\n]*")|'''(?:\\[^]|[^\\])*?'''|"""(?:\\[^]|[^\\])*?"""|'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"|\w+|[^]/gy;
const NO_TOKEN = /^(?:\s|\/\/)/;

/**
 * Parses an expression.
 * @throws ExpressionError if the expression is invalid or too large
 */
export function readExpression(text: string): Parsed {
  rejectLarge(text);
  try {
    const { plain, marked } = withoutQuestionMarks(text);
    const { expr, sourceInfo } = parse(plain);
    const positionOf = (id: bigint | undefined): string | undefined =>
      positionAt(text, sourceInfo?.positions[String(id)]);
    rejectDeep(expr);
    return { expr, positionOf, isOptional: (id) => marked.has(sourceInfo?.positions[String(id)]) };
  } catch (error) {
    throw error instanceof ExpressionError ? error : syntaxError(error, text);
  }
}

/** The parser knows no optionals, so their question marks become spaces. `marked` has the offsets of the signs before them. */
function withoutQuestionMarks(text: string): { plain: string; marked: ReadonlySet<number | undefined> } {
  const marked = new Set<number>();
  let last = { token: '', offset: 0 };
  const plain = text.replace(TOKEN, (token, offset: number) => {
    const isMark = token === '?' && (last.token === '.' || last.token === '[');
    if (isMark) marked.add(last.offset);
    if (!NO_TOKEN.test(token)) last = { token, offset };
    return isMark ? ' ' : token;
  });
  return { plain, marked };
}

function rejectLarge(text: string): void {
  let [tokens, depth, deepest] = [0, 0, 0];
  for (const [token] of text.matchAll(TOKEN)) {
    if (NO_TOKEN.test(token)) continue;
    tokens += 1;
    if ('([{'.includes(token)) deepest = Math.max(deepest, (depth += 1));
    else if (')]}'.includes(token)) depth -= 1;
  }
  if (tokens > MAX_TOKENS)
    throw new ExpressionError(`has ${tokens} tokens; at most ${MAX_TOKENS} are allowed`);
  if (deepest > MAX_BRACKETS)
    throw new ExpressionError(`has ${deepest} levels of brackets; at most ${MAX_BRACKETS} are allowed`);
}

function rejectDeep(expr: Expr): void {
  let level: readonly Expr[] = [expr];
  for (let depth = 0; level.length > 0; depth += 1) {
    if (depth > MAX_DEPTH) throw new ExpressionError(`is nested deeper than ${MAX_DEPTH} levels`);
    level = level.flatMap(childrenOf);
  }
}

/** Returns the direct children of a node. */
export function childrenOf({ exprKind }: Expr): readonly Expr[] {
  switch (exprKind.case) {
    case 'selectExpr':
      return present([exprKind.value.operand]);
    case 'callExpr':
      return present([exprKind.value.target, ...exprKind.value.args]);
    case 'listExpr':
      return exprKind.value.elements;
    case 'structExpr':
      return exprKind.value.entries.flatMap(({ keyKind, value }) =>
        present([keyKind.case === 'mapKey' ? keyKind.value : undefined, value]),
      );
    case 'comprehensionExpr': {
      const { iterRange, accuInit, loopCondition, loopStep, result } = exprKind.value;
      return present([iterRange, accuInit, loopCondition, loopStep, result]);
    }
    default:
      return [];
  }
}

/** Returns a copy of a node with its children replaced; comprehensions are returned unchanged. */
export function withChildren(expr: Expr, change: (child: Expr) => Expr): Expr {
  const { exprKind } = expr;
  const changed = (fields: object): Expr => ({
    ...expr,
    exprKind: { ...exprKind, value: { ...exprKind.value, ...fields } } as TokenKind,
  });
  switch (exprKind.case) {
    case 'selectExpr':
      return changed({ operand: exprKind.value.operand && change(exprKind.value.operand) });
    case 'callExpr': {
      const { target, args } = exprKind.value;
      return changed({ target: target && change(target), args: args.map(change) });
    }
    case 'listExpr':
      return changed({ elements: exprKind.value.elements.map(change) });
    case 'structExpr':
      return changed({ entries: exprKind.value.entries.map(changedEntry(change)) });
    default:
      return expr;
  }
}

function changedEntry(change: (child: Expr) => Expr) {
  return (entry: Struct['entries'][number]): Struct['entries'][number] => ({
    ...entry,
    keyKind:
      entry.keyKind.case === 'mapKey'
        ? { case: 'mapKey', value: change(entry.keyKind.value) }
        : entry.keyKind,
    ...(entry.value === undefined ? {} : { value: change(entry.value) }),
  });
}

function present(expressions: readonly (Expr | undefined)[]): Expr[] {
  return expressions.filter((expr) => expr !== undefined);
}

const INPUT = /^(?:syntax error: )?<input>:\d+:\d+: /;

/** Drops the part of the parser's message that lists all expected characters. */
function syntaxError(error: unknown, text: string): ExpressionError {
  if (!(error instanceof Error)) throw error;
  const { location } = error as { location?: { start?: { offset?: number } } };
  const what = error.message.replace(INPUT, '').split(' but expecting ')[0] ?? '';
  return new ExpressionError(`syntax error: ${what}`, positionAt(text, location?.start?.offset));
}

function positionAt(text: string, offset: number | undefined): string | undefined {
  if (offset === undefined) return undefined;
  const lines = text.slice(0, offset).split('\n');
  const column = `column ${(lines.at(-1)?.length ?? 0) + 1}`;
  return text.includes('\n') ? `line ${lines.length}, ${column}` : column;
}

export function call({ id }: Expr, name: string, args: Expr[]): Expr {
  return {
    $typeName: 'cel.expr.Expr',
    id,
    exprKind: { case: 'callExpr', value: { $typeName: 'cel.expr.Expr.Call', function: name, args } },
  };
}

export function constant({ id }: Expr, value: number | string): Expr {
  const constantKind =
    typeof value === 'string'
      ? ({ case: 'stringValue', value } as const)
      : ({ case: 'int64Value', value: BigInt(value) } as const);
  return {
    $typeName: 'cel.expr.Expr',
    id,
    exprKind: { case: 'constExpr', value: { $typeName: 'cel.expr.Constant', constantKind } },
  };
}

export function ident(name: string): Expr['exprKind'] {
  return { case: 'identExpr', value: { $typeName: 'cel.expr.Expr.Ident', name } };
}
