import { hash } from 'node:crypto';
import { APPROVE_PRUNE, SET_ELEMENT, SET_LABEL, SET_ORIGIN, SET_REVISION } from '../../api/annotations.ts';
import { RESOURCES } from '../../api/group.ts';
import { labelValue } from '../../api/ownership.ts';
import type { Release } from '../../api/release.ts';
import type { ReleaseSet } from '../../api/set.ts';
import { appliedVersion } from '../../api/version.ts';
import { CliProblem, type Warn } from '../base/problem.ts';
import { asShown } from '../session/controllers.ts';
import { getNamed } from '../session/get.ts';
import type { Session } from '../session/session.ts';
import { originIn } from '../../engine/revisions/revision.ts';
import { wavesOfSet } from './waves.ts';
import type { Fleet } from '../../api/fleet/fleet.ts';
import type { FleetRollout } from '../../api/fleet/rollout.ts';
import type { ListedState } from '../../engine/summary/listedState.ts';
import { listedStateOfFleet } from '../../engine/summary/listedStateOfFleet.ts';
import { isForbidden, isNotFound, unless } from '../../kube/transport/errors.ts';
import { canonicalJson } from '../../engine/objects/canonical.ts';

export interface SetState {
  set: ReleaseSet;
  releases: readonly Release[];
  /** What its Fleet says by itself. */
  ofFleet?: ListedState | undefined;
}

/** A set and its Releases. If no controller runs, none of them is shown as ready. */
export async function readSet(session: Session, name: string, warn: Warn): Promise<SetState> {
  const scope = { namespace: session.namespace, labelSelector: `${SET_LABEL}=${labelValue(name)}` };
  const stored = await getNamed<ReleaseSet>(session, RESOURCES.ReleaseSet, name);
  const [{ items }, ofFleet] = await Promise.all([
    session.client.listAll<Release>(RESOURCES.Release, scope),
    stored.spec.fleet && stateOfFleet(session, name),
  ]);
  const [set, ...releases] = await asShown(session, [stored, ...items] as const, warn);
  return { set, releases, ofFleet };
}

async function stateOfFleet({ client, namespace }: Session, name: string): Promise<ListedState | undefined> {
  const unseen = unless(isNotFound, isForbidden);
  const fleet = await client.get<Fleet>(RESOURCES.Fleet, { namespace, name }).catch(unseen);
  const current = fleet?.status?.rollout;
  if (fleet === undefined || current === undefined) return undefined;
  return listedStateOfFleet(
    fleet,
    await client.get<FleetRollout>(RESOURCES.FleetRollout, { namespace, name: current }).catch(unseen),
  );
}

/** The Releases of a set by the elements of its first two generators. Those of earlier waves come first. */
export interface Grid {
  rows: { name: string; cells: Release[][] }[];
  columns: string[];
}

export function gridOf({ set, releases }: SetState): Grid {
  const waves = new Map(
    wavesOfSet(set, releases, ({ metadata }) => metadata.name).flatMap((wave) =>
      wave.releases.map((name) => [name, wave.number] as const),
    ),
  );
  const placed = releases.map((release) => {
    const [row = release.metadata.name, column = ''] = elementsOf(release);
    return { release, row, column, wave: waves.get(release.metadata.name) ?? 0 };
  });
  const orderedBy = (side: 'row' | 'column'): typeof placed =>
    placed.toSorted((a, b) => a.wave - b.wave || Number(a[side] > b[side]) - Number(a[side] < b[side]));
  const columns = [...new Set(orderedBy('column').map(({ column }) => column))];
  const rows = [...Map.groupBy(orderedBy('row'), ({ row }) => row)];
  return {
    columns,
    rows: rows.map(([name, own]) => {
      const cells = Map.groupBy(own, ({ column }) => column);
      return {
        name,
        cells: columns.map((column) => (cells.get(column) ?? []).map(({ release }) => release)),
      };
    }),
  };
}

/** Anybody who may edit the Release can have changed the annotation. */
function elementsOf({ metadata }: Release): string[] {
  const names = (metadata.annotations?.[SET_ELEMENT] ?? '').match(/"(?:[^"\\]|\\["\\])*"/g) ?? [];
  return names.map((name) => name.slice(1, -1).replaceAll(/\\(.)/g, '$1'));
}

/**
 * Allows the deletion of exactly the Releases that wait for it.
 * @param approval what the user has seen in `status.pruneApproval`; default: the present one
 * @throws CliProblem if none waits, or other ones do
 */
export async function approvePrune(session: Session, name: string, approval?: string): Promise<ReleaseSet> {
  const { namespace, client } = session;
  const set = await getNamed<ReleaseSet>(session, RESOURCES.ReleaseSet, name);
  const { pruneApproval } = set.status ?? {};
  const hints = [`to see its state: kubectl convoy set why ${name} -n ${namespace}`];
  if (pruneApproval === undefined)
    throw new CliProblem(`no deletion of ReleaseSet ${name} in ${namespace} waits for approval`, { hints });
  if (approval !== undefined && approval !== pruneApproval)
    throw new CliProblem(
      `the list of Releases to delete has changed since ${approval}; nothing is approved`,
      { hints },
    );
  const patch = { metadata: { annotations: { [APPROVE_PRUNE]: pruneApproval } } };
  await client.patch(
    RESOURCES.ReleaseSet,
    { namespace, name },
    { type: 'merge', patch },
    { fieldManager: 'kubectl-convoy' },
  );
  return set;
}

/**
 * What people know the content of a Release by, such as its commit. The name of its revision may be after another Release.
 * @param of `running` differs from `wanted` after a rollback, with a pin, and before the content is applied
 */
export function originOf(
  { metadata: { annotations = {} }, spec, status }: Release,
  of: 'running' | 'wanted' = 'running',
): string {
  const { revision = '' } = (of === 'running' ? appliedVersion(status) : undefined) ?? {};
  const { source, content } = spec;
  const applied = revision.match(/(?<=sha1:)\w+/g);
  const commits = applied ?? [source, content?.helm?.valuesSource].flatMap((one) => one?.git?.commit ?? []);
  const chart = source.chart && (/^[^@\s]+(?=@)/.exec(revision)?.[0] ?? source.chart.version);
  const parts = [annotations[SET_ORIGIN], chart, ...commits.map((one) => one.slice(0, 7))];
  const origin = parts.filter(Boolean).join('+') || originIn(annotations[SET_REVISION] ?? '');
  // After an edit of a ConfigMap, Releases differ at one commit.
  const pins = [...(content?.variablesFrom ?? []), ...(content?.helm?.valuesFrom ?? [])].flatMap(
    ({ pinned }) => (pinned === undefined ? [] : [pinned]),
  );
  return pins.length === 0 ? origin : `${origin}+${hash('sha256', canonicalJson(pins)).slice(0, 4)}`;
}
