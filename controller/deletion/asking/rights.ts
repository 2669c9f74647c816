// A reply counts only if its author may write the object. Otherwise anybody who can create a Release could keep the objects of others.
//
// Example: a Release of another team renders a claim that this one is pruning. A dry run with that team's ServiceAccount is refused, so the
// claim is pruned.
import { GROUP } from '../../../api/group.ts';
import { keyString, type ObjectKey } from '../../../api/object.ts';
import type { Release } from '../../../api/release.ts';
import type { Reply } from './reply.ts';
import type { ReleaseOrSet } from '../../../engine/prune/neighbors.ts';
import { isAccessDenied } from '../../../kube/refusal.ts';
import { ApiError } from '../../../kube/transport/errors.ts';
import type { ReleaseRun } from '../../run/run.ts';
import type { Poll } from './poll.ts';
import type { Reader } from './reader.ts';

export class Rights {
  readonly #run: ReleaseRun;
  readonly #reader: Reader;
  readonly #poll: Poll;
  /** The results of dry runs, by who has tried to write what. */
  readonly #tried = new Map<string, Promise<boolean>>();

  constructor(run: ReleaseRun, reader: Reader, poll: Poll) {
    this.#run = run;
    this.#reader = reader;
    this.#poll = poll;
  }

  async counts({ from, kind }: Reply, key: ObjectKey): Promise<boolean> {
    const { namespace = '', name } = this.#run.release.metadata;
    if (kind === 'makes it again')
      return await this.#mayWrite(from, { group: GROUP, kind: 'Release', namespace, name });
    if (await this.#mayWriteOnTarget(from, key)) return true;
    // A parent that is still applying the author may be about to grant it the right, so the parent's own rights count.
    const [parent] = this.#poll.families.ancestorsOf(from);
    return (
      parent !== undefined &&
      this.#poll.isUnderWay(parent, from) &&
      (await this.#mayWriteOnTarget(parent, key))
    );
  }

  async #mayWriteOnTarget(author: ReleaseOrSet, key: ObjectKey): Promise<boolean> {
    const { services, release } = this.#run;
    if (services.others.sharesTarget(actingAs(author), release)) return await this.#mayWrite(author, key);
    // The author writes to another cluster, so it cannot be tested. It counts if it can make a Release like the asking one.
    return this.#isInSameNamespace(author) || this.#poll.families.ancestorsOf(release).includes(author);
  }

  /** Only a clear refusal is a no: after any other error, the author counts, so that the object is kept. */
  async #mayWrite(author: ReleaseOrSet, key: ObjectKey): Promise<boolean> {
    if (author.kind === 'ReleaseSet' && this.#isInSameNamespace(author)) return true;
    const acting = actingAs(author);
    const { serviceAccountName, clusterRef } = acting.spec;
    const id = JSON.stringify([author.metadata.namespace, serviceAccountName, clusterRef, keyString(key)]);
    return await this.#tried.getOrInsertComputed(id, async () => {
      try {
        await this.#tryWrite(acting, key);
        return true;
      } catch (error) {
        if (!(error instanceof ApiError)) this.#reader.unlessNoAnswer(error);
        return !isAccessDenied(error);
      }
    });
  }

  async #tryWrite(acting: Release, key: ObjectKey): Promise<void> {
    const { services, signal } = this.#run;
    const { target, actsAs } = services.others.servicesOf(acting);
    const hasSameRights = actsAs?.user === services.actsAs?.user && target.name === services.target.name;
    if (hasSameRights) return;
    const resource = await target.discovery.resourceFor(key.group, key.kind);
    if (resource !== undefined)
      await target.client.patch(resource, key, { type: 'merge', patch: {} }, { dryRun: true, signal });
  }

  #isInSameNamespace({ metadata }: ReleaseOrSet): boolean {
    return metadata.namespace === this.#run.release.metadata.namespace;
  }
}

/** A set acts like a Release that has only its ServiceAccount. */
function actingAs(author: ReleaseOrSet): Release {
  if (author.kind === 'Release') return author;
  return { ...author, spec: { serviceAccountName: author.spec.serviceAccountName } } as unknown as Release;
}
