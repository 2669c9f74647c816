import { setTimeout as delay } from 'node:timers/promises';
import { ApiError } from '../../kube/transport/errors.ts';

/** A quota counts a deleted Secret until its controller has noticed, and Convoy may not watch quotas (ms). */
const RECOUNT_MS = [100, 200, 400, 800];

export function exceedsSecretQuota(error: unknown): boolean {
  return (
    error instanceof ApiError && /exceeded quota.*requested: (?:count\/)?secrets=/.test(error.serverMessage)
  );
}

/**
 * Creates Secrets, and makes room for them while a quota refuses.
 * @param freeQuota deletes something; false if nothing may go
 */
export async function withinQuota(
  create: () => Promise<void>,
  freeQuota: () => Promise<boolean>,
): Promise<void> {
  for (let tries = 0; ; tries++) {
    try {
      await create();
      return;
    } catch (error) {
      const waitMs = RECOUNT_MS[tries % (RECOUNT_MS.length + 1)];
      if (!exceedsSecretQuota(error) || (waitMs === undefined && !(await freeQuota()))) throw error;
      await delay(waitMs ?? RECOUNT_MS[0]);
    }
  }
}
