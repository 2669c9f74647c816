import type { JobRecord, Release } from '../../api/release.ts';
import { objectInState } from '../../api/storedPhrases.ts';

/** A Job that has failed stays Degraded, so nothing can make this version healthy. */
export function failedJobOf({ status = {} }: Release): JobRecord | undefined {
  const { conditions, jobs = [], lastAttempted } = status;
  const { reason, message = '' } = conditions?.find(({ type }) => type === 'Healthy') ?? {};
  if (reason !== 'Degraded') return undefined;
  return jobs.find(
    ({ result, renderRef, namespace, name }) =>
      result === 'Failed' &&
      renderRef === lastAttempted?.renderRef &&
      message.includes(objectInState({ group: 'batch', kind: 'Job', namespace, name }, 'Degraded')),
  );
}
