import { limitText } from '../../api/duration.ts';
import { RESOURCES } from '../../api/group.ts';
import type { Command } from '../cli/command.ts';
import { whileConnected } from '../cli/connected.ts';
import { warnTo } from '../cli/io.ts';
import { CliProblem, usageProblem } from '../../client/base/problem.ts';
import { getNamed } from '../../client/session/get.ts';
import type { FleetState } from '../../client/fleet/read.ts';
import { followFleet } from './watch.ts';
import { promotionOf } from '../../engine/fleet/members/promotion.ts';
import { leftOutText } from './statusPage.ts';

const DEFAULT_TIMEOUT_MS = 600_000;

/**
 * `fleet gate NAME --version V`: waits until the version is rolled out.
 * @returns 0 when the rollout has completed and all members are ready
 * @throws CliProblem with exit code 1 if the rollout was paused, aborted or replaced, 124 if it took too long
 */
export const fleetGate: Command = async (call) => {
  const { flags, name = '', io } = call;
  const { version, allowUnready, timeoutMs = DEFAULT_TIMEOUT_MS } = flags;
  if (version === undefined)
    throw usageProblem('--version is required', 'add --version and the version to wait for');
  return await whileConnected(call, async (session, interrupted) => {
    await getNamed(session, RESOURCES.Fleet, name);
    const timeout = AbortSignal.timeout(timeoutMs);
    const signal = AbortSignal.any([interrupted, timeout]);
    let last = 'its state is not known';
    try {
      return await followFleet(session, name, { signal, warn: warnTo(io) }, async (read, changed) => {
        for (;;) {
          const outcome = judge(name, read(), version, allowUnready);
          if ('passed' in outcome) {
            io.stdout.write(`${outcome.passed}\n`);
            return 0;
          }
          if (outcome.waits !== last) io.stderr.write(`Waiting: ${outcome.waits}\n`);
          last = outcome.waits;
          await changed();
        }
      });
    } catch (error) {
      if (error !== timeout.reason) throw error;
      throw new CliProblem(
        `Fleet ${name} has not completed ${version} within ${limitText(timeoutMs)}: ${last}`,
        {
          hints: [`to see what it waits for: kubectl convoy fleet why ${name} -n ${session.namespace}`],
          exitCode: 124,
        },
      );
    }
  });
};

/** @throws CliProblem if the version did not make it */
function judge(
  name: string,
  state: FleetState | undefined,
  version: string,
  allowUnready: number,
): { passed: string } | { waits: string } {
  if (state === undefined) throw new CliProblem(`Fleet ${name} was deleted`);
  const promotion = promotionOf(state, version, allowUnready);
  if (promotion.is === 'waiting') return { waits: promotion.why };
  const { metadata, status = {} } = state.fleet;
  if (promotion.is === 'failed')
    throw new CliProblem(promotion.why, {
      why: [promotion.rollout.status?.pause?.message ?? []].flat(),
      hints: [`to see why: kubectl convoy fleet why ${name} -n ${metadata.namespace ?? ''}`],
    });
  const { total = 0, ready = 0, readyUpdated = ready } = status.members ?? {};
  const out = leftOutText(status);
  return {
    passed: `Fleet ${name} has completed ${version}, and ${readyUpdated} of ${total} members are ready${out === '' ? '' : `; left out: ${out}`}`,
  };
}
