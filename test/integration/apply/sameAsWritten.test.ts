// The shortest Release and `apply --rollback=false` get the same drawn versions. The audit log is the judge.
import { expect, test } from 'vitest';
import type { Release } from '../../../api/release.ts';
import { conditionOf } from '../../../engine/status/conditions.ts';
import type { AuditEvent } from '../../controlplane/audit.ts';
import { isByConvoy } from '../../support/auditOrder.ts';
import { randomFrom } from '../../support/random.ts';
import { repeats, SEED } from '../../support/size.ts';
import { sourceOf } from '../../support/wavedObjects.ts';
import { BEHIND_GATE, settings, workload } from '../controller/defaultObjects.ts';
import { condition, Releases, useAuditedReleases } from '../controller/fixture.ts';
import { hookYaml } from '../controller/hookObjects.ts';
import { useConvoy } from '../plugin/plugin.ts';
import { folderWith } from './fixture.ts';

const { releases, audit } = useAuditedReleases();
const { cluster } = releases;
const convoy = useConvoy(cluster);
const VERSIONS = 4;

interface Version {
  text: string;
  /** The workload whose new pods are never ready. */
  failing: string | undefined;
  badTag: number;
}

/** The last version is healthy, so that it fixes what is stuck. */
function draw(seed: number): Version[] {
  const random = randomFrom(seed);
  const maybe = (chance = 0.5) => random() < chance;
  return Array.from({ length: VERSIONS }, (_, at) => {
    const failing = at > 0 && at < VERSIONS - 1 && maybe() ? (maybe() ? 'db' : 'web') : undefined;
    const fate = (name: string) =>
      name === failing ? { fail: 'unready' as const, tag: 10 + at } : { tag: maybe() ? 1 : 2 };
    const objects = [
      settings('version', String(at)),
      settings('files', maybe() ? 'a' : 'b'),
      workload('db', { kind: 'StatefulSet', mounts: 'files', ...fate('db') }),
      workload('web', fate('web')),
      ...(maybe() ? [settings('front', String(at), BEHIND_GATE)] : []),
      ...(maybe() ? [settings('extra')] : []),
      ...(maybe() ? [{ apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'robot' } }] : []),
      ...(maybe(0.3) ? [workload('worker')] : []),
    ];
    const hooks = maybe(0.3) ? [hookYaml('check', 'postSync')] : [];
    return { text: [sourceOf(...objects), ...hooks].join('\n---\n'), failing, badTag: 10 + at };
  });
}

const OF_USERS = ['configmaps', 'deployments', 'statefulsets', 'serviceaccounts', 'pods', 'jobs'];

/** Convoy's own records are left out. An object that is sent twice counts once. */
function writesIn(events: readonly AuditEvent[], namespace: string): string[] {
  const writes = events.flatMap((event) => {
    const { verb, stage, requestURI, objectRef: { resource = '', name = '', namespace: where } = {} } = event;
    const isWrite = ['create', 'update', 'patch', 'delete'].includes(verb) && !requestURI.includes('dryRun');
    const counts = stage === 'ResponseComplete' && isWrite && isByConvoy(event) && where === namespace;
    // The name of a hook's Job has a hash of the Release.
    return counts && OF_USERS.includes(resource)
      ? `${verb} ${resource}/${resource === 'jobs' ? '' : name}`
      : [];
  });
  return [...new Set(writes)].sort();
}

/** Waits until nothing more follows from a version. */
async function settled(side: Releases, { failing, badTag }: Version): Promise<string | undefined> {
  if (failing === undefined) return condition(await side.ready('Applied'), 'Ready')?.reason;
  await cluster.api.waitFor(
    `/api/v1/namespaces/${side.namespace}/pods`,
    ({ metadata, spec }) =>
      metadata.name.startsWith(failing) && JSON.stringify(spec).includes(`${failing}:${badTag}`),
  );
  // A status from before the waves has the new generation too, but the health of the version before. `Applied` follows the prune.
  const waits = (release: Release) =>
    conditionOf(release.status?.conditions, 'Applied')?.observedGeneration === release.metadata.generation &&
    ['Progressing', 'WaitingForWaveHealth'].includes(condition(release, 'Ready')?.reason ?? '') &&
    release.status?.health?.progressing === 1;
  return condition(await side.until(waits), 'Ready')?.reason;
}

const seeds = Array.from({ length: repeats({ short: 1, long: 12 }) }, (_, index) => SEED + index);

test.each(seeds)(
  'A Release without settings writes what apply --rollback=false writes, seed %i',
  async (seed) => {
    const other = `${releases.namespace}-applied`;
    await cluster.api.must('POST', '/api/v1/namespaces', { metadata: { name: other } });
    await cluster.api.waitForNamed(`/api/v1/namespaces/${other}/serviceaccounts`, 'default', () => true);
    const applied = new Releases(cluster, () => other);
    for (const [at, version] of draw(seed).entries()) {
      const tail = await audit.tail();
      const folder = await folderWith({ 'all.yaml': version.text });
      if (at === 0) await releases.create({ source: { inline: version.text } }, { soaks: true });
      else await releases.inline(version.text);
      const apply = convoy.start(['apply', 'app', '-f', folder, '-n', other, '--rollback=false']);
      await expect.poll(() => applied.dataOf('version')).toEqual({ value: String(at) });
      const reasons = [await settled(releases, version), await settled(applied, version)];
      if (version.failing === undefined) expect(await apply.ended).toMatchObject({ code: 0 });
      else apply.interrupt();
      await apply.ended;
      const events = await tail.read();
      const written = { at, reason: reasons[0], writes: writesIn(events, releases.namespace) };
      expect(written.writes).toContain('patch configmaps/version');
      expect({ at, reason: reasons[1], writes: writesIn(events, other) }).toEqual(written);
    }
    await applied.deleteAndWait();
  },
);
