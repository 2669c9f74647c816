import { type Chance, chanceOf } from '../helm/chance.ts';
import { COLLECTIONS, DATABASE, type Folder, SET, type Thing, thingsOf, type Tree } from './repository.ts';

export interface Commit {
  /** For the message of a failure. */
  what: string;
  tree: Tree;
  /** What a user does to a Release before the commit. */
  hold?: { folder: Folder; by: 'suspend' | 'pin' };
  /** The Release that a user deletes before the commit. It is then created again. */
  reinstalled?: Folder;
  /** Whether the next commit comes as soon as one Release has seen this one. */
  isHasty: boolean;
  /** The objects and Releases that no Release has wanted for a while. Only data and what a workload uses outlast that. */
  unwanted: string[];
}

/**
 * The first commit is installed. The last one has no typo, and ends each grace.
 * @param isPlain without a database, charts, sets, graces, late Releases and reverts
 */
export function drawHistory(seed: number, { isPlain = false } = {}): Commit[] {
  return new Author(chanceOf(seed), isPlain ? undefined : chanceOf(seed + 0x5f3759df)).history();
}

/** The same, and a generated key of the database comes and goes. A user may also delete the Release that has it, and create that again. */
export function drawHistoryWithKeys(seed: number): Commit[] {
  const { is } = chanceOf(seed + 0x2545f491);
  const [install, ...later] = drawHistory(seed) as [Commit, ...Commit[]];
  const { folders, things } = install.tree;
  const home = things.find(({ name }) => name === DATABASE.secret)?.folder;
  const reinstalled = folders.find(({ name }) => name === home);
  const isAlone = reinstalled?.parent !== SET && folders.every(({ parent }) => parent !== home);
  if (reinstalled !== undefined && isAlone && is(0.7)) {
    const own = thingsOf(install.tree).filter(({ folder }) => folder === home);
    const unwanted = [reinstalled, ...own].map(({ name }) => name);
    later.unshift({ ...structuredClone(install), what: `reinstall ${reinstalled.name}`, reinstalled });
    for (const commit of later) commit.unwanted.push(...unwanted);
  }
  install.tree.hasReplica = true;
  for (const commit of later) commit.tree.hasReplica = is(0.5);
  return [install, ...later];
}

/** What a commit does, and the folder that gets objects by it. Undefined if it is not possible. */
type Change = () => { what: string; to?: Folder } | undefined;

const OF_DATABASE: readonly string[] = Object.values(DATABASE);

class Author {
  readonly #chance: Chance;
  /** Draws what a plain history lacks, so that plain histories keep their seeds. */
  readonly #more: Chance | undefined;
  readonly #tree: Tree = { folders: [], things: [], grace: undefined };
  readonly #unwanted = new Set<string>();
  readonly #homes: number;
  /** What a deleted Release has left to another one. Until that one has applied it, no Release could prune it. */
  readonly #inherited = new Set<Folder | Thing>();
  #count = 0;

  constructor(chance: Chance, more: Chance | undefined) {
    this.#chance = chance;
    this.#more = more;
    this.#homes = chance.upTo(2);
  }

  history(): Commit[] {
    const { is, one, upTo } = this.#chance;
    const tree = this.#tree;
    this.#install();
    const commits = [this.#commit('install')];
    for (const length = 3 + upTo(2); commits.length < length;) {
      const before = { folders: [...tree.folders], things: [...tree.things] };
      const change = this.#more?.is(0.5) === true ? this.#more.one(this.#risks) : one(this.#changes);
      const { what, to } = change() ?? {};
      if (what === undefined) continue;
      this.#useExistingSecret();
      const fixed = tree.folders.filter(({ hasTypo }) => hasTypo && is(0.4));
      for (const folder of fixed) folder.hasTypo = false;
      if (to !== undefined && is(0.3)) to.hasTypo = true;
      const held = to !== undefined && before.folders.includes(to) && is(0.6) ? to : one(before.folders);
      const hold = is(0.3) && { hold: { folder: { ...held }, by: one(['suspend', 'pin'] as const) } };
      commits.push({ ...this.#commit(what), isHasty: is(0.25), ...hold });
      if (to === undefined && this.#more?.is(0.6) === true) commits.push(this.#revert(before));
    }
    for (const folder of tree.folders) folder.hasTypo = false;
    tree.grace &&= '1s';
    return [...commits, this.#commit('fix')];
  }

  #commit(what: string): Commit {
    return { what, tree: structuredClone(this.#tree), isHasty: false, unwanted: [...this.#unwanted] };
  }

  #install(): void {
    const { is, one, upTo } = this.#chance;
    const { folders, things } = this.#tree;
    this.#addFolder(undefined).isSlow = false;
    for (let left = 1 + upTo(2); left > 0; left--) this.#addFolder(is(0.6) ? one(folders).name : undefined);
    const more = this.#more;
    if (more?.is(0.4) === true) for (let left = 2; left > 0; left--) this.#addFolder(SET);
    for (const kind of [...Object.keys(COLLECTIONS), 'PersistentVolumeClaim'] as Thing['kind'][])
      things.push({ name: `thing-${things.length}`, kind, folder: one(folders).name });
    if (more === undefined) return;
    if (more.is(0.6)) this.#tree.grace = '1h';
    const chart = Object.assign(more.one(folders), { isChart: true });
    const near = () => (more.is(0.7) ? chart : more.one(folders)).name;
    things.push(
      { name: DATABASE.secret, kind: 'Secret', folder: chart.name },
      { name: DATABASE.claim, kind: 'PersistentVolumeClaim', folder: near() },
      { name: DATABASE.workload, kind: more.one(['Deployment', 'StatefulSet'] as const), folder: near() },
    );
  }

  /** Only a chart can keep a generated password, so any other folder merely names the Secret. */
  #useExistingSecret(): void {
    const tree = this.#tree;
    tree.things = tree.things.filter(
      ({ name, folder }) =>
        name !== DATABASE.secret || tree.folders.some((one) => one.name === folder && one.isChart),
    );
  }

  #revert({ folders, things }: Pick<Tree, 'folders' | 'things'>): Commit {
    const tree = this.#tree;
    const remaining = new Set(namesIn(tree));
    Object.assign(tree, { folders, things });
    for (const name of namesIn(tree)) if (!remaining.has(name)) this.#unwanted.add(name);
    return this.#commit('revert');
  }

  /** The changes that need the net below the asking of neighbors. */
  readonly #risks: Change[] = [
    () => this.#remove(OF_DATABASE),
    () => this.#remove([DATABASE.workload, DATABASE.secret]),
    () => this.#removeFolderWith(DATABASE.claim),
    () => {
      const workload = this.#tree.things.find(({ name }) => name === DATABASE.workload);
      if (workload === undefined || this.#remove([DATABASE.secret, DATABASE.claim]) === undefined)
        return undefined;
      const to = this.#chance.one(this.#tree.folders);
      workload.folder = to.name;
      return { what: `move the database to ${to.name}, with existingSecret and existingClaim`, to };
    },
    () => {
      const to = Object.assign(this.#addFolder(undefined), { isChart: true });
      const moved = this.#tree.things.filter(
        ({ name }) => OF_DATABASE.includes(name) || this.#chance.is(0.3),
      );
      for (const thing of moved) this.#unwanted.add(Object.assign(thing, { folder: to.name }).name);
      return { what: `move ${moved.map(({ name }) => name).join(' ')} to the late ${to.name}`, to };
    },
    () =>
      this.#tree.folders.some(({ parent }) => parent === SET)
        ? this.#move('split off', this.#addFolder(SET))
        : undefined,
  ];

  readonly #changes: Change[] = [
    () => this.#move('move', this.#chance.one(this.#tree.folders)),
    () => this.#move('move', this.#chance.one(this.#tree.folders)),
    () => this.#move('split off', this.#addFolder(this.#chance.one(this.#tree.folders).name)),
    () => this.#withChild((child) => this.#merge('merge', child, this.#outside(child))),
    () => this.#withChild((child) => this.#merge('rename', child, this.#addFolder(child.parent))),
    () =>
      this.#withChild((child) => {
        if (child.parent === SET) return undefined;
        const to = this.#outside(child);
        child.parent = to.name;
        return { what: `move ${child.name} to ${to.name}`, to };
      }),
    () => {
      const { name } = this.#chance.one(this.#tree.things);
      return this.#tree.things.length < 3 ? undefined : this.#remove([name]);
    },
    () => this.#withChild((child) => this.#removeFolder(child)),
  ];

  #remove(names: readonly string[]): ReturnType<Change> {
    const tree = this.#tree;
    const things = tree.things.filter(({ name }) => names.includes(name));
    const isPossible = things.length > 0 && things.length < tree.things.length;
    if (!isPossible || things.some((one) => this.#inherited.has(one))) return undefined;
    tree.things = tree.things.filter((one) => !things.includes(one));
    return { what: `remove ${things.map(({ name }) => name).join(' ')}` };
  }

  #removeFolderWith(thing: string): ReturnType<Change> {
    const { folder } = this.#tree.things.find(({ name }) => name === thing) ?? {};
    const child = this.#children().find(({ name }) => name === folder);
    return child && this.#removeFolder(child);
  }

  #removeFolder(child: Folder): ReturnType<Change> {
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
  }

  #addFolder(parent: string | undefined): Folder {
    const { is, upTo } = this.#chance;
    const folder = {
      ...{ name: `r${this.#count++}`, home: upTo(this.#homes), parent, isGated: is(0.3) },
      ...{ hasHook: is(0.15), hasOwnLogin: is(0.3), isSlow: is(0.4), hasTypo: false },
      ...{ isChart: this.#more?.is(0.2) === true, ...(parent === SET && { home: 0, isGated: false }) },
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
    const children = this.#children();
    return children.length === 0 ? undefined : change(this.#chance.one(children));
  }

  /** Those that a commit may remove. The set keeps one, since it refuses to be empty. */
  #children(): Folder[] {
    const { folders } = this.#tree;
    const first = folders.find(({ parent }) => parent === SET);
    return folders.filter((one) => one.parent !== undefined && one !== first && !this.#inherited.has(one));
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

function namesIn(tree: Tree): string[] {
  return [...thingsOf(tree), ...tree.folders].map(({ name }) => name);
}
