import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { beforeAll, describe, expect, it } from 'vitest';
import type { HealthState } from '../../../../api/healthRules.ts';
import type { Rule } from '../../../../engine/health/rule.ts';
import type { TextFile } from '../../../../engine/source/files.ts';
import { checkHealth, type HealthReport, readRules } from '../../../../plugin/offline/health.ts';
import { readFiles } from '../../../../plugin/offline/readFiles.ts';
import { NEEDS_DATA } from '../../../support/manifests.ts';

const ROOT = join(import.meta.dirname, '../../../..');
/** Objects of 52 API groups as operators write them, with the health that Argo CD's tests expect. */
const DATA = join(ROOT, '../shared/data/health-cases');

const ACCEPTED: Readonly<Record<string, readonly HealthState[]>> = {
  Healthy: ['Healthy'],
  Progressing: ['Progressing'],
  Degraded: ['Degraded'],
  Unknown: ['Unknown'],
  Suspended: ['Healthy', 'Progressing', 'Unknown'],
  Missing: ['Degraded', 'Progressing'],
};

/** A budget that cannot be computed fails no version. It is the only object that is Healthy although Argo CD calls it Degraded. */
const UNCOMPUTED_BUDGET = 'policy/PodDisruptionBudget/02.yaml';

/** Where Convoy differs from Argo CD on purpose. */
const DIFFERENT = [
  'apps.kruise.io/AdvancedCronJob/01.yaml',
  'apps.kruise.io/AdvancedCronJob/02.yaml',
  'apps.kruise.io/DaemonSet/01.yaml',
  'apps.kruise.io/DaemonSet/03.yaml',
  'astra.netapp.io/ExecHook/01.yaml',
  'astra.netapp.io/ResticVolumeBackup/03.yaml',
  'core.spinkube.dev/SpinApp/02.yaml',
  'elasticsearch.k8s.elastic.co/Elasticsearch/06.yaml',
  'elasticsearch.k8s.elastic.co/Elasticsearch/07.yaml',
  'game.kruise.io/GameServer/03.yaml',
  'gateway.networking.k8s.io/HTTPRoute/04.yaml',
  'microgateway.airlock.com/_/03.yaml',
  'monitoring.coreos.com/Prometheus/02.yaml',
  'opentelemetry.io/OpenTelemetryCollector/02.yaml',
  'pxc.percona.com/PerconaXtraDBCluster/03.yaml',
  'rollouts.kruise.io/Rollout/01.yaml',
];

const NO_INPUT = Readable.from([]);

interface Expected {
  file: string;
  expect: string;
}

describe('health check of real objects', NEEDS_DATA, () => {
  let files: TextFile[] = [];
  let expected: Expected[] = [];
  let rules: Rule[] = [];
  beforeAll(async () => {
    files = await readFiles([DATA], NO_INPUT);
    expected = JSON.parse(readFileSync(join(DATA, 'expected.json'), 'utf8')) as Expected[];
    rules = await readRules(await readFiles([join(ROOT, 'manifests/health')], NO_INPUT));
  });

  /** Returns the objects whose state is not the expected one. */
  function differences(used: readonly Rule[]): (Expected & Pick<HealthReport, 'state'>)[] {
    const states = new Map(
      checkHealth(files, used, new Date()).map(({ file, state }) => [file.slice(DATA.length + 1), state]),
    );
    return expected
      .map((one) => ({ ...one, state: states.get(one.file) ?? 'Unknown' }))
      .filter(({ expect: word, state }) => ACCEPTED[word]?.includes(state) !== true);
  }

  it('agrees with the rules that come with Convoy, except where it differs on purpose', () => {
    const all = differences(rules);
    const found = all.filter(({ file }) => file !== UNCOMPUTED_BUDGET);
    expect(all).toContainEqual(expect.objectContaining({ file: UNCOMPUTED_BUDGET, state: 'Healthy' }));
    expect(found.map(({ file }) => file).toSorted()).toEqual(DIFFERENT);
    expect(found.length / expected.length).toBeLessThanOrEqual(0.03);
    expect(found.filter((one) => one.expect === 'Degraded' && one.state === 'Healthy')).toEqual([]);
  });

  it('agrees for 85 % of them without any rule', () => {
    expect(differences([]).length / expected.length).toBeLessThanOrEqual(0.15);
  });
});
