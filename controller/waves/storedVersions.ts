import { keyOf, keyString, type KubeObject, type ObjectKey } from '../../api/object.ts';
import { RenderUnreadable } from '../../api/storedRender.ts';
import { unless } from '../../kube/transport/errors.ts';
import type { ReleaseRun } from '../run/run.ts';

/** An object as each version in the history has it. A backup may be of any of them, and may lack their renders. */
export async function storedVersionsOf(
  { services, release }: ReleaseRun,
  key: ObjectKey,
): Promise<KubeObject[]> {
  const found: KubeObject[] = [];
  for (const ref of new Set(release.status?.history?.map(({ renderRef }) => renderRef))) {
    const rendered = await services.renders
      .load(services.target, release, ref)
      .catch(unless((error) => error instanceof RenderUnreadable));
    found.push(...(rendered?.objects.filter((one) => keyString(keyOf(one)) === keyString(key)) ?? []));
  }
  return found;
}
