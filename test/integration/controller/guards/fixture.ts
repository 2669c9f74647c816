import type { ReleaseSpec } from '../../../../api/release.ts';
import { Repository } from '../../../sources/repository.ts';
import { serveRepository } from '../../../sources/servedRepository.ts';
import { configMapYaml } from '../../../support/releases.ts';
import type { Releases } from '../fixture.ts';

export const settings = (version: number) => configMapYaml('settings', { version: String(version) });

/** The version that runs; NaN if none does. */
export async function runningIn(releases: Releases): Promise<number> {
  return Number(((await releases.dataOf('settings')) as { version?: string } | undefined)?.version);
}

/** A Release that follows Git, and has passed the version 1. @returns what commits another version */
export async function fromGit(releases: Releases, spec: Partial<ReleaseSpec> = {}) {
  const repository = await Repository.create();
  const push = (version: number) => repository.commit({ 'settings.yaml': settings(version) });
  await push(1);
  const { git } = await serveRepository(releases, repository);
  await releases.create({ source: { git }, interval: '1s', ...spec });
  await releases.ready('Applied');
  return push;
}
