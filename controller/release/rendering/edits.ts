import pMap from 'p-map';
import { FIELD_MANAGER } from '../../../api/group.ts';
import { keyOf, type KubeObject } from '../../../api/object.ts';
import { CONCURRENCY } from '../../../apply/cluster/cluster.ts';
import { liveOf } from '../../../apply/object/object.ts';
import { isConfig } from '../../../engine/chart/output.ts';
import { lastOtherManager } from '../../../engine/drift/mark.ts';
import { isLookedUp } from '../../../engine/objects/helmAnnotations.ts';
import { isForbidden, unless } from '../../../kube/transport/errors.ts';
import { editId, type PreparedRender } from '../../render/rendered.ts';
import type { ReleaseRun } from '../../run/run.ts';

/**
 * The edits of objects that a chart may look up (docs/reference/content-helm.md, "Rotate a password"). A watched object costs no request.
 * @param isSentAnyway all objects are about to be applied, so a watch that is behind would lose an edit
 */
export async function editsOf(
  { services, release, signal }: ReleaseRun,
  { objects, chart }: PreparedRender,
  isSentAnyway: boolean,
): Promise<string[]> {
  if (chart?.lookups === undefined) return [];
  const observed = services.observer.of(release);
  const editOf = async (object: KubeObject): Promise<string[]> => {
    const key = keyOf(object);
    const tracked = observed.get(key);
    if (tracked?.exists !== true) return [];
    if (isSentAnyway || !observed.isWatched({ key, object })) {
      const { live } = (await liveOf(services.target, object, signal).catch(unless(isForbidden))) ?? {};
      return live === undefined || lastOtherManager(live, FIELD_MANAGER) === ''
        ? []
        : [editId(key, live.metadata.resourceVersion)];
    }
    // The version of other kinds also changes with their status.
    const isEdited = tracked.editor !== '' && (isConfig(object) || !tracked.isAsApplied);
    return isEdited ? [editId(key, tracked.seenVersion)] : [];
  };
  const lookedUp = objects.filter((object) => isLookedUp(object, chart.lookups));
  return (await pMap(lookedUp, editOf, { concurrency: CONCURRENCY })).flat();
}
