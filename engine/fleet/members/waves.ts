import type { FleetSpec } from '../../../api/fleet/fleet.ts';
import { FLEET_DEFAULTS } from '../../../api/limits.ts';
import { compareText } from '../../objects/canonical.ts';
import type { Member } from './member.ts';
import { selects } from '../../mutations/target.ts';

/** What decides about the wave of a member. */
export type Placed = Pick<Member, 'key' | 'account' | 'usage' | 'labels'>;

export interface Account<M extends Placed = Member> {
  name: string;
  usage: number;
  members: readonly M[];
}

export interface PlannedWave<M extends Placed = Member> {
  number: number;
  name: string;
  soak: string;
  approval?: 'Required';
  accounts: readonly Account<M>[];
}

type WantedWave = NonNullable<FleetSpec['waves']>[number];

/**
 * Assigns the members to waves (docs/guides/fleet.md, "Waves"). The same members always give the same waves.
 * @param isFirst accounts that come first after wave 0
 */
export function planWaves<M extends Placed>(
  { ownAccounts = [], canary, waves }: FleetSpec,
  members: readonly M[],
  isFirst: (account: Account<M>) => boolean,
): PlannedWave<M>[] {
  const own = new Set(ownAccounts);
  const accounts = accountsOf(members);
  const others = accounts.filter(({ name }) => !own.has(name)).sort(inOrder(isFirst));
  const planned: Omit<PlannedWave<M>, 'number'>[] = [
    {
      name: 'own accounts',
      soak: canary?.soak ?? FLEET_DEFAULTS.canarySoak,
      ...(canary?.approval && { approval: canary.approval }),
      accounts: accounts.filter(({ name }) => own.has(name)),
    },
  ];
  const left = new Set(others);
  for (const wave of withRest(waves ?? FLEET_DEFAULTS.waves)) {
    const { selector, percent = 100, soak = FLEET_DEFAULTS.soak, approval } = wave;
    const matching = others.filter(
      (account) => selector === undefined || account.members.every(({ labels }) => selects(selector, labels)),
    );
    const taken = matching
      .filter((account) => left.has(account))
      .slice(0, Math.ceil((percent * matching.length) / 100));
    for (const account of taken) left.delete(account);
    planned.push({ name: nameOf(wave), soak, ...(approval && { approval }), accounts: taken });
  }
  return planned.map((wave, number) => ({ number, ...wave }));
}

/**
 * What the spec says now about a wave of a rollout, which may have been planned with more or fewer: the last wave stays the last.
 * @param count number of its waves
 */
export function wantedWaveOf(
  { canary, waves }: FleetSpec,
  number: number,
  count: number,
): WantedWave | undefined {
  const wanted = withRest(waves ?? FLEET_DEFAULTS.waves);
  return number === 0 ? canary : wanted[number === count - 1 ? wanted.length - 1 : number - 1];
}

/** The wave for a member of a new account: the last one, unless a wave that selects it needs an approval. */
export function selectingWaveOf(spec: FleetSpec, { labels, account }: Placed, count: number): number {
  if (spec.ownAccounts?.includes(account) === true) return 0;
  const index = (spec.waves ?? []).findIndex(
    ({ selector, approval }) => approval !== undefined && selector !== undefined && selects(selector, labels),
  );
  return index < 0 ? count - 1 : Math.min(index + 1, count - 1);
}

/** The own accounts that no member has: usually a typing error, which makes customers the canary. */
export function missingAccounts(
  { ownAccounts = [] }: FleetSpec,
  members: readonly { account: string }[],
): string[] {
  const missing = new Set(ownAccounts);
  for (const { account } of members) missing.delete(account);
  return [...missing];
}

function nameOf({ name, percent, selector }: WantedWave): string {
  if (name !== undefined) return name;
  const share = percent === undefined ? undefined : `${percent} %`;
  if (selector === undefined) return share ?? 'the rest';
  const labels = Object.values(selector.matchLabels ?? {}).join(', ') || 'the selected';
  return (share === undefined ? labels : `${share} of ${labels}`).slice(0, 63);
}

/** Accounts that no wave takes form the last one. */
function withRest(waves: readonly WantedWave[]): readonly WantedWave[] {
  const last = waves.at(-1);
  return last !== undefined && (last.percent ?? last.selector) === undefined ? waves : [...waves, {}];
}

export function accountsOf<M extends Placed>(members: readonly M[]): Account<M>[] {
  const accounts = Map.groupBy(members.toSorted(byKey), ({ account }) => account);
  return [...accounts].map(([name, its]) => ({
    name,
    usage: its.reduce((sum, { usage }) => sum + usage, 0),
    members: its,
  }));
}

/** The busiest accounts are last. */
function inOrder<M extends Placed>(isFirst: (account: Account<M>) => boolean) {
  return (a: Account<M>, b: Account<M>): number =>
    Number(isFirst(b)) - Number(isFirst(a)) || a.usage - b.usage || compareText(a.name, b.name);
}

const byKey = (a: Placed, b: Placed): number => compareText(a.key, b.key);
