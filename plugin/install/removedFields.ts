import { RESOURCES } from '../../api/group.ts';
import { describe, keyOf } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { firstLines } from '../../api/text.ts';
import { CliProblem } from '../../client/base/problem.ts';
import { editBeforeUpgrade } from '../../engine/migrate/migrate.ts';
import { valueAt } from '../../engine/objects/pointer.ts';
import type { KubeClient, WatchScope } from '../../kube/client.ts';
import { isForbidden, isNotFound, unless } from '../../kube/transport/errors.ts';

const SPECS = [
  [RESOURCES.ReleaseSet, '/spec/template/spec'],
  [RESOURCES.Release, '/spec'],
] as const;

/** Call this before the CRDs are replaced. @throws CliProblem if a Release or a set has a field that they would drop */
export async function refuseRemovedFields(client: KubeClient, scope: WatchScope): Promise<void> {
  const edits: string[] = [];
  for (const [resource, path] of SPECS) {
    const found = await client.listAll(resource, scope).catch(unless(isForbidden, isNotFound));
    for (const object of found?.items ?? []) {
      const edit = editBeforeUpgrade((valueAt(object, path) ?? {}) as Release['spec']);
      if (edit !== undefined) edits.push(`${describe(keyOf(object))}: ${edit}`);
    }
  }
  if (edits.length > 0)
    throw new CliProblem('this version would drop fields that are in use, so nothing was changed', {
      why: firstLines(edits, 20),
      hints: ['make these edits, also in Git, and repeat the command. No pod restarts for them'],
    });
}
