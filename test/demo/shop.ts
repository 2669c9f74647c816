import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parseAllDocuments } from 'yaml';
import { SYNC_WAVE } from '../../api/annotations.ts';
import { groupOf, keyOf, keyString, type KubeObject, type ObjectKey } from '../../api/object.ts';

/** Directory with the files of the example. */
export const SHOP_FOLDER = 'manifests/examples/shop';
/** A Release that reads these files from a ConfigMap. */
export const SHOP_RELEASE = 'manifests/examples/shop-release.yaml';

/** Names of the waves, by number. */
export const WAVE_NAMES = ['platform', 'database', 'migration', 'services', 'frontend'];

/** An object of the example and its wave. */
export interface ShopObject {
  object: KubeObject;
  wave: number;
}

/** Reads the objects of the example, sorted by wave. */
export async function readShop(root: string): Promise<ShopObject[]> {
  const objects = await readObjects(root);
  return objects
    .map((object) => ({ object, wave: Number(object.metadata.annotations?.[SYNC_WAVE] ?? 0) }))
    .sort((a, b) => a.wave - b.wave);
}

async function readObjects(root: string): Promise<KubeObject[]> {
  const folder = join(root, SHOP_FOLDER);
  const files = (await readdir(folder)).filter((name) => name.endsWith('.yaml')).sort();
  const texts = await Promise.all(files.map((name) => readFile(join(folder, name), 'utf8')));
  return texts.flatMap((text) => parseAllDocuments(text).map((document) => document.toJS() as KubeObject));
}

/** A kind of object in the example, which has to be watched. */
export interface Kind {
  group: string;
  kind: string;
  keys: ReadonlySet<string>;
  isWatched: boolean;
}

/** Groups objects by kind. */
export function byKind(objects: readonly KubeObject[]): Kind[] {
  const kinds = Map.groupBy(objects, ({ apiVersion, kind }) => `${kind}.${groupOf(apiVersion)}`);
  return Array.from(kinds.values(), (members) => {
    const [{ apiVersion, kind }] = members as [KubeObject];
    const keys = new Set(members.map((member) => keyString(keyOf(member))));
    return { group: groupOf(apiVersion), kind, keys, isWatched: false };
  });
}

/** Returns `frontend` or `shop/frontend`. */
export function nameOf({ namespace, name }: ObjectKey): string {
  return namespace === '' ? name : `${namespace}/${name}`;
}
