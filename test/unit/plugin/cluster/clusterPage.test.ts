import { describe, expect, it } from 'vitest';
import type { Cluster } from '../../../../api/cluster.ts';
import { CLUSTER_REASONS, type ClusterReason } from '../../../../api/conditions.ts';
import { plain } from '../../../../plugin/cli/paint.ts';
import { clusterRemedy } from '../../../../engine/summary/clusterRemedies.ts';
import { clusterPage, clusterTable } from '../../../../plugin/cluster/pages.ts';
import { before, condition, NOW, release } from '../release.ts';
import { plainLines } from '../../../../engine/summary/advice.ts';

const remedyLines = (...given: Parameters<typeof clusterRemedy>) => plainLines(clusterRemedy(...given));

const PAGE = { now: NOW, width: Infinity, paint: plain, wide: false };
const TABLE = { ...PAGE, allNamespaces: false, headers: true };

function cluster(reason: ClusterReason, { spec = {}, contact = 60, generation = 1 } = {}): Cluster {
  const { status } = CLUSTER_REASONS[reason];
  return {
    apiVersion: 'core.convoy.kumodo.io/v1alpha1',
    kind: 'Cluster',
    metadata: { name: 'prod', namespace: 'apps', generation, creationTimestamp: before(7200) },
    spec: { kubeconfig: { secretRef: { name: 'prod-kubeconfig' } }, ...spec },
    status: {
      observedGeneration: 1,
      conditions: [condition('Ready', status, reason, `it is ${reason}`)],
      serverVersion: 'v1.36.1',
      releases: 2,
      lastContact: before(contact),
      latencyMilliseconds: 12,
    },
  };
}

const ready = release({ conditions: [condition('Ready', 'True', 'Applied')] });
const failed = release(
  { conditions: [condition('Ready', 'False', 'ApplyFailed', 'it went wrong')] },
  { metadata: { name: 'shop', namespace: 'apps', generation: 1, creationTimestamp: before(60) } },
);

describe('cluster status', () => {
  it('shows the connection and the state of the Releases', () => {
    expect(clusterPage(cluster('Connected'), [ready], PAGE)).toEqual([
      'Cluster prod in apps: connected (Connected, for 2m10s)',
      '  it is Connected',
      '',
      'Connection  kubeconfig in key value of Secret prod-kubeconfig',
      'Server      v1.36.1, last response 60s ago in 12 ms',
      'Releases    1: 1 ready',
    ]);
  });

  it('lists the Releases that are not ready and the command that shows more', () => {
    const lines = clusterPage(cluster('Connected'), [ready, failed], PAGE);
    expect(lines.slice(lines.indexOf('Releases    2: 1 ready, 1 not ready') + 2)).toEqual([
      'Releases that are not ready',
      '  NAME   READY   REASON        REVISION   AGE   MESSAGE',
      '  shop   False   ApplyFailed   -          60s   it went wrong',
      '  To see which Releases block others: kubectl convoy cluster waves prod -n apps',
    ]);
  });

  it('lists all Releases with -o wide', () => {
    const text = clusterPage(cluster('Connected'), [ready, failed], { ...PAGE, wide: true }).join('\n');
    expect(text).toMatch(/Releases\n {2}NAME.*\n {2}shop .*\n {2}podinfo /);
  });

  it('lists twenty Releases and counts the others', () => {
    const many = Array.from({ length: 25 }, () => failed);
    const text = clusterPage(cluster('Connected'), many, PAGE).join('\n');
    expect(text).toContain('  and 5 more: kubectl convoy cluster status prod -n apps -o wide');
  });

  it('shows an unknown state if the controller no longer updates the status', () => {
    const text = clusterPage(cluster('Connected', { contact: 3600 }), [], PAGE).join('\n');
    expect(text).toContain(
      'Cluster prod in apps: unknown\n  the controller has not contacted this cluster for 60m',
    );
    expect(text).toContain('What to do\n  Check that the controller is running');
  });

  it('shows an unknown state if the status is for an older generation', () => {
    const text = clusterPage(cluster('Connected', { generation: 2 }), [], PAGE).join('\n');
    expect(text).toContain(
      'unknown\n  the controller has not reconciled the last change of the spec yet (generation 2',
    );
  });

  it('shows what to do if there is no status', () => {
    const { apiVersion, kind, metadata, spec = {} } = cluster('Connected');
    const text = clusterPage({ apiVersion, kind, metadata, spec }, [], PAGE).join('\n');
    expect(text).toContain('no status yet');
    expect(text).toContain('  kubectl convoy version');
    expect(text).toContain('Server      no successful connection yet');
  });

  it('shows how to resume a paused Cluster', () => {
    const text = clusterPage(cluster('Connected', { spec: { paused: true } }), [], PAGE).join('\n');
    expect(text).toContain('connected (Connected, for 2m10s), paused\n');
    expect(text).toContain(
      `  kubectl -n apps patch clusters.core.convoy.kumodo.io prod --type merge -p '{"spec":{"paused":false}}'`,
    );
  });

  it('identifies the cluster of the controller', () => {
    const text = clusterPage(cluster('Connected', { spec: { kubeconfig: undefined } }), [], PAGE).join('\n');
    expect(text).toContain("Connection  direct: this is the controller's own cluster");
  });
});

describe('clusterRemedy', () => {
  const reasons = Object.keys(CLUSTER_REASONS) as ClusterReason[];

  it.each(reasons.filter((reason) => reason !== 'Connected'))('returns a remedy for %s', (reason) => {
    expect(remedyLines(cluster(reason), reason)).not.toEqual([]);
  });

  it('returns commands with the name of the Secret', () => {
    expect(remedyLines(cluster('KubeconfigMissing'), 'KubeconfigMissing')).toContain(
      'kubectl -n apps create secret generic prod-kubeconfig --from-file=value=KUBECONFIG',
    );
  });

  it('returns nothing for an unknown reason of a newer controller', () => {
    expect(remedyLines(cluster('Connected'), 'SomethingNew')).toEqual([]);
    expect(remedyLines(cluster('Connected'), 'constructor')).toEqual([]);
  });
});

describe('the table of cluster get', () => {
  it('has the same columns as kubectl get, and the reason', () => {
    expect(clusterTable([cluster('Unreachable')], TABLE)).toEqual([
      'NAME   READY   REASON        VERSION   RELEASES   AGE    MESSAGE',
      'prod   False   Unreachable   v1.36.1   2          120m   it is Unreachable',
    ]);
  });

  it('has more columns with -o wide, and the namespace with -A', () => {
    const options = { ...TABLE, wide: true, allNamespaces: true };
    expect(clusterTable([cluster('Connected', { spec: { paused: true } })], options)).toEqual([
      'NAMESPACE   NAME   READY   REASON      VERSION   RELEASES   PAUSED   ANSWERED   IN      AGE    MESSAGE',
      'apps        prod   True    Connected   v1.36.1   2          true     60s ago    12 ms   120m   paused; it is Connected',
    ]);
  });
});
