// The check for data whose Release is gone.
import { LEFT_BY_LABEL, RELEASE_LABEL } from '../../api/annotations.ts';
import { describe, keyOf, type KubeObject, storeKey } from '../../api/object.ts';
import { labelledOwner, labelsOf } from '../../api/ownership.ts';
import { firstLines } from '../../api/text.ts';
import { findLeftData, withoutOperator } from '../../apply/delete/leftData.ts';
import type { Session } from '../../client/session/session.ts';
import { asTarget } from '../../client/session/target.ts';
import { deleteCommands, operatorNote, removeFinalizersCommand } from '../../engine/status/warnings.ts';
import { Discovery } from '../../kube/discovery/discovery.ts';
import type { Facts } from './facts.ts';
import { type Finding, warning } from './finding.ts';

const NAMED = 20;

/** One warning for each Release and namespace. */
export async function leftDataFindings(session: Session, facts: Facts): Promise<Finding[]> {
  const existing = new Set(facts.releases.map((release) => labelsOf(storeKey(release))));
  // Without the CRDs, the Releases of these objects are on another cluster.
  const knowsReleases = facts.crds.size > 0 && !facts.unread.includes('Releases');
  const isGone = (live: KubeObject): boolean => knowsReleases && !existing.has(labelledOwner(live));
  const cluster = asTarget(session, session, new Discovery(session.transport));
  const found = await findLeftData(cluster, isGone, new AbortController().signal);
  const ownerOf = ({ metadata: { labels, namespace } }: KubeObject): string =>
    `the deleted Release ${labels?.[LEFT_BY_LABEL] ?? labels?.[RELEASE_LABEL] ?? ''} has left data${namespace === undefined ? '' : ` in ${namespace}`}`;
  const abandoned = await withoutOperator(cluster, found, isGone);
  return [...Map.groupBy(found, ownerOf)].flatMap(([what, objects]) => {
    const keys = objects.map(keyOf);
    const stuck = objects.filter((live) => abandoned.has(live)).map(keyOf);
    const note =
      stuck.length === 0
        ? operatorNote(keys)
        : ' (the operator is gone, so Kubernetes deletes its resources only without their finalizers. What they stand for outside of the cluster then stays)';
    return warning(
      what,
      [
        `apply a Release that has these objects. Or, if nobody needs the data, delete it${note}:`,
        ...stuck.map(removeFinalizersCommand),
        ...deleteCommands(keys).map((command) =>
          stuck.length === 0 ? command : `${command} --ignore-not-found`,
        ),
      ],
      firstLines(keys, NAMED, describe).join(', '),
    );
  });
}
