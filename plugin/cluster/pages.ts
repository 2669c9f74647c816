import { isHomeCluster } from '../../api/clusterRef.ts';
import { type Cluster, CONTACT_EVERY_MS } from '../../api/cluster.ts';
import type { Release } from '../../api/release.ts';
import { count } from '../../api/text.ts';
import { field, joinSections, type Page, paragraph, section, whatToDo } from '../../client/lines/page.ts';
import { clusterRemedy, secretOf } from '../../engine/summary/clusterRemedies.ts';
import { statusLine, READY_WORDS, readyCell } from '../page/readiness.ts';
import { type Column, listTable } from '../page/table.ts';
import { releaseTable } from '../release/get.ts';
import {
  readinessOf,
  currentReady,
  unknownReadiness,
  READY_TONES,
  type Readiness,
} from '../../client/state/readiness.ts';
import { span } from '../../client/text/span.ts';
import { ageOf, ago } from '../../client/text/text.ts';

export interface ClusterPageOptions extends Page {
  /** Show every Release, not only those that are not ready. */
  wide: boolean;
}

/** Maximum number of Releases to list; the others are only counted. */
const MAX_LISTED = 20;

/** The page of `cluster status`: whether it is reachable, what to do, how it is accessed, and which Releases are not ready. */
export function clusterPage(
  cluster: Cluster,
  releases: readonly Release[],
  page: ClusterPageOptions,
): string[] {
  const readiness = clusterReadiness(cluster, page.now);
  const word = { True: 'connected', False: 'not connected', Unknown: 'unknown' }[readiness.status];
  const remark = cluster.spec?.paused === true ? `, ${page.paint('paused', 'warn')}` : '';
  return joinSections([
    [statusLine(cluster, readiness, { word, remark }, page), ...paragraph(page, readiness.message)],
    whatToDo(page, readiness.status, clusterRemedy(cluster, readiness.reason)),
    facts(cluster, releases, page),
    releaseLines(cluster, releases, page),
  ]);
}

function facts(cluster: Cluster, releases: readonly Release[], page: Page): string[] {
  return [
    ...field(page, 'Connection', connectionText(cluster)),
    ...field(page, 'Server', serverText(cluster, page)),
    ...field(page, 'Shared with', cluster.spec?.namespaces?.join(', ')),
    ...field(page, 'Releases', releasesText(releases)),
  ];
}

function connectionText(cluster: Cluster): string {
  if (isHomeCluster(cluster)) return "direct: this is the controller's own cluster";
  const { server = '', identity } = cluster.spec?.kubeconfig ?? {};
  if (identity !== undefined)
    return `${server}, as ServiceAccount ${identity.serviceAccountName} by ${identity.provider}`;
  const { name, key } = secretOf(cluster);
  return `kubeconfig in key ${key} of Secret ${name}`;
}

function serverText({ status = {} }: Cluster, { now }: Page): string {
  const { serverVersion, lastContact, latencyMilliseconds } = status;
  if (lastContact === undefined) return 'no successful connection yet';
  return `${serverVersion ?? 'unknown version'}, last response ${ago(lastContact, now)} in ${latencyText(latencyMilliseconds)}`;
}

function releasesText(releases: readonly Release[]): string {
  if (releases.length === 0) return 'none';
  const counts = Map.groupBy(releases, (release) => READY_WORDS[readinessOf(release).status]);
  const parts = Object.values(READY_WORDS).flatMap((word) => {
    const of = counts.get(word)?.length ?? 0;
    return of === 0 ? [] : [`${of} ${word}`];
  });
  return `${releases.length}: ${parts.join(', ')}`;
}

/** Releases that are not ready, and with `wide` the others below them. */
function releaseLines(cluster: Cluster, releases: readonly Release[], page: ClusterPageOptions): string[] {
  const notReady = releases.filter((release) => readinessOf(release).status !== 'True');
  const shown = page.wide ? [...notReady, ...releases.filter((one) => !notReady.includes(one))] : notReady;
  const named = page.wide ? shown : shown.slice(0, MAX_LISTED);
  if (named.length === 0) return [];
  const { name, namespace = '' } = cluster.metadata;
  const allNamespaces = named.some(({ metadata }) => metadata.namespace !== namespace);
  const rows = releaseTable(named, { ...page, wide: false, allNamespaces, headers: true });
  const left = shown.length - named.length;
  return section(page, page.wide ? 'Releases' : 'Releases that are not ready', [
    ...rows.map((row) => `  ${row}`),
    ...(left === 0
      ? []
      : [
          `  and ${count(left, 'more', 'more')}: kubectl convoy cluster status ${name} -n ${namespace} -o wide`,
        ]),
    `  To see which Releases block others: kubectl convoy cluster waves ${name} -n ${named[0]?.metadata.namespace ?? namespace}`,
  ]);
}

/** After this many missed health checks, the controller is assumed to be down. */
const MISSED_CHECKS = 3;

/**
 * Reads whether a Cluster is reachable. An old status counts as Unknown, because a controller that is down leaves its last
 * status behind.
 */
function clusterReadiness(cluster: Cluster, now: Date): Omit<Readiness, 'summary'> {
  const ready = currentReady(cluster, 'Cluster');
  if (typeof ready === 'string') return unknownReadiness(ready);
  const { lastContact } = cluster.status ?? {};
  const { reason, message, lastTransitionTime: since } = ready;
  const silentMs = lastContact === undefined ? 0 : now.getTime() - Date.parse(lastContact);
  if (ready.status === 'True' && silentMs > MISSED_CHECKS * CONTACT_EVERY_MS)
    return unknownReadiness(
      `the controller has not contacted this cluster for ${span(silentMs)} (expected every ${span(CONTACT_EVERY_MS)}): check that it is running`,
    );
  return { status: ready.status, reason, message, since, tone: READY_TONES[ready.status] };
}

/** The table of `cluster get`, with the columns of `kubectl get clusters` and the reason. */
export const clusterTable = listTable(columns);

function columns(wide: boolean, now: Date): Column<Cluster>[] {
  return [
    { header: 'NAME', cell: ({ metadata }) => metadata.name },
    { header: 'READY', cell: (cluster) => readyCell(clusterReadiness(cluster, now)) },
    { header: 'REASON', cell: (cluster) => clusterReadiness(cluster, now).reason },
    { header: 'VERSION', cell: ({ status }) => status?.serverVersion ?? '-', dropAt: 1 },
    { header: 'RELEASES', cell: ({ status }) => String(status?.releases ?? '-'), dropAt: 3 },
    ...(wide ? wideColumns(now) : []),
    { header: 'AGE', cell: ({ metadata }) => ageOf(metadata.creationTimestamp, now) },
    {
      header: 'MESSAGE',
      cell: (cluster) =>
        `${cluster.spec?.paused === true ? 'paused; ' : ''}${clusterReadiness(cluster, now).message}`,
      shrinkTo: 14,
      dropAt: 2,
    },
  ];
}

function wideColumns(now: Date): Column<Cluster>[] {
  return [
    {
      header: 'PAUSED',
      cell: ({ spec }) => (spec?.paused === true ? { text: 'true', tone: 'warn' } : 'false'),
      dropAt: 5,
    },
    { header: 'ANSWERED', cell: ({ status }) => ago(status?.lastContact, now), dropAt: 6 },
    { header: 'IN', cell: ({ status }) => latencyText(status?.latencyMilliseconds), dropAt: 4 },
  ];
}

function latencyText(milliseconds: number | undefined): string {
  return milliseconds === undefined ? '-' : `${milliseconds} ms`;
}
