// Draws the policies of a week in which the clocks change, and knows when they are open. It lists each period with Temporal, and shares
// no code with the product, which searches with a cron library.
//
// Example: a window opens at 9:00 in Berlin. On Saturday that is 8:00 UTC, and on Sunday 7:00. The week plays a few minutes around such
// times, and around those that are wrong by an hour. It skips the hours in between.
import { API_VERSION } from '../../api/group.ts';
import type { FleetWindow } from '../../api/fleet/window.ts';
import type { ReleasePolicy } from '../../api/releasePolicy.ts';
import { dateAt, secondsAt, TICK } from './clock.ts';
import type { Dice } from './dice.ts';

const [MINUTE, HOUR, DAY] = [60, 3_600, 86_400];
const ZONES = ['Europe/Berlin', 'America/New_York'];
const SCENES = 5;

/** It includes its start, but not its end. */
interface Period {
  from: number;
  to: number;
}

interface Window {
  spec: FleetWindow;
  periods: Period[];
}

/** What the product gets, and what only the judge knows. */
export interface Policy {
  object: ReleasePolicy;
  windows: Window[];
}

export function isOpen({ windows }: Policy, at: number): boolean {
  const isIn = ({ periods }: Window) => periods.some(({ from, to }) => from <= at && at < to);
  const [allowing, denying] = ['Allow', 'Deny'].map((kind) =>
    windows.filter(({ spec }) => spec.kind === kind),
  );
  return denying?.some(isIn) !== true && (allowing?.length === 0 || allowing?.some(isIn) === true);
}

export class Calendar {
  readonly season: 'spring' | 'autumn';
  /** When the clocks change. */
  readonly changeAt: number;
  readonly schedules: Policy[];
  readonly freeze: Policy;
  /** The times that are played. */
  readonly ticks: number[] = [];
  readonly #dice: Dice;
  readonly #change: Temporal.ZonedDateTime;

  constructor(dice: Dice, ticks: number) {
    this.#dice = dice;
    this.season = dice.oneOf(['spring', 'autumn']);
    const day = { year: dice.oneOf([2027, 2028]), month: this.season === 'spring' ? 2 : 8, day: 1 };
    const before = Temporal.ZonedDateTime.from({ ...day, timeZone: dice.oneOf(ZONES) });
    this.#change = before.getTimeZoneTransition('next') ?? before;
    this.changeAt = secondsAt(this.#change.epochMilliseconds);

    const kinds = [['Allow'], ['Deny'], ['Allow', 'Allow'], ['Allow', 'Deny']] as const;
    this.schedules = ['team', 'company'].map((name) =>
      policyOf(
        name,
        dice.oneOf(kinds).map((kind) => this.#schedule(kind)),
      ),
    );
    for (const moment of this.#moments()) {
      const start = Math.max(moment - dice.oneOf([1, 2, 3]) * MINUTE, (this.ticks.at(-1) ?? 0) + TICK);
      for (let tick = 0; tick < ticks / SCENES; tick++) this.ticks.push(start + tick * TICK);
    }
    this.freeze = policyOf('freeze', [this.#oneOff(), this.#oneOff(), this.#oneOff()]);
  }

  #schedule(kind: 'Allow' | 'Deny'): Window {
    const dice = this.#dice;
    const timeZone = dice.chance(0.8) ? this.#change.timeZoneId : dice.oneOf([...ZONES, 'UTC']);
    const [hour, minute] = [dice.oneOf([0, 1, 2, 3, 9, 22]), dice.oneOf([0, 30])];
    const days = dice.oneOf([
      [0, 1, 2, 3, 4, 5, 6],
      [0, 1, 2, 3, 4, 5, 6],
      [0, 6],
      [1, 2, 3, 4, 5],
    ]);
    const minutes = dice.oneOf(kind === 'Allow' ? [20, 90, 420, 960, 1_380] : [2, 20, 90, 420]);
    const periods = Array.from({ length: 13 }, (_, index) =>
      this.#change.toPlainDate().add({ days: index - 6 }),
    )
      .filter(({ dayOfWeek }) => days.includes(dayOfWeek % 7))
      .map((date) => startOf(date.toPlainDateTime({ hour, minute }), timeZone))
      .map((from) => ({ from, to: from + minutes * MINUTE }));
    const schedule = `${minute} ${hour} * * ${days.length === 7 ? '*' : days.join()}`;
    return { spec: { kind, schedule, duration: `${minutes}m`, timeZone }, periods };
  }

  #oneOff(): Window {
    const from = this.#dice.oneOf(this.ticks);
    const to = from + this.#dice.oneOf([1, 2, 3]) * MINUTE;
    const spec = { kind: 'Deny', from: dateAt(from).toISOString(), to: dateAt(to).toISOString() } as const;
    return { spec, periods: [{ from, to }] };
  }

  /** Times at which a window begins or ends, or would with the wrong offset. Many are in the night of the change. */
  #moments(): number[] {
    const edges = this.schedules
      .flatMap(({ windows }) => windows.flatMap(({ periods }) => periods))
      .flatMap(({ from, to }) => [from, to]);
    const within = (span: number) => [
      this.changeAt,
      ...edges.filter((at) => Math.abs(at - this.changeAt) < span),
    ];
    const dice = this.#dice;
    return Array.from(
      { length: SCENES },
      () => dice.oneOf(within(dice.oneOf([8 * HOUR, 3.5 * DAY]))) + dice.oneOf([0, 0, 0, 0, -HOUR, HOUR]),
    ).toSorted((a, b) => a - b);
  }
}

/** As in cron, a time that the change skips is due at the change, and one that it repeats is due only the first time. */
function startOf(time: Temporal.PlainDateTime, timeZone: string): number {
  const first = time.toZonedDateTime(timeZone, { disambiguation: 'earlier' });
  const start = first.toPlainDateTime().equals(time) ? first : (first.getTimeZoneTransition('next') ?? first);
  return secondsAt(start.epochMilliseconds);
}

function policyOf(name: string, windows: Window[]): Policy {
  const object: ReleasePolicy = {
    apiVersion: API_VERSION,
    kind: 'ReleasePolicy',
    metadata: { name, namespace: 'shop' },
    spec: { windows: windows.map(({ spec }) => spec) },
  };
  return { object, windows };
}
