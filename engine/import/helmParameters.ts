import { FORBIDDEN_KEY } from '../objects/syntax.ts';
import { isMap } from '../objects/value.ts';
import type { Fields } from './fields.ts';

/** A key of a map, or an index of a list. */
type Step = string | number;
type Holder = Record<Step, unknown>;

const MAX_STEPS = 64;
/** For all parameters of an Application: an index fills its list with null up to there. */
const MAX_EMPTY_ITEMS = 10_000;
const STEP = /\[\d+\]|(?:\\.|[^.[])+/g;

/** Does what `helm --set` does for each parameter. */
export function withParameters(
  values: Record<string, unknown>,
  parameters: readonly Fields[],
): Record<string, unknown> {
  const result = new Values(values);
  for (const parameter of parameters) {
    const name = parameter.text('name') ?? '';
    const value = valueOf(parameter, name);
    const path = stepsOf(name);
    const problem = path === undefined ? 'it is not a name that Convoy can set' : result.set(path, value);
    if (problem !== undefined)
      parameter.report('edit', 'name', `${problem}: write the value into content.helm.values`);
  }
  return result.root;
}

function valueOf(parameter: Fields, name: string): unknown {
  const [text = '', isText = false] = [parameter.text('value'), parameter.flag('forceString')];
  if (/\$\{?ARGOCD_/.test(text))
    parameter.report(
      'edit',
      '',
      `${name} has a variable of Argo CD: write its value into content.helm.values`,
    );
  const typed = (one: string): unknown =>
    !isText && /^(?:true|false|null|0|-?[1-9]\d{0,14})$/.test(one) ? JSON.parse(one) : one;
  return /^\{(.*)\}$/s.exec(text)?.[1]?.split(',').map(typed) ?? typed(text);
}

/** @returns undefined if the name does not start with a key, or has a bracket without an index */
function stepsOf(name: string): Step[] | undefined {
  const path = (name.match(STEP) ?? []).map((part) =>
    part.startsWith('[') ? Number(part.slice(1, -1)) : part.replaceAll(/\\(.)/g, '$1'),
  );
  const isValid = typeof path[0] === 'string' && !name.replaceAll(STEP, '').includes('[');
  return isValid && !path.includes(FORBIDDEN_KEY) ? path : undefined;
}

/** Copies each map and list only once, when a parameter first changes it. */
class Values {
  readonly root: Record<string, unknown>;
  readonly #copies = new Set<unknown>();
  #emptyItems = 0;

  constructor(values: Record<string, unknown>) {
    this.root = { ...values };
  }

  /** @returns why it cannot be set */
  set(path: readonly Step[], value: unknown): string | undefined {
    if (path.length > MAX_STEPS) return `it has more than ${MAX_STEPS} parts`;
    const emptyItems = this.#emptyItems + this.#gapsOn(path);
    if (emptyItems > MAX_EMPTY_ITEMS) return `the lists would have more than ${MAX_EMPTY_ITEMS} empty items`;
    this.#emptyItems = emptyItems;
    let holder: Holder = this.root;
    for (const [index, step] of path.entries()) {
      if (Array.isArray(holder)) while (holder.length < Number(step)) holder.push(null);
      const next = path[index + 1];
      holder[step] = next === undefined ? value : this.#copyFor(next, holder[step]);
      holder = holder[step] as Holder;
    }
    return undefined;
  }

  #gapsOn(path: readonly Step[]): number {
    let [holder, gaps]: [unknown, number] = [this.root, 0];
    for (const step of path) {
      if (typeof step === 'number') gaps += Math.max(step - (Array.isArray(holder) ? holder.length : 0), 0);
      holder = holds(holder, step) ? holder[step] : undefined;
    }
    return gaps;
  }

  #copyFor(step: Step, found: unknown): unknown {
    const old = holds(found, step) ? found : undefined;
    if (this.#copies.has(old)) return old;
    const copy = Object.assign(typeof step === 'number' ? [] : {}, old);
    this.#copies.add(copy);
    return copy;
  }
}

function holds(holder: unknown, step: Step): holder is Holder {
  return typeof step === 'number' ? Array.isArray(holder) : isMap(holder);
}
