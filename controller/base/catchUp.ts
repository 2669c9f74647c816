import type { KubeObject } from '../../api/object.ts';
import type { Reflector } from '../../kube/watch/reflector.ts';

/** Like `Reflector.catchUp`, for a watch that may be rejected, or closed because no Release needs it any more. */
export async function catchUpWhileOpen(
  reflector: Reflector<KubeObject>,
  what: string,
  { signal, closed }: { signal: AbortSignal; closed: AbortSignal },
): Promise<void> {
  try {
    if (reflector.isFollowing) await reflector.catchUp(what, AbortSignal.any([signal, closed]));
  } catch (error) {
    if (!closed.aborted) throw error;
  }
}
