// Parts of messages that programs read, because nothing but the message is stored. Released versions have stored them, so they never change.
import { describe, type ObjectKey } from './object.ts';

/** Begins the health message of a paused workload, in an inventory or from a user's rule. The deadline of its rollout stands still. */
export const WORKLOAD_PAUSED = 'paused';

/** Begins the message of a Fleet's rollout that a person has paused. */
export const PAUSED_BY = 'paused by';

/** In the message of a Fleet's completed rollout, the members that lack the version follow this. */
export const EXCEPT_FOR = ', except for ';
/** One of these exceptions. */
export const NOT_READY_WITH_IT = 'not ready with it';

/** Begins each unhealthy object in the message of the condition Healthy. A status has no other list of them. */
export function objectInState(key: ObjectKey, state: string): string {
  return `${describe(key)} (${state}`;
}

/** In the condition Ready of a Release whose deletion waits for a user, after a delete hook has failed. */
export const TO_RUN_AGAIN = 'to run it again';
