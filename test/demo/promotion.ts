// The third part of `make demo`: staging and production follow one branch. A good commit is promoted, and a bad one stays in staging.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as elapse } from 'node:timers/promises';
import colors from 'picocolors';
import { API_VERSION } from '../../api/group.ts';
import type { ReleaseSpec } from '../../api/release.ts';
import { CertificateAuthority } from '../controlplane/certificates.ts';
import { GitServer } from '../sources/gitServer.ts';
import { Repository } from '../sources/repository.ts';
import { type CheckoutCommit, commitCheckout } from '../support/checkout.ts';
import type { Kubectl } from './programs.ts';
import { showCommand, type Stage } from './run.ts';

const STAGES = ['staging', 'production'];
const LIMIT_MS = 120_000;
const LIMIT = `--timeout=${LIMIT_MS}ms`;

/** A Git server, and the two Releases that follow it. */
export interface Pipeline {
  repository: Repository;
  server: GitServer;
  /** The file with the Releases and their Secret. */
  manifest: string;
}

/** @param folder receives the repository */
export async function servePipeline(folder: string): Promise<Pipeline> {
  const ca = await CertificateAuthority.create(folder);
  const repository = await Repository.createIn(folder);
  await repository.git('config', 'author.name', 'payments');
  await commitCheckout(repository, STAGES, { subject: 'Remember the last address', tag: '3.1.0' });
  const server = await GitServer.start(folder, { ca, atEnd: () => undefined });

  const git = { url: `${server.url}/shop.git/.git`, secretRef: { name: 'git' } };
  const releaseOf = (name: string, more: Partial<ReleaseSpec>): object => {
    const spec = { source: { git }, content: { path: name }, interval: '1s', ...more };
    return { apiVersion: API_VERSION, kind: 'Release', metadata: { name }, spec };
  };
  const items = [
    { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'git' }, stringData: { 'ca.crt': ca.pem } },
    releaseOf('staging', {}),
    releaseOf('production', { syncPolicy: { promoteFrom: [{ name: 'staging' }] } }),
  ];
  const manifest = join(folder, 'stages.json');
  await writeFile(manifest, JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
  return { repository, server, manifest };
}

export async function showPromotion(stage: Stage, { repository, manifest }: Pipeline): Promise<void> {
  const { screen, kubectl } = stage;
  const push = (commit: CheckoutCommit): Promise<string> => commitCheckout(repository, STAGES, commit);
  screen.line(colors.bold('\nStaging and production follow one Git branch\n'));
  await screen.step('both run checkout 3.1.0', async () => {
    await untilRuns(kubectl, 'production', '3.1.0');
    return 'production has `promoteFrom: [{name: staging}]`';
  });
  await screen.step('a good commit is promoted', async () => {
    const commit = await push({ subject: 'Offer payment by invoice', tag: '3.2.0' });
    await untilRuns(kubectl, 'production', '3.2.0');
    return `${commit.slice(0, 7)} has passed staging, so production runs 3.2.0`;
  });
  await screen.step('a bad commit stays in staging', async () => {
    const commit = await push({ subject: 'Update the payment library', tag: '3.2.1', crashes: true });
    await untilStagingCrashes(kubectl);
    await untilRuns(kubectl, 'production', '3.2.0');
    return `the pods of ${commit.slice(0, 7)} crash, so production still runs 3.2.0`;
  });
  await showCommand(stage, 'convoy', 'release', 'stages', 'production');
  // The Git server ends with the demo, so a cluster that is kept would have two Releases without a source.
  await kubectl.output('delete', '--wait=false', '-f', manifest);
}

/** `kubectl wait` would wait for the old pod too. */
async function untilStagingCrashes(kubectl: Kubectl): Promise<void> {
  const limit = AbortSignal.timeout(LIMIT_MS);
  while (!(await kubectl.output('get', 'pods', '-l', 'app=checkout-staging')).includes('CrashLoopBackOff')) {
    if (limit.aborted) throw new Error(`no pod of staging has crashed within ${LIMIT_MS / 1000} s`);
    await elapse(200);
  }
}

async function untilRuns(kubectl: Kubectl, stage: string, tag: string): Promise<void> {
  const deployment = `deployment/checkout-${stage}`;
  const image = `{.spec.template.spec.containers[0].image}=registry.example.com/checkout:${tag}`;
  await kubectl.output('wait', deployment, '--for=create', LIMIT);
  await kubectl.output('wait', deployment, `--for=jsonpath=${image}`, LIMIT);
  await kubectl.output('wait', `release/${stage}`, '--for=condition=Ready', LIMIT);
}
