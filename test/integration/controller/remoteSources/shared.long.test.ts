import pMap from 'p-map';
import { expect, test } from 'vitest';
import type { Release } from '../../../../api/release.ts';
import { Repository } from '../../../sources/repository.ts';
import { serveRepository } from '../../../sources/servedRepository.ts';
import { sized } from '../../../support/size.ts';
import { syncToken } from '../../../support/syncToken.ts';
import { configMapYaml } from '../../../support/releases.ts';
import { useReleases } from '../fixture.ts';
import { expectWithin } from '../../../support/timeLimits.ts';

const releases = useReleases(['--allow-loopback-sources']);

const COUNT = sized({ short: 50, long: 200 });
/** For the Release that a pipeline calls after a push. */
const LIMIT_MS = 2_000;
const names = Array.from({ length: COUNT }, (_, index) => `r${index}`);

const applies =
  (commit: string) =>
  ({ status }: Release): boolean =>
    status?.lastSuccessful?.revision === `main@sha1:${commit}`;

async function untilAllApply(commit: string): Promise<void> {
  for (const name of names) await releases.until(applies(commit), name);
}

test(`${COUNT} Releases on one repository share one fetch, and a push that one of them hears of reaches all`, async () => {
  const repository = await Repository.create();
  const files = Object.fromEntries(names.map((name) => [`${name}/a.yaml`, configMapYaml(name)]));
  const first = await repository.commit(files);
  const served = await serveRepository(releases, repository);
  const git = { ...served.git, branch: 'main' };
  await pMap(names, (name) => releases.create({ source: { git }, content: { path: name } }, { name }), {
    concurrency: 20,
  });
  await untilAllApply(first);
  const fetches = () => served.server.received.filter((request) => request.startsWith('GET ')).length;
  const before = fetches();
  const token = await syncToken(releases, 'pipeline', ['update']);

  const changed = Object.fromEntries(names.map((name) => [`${name}/b.yaml`, configMapYaml(`${name}-b`)]));
  const second = await repository.commit(changed);
  const headers = { authorization: `Bearer ${token}` };
  const url = `${await releases.controller.url}/sync/${releases.namespace}/r7`;
  const pushed = performance.now();
  expect((await fetch(url, { method: 'POST', headers })).status).toBe(202);
  await releases.until(applies(second), 'r7');
  const ms = Math.round(performance.now() - pushed);
  await untilAllApply(second);
  expectWithin('from the push to the applied Release (ms)', ms, LIMIT_MS);
  // Each fetch asks for the refs first, and again with the commit.
  expect([before, fetches() - before]).toEqual([2, 2]);
});
