import type { InventoryEntry, ReleaseInventorySpec, StoredEntry } from '../../api/inventory.ts';
import { migratedEntries } from '../../engine/migrate/migrate.ts';

type Common = NonNullable<ReleaseInventorySpec['common']>;

/** Stands for a render that is not known, because shard 0 was deleted. */
const UNKNOWN = `sha256:${'0'.repeat(64)}`;

/**
 * The entries of the shards of one Release, in any order.
 * @param lastApplied the render for entries whose shard 0 is missing
 */
export function entriesOf(
  shards: readonly (ReleaseInventorySpec | undefined)[],
  lastApplied = UNKNOWN,
): InventoryEntry[] {
  const common = shards.find((shard) => shard?.common !== undefined)?.common;
  const { renderRef = lastApplied, assessedFor = UNKNOWN } = common ?? {};
  const entries = shards
    .flatMap((shard) => shard?.entries ?? [])
    .map(({ health, ...entry }) => ({
      renderRef,
      ...entry,
      ...(health && { health: { renderRef: assessedFor, ...health } }),
    }));
  return migratedEntries(entries, shards);
}

/** How entries are stored. Those of shard 0 stay whole, and so all of an inventory with one shard. */
export function shardSpecs(shards: readonly InventoryEntry[][]): ReleaseInventorySpec[] {
  const [first = [], ...others] = shards;
  const entries = others.flat();
  const renderRef = mostCommon(entries.map((entry) => entry.renderRef));
  if (renderRef === undefined) return shards.map((whole) => ({ entries: whole }));
  const assessedFor = mostCommon(entries.flatMap(({ health }) => health?.renderRef ?? []));
  const common = { renderRef, ...(assessedFor !== undefined && { assessedFor }) };
  return [
    { common, entries: first },
    ...others.map((shard) => ({ entries: shard.map((entry) => without(common, entry)) })),
  ];
}

function without(common: Common, { renderRef, health, ...entry }: InventoryEntry): StoredEntry {
  const stored: StoredEntry = entry;
  if (renderRef !== common.renderRef) stored.renderRef = renderRef;
  if (health === undefined) return stored;
  const { renderRef: assessedFor, ...rest } = health;
  stored.health = assessedFor === common.assessedFor ? rest : health;
  return stored;
}

function mostCommon(texts: readonly string[]): string | undefined {
  const groups = [...Map.groupBy(texts, (text) => text)];
  return groups.sort(([, a], [, b]) => b.length - a.length)[0]?.[0];
}
