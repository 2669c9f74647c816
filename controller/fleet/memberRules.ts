import type { Fleet } from '../../api/fleet/fleet.ts';
import { areReleases } from '../../api/fleet/memberKind.ts';
import type { KubeObject } from '../../api/object.ts';
import { assess } from '../../engine/health/assess.ts';
import type { Assessment } from '../../engine/health/assessment.ts';
import type { Rule } from '../../engine/health/rule.ts';
import type { Services } from '../run/services.ts';

/** @returns undefined if no health rule matches the member */
export type ByRule = (member: KubeObject) => Assessment | undefined;

/** Assesses members that are custom resources with the rule sets that their Fleet selects. */
export class MemberRules {
  readonly #services: Pick<Services, 'rules' | 'now'>;
  readonly #known = new WeakMap<KubeObject, { rule: Rule; assessment: Assessment; untilMs: number }>();

  constructor(services: Pick<Services, 'rules' | 'now'>) {
    this.#services = services;
  }

  /** @throws ApiError, ConnectionError if the rule sets cannot be read */
  async of({ spec: { members } }: Fleet, signal: AbortSignal): Promise<ByRule> {
    if (areReleases(members) || members.container !== undefined) return () => undefined;
    await this.#services.rules.loaded(signal);
    const rules = this.#services.rules
      .selectedBy(members.globalRuleSetSelector)
      .filter(({ spec }) => spec.target.kind === members.kind);
    return (member) => {
      const rule = rules.find((one) => one.isFor(member));
      return rule && this.#assess(member, rule);
    };
  }

  #assess(member: KubeObject, rule: Rule): Assessment {
    const now = this.#services.now();
    const known = this.#known.get(member);
    if (known?.rule === rule && now.getTime() < known.untilMs) return known.assessment;
    const assessment = assess(member, now, {}, [rule]);
    const untilMs = now.getTime() + (assessment.recheckAfterMs ?? Infinity);
    this.#known.set(member, { rule, assessment, untilMs });
    return assessment;
  }
}
