import type { AuditEvent } from '../controlplane/audit.ts';
import { onCluster } from '../controlplane/onCluster.ts';
import { createNamespace } from '../controlplane/fixture.ts';
import { secondsOf, writesOfConvoy } from '../support/auditOrder.ts';
import { ControllerProcess } from '../support/controllerProcess.ts';
import { createRelease, waitForReady } from '../support/releases.ts';
import { deploymentIn, sourceOf } from '../support/wavedObjects.ts';
import { rounded } from './measure.ts';

const RELEASES = Number(process.env['BENCH_ROUNDS'] ?? 3);
const WAVES = 8;

/**
 * Applies waves with one Deployment each and measures, with the audit log, the time from the status update
 * that makes a wave ready to the first request of the next wave.
 * @returns milliseconds for each gate
 */
export async function gapsBetweenWaves(say: (line: string) => void): Promise<number[]> {
  return await onCluster({ say }, async (cluster) => {
    const controller = await ControllerProcess.start(cluster.kubeconfigPath, ['--act-as-controller']);
    try {
      const namespace = await createNamespace(cluster.api, 'bench');
      for (let index = 0; index < RELEASES; index++) {
        const name = `r${index}`;
        const objects = Array.from({ length: WAVES }, (_, wave) =>
          deploymentIn({ wave, strategy: 'waitForHealthy' }, `${name}-w${wave}`, {}, 2),
        );
        await createRelease(cluster.api, {
          namespace,
          name,
          spec: { source: { inline: sourceOf(...objects) }, healthAssessment: { stableFor: '0s' } },
        });
        await waitForReady(cluster.api, { namespace, name }, 'Applied', 120_000);
      }
    } finally {
      await controller.stop();
    }
    const gaps = gapsIn(await cluster.audit.events());
    if (gaps.length !== RELEASES * (WAVES - 1))
      throw new Error(`the audit log shows ${gaps.length} of ${RELEASES * (WAVES - 1)} gates`);
    for (const gap of gaps)
      say(`the next wave started ${rounded(gap, 1)} ms after the previous one was ready`);
    return gaps;
  });
}

function gapsIn(events: readonly AuditEvent[]): number[] {
  const sent = new Map<string, number>();
  for (const { resource, name, at } of writesOfConvoy(events)) {
    if (resource === 'deployments' && !sent.has(name)) sent.set(name, at);
  }
  return [...sent].flatMap(([name, at]) => {
    const [release = '', wave = ''] = name.split('-w');
    const ready = statusWrites(events, `${release}-w${Number(wave) - 1}`).filter((written) => written <= at);
    return ready.length === 0 ? [] : [(at - Math.max(...ready)) * 1000];
  });
}

/** Returns when the status of a Deployment was written. */
function statusWrites(events: readonly AuditEvent[], name: string): number[] {
  return events
    .filter(
      ({ stage, verb, objectRef }) =>
        stage === 'ResponseComplete' &&
        ['update', 'patch'].includes(verb) &&
        objectRef?.resource === 'deployments' &&
        objectRef.subresource === 'status' &&
        objectRef.name === name,
    )
    .map(({ stageTimestamp }) => secondsOf(stageTimestamp));
}
