// How the Fleet of a set says that it has paused for a Cluster. The words identify the pause, since a restore keeps only its message.

export const OUTAGE = 'ClusterUnavailable';
const RESUMES = 'the rollout resumes by itself when it is back';

export function outageText(member: string): string {
  return `the Cluster of ${member} does not answer; ${RESUMES}`;
}

export function isOutage(pause: { by?: string; message?: string } | undefined): boolean {
  return pause?.by === 'Gate' && pause.message?.endsWith(RESUMES) === true;
}
