import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { useCluster } from '../../../controlplane/fixture.ts';
import { useRegistry } from '../../../sources/registryServer.ts';
import { FullRegistry } from '../../../support/fullRegistry.ts';
import { configMapYaml, readyMessage } from '../../../support/releases.ts';
import { releasesOn } from '../fixture.ts';

const behind = useRegistry();
let registry: FullRegistry;
beforeAll(async () => (registry = await FullRegistry.start(behind().url)));
const releases = releasesOn(useCluster(), ['--render-store', () => `oci://${registry.host}/team/renders`]);
beforeEach(() => (registry.refusal = undefined));
afterAll(() => registry.close());

/** Digests of the renders of a Release in the registry. */
async function kept(uid = ''): Promise<string[]> {
  const answer = await fetch(`${behind().url}/v2/team/renders/tags/list`);
  const { tags } = (await answer.json()) as { tags?: string[] | null };
  const own = (tags ?? []).filter((tag) => tag.startsWith(uid));
  return own.map((tag) => `sha256:${tag.slice(uid.length + 1)}`);
}

test.each([
  [507, 'disk full', 'free space in the registry, or raise its quota; Convoy retries automatically'],
  [500, 'no space left on device', 'free space in the registry, or raise its quota'],
  [403, 'the quota of team is used up', 'free space in the registry, or raise its quota'],
  [413, 'too large', 'raise the limit of the registry'],
])(
  'If a registry rejects a render with %i (%s), the status says what to do, and the version begins later',
  async (status, message, advice) => {
    registry.refusal = { status, message };
    await releases.create({ source: { inline: configMapYaml('web') } });
    expect(readyMessage(await releases.ready('Retrying'))).toContain(advice);
    expect(await releases.find('configmaps/web')).toBeUndefined();

    registry.refusal = undefined;
    const { metadata, status: applied } = await releases.ready('Applied');
    expect(await kept(metadata.uid)).toEqual([applied?.lastSuccessful?.renderRef]);
  },
);
