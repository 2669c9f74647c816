import type { Static } from 'typebox';
import { interval, type KeywordRule, object, oneOf, optional, string, time } from '../schema.ts';

interface WindowLike {
  kind?: string;
  schedule?: string;
  duration?: string;
  from?: string;
  to?: string;
}

const isComplete: KeywordRule = {
  rule: 'has(self.kind) && has(self.schedule) == has(self.duration) && has(self.from) == has(self.to) && has(self.schedule) != has(self.from)',
  message: 'set kind, and either schedule and duration, or from and to',
  check: ({ kind, schedule, duration, from, to }: WindowLike) =>
    kind !== undefined &&
    (schedule === undefined) === (duration === undefined) &&
    (from === undefined) === (to === undefined) &&
    (schedule === undefined) !== (from === undefined),
};

export const timeWindow = object(
  'A period in which updates may start, or may not. It recurs by a schedule, or has fixed times.',
  {
    name: optional(string('A name for messages.', 63, { minLength: 1 })),
    kind: optional(
      oneOf('Allow: updates start only in such windows. Deny: never in this one. Required.', [
        'Allow',
        'Deny',
      ]),
    ),
    schedule: optional(
      string('When it begins, as five fields of cron, such as `0 9 * * 1-4`.', 128, { minLength: 1 }),
    ),
    duration: optional(interval('How long it lasts each time.')),
    timeZone: optional(
      string('The time zone of the schedule, such as `Europe/Berlin`.', 64, {
        minLength: 1,
        documentedDefault: 'UTC',
      }),
    ),
    from: optional(time('When it begins, once.')),
    to: optional(time('When it ends.')),
  },
  { rules: [isComplete] },
);

export type FleetWindow = Static<typeof timeWindow>;
