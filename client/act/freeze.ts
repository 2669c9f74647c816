// `kubectl convoy freeze` has a ReleasePolicy of its own, so that it never changes one from Git.
import { API_VERSION, RESOURCES } from '../../api/group.ts';
import type { ReleasePolicy } from '../../api/releasePolicy.ts';
import { timestamp } from '../../engine/status/conditions.ts';
import { unlessGone } from '../../kube/transport/errors.ts';
import { serverTime } from '../session/serverTime.ts';
import type { Session } from '../session/session.ts';

const NAME = 'kubectl-convoy-freeze';

/** The clock of the controller may be behind (ms). */
const EARLIER_MS = 60_000;

/**
 * Keeps new versions in the namespace of the session from starting. A freeze that lasts longer stays as it is.
 * @param reason becomes the name of the window
 * @returns until when
 */
export async function freezeNamespace(session: Session, forMs: number, reason: string): Promise<string> {
  const now = (await serverTime(session)).getTime();
  const [from, to] = [timestamp(new Date(now - EARLIER_MS)), timestamp(new Date(now + forMs))];
  const at = { namespace: session.namespace, name: NAME };
  const before = await session.client.get<ReleasePolicy>(RESOURCES.ReleasePolicy, at).catch(unlessGone);
  const { to: endBefore = '' } = before?.spec.windows?.[0] ?? {};
  if (Date.parse(endBefore) > Date.parse(to)) return endBefore;
  const policy: ReleasePolicy = {
    apiVersion: API_VERSION,
    kind: 'ReleasePolicy',
    metadata: at,
    spec: { windows: [{ name: reason, kind: 'Deny', from, to }] },
  };
  await session.client.apply(RESOURCES.ReleasePolicy, policy, { fieldManager: NAME, force: true });
  return to;
}

/** @returns false if the command had not frozen the namespace */
export async function endFreeze({ client, namespace }: Session): Promise<boolean> {
  const deletion = client.delete(RESOURCES.ReleasePolicy, { namespace, name: NAME }).then(() => true);
  return (await deletion.catch(unlessGone)) === true;
}
