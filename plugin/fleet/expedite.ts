// In a terminal, `fleet expedite` hurries no commit that the user has not seen (docs/reference/fleet.md, "The Fleet of a set").
import type { FleetAction } from '../../api/fleet/action.ts';
import type { Fleet } from '../../api/fleet/fleet.ts';
import { RESOURCES } from '../../api/group.ts';
import type { ReleaseSet } from '../../api/set.ts';
import { ActionRefused, actOnFleet, type FleetRequest } from '../../client/act/fleet.ts';
import { CliProblem } from '../../client/base/problem.ts';
import { getNamed } from '../../client/session/get.ts';
import type { Session } from '../../client/session/session.ts';
import { printable } from '../../client/text/text.ts';
import { findLive } from '../../kube/find.ts';
import { isForbidden, unless } from '../../kube/transport/errors.ts';
import type { Invocation } from '../cli/command.ts';
import { answersYes } from '../cli/io.ts';

/** Expedites the revision that the set shows, and asks about another one. @throws CliProblem */
export async function expediteShown(
  session: Session,
  { name = '', flags, io }: Invocation,
  request: FleetRequest,
): Promise<FleetAction> {
  const { spec, status } = await getNamed<Fleet>(session, RESOURCES.Fleet, name);
  const { releaseSet } = spec.members;
  if (releaseSet === undefined) return await actOnFleet(session, name, request, flags.timeoutMs);
  const at = { namespace: session.namespace, name: releaseSet };
  const set = await findLive<ReleaseSet>(session.client, RESOURCES.ReleaseSet, at).catch(unless(isForbidden));
  // The set may have fetched the commit of a colleague a moment ago, so what skips staging is always listed first.
  const shown =
    request.skipCanary === true ? status?.currentVersion : (set?.status?.generated ?? status?.version);
  try {
    return await actOnFleet(
      session,
      name,
      { ...request, ...(shown !== undefined && { shown }) },
      flags.timeoutMs,
    );
  } catch (error) {
    if (!(error instanceof ActionRefused) || error.offered === undefined) throw error;
    const lines = [error.message, ...error.why.slice(0, -1)].map((line) => printable(line));
    io.stderr.write(`${lines.join('\n')}\nExpedite that revision? [y/N] `);
    if (!(await answersYes(io))) throw new CliProblem('nothing was changed', { hints: error.hints });
    return await actOnFleet(session, name, { ...request, version: error.offered }, flags.timeoutMs);
  }
}
