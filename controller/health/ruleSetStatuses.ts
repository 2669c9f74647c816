import { setImmediate as nextTurn } from 'node:timers/promises';
import { RULE_SET_REASONS, type RuleSetReason } from '../../api/conditions.ts';
import { RESOURCES } from '../../api/group.ts';
import type { GlobalHealthRuleSet, GlobalHealthRuleSetStatus } from '../../api/healthRules.ts';
import { count } from '../../api/text.ts';
import { ruleProblems } from '../../engine/admission/healthRules.ts';
import type { Rule } from '../../engine/health/rule.ts';
import { timestamp, withCondition } from '../../engine/status/conditions.ts';
import { isConflict, isNotFound } from '../../kube/transport/errors.ts';
import { ReconcileLoop, type Reconciler, type Requeue } from '../base/loop.ts';
import { writeStatus } from '../base/own.ts';
import type { UnexpectedServices } from '../base/unexpected.ts';

/** The current version of a rule set, with its parsed rules. */
export interface KnownRuleSet {
  set: GlobalHealthRuleSet;
  rules: readonly Rule[];
  /** The first error of a rule on an object. */
  fault: string | undefined;
}

/** Back-off for failed writes. */
const BACKOFF = { baseMs: 200, maxMs: 120_000 };

/** Writes the status of each GlobalHealthRuleSet: whether its expressions are valid. */
export class RuleSetStatuses {
  readonly #services: UnexpectedServices;
  readonly #find: (name: string) => KnownRuleSet | undefined;
  readonly #loop: ReconcileLoop<GlobalHealthRuleSet>;

  constructor(services: UnexpectedServices, find: (name: string) => KnownRuleSet | undefined) {
    this.#services = services;
    this.#find = find;
    this.#loop = new ReconcileLoop('GlobalHealthRuleSet', services, { backoff: BACKOFF });
  }

  /** Adds a new or changed rule set to the work queue. */
  add(name: string): void {
    this.#loop.add(name);
  }

  async run(signal: AbortSignal): Promise<void> {
    const reconciler: Reconciler<GlobalHealthRuleSet> = {
      concurrency: 1,
      find: (name) => this.#find(name)?.set,
      reconcile: (_, { key }) => this.#write(key),
      failed: ({ metadata: { name: ruleSet } }, err) => {
        // After a conflict, the rule set has changed since it was read, and its watch event is on the way.
        if (!isConflict(err) && !isNotFound(err))
          this.#services.log.warn({ ruleSet, err }, 'writing the status of a rule set failed; retrying');
      },
    };
    await this.#loop.run(reconciler, signal);
  }

  async #write(name: string): Promise<Requeue> {
    const known = this.#find(name);
    if (known !== undefined) await this.#apply(known, await problemsOf(known.rules));
    return {};
  }

  async #apply({ set, fault }: KnownRuleSet, problems: readonly string[]): Promise<void> {
    const { generation = 0 } = set.metadata;
    const [reason, message] = resultOf(set, problems, fault);
    const { status } = RULE_SET_REASONS[reason];
    const context = { now: timestamp(this.#services.now()), generation };
    const wanted: GlobalHealthRuleSetStatus = {
      observedGeneration: generation,
      conditions: withCondition(set.status?.conditions ?? [], 'Ready', { status, reason, message }, context),
    };
    await writeStatus(this.#services.home.client, RESOURCES.GlobalHealthRuleSet, set, wanted);
  }
}

function resultOf(
  { spec }: GlobalHealthRuleSet,
  problems: readonly string[],
  fault: string | undefined,
): [reason: RuleSetReason, message: string] {
  if (problems.length > 0) return ['RulesInvalid', problems.join('\n')];
  if (fault !== undefined) return ['RuleFailed', fault];
  return ['RulesValid', `${count(spec.rules.length, 'rule')} can be evaluated`];
}

/** Parses one rule per turn of the event loop, since parsing hundreds at once would block it. */
async function problemsOf(rules: readonly Rule[]): Promise<string[]> {
  for (const rule of rules) {
    rule.read();
    await nextTurn();
  }
  return ruleProblems(rules, 'spec.rules');
}
