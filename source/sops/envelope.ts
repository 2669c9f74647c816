// Reads who can open the data key of a file, from its `sops` section.
import { isMap } from '../../engine/objects/value.ts';
import type { Envelope, Recipient } from '../../engine/source/fetched.ts';

const KINDS = ['age', 'pgp', 'hc_vault', 'kms', 'gcp_kms', 'azure_kv'];
/** sops matches the names of fields in any case, so a field that is not listed could replace one that was checked. */
const FIELDS = new Set(
  'enc created_at recipient fp vault_address engine_path key_name arn role context aws_profile resource_id vault_url name version'.split(
    ' ',
  ),
);
/** Groups, and recipients of each kind in a group. Each is tried. */
const MAX_ITEMS = 64;

export function readEnvelope(section: Record<string, unknown>): Envelope {
  const listed = itemsOf(section['key_groups']);
  const groups = (listed.length === 0 ? [section] : listed).map((group) =>
    Object.fromEntries(
      KINDS.map((kind) => [kind, itemsOf(group[kind]).map(knownFields)] as const).filter(
        ([, all]) => all.length > 0,
      ),
    ),
  );
  const threshold = Math.max(2, Number(section['shamir_threshold']) || groups.length);
  return { groups, threshold: groups.length === 1 ? 1 : threshold };
}

/** In dotenv and INI, the section is flat, with names such as `pgp__list_0__map_enc`. Its lists come back as maps. */
export function unflattened(entries: readonly (readonly [string, string])[]): Record<string, unknown> {
  const newMap = (): Record<string, unknown> => Object.create(null) as Record<string, unknown>;
  const section = newMap();
  for (const [name, value] of entries) {
    const path = name.split(/__(?:list|map)_/, 8);
    const last = path.pop() ?? '';
    let parent = section;
    for (const step of path) {
      const child = parent[step];
      parent = parent[step] = isMap(child) ? child : newMap();
    }
    parent[last] = value.replaceAll('\\n', '\n');
  }
  return section;
}

function itemsOf(list: unknown): Record<string, unknown>[] {
  return typeof list === 'object' && list !== null
    ? Object.values(list).filter(isMap).slice(0, MAX_ITEMS)
    : [];
}

function knownFields(recipient: Record<string, unknown>): Recipient {
  const textsOf = (map: object): object =>
    Object.fromEntries(Object.entries(map).filter(([, value]) => typeof value === 'string'));
  const known = Object.entries(textsOf(recipient)).filter(([name]) => FIELDS.has(name));
  const { context } = recipient;
  return { ...Object.fromEntries(known), ...(isMap(context) && { context: textsOf(context) }) };
}
