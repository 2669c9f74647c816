import { RELEASE_LABEL } from '../../api/annotations.ts';
import type { KubeObject } from '../../api/object.ts';
import type { Commit } from './histories.ts';
import { DATABASE, thingsOf, WEB } from './repository.ts';

/** The objects and Releases of a history on the cluster, by name. */
export type Live = ReadonlyMap<string, KubeObject>;

const USED = [DATABASE.claim, DATABASE.secret];

/** What must hold after each commit. It knows Git, and what it has seen on the cluster before. */
export class Truths {
  /** Each object as it was first seen. */
  readonly #first = new Map<string, KubeObject>();

  lossesAfter({ tree, unwanted }: Commit, live: Live): string[] {
    for (const [name, object] of live) if (!this.#first.has(name)) this.#first.set(name, object);
    const isLost = (name: string) => {
      const { uid, deletionTimestamp } = live.get(name)?.metadata ?? {};
      return uid !== this.#first.get(name)?.metadata.uid || deletionTimestamp !== undefined;
    };
    const inGit = [...thingsOf(tree), ...tree.folders].map(({ name }) => name);
    const late = [...unwanted, ...(unwanted.includes(DATABASE.claim) ? Object.values(WEB) : [])];
    const wanted = inGit.filter((name) => !late.includes(name));
    const claims = [...this.#first].flatMap(([name, { kind }]) =>
      kind === 'PersistentVolumeClaim' ? name : [],
    );
    // The last commit ends the grace.
    const inGrace = claims.filter((name) => tree.grace === '1h' || (tree.grace && inGit.includes(name)));
    const passwords = [live, this.#first].map((all) => JSON.stringify(all.get(DATABASE.secret)?.['data']));
    return [
      ...wanted.filter(isLost).map((name) => `${name} is in Git, and was deleted`),
      ...(wanted.includes(DATABASE.workload) ? USED : [])
        .filter(isLost)
        .map((name) => `${name} is in use, and was deleted`),
      ...inGrace.filter(isLost).map((name) => `${name} was deleted in its grace`),
      ...(inGrace.includes(DATABASE.claim) && isLost(WEB.key)
        ? [`${DATABASE.claim} has lost the key of its data`]
        : []),
      ...(isLost(DATABASE.claim) || passwords[0] === passwords[1]
        ? []
        : [`${DATABASE.claim} has lost its password`]),
    ];
  }
}

/** Whether an object that has left Git may be on the cluster in the end. */
export function mayStay(name: string, live: Live): boolean {
  if (!USED.includes(name)) return false;
  const isPassword = name === DATABASE.secret && live.has(DATABASE.claim);
  // A deleted Release has left it while it was in use.
  const hasOwner = live.has(live.get(name)?.metadata.labels?.[RELEASE_LABEL] ?? '');
  return live.has(DATABASE.workload) || isPassword || !hasOwner;
}
