import { FLEET_ATTEMPT } from '../../api/annotations.ts';
import { type FleetSpec, VERSION_PATTERN } from '../../api/fleet/fleet.ts';
import { FLEET_DEFAULTS } from '../../api/limits.ts';
import type { KubeObject } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import type { Report } from '../reports/combine.ts';
import { conditionOf, hasUnexpectedError } from '../status/conditions.ts';
import { textAt } from '../objects/pointer.ts';
import { type Progress, progressOf } from './progress.ts';

const VERSION = new RegExp(VERSION_PATTERN, 'u');

/** The last combined report of the pods of a member. */
export interface Sample {
  report: Report;
  /** When it was first seen, by a clock that only goes forward. */
  seenMs: number;
}

/** A member of a Fleet, as it is now. */
export interface Member {
  /** `namespace/name` */
  key: string;
  namespace: string;
  name: string;
  uid: string;
  account: string;
  region: string | undefined;
  usage: number;
  /** Whether it is left out: suspended, pinned, on a paused Cluster, or being deleted. */
  isSkipped: boolean;
  /** Whether its Cluster answers. */
  isReachable: boolean;
  /** What stands in the field for the version. */
  version: string | undefined;
  /** The version that it says it runs; undefined if it does not say. */
  running: string | undefined;
  /** `<rollout>/<attempt>` of the last update by a Fleet. */
  attempt: string | undefined;
  progress: Progress;
  /** Undefined if its health is not assessed. */
  isHealthy: boolean | undefined;
  isDegraded: boolean;
  /** Whether its pods are asked for reports. */
  reports: boolean;
  /** Undefined until the first report. */
  sample: Sample | undefined;
  /** Values of signals of the Fleet that are not read from pods, by name. */
  values: Readonly<Record<string, number>>;
  /** Names of the signals for which it has too little traffic. */
  idle: ReadonlySet<string>;
}

/** What a Release itself does not say. */
export type Circumstances = Pick<Member, 'isSkipped' | 'isReachable' | 'sample' | 'values' | 'idle'>;

/** @returns the same object as before if nothing has changed */
export function memberOf(release: Release, spec: FleetSpec, now: Circumstances): Member {
  const known = read.get(release);
  if (known?.spec === spec && isAsBefore(known.member, known.said.isGoing, now)) return known.member;
  const { isSkipped, sample, ...circumstances } = now;
  const { isGoing, ...said } = known?.spec === spec ? known.said : readRelease(release, spec);
  const { observedVersionPath = FLEET_DEFAULTS.observedVersionPath } = spec.members;
  const member: Member = {
    ...said,
    ...(observedVersionPath === FLEET_DEFAULTS.observedVersionPath && {
      running: versionIn(sample?.report.version),
    }),
    ...circumstances,
    isSkipped: isSkipped || isGoing,
    sample,
  };
  read.set(release, { spec, said: { ...said, isGoing }, member });
  return member;
}

function isAsBefore(before: Member, isGoing: boolean, now: Circumstances): boolean {
  return (
    before.isSkipped === (now.isSkipped || isGoing) &&
    before.isReachable === now.isReachable &&
    before.sample?.report === now.sample?.report &&
    before.sample?.seenMs === now.sample?.seenMs &&
    before.values === now.values &&
    before.idle === now.idle
  );
}

/** What the Release itself says. */
type Said = Omit<Member, keyof Circumstances> & { isGoing: boolean };

/** Reading thousands of Releases at each tick takes long, and few of them change in between. */
const read = new WeakMap<Release, { spec: FleetSpec; said: Said; member: Member }>();

function readRelease(release: Release, spec: FleetSpec): Said {
  const { members } = spec;
  const { metadata } = release;
  const { name, namespace = '', uid = '', labels = {}, annotations = {} } = metadata;
  const { observedVersionPath = FLEET_DEFAULTS.observedVersionPath } = members;
  const health = conditionOf(release.status?.conditions, 'Healthy');
  return {
    ...placeOf(release, spec),
    ...{ namespace, name, uid },
    region: labels[members.regionLabel ?? FLEET_DEFAULTS.regionLabel],
    isGoing: metadata.deletionTimestamp !== undefined,
    version: versionIn(textAt(release, members.versionPath ?? FLEET_DEFAULTS.versionPath)),
    running: versionIn(textAt(release, observedVersionPath)),
    attempt: annotations[FLEET_ATTEMPT],
    progress: progressOf(release),
    isHealthy: hasUnexpectedError(release.status?.conditions)
      ? false
      : health === undefined || health.reason === 'NotAssessed'
        ? undefined
        : health.status === 'True' && health.observedGeneration === metadata.generation,
    isDegraded: health?.reason === 'Degraded',
    reports: release.spec.healthAssessment?.report !== undefined,
  };
}

/** A member without the label is an account of its own. */
export function accountOf(
  { metadata }: KubeObject,
  { accountLabel }: Pick<FleetSpec, 'accountLabel'>,
): string {
  const { namespace = '', name, labels = {} } = metadata;
  return labels[accountLabel ?? FLEET_DEFAULTS.accountLabel] ?? `${namespace}/${name}`;
}

/** What decides about the wave of a member, read from its metadata. */
export function placeOf(release: KubeObject, spec: FleetSpec): Pick<Member, 'key' | 'account' | 'usage'> {
  const { namespace = '', name, annotations = {} } = release.metadata;
  return {
    key: `${namespace}/${name}`,
    account: accountOf(release, spec),
    usage: usageOf(annotations[spec.usageAnnotation ?? FLEET_DEFAULTS.usageAnnotation]),
  };
}

/** Text that cannot be the version of a Fleet counts as none: it could not be stored either. */
function versionIn(text: string | undefined): string | undefined {
  return text !== undefined && VERSION.test(text) ? text : undefined;
}

function usageOf(text: string | undefined): number {
  const usage = Number(text);
  return text !== undefined && usage >= 0 && Number.isFinite(usage) ? usage : 0;
}

/** True if the member runs the version: all its pods do, or, if they do not say so, the version is applied. */
export function runs({ version, running, reports, sample, progress }: Member, target: string): boolean {
  if (version !== target) return false;
  const saysNothing = running === undefined && (!reports || sample?.report.pods === 0);
  return saysNothing ? progress.isApplied : running === target;
}

/** True if the member is known to be healthy, and its pods call themselves ready. */
export function isReady({ isHealthy, reports, sample }: Member): boolean {
  return isHealthy === true && (!reports || sample?.report.ready === true);
}
