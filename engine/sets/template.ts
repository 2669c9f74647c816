import { compileExpression, METER } from '../cel/evaluate.ts';
import { fromJson } from '../cel/values.ts';
import { isMap } from '../objects/value.ts';
import { PAYER, SET_LIBRARY, toJson } from './functions.ts';
import { COST_LIMIT } from '../cel/cost.ts';
import { type Budget, checkDepth, STEPS } from './budget.ts';
import { ExpansionError } from './errors.ts';

/** The elements of the generators, and `values`, by their variables. */
export type Variables = Readonly<Record<string, unknown>>;

/** A compiled value. @returns undefined if it is to be left out. @throws ExpansionError */
export type Template = (variables: Variables) => unknown;

/** The variables that expressions may use, and who pays for them. */
export interface Scope {
  names: readonly string[];
  budget: Budget;
}

/** An escaped opening, an expression, or an opening that is not closed. `>>` in a quoted string does not close it. */
const PART = /\\<<|<<((?:'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"|[^'"])*?)>>|<</g;

/**
 * Compiles the strings and keys of a parsed value, so that no result is ever parsed (docs/reference/sets.md, "Expressions").
 * @param field where the value is, for messages
 * @throws ExpansionError
 */
export function compileTemplate(value: unknown, field: string, scope: Scope): Template {
  if (typeof value === 'string') return compileText(value, field, scope);
  // Parts without expressions are shared by all results.
  if (!hasExpression(value, scope.budget)) return () => value;
  if (Array.isArray(value)) {
    const entries = value.map((entry, index) => compileTemplate(entry, `${field}[${index}]`, scope));
    return (variables) => {
      scope.budget.spend(entries.length);
      return entries.map((entry) => entry(variables)).filter((entry) => entry !== undefined);
    };
  }
  const fields = Object.entries(value as object).map(([key, entry]) => {
    const where = `${field}.${key}`;
    return { where, keyOf: compileText(key, where, scope), valueOf: compileTemplate(entry, where, scope) };
  });
  return (variables) => {
    scope.budget.visit(fields.length);
    const filled = new Map<string, unknown>();
    for (const { where, keyOf, valueOf } of fields) {
      const key = keyOf(variables);
      const entry = key === undefined ? undefined : valueOf(variables);
      if (entry === undefined) continue;
      const name = textOf(key, where);
      if (filled.has(name))
        throw new ExpansionError(`${where}: the key ${JSON.stringify(name)} is there twice`);
      filled.set(name, entry);
    }
    return Object.fromEntries(filled);
  };
}

function hasExpression(value: unknown, budget: Budget, depth = 0): boolean {
  budget.spend(2);
  checkDepth(depth);
  if (typeof value === 'string') return value.includes('<<');
  if (Array.isArray(value)) return value.some((entry) => hasExpression(entry, budget, depth + 1));
  return (
    isMap(value) &&
    Object.keys(value).some((key) => key.includes('<<') || hasExpression(value[key], budget, depth + 1))
  );
}

function compileText(text: string, field: string, scope: Scope): Template {
  const parts: (string | Template)[] = [];
  let end = 0;
  for (const { 0: whole, 1: expression, index } of text.matchAll(PART)) {
    if (whole === '<<')
      throw new ExpansionError(`${field}: << is not closed by >>: for the characters themselves, write \\<<`);
    parts.push(
      text.slice(end, index),
      expression === undefined ? '<<' : compileValue(expression, field, scope),
    );
    end = index + whole.length;
  }
  const [first = '', ...others] = [...parts, text.slice(end)].filter((part) => part !== '');
  if (others.length === 0)
    return typeof first === 'string' ? () => first : (variables) => first(variables) ?? undefined;
  return (variables) => {
    scope.budget.spend(others.length);
    const texts = [first, ...others].map((part) =>
      typeof part === 'string' ? part : textOf(part(variables), field),
    );
    scope.budget.build(texts.reduce((sum, { length }) => sum + length, 0));
    return texts.join('');
  };
}

function textOf(value: unknown, field: string): string {
  if (typeof value === 'string') return value;
  if (value !== null && !Array.isArray(value) && !isMap(value)) return JSON.stringify(value);
  const what = value === null ? 'null' : Array.isArray(value) ? 'a list' : 'a map';
  throw new ExpansionError(
    `${field}: ${what} cannot be part of a text: select one value, or make the expression the whole text`,
  );
}

/** Compiles CEL without the brackets. @throws ExpansionError */
export function compileValue(text: string, field: string, { names, budget }: Scope): Template {
  const shown = text.trim();
  const failure = (error: unknown): ExpansionError => {
    const why = error instanceof Error ? error.message : String(error);
    const advice = why.startsWith('field not found')
      ? `: add it, or use a default such as MAP.get('KEY', '')`
      : '';
    return new ExpansionError(`${field}: ${shown.slice(0, 200)}: ${why}${advice}`, { cause: error });
  };
  const guarded = <T>(work: () => T): T => {
    try {
      return work();
    } catch (error) {
      // The library reports an exhausted budget like any error of a function.
      budget.spend(0);
      throw error instanceof ExpansionError ? error : failure(error);
    }
  };
  budget.spend(STEPS.compiling + shown.length * STEPS.compiledCharacter);
  const { evaluate } = guarded(() => compileExpression(shown, SET_LIBRARY, names));
  const used = names.filter((name) => shown.includes(name));
  return (variables) =>
    guarded(() => {
      METER.start();
      PAYER.budget = budget;
      const outcome = evaluate(
        Object.fromEntries(used.map((name) => [name, fromJson(variables[name], METER)])),
      );
      if ('error' in outcome) throw new Error(outcome.error);
      const result = toJson(outcome.value);
      budget.spend(STEPS.evaluating + COST_LIMIT - METER.left);
      return result;
    });
}
