/** What the judge of promotions checks. */
type PromotionRule = 'untested' | 'stepBack' | 'withdrawn' | 'starved';
/** What the judge of signals checks. */
type SignalRule = 'unproven' | 'cutShort' | 'askedAtRest';
/** What the judge of windows checks. */
type WindowRule = 'closed' | 'halfway' | 'overslept' | 'stale';

export type Rule = PromotionRule | SignalRule | WindowRule;

export class Violation extends Error {
  readonly rule: Rule;

  constructor(rule: Rule, message: string) {
    super(`${rule}: ${message}`);
    this.rule = rule;
  }
}
