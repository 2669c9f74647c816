import { LRUCache } from 'lru-cache';
import { jsonIn, jsonObjectIn } from '../../api/json.ts';
import type { CommitStatus, Post } from '../../api/notifications.ts';
import { isMap, omit } from '../../engine/objects/value.ts';
import { unless } from '../../kube/transport/errors.ts';
import { NotDelivered, type Outbox } from '../../runtime/web/outbox.ts';

/** One status of a commit, for one receiver. */
export interface Telling {
  /** The same for all statuses that replace each other. */
  key: string;
  state: CommitStatus['state'];
  /** An earlier controller may have sent a status for this commit. */
  mayBeKnown: boolean;
}

interface Line {
  /** Settles when the latest status is sent. */
  last?: Promise<unknown>;
  latest?: Post;
  /** On GitLab, the pipeline that has the first status. */
  pipeline?: number | undefined;
}

type Listed = Record<string, unknown>;

/** By default, Gitea sends no more. It reads the size from `limit`, and the others from `per_page`. */
const PAGE = 50;
const MAX_PAGES = 20;
/** A status that has waited for this long is skipped if there is a later one (ms). */
const STALE_MS = 10_000;

/**
 * Posts the statuses of each commit in their order (docs/guides/git-hosts.md, "Statuses of commits"). The host is the record of what was delivered, and
 * into which pipeline, so a new controller asks it once.
 */
export class CommitPosts {
  readonly #outbox: Outbox;
  readonly #lines = new LRUCache<string, Line>({ maxSize: 50_000, sizeCalculation: () => 1 });
  /** Many Releases read one commit. */
  readonly #lists = new LRUCache<string, Promise<Listed[]>>({ max: 100, ttl: 300_000, ttlAutopurge: true });

  constructor(outbox: Outbox) {
    this.#outbox = outbox;
  }

  /** @throws NotDelivered */
  async post(url: string, given: Post, { key, mayBeKnown }: Telling): Promise<void> {
    // Gitea has the format of GitHub, but not its limit.
    const post = url.includes('/api/v1/repos/') ? omit(given, 'perMinute') : given;
    const line = this.#lines.get(`${url} ${key}`) ?? {};
    this.#lines.set(`${url} ${key}`, line);
    const [before, sinceMs] = [line.last, performance.now()];
    const isOutdated = (): boolean => line.latest !== post && performance.now() - sinceMs > STALE_MS;
    const send = async (): Promise<void> => {
      if (before === undefined && mayBeKnown && (await this.#isKnown(url, post, line))) return;
      const body = { ...post.body, ...(line.pipeline !== undefined && { pipeline_id: line.pipeline }) };
      try {
        const answer = await this.#outbox.post(url, body, { ...post, isOutdated });
        line.pipeline ??= pipelineIn(jsonObjectIn(answer));
      } catch (error) {
        // The pipeline may have been deleted.
        if (error instanceof NotDelivered && error.status === 404) line.pipeline = undefined;
        throw error;
      }
    };
    line.latest = post;
    await (line.last = before === undefined ? send() : before.then(send, send));
  }

  /** Whether the host has this status already. Also finds the pipeline of an earlier one. */
  async #isKnown(url: string, post: Post, line: Line): Promise<boolean> {
    const id = JSON.stringify([url, post.listed?.path, post.headers]);
    const listing = this.#lists.get(id) ?? this.#list(url, post);
    this.#lists.set(id, listing);
    const own = (await listing).filter(({ name }) => name === post.listed?.name);
    const found = own.find(({ state }) => state === 'running') ?? own.at(-1);
    line.pipeline = pipelineIn(found);
    return found !== undefined && found['state'] === post.listed?.state;
  }

  /** If the token may not read them, the status is sent again, and that request reports any fault. */
  async #list(url: string, post: Post): Promise<Listed[]> {
    const all: Listed[] = [];
    for (let page = 1; page <= MAX_PAGES && all.length === (page - 1) * PAGE; page++) {
      const reading = this.#outbox.get(url, {
        ...post,
        path: `${post.listed?.path ?? ''}?per_page=${PAGE}&limit=${PAGE}&page=${page}`,
      });
      const answer = jsonIn((await reading.catch(unless((error) => error instanceof NotDelivered))) ?? '');
      for (const { context, name = context, status, state = status, pipeline_id } of [
        isMap(answer) ? answer['statuses'] : answer,
      ]
        .flat()
        .filter(isMap))
        all.push({ name, state, pipeline_id });
    }
    return all;
  }
}

function pipelineIn(status: Listed | undefined): number | undefined {
  const id = status?.['pipeline_id'];
  return typeof id === 'number' ? id : undefined;
}
