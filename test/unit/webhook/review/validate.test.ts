import { expect, test } from 'vitest';
import { API_VERSION, GROUP } from '../../../../api/group.ts';
import { reviewRequest } from '../../../../webhook/review/reviewRequest.ts';
import { validate, type ValidateServices } from '../../../../webhook/validate/validate.ts';
import { requestOf, reviewOf } from '../support.ts';

const source = { git: { url: 'https://git.example/team/shop.git' } };

/** The answer to the creation of the Release apps/web. */
async function answerTo(spec: object, services: object) {
  const object = {
    apiVersion: API_VERSION,
    kind: 'Release',
    metadata: { name: 'web', namespace: 'apps' },
    spec: { source, ...spec },
  };
  const request = requestOf({ kind: { group: GROUP, version: 'v1alpha1', kind: 'Release' }, object });
  const reviewed = await reviewRequest({
    body: Buffer.from(JSON.stringify(reviewOf(request))),
    isValidated: true,
  });
  return await validate(reviewed, {
    now: () => new Date(),
    controllerUsers: [],
    ...services,
  } as unknown as ValidateServices);
}

test.each([
  ['is admitted', {}, []],
  [
    'is admitted with a warning if it decrypts',
    { content: { decryption: { sops: { secretRef: { name: 'keys' } } } } },
    [expect.stringContaining('stored with each render in a registry')],
  ],
])('With renders in a registry, a Release %s', async (_, spec, warnings) => {
  expect(await answerTo(spec, { areRendersOutside: true })).toEqual({ allowed: true, warnings });
});

const chain: Record<string, string[]> = { 'apps/production': ['qa/staging'], 'qa/staging': ['apps/web'] };
const CYCLE = 'would promote from each other: apps/web → apps/production → qa/staging → apps/web';

test.each([
  ['a cycle', { name: 'production' }, {}, ['apps', 'qa'], CYCLE],
  ['a cycle through a namespace that the user may not read', { name: 'production' }, {}, ['apps'], undefined],
  ['a stage that does not exist yet', { name: 'dev' }, {}, ['apps', 'qa'], undefined],
  ['the Release itself', { name: 'web' }, {}, [], 'the Release names itself'],
  [
    'a source without revisions',
    { name: 'dev' },
    { source: { configMap: { name: 'files' } } },
    [],
    'the source has no revisions',
  ],
])('promoteFrom with %s', async (_, stage, spec, readable, problem) => {
  const answer = await answerTo(
    { syncPolicy: { promoteFrom: [stage] }, ...spec },
    {
      releases: { earlierStagesOf: (key: string) => chain[key] ?? [] },
      access: {
        mayRead: (_request: unknown, { namespace }: { namespace: string }) =>
          Promise.resolve((readable as string[]).includes(namespace)),
      },
    },
  );
  expect(answer.allowed).toBe(problem === undefined);
  expect(JSON.stringify(answer)).toContain(problem ?? 'allowed');
});
