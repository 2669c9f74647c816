import { expect, test } from 'vitest';
import type { Release } from '../../../../api/release.ts';
import { examplePath, releasesFor, TOOLS } from '../../../support/migrationExamples.ts';
import { useReleases } from '../fixture.ts';
import { LONG_ONLY } from '../../../support/size.ts';

const releases = useReleases();

async function create({ metadata, spec }: Release): Promise<void> {
  await releases.create(spec, { name: metadata.name });
}

/** What changes if an object is created again, or if its spec is changed. */
async function identities(): Promise<unknown[]> {
  const found = [
    await releases.find('configmaps/settings'),
    await releases.find('deployments/web', '/apis/apps/v1'),
  ];
  return found.map((object) => [object?.metadata.uid, object?.metadata['generation']]);
}

test.each(TOOLS)('The example in the guide for users of %s becomes ready', async (tool) => {
  const examples = await releasesFor(tool);
  for (const example of examples) await create(example);
  for (const { metadata } of examples) await releases.ready('Applied', metadata.name);
});

test(
  'Objects that Helm has applied are adopted and given back without being created again',
  LONG_ONLY,
  async () => {
    const before = ['-f', examplePath('helm', 'before.yaml'), '-l', 'app.kubernetes.io/managed-by=Helm'];
    const asHelm = ['--server-side', '--field-manager=helm', '--force-conflicts'];
    await releases.cluster.kubectl('apply', '-n', releases.namespace, ...asHelm, ...before);
    const existing = await identities();
    expect(existing).toEqual([
      [expect.any(String), undefined],
      [expect.any(String), 1],
    ]);

    const [release] = await releasesFor('helm');
    if (release === undefined) throw new Error('the example has no Release');
    await create(release);
    const { name } = release.metadata;
    await releases.ready('Applied', name);
    expect((await releases.listed()).sort()).toEqual(['settings', 'web']);
    expect(await identities()).toEqual(existing);

    await releases.patch({ spec: { syncPolicy: { deletionPolicy: 'Orphan' } } }, name);
    await releases.deleteAndWait(name);
    expect(await identities()).toEqual(existing);
  },
);
