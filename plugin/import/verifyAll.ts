// `import --verify`: finds the Releases of each application, also those of sets, and has verify.ts compare them.
import pMap from 'p-map';
import { isHomeCluster } from '../../api/clusterRef.ts';
import type { Cluster } from '../../api/cluster.ts';
import { RESOURCES } from '../../api/group.ts';
import type { KubeObject } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import type { ReleaseSet } from '../../api/set.ts';
import { count, firstLines } from '../../api/text.ts';
import { type Session, withSession } from '../../client/session/session.ts';
import { expandWith } from '../../client/sets/plan.ts';
import { partName } from '../../engine/import/argoSource.ts';
import type { Finding } from '../../engine/import/fields.ts';
import { isMadeBy } from '../../engine/import/importAll.ts';
import type { Imported, Made } from '../../engine/import/imported.ts';
import { unlessGone } from '../../kube/transport/errors.ts';
import type { Invocation } from '../cli/command.ts';
import { ACCOUNT } from './accounts.ts';
import { clustersAmong } from './checked.ts';
import { onCluster } from './differences.ts';
import { needsEdit } from './findings.ts';
import { amongReleases } from './rehearseSet.ts';
import { unverified, Verifier } from './verify.ts';

const AT_ONCE = 4;

interface Verifying {
  verifier: Verifier;
  session: Session;
  /** Those that the import prints. */
  clusters: readonly Cluster[];
}

/** A suspended Release changes nothing, and an application that needs an edit is not final. */
export async function verifyAll(all: readonly Imported[], call: Invocation): Promise<Imported[]> {
  const { flags, io } = call;
  const isDue = (one: Imported): boolean =>
    !needsEdit(one) &&
    (one.made?.kind === 'ReleaseSet' || (one.release !== undefined && one.release.spec.suspend !== true));
  const due = [...Map.groupBy(all, ({ from }) => from.object)].filter(([, parts]) => parts.every(isDue));
  const results = new Map<Imported, Imported>();
  await withSession(flags, io.env, async (session) => {
    const verifier = new Verifier(session, call);
    const verify = async ([application, parts]: [KubeObject, Imported[]]): Promise<void> => {
      const found = await (application.kind === 'ApplicationSet'
        ? verifySets(application, parts, { verifier, session, clusters: clustersAmong(all) }).catch(
            (error: unknown) => parts.map(() => [unverified(error)]),
          )
        : verifier.findingsOf(application, parts as Made[]));
      for (const [index, one] of parts.entries()) {
        const result = {
          ...one,
          findings: [...one.findings.filter(({ fate }) => fate !== 'unchecked'), ...(found[index] ?? [])],
        };
        const { name, namespace = '' } = (one.release ?? one.made ?? application).metadata;
        io.stderr.write(`${namespace}/${name}: ${verdictOn(result)}\n`);
        results.set(one, result);
      }
    };
    await pMap(due, verify, { concurrency: AT_ONCE });
  });
  return all.map((one) => results.get(one) ?? one);
}

function verdictOn({ findings }: Imported): string {
  const edits = findings.filter(({ fate }) => fate === 'edit');
  if (edits.length === 0) return 'equal';
  return edits.every(({ field }) => field === ACCOUNT) ? 'equal, but its account is not ready' : 'not equal';
}

/** Each Release has to equal the Application of its name, and no Application may be left over. @returns the findings of each set */
async function verifySets(
  owner: KubeObject,
  sets: readonly Imported[],
  { verifier, session, clusters }: Verifying,
): Promise<Finding[][]> {
  const { namespace = '' } = owner.metadata;
  const [live, applications] = await Promise.all([
    session.client.list<Cluster>(RESOURCES.Cluster, { namespace }).catch(unlessGone),
    verifier.applicationsIn(namespace),
  ]);
  const own = [
    ...clusters.filter(({ metadata }) => metadata.namespace === namespace),
    ...(live?.items ?? []),
  ];
  const byName = new Map(own.map((one) => [one.metadata.name, one]));
  const members: { set: Imported; name: string; release: Release; findings: Finding[] }[] = [];
  for (const set of sets)
    for (const release of await expandWith(session, set.made as ReleaseSet, [...byName.values()])) {
      const { name } = release.metadata;
      const { length } = partName('', set.part ?? 0);
      members.push({
        set,
        name: name.slice(0, name.length - length),
        release: withoutOwnCluster(release, byName),
        findings: [],
      });
    }
  const byApplication = Map.groupBy(members, ({ name }) => name);
  for (const [name, parts] of byApplication) {
    const found = await verifier.findingsOf(
      { apiVersion: owner.apiVersion, kind: 'Application', metadata: { name, namespace } },
      parts,
    );
    for (const [index, part] of parts.entries())
      part.findings = found[index]?.filter(({ fate }) => fate !== 'note') ?? [];
  }
  const left = applications.filter(
    (object) => isMadeBy({ object }, { object: owner, file: '' }) && !byApplication.has(object.metadata.name),
  );
  const lacking = firstLines(left, 5, ({ metadata }) => metadata.name).join(', ');
  return sets.map((set) => {
    const its = members.filter((one) => one.set === set);
    const findings = amongReleases(its);
    if (lacking !== '')
      findings.push(onCluster('edit', `it makes no Release for the Applications ${lacking}`));
    if (its.length === 0) findings.push(onCluster('unchecked', 'it makes no Release'));
    else if (!findings.some(({ fate }) => fate === 'edit'))
      findings.push(onCluster('note', `verified, ${count(its.length, 'Release')} equal`));
    return findings;
  });
}

/** Before the handover, the Cluster for the cluster of Argo CD itself need not exist. */
function withoutOwnCluster(release: Release, clusters: ReadonlyMap<string, Cluster>): Release {
  const { clusterRef, ...spec } = release.spec;
  const cluster = clusters.get(clusterRef?.name ?? '');
  const isOwn = cluster === undefined ? clusterRef?.name === 'in-cluster' : isHomeCluster(cluster);
  return isOwn ? { ...release, spec } : release;
}
