import { expect, test } from 'vitest';
import { configMapYaml } from '../../../support/releases.ts';
import { documents, useAuditedReleases } from '../fixture.ts';

const { releases, audit } = useAuditedReleases();

test('A change of one object costs its dry run and its apply, and no request for the others', async () => {
  const source = (key: string) => documents(configMapYaml('same'), configMapYaml('changed', { key }));
  await releases.create({ source: { inline: source('one') } });
  await releases.ready('Applied');
  const tail = await audit.tail();
  await releases.inline(source('two'));
  await releases.ready('Applied');
  const requests = (await tail.read()).filter(
    ({ stage, objectRef }) =>
      stage === 'RequestReceived' &&
      objectRef?.resource === 'configmaps' &&
      objectRef.namespace === releases.namespace,
  );
  expect(
    requests.map(({ objectRef, requestURI }) => [objectRef?.name, requestURI.includes('dryRun')]),
  ).toEqual([
    ['changed', true],
    ['changed', false],
  ]);
});
