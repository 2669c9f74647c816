import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ReleaseSpec } from '../../api/release.ts';
import { CertificateAuthority } from '../controlplane/certificates.ts';
import type { Cluster } from '../controlplane/cluster.ts';
import { GitServer } from '../sources/gitServer.ts';
import { Repository } from '../sources/repository.ts';
import { type CheckoutCommit, commitCheckout } from '../support/checkout.ts';
import { createRelease, waitForReady } from '../support/releases.ts';

const NAMESPACE = 'checkout';
const STAGES = ['dev', 'staging', 'production'] as const;
const LIMIT_MS = 120_000;

type Stage = (typeof STAGES)[number];

/** Makes a chain of stages in which one commit waits for its approval and the next has failed in dev, and calls `look`. */
export async function withStages(cluster: Cluster, look: () => Promise<void>): Promise<void> {
  const folder = await mkdtemp(join(tmpdir(), 'convoy-stages-'));
  const ca = await CertificateAuthority.create(folder);
  const repository = await Repository.createIn(folder);
  await repository.git('config', 'author.name', 'payments');
  const server = await GitServer.start(folder, { ca, atEnd: () => undefined });
  const push = (commit: CheckoutCommit): Promise<string> => commitCheckout(repository, STAGES, commit);
  const until = (name: Stage, reason: string): Promise<unknown> =>
    waitForReady(cluster.api, { namespace: NAMESPACE, name }, reason, LIMIT_MS);
  try {
    await cluster.kubectl('create', 'namespace', NAMESPACE);
    const secret = { metadata: { name: 'git' }, stringData: { 'ca.crt': ca.pem } };
    await cluster.api.must('POST', `/api/v1/namespaces/${NAMESPACE}/secrets`, secret);
    await push({ subject: 'Remember the last address', tag: '3.1.0' });
    for (const name of STAGES)
      await createRelease(cluster.api, { namespace: NAMESPACE, name, spec: specOf(name, server.url) });
    await until('production', 'Applied');
    const manual = JSON.stringify({ spec: { syncPolicy: { mode: 'Manual' } } });
    await cluster.kubectl('patch', 'release/production', '-n', NAMESPACE, '--type=merge', '-p', manual);
    await push({ subject: 'Offer payment by invoice', tag: '3.2.0' });
    await until('production', 'WaitingForSync');
    await push({ subject: 'Update the payment library', tag: '3.2.1', crashes: true });
    await until('dev', 'RolledBack');
    await look();
  } finally {
    await server.stop();
    await rm(folder, { recursive: true, force: true });
  }
}

function specOf(stage: Stage, server: string): ReleaseSpec {
  const before = STAGES[STAGES.indexOf(stage) - 1];
  return {
    source: { git: { url: `${server}/shop.git/.git`, secretRef: { name: 'git' } } },
    content: { path: stage },
    interval: '2s',
    healthAssessment: { deadline: '30s' },
    failurePolicy: { rollback: 'OnReleaseFailure' },
    ...(before && { syncPolicy: { promoteFrom: [{ name: before }] } }),
  };
}
