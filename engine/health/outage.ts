import type { ReleaseStatus } from '../../api/release.ts';

/** Whether Healthy is Unknown only because of an outage of the cluster: all objects were healthy when they were last seen. */
export function wasHealthyBeforeOutage({ conditions = [], health }: ReleaseStatus = {}): boolean {
  const { reason } = conditions.find(({ type }) => type === 'Healthy') ?? {};
  return reason === 'AssessmentUnknown' && health?.unknown === 0;
}
