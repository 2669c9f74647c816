import { type Chance, chanceOf } from './chance.ts';
import { drawShape, type Edition, runsToEnd, type Shape } from './charts.ts';
import type { Loss } from './losses.ts';

export interface Values {
  color: string | number;
  extras: boolean;
  /** `pods`, the name of a hook, or nothing. */
  failing: string;
  limit: number;
  /** If it is empty, the chart keeps the password that it looks up. */
  password: string;
  security?: { runAsUser: null };
}

export interface Input {
  edition: Edition;
  values: Values;
}

/** `before`: a hook before the apply fails. `after`: the pods, or a hook after the apply. `refused`: the schema rejects the values. */
export type Outcome = 'ok' | 'before' | 'after' | 'refused';

/** The steps that are installs for both tools. */
const INSTALLS = ['install', 'other name', 'other namespace', 'emptied target'] as const;
type Applying = (typeof INSTALLS)[number] | 'change' | 'revert' | 'takeover';

export type Step =
  | { is: Applying; input: Input; outcome: Outcome }
  /** Nothing that Helm would see has changed, so nobody runs it. */
  | { is: 'edit of an ignored file' | 'takeover as it is' | 'revert of what was refused'; input: Input }
  /** Only Convoy loses something. */
  | { is: Loss; isLoss: true }
  /** Without a record that its upgrade hooks have passed, they run. So helm upgrades. */
  | { is: 'restore without inventory'; isLoss: true; input: Input }
  | { is: 'pin'; to: number }
  | { is: 'rotation by hand'; password: string }
  | { is: 'keep by hand' | 'delete' };

export interface Sequence {
  shape: Shape;
  rollsBack: boolean;
  /** Whether `limit` is an argument of `--set`. */
  isSet: boolean;
  /** Whether Convoy reads the values from a ConfigMap, whose text has another comment and order at each step. */
  hasValuesFrom: boolean;
  /** How Helm has made the steps before a takeover. */
  helm: { driver: string; hasBuildMetadata: boolean; isPending: boolean };
  steps: Step[];
}

export function drawSequence(seed: number): Sequence {
  const chance = chanceOf(seed);
  const { is, one } = chance;
  // It has a chance of its own, so that the other choices keep their seeds.
  const shape = { ...drawShape(chance), hasKeys: chanceOf(seed + 0x2545f491).is(0.6) };
  const rollsBack = is(0.5);
  const helm = { driver: one(['secret', 'configmap']), hasBuildMetadata: is(0.3), isPending: is(0.3) };
  return {
    shape,
    rollsBack,
    isSet: is(0.3),
    hasValuesFrom: is(0.4),
    helm,
    steps: new Story(chance, shape, rollsBack).steps(),
  };
}

/** Draws the steps that a user could take next. */
class Story {
  readonly #chance: Chance;
  readonly #shape: Shape;
  readonly #rollsBack: boolean;
  readonly #steps: Step[] = [];
  /** The steps after which Convoy has had a healthy version. */
  readonly #good: { at: number; input: Input }[] = [];
  #input: Input;
  #state: Outcome | 'pinned' = 'ok';

  constructor(chance: Chance, shape: Shape, rollsBack: boolean) {
    this.#chance = chance;
    this.#shape = shape;
    this.#rollsBack = rollsBack;
    const security = chance.is(0.3) && { security: { runAsUser: null } };
    const values = {
      color: 'c0',
      extras: true,
      failing: '',
      password: '',
      limit: chance.one([3, 10_485_760]),
      ...security,
    };
    this.#input = { edition: { version: 1, note: 0 }, values };
  }

  steps(): Step[] {
    const { is, upTo } = this.#chance;
    if (is(0.4)) this.#takeOver();
    else this.#apply('install', this.#input);
    for (let left = 2 + upTo(2); left > 0; left--) {
      if (is(0.4)) this.#lose();
      if (this.#state === 'ok' && is(0.15)) this.#installAgain();
      else this.#next();
    }
    if (!this.#steps.some((step) => 'isLoss' in step)) this.#lose();
    // Helm takes its delete hooks from a version that was never applied.
    if (this.#state !== 'before' && is(0.6)) this.#steps.push({ is: 'delete' });
    return this.#steps;
  }

  #takeOver(): void {
    const { is, one } = this.#chance;
    const fault = is(0.3)
      ? one(this.#faults('install').filter(([, outcome]) => outcome === 'after'))
      : undefined;
    this.#apply('install', this.#with({ failing: fault?.[0] ?? '' }), fault?.[1]);
    if (fault === undefined && is(0.4)) this.#fail();
    this.#good.length = 0;
    if (this.#state === 'ok' && is(0.5)) {
      this.#good.push({ at: this.#steps.length, input: this.#input });
      this.#steps.push({ is: 'takeover as it is', input: this.#input });
      return;
    }
    this.#apply('takeover', this.#state === 'ok' && is(0.5) ? this.#newEdition(this.#input) : this.#with({}));
  }

  #lose(): void {
    // Only the inventory knows of failed and earlier versions.
    const all = this.#state === 'ok' ? (['restore without inventory'] as const) : [];
    const is = this.#chance.one(['restore without status', 'new child of a parent', ...all] as const);
    if (is === 'restore without inventory')
      this.#good.splice(0, Infinity, { at: this.#steps.length, input: this.#input });
    const hasUpgradeHook = this.#shape.hooks.some(({ phases }) => /upgrade/i.test(phases.join()));
    const upgrades = is === 'restore without inventory' && hasUpgradeHook;
    this.#steps.push(upgrades ? { is, isLoss: true, input: this.#input } : { is, isLoss: true });
  }

  #installAgain(): void {
    // For helm, a CRD among the templates belongs to one name and namespace.
    const is = this.#chance.one(
      this.#shape.templatedCrd === 'none' ? INSTALLS : (['install', 'emptied target'] as const),
    );
    if (is === 'install') this.#steps.push({ is: 'delete' });
    this.#good.length = 0;
    this.#apply(is, is === 'emptied target' ? this.#input : this.#with({}));
  }

  #next(): void {
    const { is, one } = this.#chance;
    const others = this.#good.filter(({ input }) => idOf(input) !== idOf(this.#input));
    const last = this.#good.at(-1);
    const change = () => {
      const password = is(0.4) ? `given-${this.#steps.length}` : '';
      const input = this.#with({ extras: is(0.5), password });
      this.#apply('change', is(0.4) ? this.#newEdition(input) : input);
    };
    const revert = (input: Input) => {
      if (this.#state !== 'refused' || input !== last?.input) {
        this.#apply('revert', input);
        return;
      }
      this.#steps.push({ is: 'revert of what was refused', input });
      this.#input = input;
      this.#state = 'ok';
    };
    const choices = [change];
    if (others.length > 0) choices.push(() => revert(one(others).input));
    if (this.#state === 'ok') {
      const edition = { ...this.#input.edition, note: this.#steps.length };
      choices.push(
        () => this.#fail(),
        () => this.#fail(),
        () => this.#steps.push({ is: 'edit of an ignored file', input: { ...this.#input, edition } }),
      );
      // Helm 4 stops at a conflict if the chart has another value.
      if (this.#input.values.extras && this.#shape.keep === '')
        choices.push(() => this.#steps.push({ is: 'keep by hand' }));
      if (this.#shape.hasLookup && this.#input.values.password === '') {
        const rotate = () =>
          this.#steps.push({ is: 'rotation by hand', password: `by-hand-${this.#steps.length}` });
        const setOnce = () => {
          const before = this.#input;
          this.#apply('change', this.#with({ password: `given-${this.#steps.length}` }));
          revert(before);
        };
        choices.push(rotate, rotate, setOnce);
      }
      if (others.length > 0) choices.push(() => this.#pin(one(others).at));
    } else if (last !== undefined) {
      choices.push(() => revert(last.input));
      const isBack = this.#state === 'pinned' || this.#state === 'refused' || this.#rollsBack;
      if (!isBack) choices.push(() => this.#pin(last.at));
    }
    one(choices)();
  }

  #pin(to: number): void {
    this.#steps.push({ is: 'pin', to });
    this.#state = 'pinned';
  }

  #fail(): void {
    const { is, one } = this.#chance;
    if (this.#shape.hasSchema && is(0.3)) {
      this.#apply('change', this.#with({ color: 7 }), 'refused');
      return;
    }
    const faults = this.#faults('upgrade');
    const [failing, outcome] = one([...faults, ...faults.slice(1)]);
    this.#apply('change', this.#with({ failing }), outcome);
  }

  #faults(verb: string): [failing: string, Outcome][] {
    const hooks = this.#shape.hooks.filter(runsToEnd).flatMap(({ name, phases }): [string, Outcome][] => {
      const named = phases.map((phase) => phase.trim().toLowerCase());
      if (named.includes(`pre-${verb}`)) return [[name, 'before']];
      return named.includes(`post-${verb}`) ? [[name, 'after']] : [];
    });
    return [['pods', 'after'], ...hooks];
  }

  #with(changes: Partial<Values>): Input {
    const { edition, values } = this.#input;
    return { edition, values: { ...values, color: `c${this.#steps.length}`, failing: '', ...changes } };
  }

  #newEdition({ edition, values }: Input): Input {
    return { edition: { ...edition, version: this.#steps.length + 1 }, values };
  }

  #apply(is: Applying, input: Input, outcome: Outcome = 'ok'): void {
    if (outcome === 'ok') this.#good.push({ at: this.#steps.length, input });
    this.#steps.push({ is, input, outcome });
    this.#input = input;
    this.#state = outcome;
  }
}

/** The same for two inputs that Helm cannot tell apart. */
export function idOf({ edition, values }: Input): string {
  return `${edition.version} ${values.color}`;
}
