import { type Chance, chanceOf } from '../helm/chance.ts';
import { COLLECTIONS, type Folder, type Thing, type Tree } from './repository.ts';

export interface Commit {
  /** For the message of a failure. */
  what: string;
  tree: Tree;
  /** What a user does to a Release before the commit. */
  hold?: { folder: Folder; by: 'suspend' | 'pin' };
  /** Whether the next commit comes as soon as one Release has seen this one. */
  isHasty: boolean;
}

/** The first commit is installed. The last one has no typo. */
export function drawHistory(seed: number): Commit[] {
  return new Author(chanceOf(seed)).history();
}

/** What a commit does, and the folder that gets objects by it. Undefined if it is not possible. */
type Change = () => { what: string; to?: Folder } | undefined;

class Author {
  readonly #chance: Chance;
  readonly #tree: Tree = { folders: [], things: [] };
  readonly #homes: number;
  /** What a deleted Release has left to another one. Until that one has applied it, no Release could prune it. */
  readonly #inherited = new Set<Folder | Thing>();
  #count = 0;

  constructor(chance: Chance) {
    this.#chance = chance;
    this.#homes = chance.upTo(2);
  }

  history(): Commit[] {
    const { is, one, upTo } = this.#chance;
    const { folders, things } = this.#tree;
    this.#addFolder(undefined).isSlow = false;
    for (let left = 1 + upTo(2); left > 0; left--) this.#addFolder(is(0.6) ? one(folders).name : undefined);
    for (const kind of [...Object.keys(COLLECTIONS), 'PersistentVolumeClaim'] as Thing['kind'][])
      things.push({ name: `thing-${things.length}`, kind, folder: one(folders).name });
    const commits: Commit[] = [{ what: 'install', tree: structuredClone(this.#tree), isHasty: false }];
    for (const length = 3 + upTo(2); commits.length < length;) {
      const before = [...this.#tree.folders];
      const { what, to } = one(this.#changes)() ?? {};
      if (what === undefined) continue;
      const fixed = this.#tree.folders.filter(({ hasTypo }) => hasTypo && is(0.4));
      for (const folder of fixed) folder.hasTypo = false;
      if (to !== undefined && is(0.3)) to.hasTypo = true;
      const held = to !== undefined && before.includes(to) && is(0.6) ? to : one(before);
      const hold = is(0.3) && { hold: { folder: { ...held }, by: one(['suspend', 'pin'] as const) } };
      commits.push({ what, tree: structuredClone(this.#tree), isHasty: is(0.25), ...hold });
    }
    for (const folder of this.#tree.folders) folder.hasTypo = false;
    return [...commits, { what: 'fix', tree: this.#tree, isHasty: false }];
  }

  readonly #changes: Change[] = [
    () => this.#move('move', this.#chance.one(this.#tree.folders)),
    () => this.#move('move', this.#chance.one(this.#tree.folders)),
    () => this.#move('split off', this.#addFolder(this.#chance.one(this.#tree.folders).name)),
    () => this.#withChild((child) => this.#merge('merge', child, this.#outside(child))),
    () => this.#withChild((child) => this.#merge('rename', child, this.#addFolder(child.parent))),
    () =>
      this.#withChild((child) => {
        const to = this.#outside(child);
        child.parent = to.name;
        return { what: `move ${child.name} to ${to.name}`, to };
      }),
    () => {
      const { things } = this.#tree;
      const thing = this.#chance.one(things);
      if (this.#inherited.has(thing) || things.length < 3) return undefined;
      things.splice(things.indexOf(thing), 1);
      return { what: `remove ${thing.name}` };
    },
    () =>
      this.#withChild((child) => {
        const tree = this.#tree;
        const folders = tree.folders.filter((one) => this.#isBelow(one, child));
        const things = tree.things.filter(({ folder }) => folders.some(({ name }) => name === folder));
        if (
          [...folders, ...things].some((one) => this.#inherited.has(one)) ||
          things.length === tree.things.length
        )
          return undefined;
        tree.folders = tree.folders.filter((one) => !folders.includes(one));
        tree.things = tree.things.filter((one) => !things.includes(one));
        // One that is behind may still have any of them.
        for (const one of [...tree.things, ...tree.folders]) this.#inherited.add(one);
        return { what: `remove ${child.name}` };
      }),
  ];

  #addFolder(parent: string | undefined): Folder {
    const { is, upTo } = this.#chance;
    const folder = {
      ...{ name: `r${this.#count++}`, home: upTo(this.#homes), parent, isGated: is(0.3) },
      ...{ hasHook: is(0.15), hasOwnLogin: is(0.3), isSlow: is(0.4), hasTypo: false },
    };
    this.#tree.folders.push(folder);
    return folder;
  }

  #move(verb: string, to: Folder): ReturnType<Change> {
    const { one, is } = this.#chance;
    const first = one(this.#tree.things);
    const moved = this.#tree.things.filter((thing) => thing === first || is(0.3));
    for (const thing of moved) thing.folder = to.name;
    return { what: `${verb} ${moved.map(({ name }) => name).join(' ')} to ${to.name}`, to };
  }

  #merge(verb: string, child: Folder, to: Folder): ReturnType<Change> {
    const tree = this.#tree;
    tree.folders = tree.folders.filter((one) => one !== child);
    for (const thing of tree.things.filter(({ folder }) => folder === child.name))
      this.#inherited.add(Object.assign(thing, { folder: to.name }));
    for (const folder of tree.folders.filter(({ parent }) => parent === child.name))
      this.#inherited.add(Object.assign(folder, { parent: to.name }));
    return { what: `${verb} ${child.name} to ${to.name}`, to };
  }

  #withChild(change: (child: Folder) => ReturnType<Change>): ReturnType<Change> {
    const children = this.#tree.folders.filter(
      (one) => one.parent !== undefined && !this.#inherited.has(one),
    );
    return children.length === 0 ? undefined : change(this.#chance.one(children));
  }

  #outside(child: Folder): Folder {
    return this.#chance.one(this.#tree.folders.filter((one) => !this.#isBelow(one, child)));
  }

  #isBelow(folder: Folder | undefined, top: Folder): boolean {
    if (folder === undefined || folder === top) return folder === top;
    return this.#isBelow(
      this.#tree.folders.find(({ name }) => name === folder.parent),
      top,
    );
  }
}
