import pMap from 'p-map';
import type { InventoryEntry } from '../../api/inventory.ts';
import { keyString, byKey, type KubeObject } from '../../api/object.ts';
import { ownerLabels } from '../../api/ownership.ts';
import type { Release } from '../../api/release.ts';
import { entryKey } from '../../apply/stored/inventory.ts';
import { KindFactsCache } from '../../apply/cluster/kindFacts.ts';
import { assess } from '../../engine/health/assess.ts';
import { OF_ITSELF } from '../../engine/health/assessment.ts';
import { localRules, type Rule, rulesOfSet, selectedSets } from '../../engine/health/rule.ts';
import { timestamp } from '../../engine/status/conditions.ts';
import { Discovery } from '../../kube/discovery/discovery.ts';
import { findLive, labelSelectorText } from '../../kube/find.ts';
import type { ApiResource } from '../../kube/resource.ts';
import { KubeError } from '../../kube/transport/errors.ts';
import { lastRunText, withHealthNow } from '../state/betweenCommands.ts';
import { withoutController } from '../state/liveness.ts';
import { runningRender } from '../state/waveStates.ts';
import { readInventory, withInventory } from './inventory.ts';
import { ruleSetsFor } from './ruleSets.ts';
import type { Session } from './session.ts';
import { storedValues } from '../../apply/stored/storedValues.ts';
import { Redaction } from '../../engine/source/redaction.ts';

const AT_ONCE = 4;

/** Objects of one type in one namespace. */
export interface TypeScope {
  type: ApiResource;
  scope: { namespace?: string; labelSelector: string };
}

type Hide = (text: string) => string;
type Health = Pick<NonNullable<InventoryEntry['health']>, 'state' | 'message'>;

/** Assesses the objects of Releases that no controller assesses, because a command with `--local` has applied them. */
export class HealthNow {
  readonly #session: Session;
  readonly #discovery: Discovery;
  readonly #facts: KindFactsCache;
  #ruleSets: ReturnType<typeof ruleSetsFor> | undefined;

  constructor(session: Session) {
    this.#session = session;
    this.#discovery = new Discovery(session.transport);
    this.#facts = new KindFactsCache(session.client);
  }

  /** @returns the Release as it is to be shown, and where its objects are */
  async of(release: Release): Promise<{ shown: Release; places: TypeScope[] }> {
    const unknown = (why: string): { shown: Release; places: TypeScope[] } => ({
      shown: withoutController(release, `its health is not known: ${why}; ${lastRunText(release)}`),
      places: [],
    });
    try {
      const inventory = await readInventory(this.#session, release);
      if ('unreadable' in inventory) return unknown(inventory.unreadable);
      if (inventory.length < (release.status?.inventory?.entries ?? 0))
        return unknown('its inventory is incomplete');
      return await this.#assess(release, inventory);
    } catch (error) {
      if (error instanceof KubeError) return unknown(error.message);
      throw error;
    }
  }

  async #assess(
    release: Release,
    inventory: readonly InventoryEntry[],
  ): Promise<{ shown: Release; places: TypeScope[] }> {
    const { rules: own = [], globalRuleSetSelector } = release.spec.healthAssessment ?? {};
    const { client } = this.#session;
    const sets = await (globalRuleSetSelector === undefined
      ? (this.#ruleSets ??= ruleSetsFor(client, []))
      : ruleSetsFor(client, [release]));
    const rules = [...localRules(own), ...selectedSets(sets, globalRuleSetSelector).flatMap(rulesOfSet)];
    const renderRef = runningRender(release);
    const applied = inventory.filter(
      (entry) => entry.renderRef === renderRef && entry.uid !== undefined && entry.purged !== true,
    );
    const groups = Map.groupBy(applied, ({ group, kind, namespace }) => [group, kind, namespace].join());
    const found = await pMap(groups.values(), (entries) => this.#assessAll(release, entries, rules), {
      concurrency: AT_ONCE,
    });
    const now = timestamp(new Date());
    const assessed = new Map(
      found.flatMap(({ healths }) =>
        healths.map(([entry, health]) => {
          const since = entry.health?.state === health.state ? entry.health.since : now;
          return [entry, { ...entry, health: { ...health, since, renderRef: entry.renderRef } }] as const;
        }),
      ),
    );
    const shown = withInventory(
      withHealthNow(release, [...assessed.values()], now),
      inventory.map((entry) => assessed.get(entry) ?? entry),
    );
    return { shown, places: found.flatMap(({ place }) => place ?? []) };
  }

  /** Controllers may quote an object that they cannot create, with values of Secrets. */
  async #hidingFor(release: Release): Promise<Hide> {
    const redaction = new Redaction(await storedValues(this.#session.client, release));
    return (text) => redaction.apply(text);
  }

  /** @param entries of one type in one namespace */
  async #assessAll(
    release: Release,
    entries: readonly InventoryEntry[],
    rules: readonly Rule[],
  ): Promise<{ healths: [InventoryEntry, Health][]; place?: TypeScope }> {
    const { client } = this.#session;
    const [{ group, version, kind, namespace }] = entries as [InventoryEntry];
    const all = (health: Health): [InventoryEntry, Health][] => entries.map((entry) => [entry, health]);
    const type =
      (await this.#discovery.resourceFor(group, kind, version)) ??
      (await this.#discovery.resourceFor(group, kind));
    if (type === undefined)
      return { healths: all({ state: 'Degraded', message: 'its kind does not exist any more' }) };
    const scope = {
      ...(namespace !== '' && { namespace }),
      labelSelector: labelSelectorText({ matchLabels: ownerLabels(release) }),
    };
    try {
      const [{ items }, facts] = await Promise.all([client.listAll(type, scope), this.#facts.of(type)]);
      const listed = byKey(items);
      let hide: Promise<Hide> | undefined;
      const hiding = (): Promise<Hide> => (hide ??= this.#hidingFor(release));
      const healthOf = async (entry: InventoryEntry): Promise<[InventoryEntry, Health]> => {
        const key = entryKey(entry);
        const live: KubeObject | undefined =
          listed.get(keyString(key)) ?? (await findLive(client, type, key));
        if (live === undefined) return [entry, ofMissing(entry, release)];
        if (live.metadata.uid === release.metadata.uid) return [entry, OF_ITSELF];
        const { state, message } = assess(live, new Date(), facts, rules);
        return [entry, { state, message: state === 'Healthy' ? message : (await hiding())(message) }];
      };
      return { healths: await pMap(entries, healthOf, { concurrency: AT_ONCE }), place: { type, scope } };
    } catch (error) {
      if (!(error instanceof KubeError)) throw error;
      return { healths: all({ state: 'Unknown', message: error.message }) };
    }
  }
}

/** Kubernetes removes finished Jobs that have a time to live. */
function ofMissing({ group, kind, namespace, name }: InventoryEntry, { status }: Release): Health {
  const isOwn = (job: { namespace: string; name: string }): boolean =>
    job.namespace === namespace && job.name === name;
  const isDone =
    group === 'batch' &&
    kind === 'Job' &&
    status?.jobs?.some((job) => isOwn(job) && job.result === 'Complete') === true;
  return isDone
    ? { state: 'Healthy', message: 'complete, and removed since' }
    : { state: 'Degraded', message: 'it does not exist' };
}
