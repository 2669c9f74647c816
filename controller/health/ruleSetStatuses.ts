import { setImmediate as nextTurn } from 'node:timers/promises';
import { RULE_SET_REASONS, type RuleSetReason } from '../../api/conditions.ts';
import { RESOURCES } from '../../api/group.ts';
import type { GlobalHealthRuleSet, GlobalHealthRuleSetStatus } from '../../api/healthRules.ts';
import { ruleProblems } from '../../engine/admission/healthRules.ts';
import { counted } from '../../engine/health/assessment.ts';
import type { Rule } from '../../engine/health/rule.ts';
import { timestamp, withCondition } from '../../engine/status/conditions.ts';
import type { KubeClient } from '../../kube/client.ts';
import { WorkQueue } from '../../runtime/queue/workQueue.ts';
import { isConflict, isNotFound } from '../../kube/transport/errors.ts';
import type { Log } from '../base/log.ts';
import { writeStatus } from '../base/own.ts';

/** The current version of a rule set, with its parsed rules. */
export interface KnownRuleSet {
  set: GlobalHealthRuleSet;
  rules: readonly Rule[];
  /** The first error of a rule on an object. */
  fault: string | undefined;
}

interface RuleSetStatusOptions {
  client: KubeClient;
  find: (name: string) => KnownRuleSet | undefined;
  now: () => Date;
  log: Log;
}

/** Back-off for failed writes. */
const BACKOFF = { baseMs: 200, maxMs: 120_000 };

/** Writes the status of each GlobalHealthRuleSet: whether its expressions are valid. */
export class RuleSetStatuses {
  readonly #options: RuleSetStatusOptions;
  readonly #queue: WorkQueue;

  constructor(options: RuleSetStatusOptions) {
    this.#options = options;
    this.#queue = new WorkQueue({
      onHandlerError: (name, error) =>
        options.log.warn({ ruleSet: name, err: error }, 'writing the status of a rule set failed; retrying'),
      backoff: BACKOFF,
    });
  }

  /** Adds a new or changed rule set to the work queue. */
  add(name: string): void {
    this.#queue.add(name);
  }

  async run(signal: AbortSignal): Promise<void> {
    await this.#queue.run((name) => this.#write(name), { concurrency: 1, signal });
    await this.#queue.shutDown();
  }

  async #write(name: string): Promise<void> {
    const known = this.#options.find(name);
    if (known === undefined) return;
    const problems = await problemsOf(known.rules);
    try {
      await this.#apply(known, problems);
    } catch (error) {
      // The rule set has changed since it was read, and its watch event is on the way.
      if (isConflict(error)) {
        this.#queue.addRateLimited(name);
        return;
      }
      if (!isNotFound(error)) throw error;
    }
    this.#queue.forget(name);
  }

  async #apply({ set, fault }: KnownRuleSet, problems: readonly string[]): Promise<void> {
    const { generation = 0 } = set.metadata;
    const [reason, message] = resultOf(set, problems, fault);
    const { status } = RULE_SET_REASONS[reason];
    const context = { now: timestamp(this.#options.now()), generation };
    const wanted: GlobalHealthRuleSetStatus = {
      observedGeneration: generation,
      conditions: withCondition(set.status?.conditions ?? [], 'Ready', { status, reason, message }, context),
    };
    await writeStatus(this.#options.client, RESOURCES.GlobalHealthRuleSet, set, wanted);
  }
}

function resultOf(
  { spec }: GlobalHealthRuleSet,
  problems: readonly string[],
  fault: string | undefined,
): [reason: RuleSetReason, message: string] {
  if (problems.length > 0) return ['RulesInvalid', problems.join('\n')];
  if (fault !== undefined) return ['RuleFailed', fault];
  return ['RulesValid', `${counted(spec.rules.length, 'rule')} can be evaluated`];
}

/** Parses one rule per turn of the event loop, since parsing hundreds at once would block it. */
async function problemsOf(rules: readonly Rule[]): Promise<string[]> {
  for (const rule of rules) {
    rule.read();
    await nextTurn();
  }
  return ruleProblems(rules, 'spec.rules');
}
