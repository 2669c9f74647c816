import { admits, clusterKey, usesSharedCluster } from '../../api/clusterRef.ts';
import type { Cluster } from '../../api/cluster.ts';
import { RESOURCES } from '../../api/group.ts';
import type { Release } from '../../api/release.ts';
import type { Command } from '../cli/command.ts';
import { warnTo } from '../cli/io.ts';
import { textOf } from '../../client/lines/text.ts';
import { isDataOutput, objectText, outputOf } from '../cli/printObjects.ts';
import { dataText } from '../../client/lines/data.ts';
import { asShown } from '../../client/session/controllers.ts';
import { getNamed } from '../../client/session/get.ts';
import { storeKey } from '../../api/object.ts';
import { isForbidden, unless } from '../../kube/transport/errors.ts';
import { type Session, withSession } from '../../client/session/session.ts';
import { getObjects } from '../page/list.ts';
import { clusterPage, clusterTable } from './pages.ts';
import { clusterWavesData, clusterWavesTable } from './wavesPage.ts';
import { rankReleases } from '../../client/lines/clusterWaves.ts';

export const clusterGet = getObjects<Cluster>(RESOURCES.Cluster, clusterTable);

/** `cluster status NAME`: the status of a Cluster and its Releases on one page. */
export const clusterStatus: Command = async ({ flags, name = '', io, paint, width }) => {
  const { output } = flags;
  const text = await withSession(flags, io.env, async (session) => {
    const stored = await getNamed<Cluster>(session, RESOURCES.Cluster, name);
    if (isDataOutput(output)) {
      await asShown(session, [stored], warnTo(io));
      return await objectText(stored, output);
    }
    const own = await releasesOn(session, stored, warnTo(io));
    const [cluster, ...releases] = await asShown(session, [stored, ...own] as const, warnTo(io));
    return textOf(clusterPage(cluster, releases, { now: io.now(), width, paint, wide: output === 'wide' }));
  });
  io.stdout.write(text);
  return 0;
};

/** Those of a shared Cluster are in many namespaces. */
async function releasesOn(
  { client, namespace }: Session,
  cluster: Cluster,
  warn: (text: string) => void,
): Promise<Release[]> {
  const listed = async (scope: { namespace?: string }): Promise<Release[]> =>
    (await client.listAll<Release>(RESOURCES.Release, scope)).items;
  const isShared = cluster.spec?.namespaces !== undefined;
  const all = isShared ? await listed({}).catch(unless(isForbidden)) : undefined;
  if (isShared && all === undefined)
    warn(`you may not list all Releases, so only those in ${namespace} are shown`);
  return (all ?? (await listed({ namespace }))).filter(
    (one) => clusterKey(one) === storeKey(cluster) && admits(cluster, one.metadata.namespace ?? ''),
  );
}

/** `cluster waves [NAME]`: the Releases for a Cluster by wave. Without a name, those for the cluster of the controller. */
export const clusterWaves: Command = async ({ flags, name, io, paint, width }) => {
  const { headers } = flags;
  const output = outputOf(flags, 'table', 'json', 'yaml');
  const { releases, namespace } = await withSession(flags, io.env, async (session) => {
    const { client, namespace: asked } = session;
    const { items } = await client.listAll<Release>(RESOURCES.Release, { namespace: asked });
    const named = items.filter(({ spec }) => spec.clusterRef?.name === name);
    const [first] = named.toSorted((a, b) => Number(usesSharedCluster(a)) - Number(usesSharedCluster(b)));
    // Clusters of several namespaces may have that name.
    const found = named.filter((one) => clusterKey(one) === (first && clusterKey(first)));
    // Fails if the Cluster does not exist, so that a misspelled name does not look like a Cluster without Releases.
    if (found.length === 0 && name !== undefined) await getNamed(session, RESOURCES.Cluster, name);
    return { releases: await asShown(session, found, warnTo(io)), namespace: asked };
  });
  const ranked = rankReleases(releases, io.now());
  if (output !== 'table') io.stdout.write(await dataText({ items: ranked.map(clusterWavesData) }, output));
  else if (ranked.length > 0)
    io.stdout.write(textOf(clusterWavesTable(ranked, { now: io.now(), width, paint, headers })));
  else {
    const where = name === undefined ? '' : ` for Cluster ${name}`;
    io.stderr.write(`No Releases found in namespace ${namespace}${where}.\n`);
  }
  return 0;
};
