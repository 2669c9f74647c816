import type { KubeObject } from '../../api/object.ts';
import type { Commit } from './histories.ts';
import { DATABASE, REPLICA, thingsOf, WEB } from './repository.ts';

/** The objects and Releases of a history on the cluster, by name. */
export type Live = ReadonlyMap<string, KubeObject>;

const USED = [DATABASE.claim, DATABASE.secret];

/** The Secrets that a chart may generate. The data on the claim of the database needs both. */
const PASSWORDS = [DATABASE.secret, WEB.key];

/** What must hold after each commit. It knows Git, and what it has seen on the cluster before. */
export class Truths {
  /** Each object as it was first seen. */
  readonly #first = new Map<string, KubeObject>();
  /** A plain folder has had the key of the web server, whose values were then those of Git. */
  #isKeyOfGit = false;

  /** @param isTold the team has begun to delete the data that is not in Git */
  lossesAfter({ tree, unwanted }: Commit, live: Live, isTold = false): string[] {
    for (const [name, object] of live) if (!this.#first.has(name)) this.#first.set(name, object);
    const things = thingsOf(tree);
    const { folder } = things.find(({ name }) => name === WEB.key) ?? {};
    this.#isKeyOfGit ||= tree.folders.some(({ name, isChart }) => name === folder && !isChart);
    const isLost = (name: string) => {
      const { uid, deletionTimestamp } = live.get(name)?.metadata ?? {};
      return uid !== this.#first.get(name)?.metadata.uid || deletionTimestamp !== undefined;
    };
    const hasOtherValue = (name: string) => {
      const [now, first] = [valuesOf(live.get(name)), valuesOf(this.#first.get(name))];
      return now['password'] !== first['password'] || (REPLICA in now && now[REPLICA] !== first[REPLICA]);
    };
    const inGit = [...things, ...tree.folders].map(({ name }) => name);
    const late = [...unwanted, ...(unwanted.includes(DATABASE.claim) ? Object.values(WEB) : [])];
    const wanted = inGit.filter((name) => !late.includes(name));
    // The last commit ends the grace.
    const mustStay = (name: string) => inGit.includes(name) || !(isTold || tree.grace === '1s');
    const claims = [...this.#first].flatMap(([name, { kind }]) =>
      kind === 'PersistentVolumeClaim' ? name : [],
    );
    return [
      ...wanted.filter(isLost).map((name) => `${name} is in Git, and was deleted`),
      ...(wanted.includes(DATABASE.workload) ? USED : [])
        .filter(isLost)
        .map((name) => `${name} is in use, and was deleted`),
      ...claims
        .filter((name) => mustStay(name) && isLost(name))
        .map((name) => `${name} has data, and was deleted unasked`),
      ...PASSWORDS.filter((name) => name !== WEB.key || !this.#isKeyOfGit)
        .filter((name) => hasOtherValue(name) && (mustStay(name) || !isLost(DATABASE.claim)))
        .map((name) => `${name} has lost its generated value`),
    ];
  }
}

function valuesOf(secret: KubeObject | undefined): Record<string, string> {
  return (secret?.['data'] ?? {}) as Record<string, string>;
}

/** Whether the Secret of the database has the second key exactly if Git has it. */
export function hasKeysOfGit({ tree }: Commit, live: Live): boolean {
  const isInGit = tree.things.some(({ name }) => name === DATABASE.secret);
  return !isInGit || REPLICA in valuesOf(live.get(DATABASE.secret)) === (tree.hasReplica === true);
}

/** Whether an object that has left Git may be on the cluster before the team deletes its data. */
export function isData(name: string, live: Live): boolean {
  const { kind, data } = live.get(name) ?? ({} as Partial<KubeObject>);
  return kind === 'PersistentVolumeClaim' || (PASSWORDS.includes(name) && data !== undefined);
}

/** Whether an object that has left Git may be on the cluster in the end. */
export function mayStay(name: string, live: Live): boolean {
  if (name === `${DATABASE.secret}.convoy-parked`) return live.has(DATABASE.secret);
  const isPassword = PASSWORDS.includes(name) && isData(name, live) && live.has(DATABASE.claim);
  return isPassword || (USED.includes(name) && live.has(DATABASE.workload));
}
