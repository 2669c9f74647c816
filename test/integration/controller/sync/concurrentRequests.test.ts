import { setTimeout as delay } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { SYNC } from '../../../../api/annotations.ts';
import type { Release } from '../../../../api/release.ts';
import { formatSyncRequest, joinOrReplace } from '../../../../api/syncRequest.ts';
import { configMapYaml, releasesPath } from '../../../support/releases.ts';
import { syncToken } from '../../../support/syncToken.ts';
import { NAME, useReleases } from '../fixture.ts';

const releases = useReleases();

const CLIENTS = 10;
const EACH = 20;

/** All results that were in the status, which itself keeps only the last ones. */
class Outcomes {
  readonly #results = new Map<string, string>();
  readonly #superseded = new Map<string, string>();
  /** The times at which each request was started. */
  readonly #taken = new Map<string, Set<string>>();

  see({ status }: Pick<Release, 'status'>): void {
    for (const { id, at = '', result, supersedes = [] } of status?.sync?.recent ?? []) {
      this.#taken.set(id, (this.#taken.get(id) ?? new Set()).add(at));
      if (result !== undefined) this.#results.set(id, result);
      for (const replaced of supersedes) this.#superseded.set(replaced, id);
    }
  }

  /** Whether the request was handled, or the one that replaced it. */
  isHandled(id: string): boolean {
    const replacedBy = this.#superseded.get(id);
    return this.#results.has(id) || (replacedBy !== undefined && this.isHandled(replacedBy));
  }

  timesTaken(id: string): number {
    return this.#taken.get(id)?.size ?? 0;
  }
}

/** Requests a sync over HTTP with a token, like a pipeline. @returns the id of the request */
async function post(token: string): Promise<string> {
  const url = `${await releases.controller.url}/sync/${releases.namespace}/${NAME}?force=true`;
  for (;;) {
    const response = await fetch(url, { method: 'POST', headers: { authorization: `Bearer ${token}` } });
    const { id, error } = (await response.json()) as { id?: string; error?: string };
    if (response.status === 202 && id !== undefined) return id;
    // Conflicts with the other clients are retried, which can use up the caller's budget.
    if (response.status === 429) await delay(1_000 * Number(response.headers.get('retry-after')));
    else if (![409, 503].includes(response.status)) throw new Error(`${response.status}: ${error ?? ''}`);
  }
}

/** Requests a sync by the annotation, like kubectl convoy, unless the Release has changed since it was read. */
async function annotate(id: string): Promise<string> {
  const { api } = releases.cluster;
  const path = `${releasesPath(releases.namespace)}/${NAME}`;
  for (;;) {
    const { metadata, status } = (await api.must('GET', path)) as unknown as Release;
    const handled = (status?.sync?.recent ?? []).map((request) => request.id);
    const decision = joinOrReplace(metadata.annotations?.[SYNC], handled, { id, force: true });
    if ('join' in decision) return decision.join.id;
    const { resourceVersion } = metadata;
    const annotations = { [SYNC]: formatSyncRequest(decision.write) };
    const reply = await api.request('PATCH', path, { metadata: { resourceVersion, annotations } });
    if (reply.status === 200) return id;
    expect(reply.status).toBe(409);
  }
}

test('Each of two hundred forced syncs from ten concurrent clients is handled once, or replaced by another one that names it', async () => {
  await releases.create({ source: { inline: configMapYaml('web') } });
  await releases.ready('Applied');
  const tokens = await Promise.all(
    Array.from({ length: CLIENTS / 2 }, (_, client) => syncToken(releases, `pipeline-${client}`, ['update'])),
  );

  const outcomes = new Outcomes();
  const enough = new AbortController();
  const following = releases.cluster.api.follow(
    releasesPath(releases.namespace),
    async (release) => {
      await Promise.resolve();
      outcomes.see(release as unknown as Release);
    },
    enough.signal,
  );
  const pipelines = tokens.flatMap((token) => Array.from({ length: EACH }, () => post(token)));
  const people = Array.from({ length: (CLIENTS / 2) * EACH }, (_, index) => annotate(`person-${index}`));
  const ids = await Promise.all([...pipelines, ...people]);
  expect(ids).toHaveLength(200);

  await expect.poll(() => ids.filter((id) => !outcomes.isHandled(id))).toEqual([]);
  const { status } = await releases.get();
  expect(status?.attempt?.request).toBeUndefined();
  expect([...new Set(ids)].filter((id) => outcomes.timesTaken(id) > 1)).toEqual([]);
  enough.abort();
  await following;
});
