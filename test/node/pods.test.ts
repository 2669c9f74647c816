import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { installCrds } from '../controlplane/crds.ts';
import { usePages } from '../integration/dashboard/browser.ts';
import { useConvoy } from '../integration/plugin/plugin.ts';
import { markOf } from '../kubelet/failures.ts';
import { type Recording, recordingOf } from '../kubelet/recordings.ts';
import { createRelease, releasesPath } from '../support/releases.ts';
import { useOwnController } from '../support/useController.ts';
import { useNode } from './fixture.ts';
import { type BehaviorName, BEHAVIORS, hasShownAll, objectOf } from './pods.ts';
import { recordPod, saveRecording } from './record.ts';

const node = useNode();
const cluster = {
  get kubeconfigPath() {
    return node().plane.kubeconfigPath;
  },
};
beforeAll(() => installCrds(`${node().plane.binDir}/kubectl`, cluster.kubeconfigPath));
useOwnController(cluster, ['--act-as-controller']);
const convoy = useConvoy(cluster);
const pages = usePages(convoy);

const CASES: [BehaviorName, cause?: RegExp, log?: string][] = [
  ['one-shot'],
  ['evicted', /Evicted.*exceeds\s+the\s+limit/s],
  ['unalive', /Liveness probe failed:.*connection\s+refused/s, 'listening on 9898'],
  ['unready', /Readiness probe failed:.*connection\s+refused/s, 'listening on 9898'],
  ['exit', /exit code 1/, 'the migration failed'],
  ['image-pull', /not\s+found/],
  ['crash', /exit code 1/, 'no database'],
  ['crash-later', /exit code 1/, 'lost the database'],
  ['oom', /OOMKilled/, 'filling the cache'],
  ['init-crash', /exit code 1/, 'no schema'],
];

/** Most of the time is the kubelet's back-off, so the next pods start early. More would overload the emulation. */
const AT_ONCE = 3;
const started = new Map<BehaviorName, Promise<Recording>>();

async function start(name: BehaviorName): Promise<Recording> {
  const { api } = node().plane;
  const at = { namespace: 'default', name };
  const source = { inline: JSON.stringify(objectOf(name, BEHAVIORS[name])) };
  // Longer than a run of the container, which the emulation draws out.
  const stableFor = name === 'unalive' ? '10m' : '45s';
  const [recording] = await Promise.all([
    recordPod(api, at, (status) => hasShownAll(status, name)),
    createRelease(api, { ...at, spec: { source, healthAssessment: { stableFor } } }),
  ]);
  if (process.env['RECORD'] === '1') await saveRecording(name, recording);
  return recording;
}

/** After an eviction, the state of the container depends on whether the kubelet has removed it before its last report. */
function lastOf(recording: Recording | undefined): string {
  const { status = {} } = recording?.statuses.at(-1) ?? {};
  return status.reason === 'Evicted' ? `${status.phase} ${status.reason}` : markOf(status);
}

test.for(CASES)(
  'A real pod ends as recorded, and why and the dashboard show cause and log: %s',
  async (one) => {
    const [name, cause, log = ''] = one;
    const { plane } = node();
    for (const [next] of CASES.slice(CASES.indexOf(one)).slice(0, AT_ONCE))
      if (!started.has(next)) started.set(next, start(next));
    onTestFinished(async () => {
      await plane.kubectl('delete', 'release', name, '--wait=false');
    });
    expect(lastOf(await started.get(name))).toBe(lastOf(recordingOf(name)));
    if (cause === undefined) {
      await plane.kubectl('wait', '--for=condition=Ready', `release/${name}`);
      return;
    }
    // The kubelet removes the log of a container while it starts the next one.
    const why = async (): Promise<string> => (await convoy(['release', 'why', name, '--logs'])).stdout;
    await expect.poll(why).toSatisfy((text: string) => cause.test(text) && text.includes(log));
    const page = await pages.open((await pages.start([`release/${name}`])).url);
    await expect.poll(() => page.locator('main').textContent()).toMatch(cause);
    await expect.poll(() => page.locator('main').textContent()).toContain(log);
    const release = await plane.api.must('GET', `${releasesPath('default')}/${name}`);
    expect(release['status']).not.toHaveProperty('lastHealthy');
  },
);
