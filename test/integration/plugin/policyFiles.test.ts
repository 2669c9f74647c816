// A ReleasePolicy in the files of a command, or among the objects of a Release.
import { expect, test } from 'vitest';
import { API_VERSION } from '../../../api/group.ts';
import { policiesPath } from '../../support/policies.ts';
import { folderWith } from '../apply/fixture.ts';
import { useReleases } from '../controller/fixture.ts';
import { useConvoy } from './plugin.ts';

const releases = useReleases();
const convoy = useConvoy(releases.cluster);
const command = (...words: string[]) => convoy([...words, '-n', releases.namespace]);

const policy = (schedule = '0 9 * * 1-4') => `apiVersion: ${API_VERSION}
kind: ReleasePolicy
metadata: {name: hours}
spec:
  selector: {matchLabels: {tier: web}}
  windows: [{kind: Allow, schedule: "${schedule}", duration: 7h}]
`;
const RELEASE = `{apiVersion: ${API_VERSION}, kind: Release, metadata: {name: shop}, spec: {source: {inline: ""}}}`;
const fileWith = async (text: string) => `${await folderWith({ 'all.yaml': text })}/all.yaml`;

test('A policy is healthy as soon as its Release has applied it, and doctor reads it', async () => {
  const { code, stdout, stderr } = await command(
    'apply',
    'rules',
    '-f',
    await fileWith(policy()),
    '--timeout',
    '8s',
  );
  expect(code, stdout + stderr).toBe(0);
  await releases.cluster.api.must('GET', `${policiesPath(releases.namespace)}/hours`);
  expect((await command('release', 'get', 'rules')).stdout).toContain('Its object is healthy.');
  expect((await convoy(['doctor'])).stdout).toContain(
    `ReleasePolicy hours in ${releases.namespace} selects no Release`,
  );
});

test.each([
  ['alone', [], policy()],
  ['beside a Release', [], `${policy()}---\n${RELEASE}`],
  ['beside the named Release', ['shop'], `${policy()}---\n${RELEASE}`],
])('apply says what to do with a policy %s', async (_, name, text) => {
  const { code, stderr } = await command('apply', ...name, '-f', await fileWith(text));
  expect([code === 0, stderr]).toEqual([
    false,
    expect.stringMatching(/ReleasePolicy hours.*kubectl apply -f/s),
  ]);
});
