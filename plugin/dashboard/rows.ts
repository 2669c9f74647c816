import type { Fleet } from '../../api/fleet/fleet.ts';
import type { FleetRollout } from '../../api/fleet/rollout.ts';
import type { Release } from '../../api/release.ts';
import { signalsOf } from '../../engine/fleet/signals.ts';
import { fleetStandingOf } from '../../engine/summary/fleetStanding.ts';
import { type Standing, STATES, type StateName } from '../../engine/summary/standing.ts';
import { placeOf } from '../../engine/waves/clusterWave.ts';
import { failingText } from '../fleet/whyPage.ts';
import { type WhyReport, whyReport } from '../release/whyReport.ts';
import type { InventoryView } from '../session/inventory.ts';
import { readinessOf, standingIn } from '../state/readiness.ts';
import { printable, shortDigest } from '../text/text.ts';
import { nextLimit } from './limit.ts';
import type { Row } from './protocol.ts';

const ORDER = Object.keys(STATES) as StateName[];
/** States whose details need the inventory. */
const IN_TROUBLE: ReadonlySet<StateName> = new Set(['Failed', 'Degraded', 'Unknown', 'Waiting', 'Updating']);

const standings = new WeakMap<Release, Standing>();

/** What the Ready condition alone says. */
export function standingNow(release: Release): Standing {
  const known = standings.get(release);
  if (known !== undefined) return known;
  const standing = standingIn(release, readinessOf(release));
  standings.set(release, standing);
  return standing;
}

export function needsInventory({ state }: Standing): boolean {
  return IN_TROUBLE.has(state);
}

/** @param inventory undefined if the state needs none */
export function releaseRow(release: Release, inventory: InventoryView | undefined, now: Date): Row {
  const { namespace = '', name } = release.metadata;
  const report = whyReport(release, inventory ?? [], now);
  const { readiness, objects } = report;
  const standing = standingNow(release);
  const [first] = objects;
  const { until, since = 0 } = nextLimit(report) ?? {};
  return {
    ...standing,
    kind: 'release',
    namespace,
    name,
    place: { cluster: release.spec.clusterRef?.name ?? '', wave: placeOf(release).wave },
    ...(readiness.since === undefined ? {} : { since: readiness.since }),
    ...(until === undefined
      ? {}
      : { until: new Date(until).toISOString(), gateSince: new Date(since).toISOString() }),
    ...causeOf(standing, report, first),
  };
}

/** For these reasons, an object that is not healthy is not the cause. */
const NOT_ABOUT_HEALTH: ReadonlySet<string | undefined> = new Set([
  'WaitingForClusterWave',
  'WaitingForDependency',
  'ClusterWaveFailed',
  'WaitingForSync',
  'SourceFailed',
  'RenderFailed',
  'OrderInvalid',
  'DryRunFailed',
]);

function causeOf(
  { state, reason }: Standing,
  { readiness }: WhyReport,
  first: WhyReport['objects'][number] | undefined,
): { cause?: string } {
  if (!IN_TROUBLE.has(state)) return {};
  if (first !== undefined && !NOT_ABOUT_HEALTH.has(reason)) {
    const { key, health } = first;
    const what =
      health?.message === undefined || health.message === ''
        ? (health?.state ?? 'not assessed yet')
        : health.message;
    return { cause: printable(`${key.kind} ${key.name}: ${what}`) };
  }
  const [line = ''] = readiness.message.split('\n', 1);
  return line === readiness.summary ? {} : { cause: shortDigest(printable(line)) };
}

export function fleetRow(fleet: Fleet, rollout: FleetRollout | undefined): Row {
  const { namespace = '', name } = fleet.metadata;
  const { pause, failing = [], startedAt } = rollout?.status ?? {};
  const [first] = failing;
  const since = pause?.at ?? startedAt;
  return {
    ...fleetStandingOf(fleet, rollout),
    kind: 'fleet',
    namespace,
    name,
    ...(since === undefined ? {} : { since }),
    ...(first === undefined ? {} : { cause: printable(failingText(first, signalsOf(fleet.spec))) }),
  };
}

export function keyOf({ kind, namespace, name }: Pick<Row, 'kind' | 'namespace' | 'name'>): string {
  return `${kind} ${namespace}/${name}`;
}

/** By need, those that hold others first, then by the time left, then by name. */
export function byNeed(a: Row, b: Row): number {
  return (
    ORDER.indexOf(a.state) - ORDER.indexOf(b.state) ||
    (b.holds?.length ?? 0) - (a.holds?.length ?? 0) ||
    Date.parse(a.until ?? '9999-01-01') - Date.parse(b.until ?? '9999-01-01') ||
    (keyOf(a) < keyOf(b) ? -1 : 1)
  );
}
