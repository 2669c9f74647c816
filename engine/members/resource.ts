import { FLEET_DEFAULTS } from '../../api/limits.ts';
import type { KubeObject } from '../../api/object.ts';
import { assess } from '../health/assess.ts';
import type { Assessment } from '../health/assessment.ts';
import { listAt } from '../objects/podSpec.ts';
import { valueAt } from '../objects/pointer.ts';
import { isMap } from '../objects/value.ts';
import type { Report } from '../reports/combine.ts';
import { PRESSURES } from '../reports/podReport.ts';
import type { MemberAdapter, MembersSpec, MemberState, Replicas, VersionSlot } from './adapter.ts';
import { fieldPatch, fieldSlotOf, firstLineOf, isImageField, markOf, versionAt } from './field.ts';

/** A custom resource whose operator runs the version. */
export const RESOURCE_MEMBERS: MemberAdapter = {
  read: (object, members, byRule) => {
    const { versionPath = '', observedVersionPath = '', reportPath } = members;
    const ready = listAt(object, ['status', 'conditions'])
      .filter(isMap)
      .find(({ type }) => type === 'Ready');
    const isCurrent = [valueAt(object, '/status/observedGeneration'), ready?.['observedGeneration']].every(
      (seen) => seen === undefined || Number(seen) >= (object.metadata.generation ?? 0),
    );
    const { isHealthy, detail } = healthOf(object, ready, byRule);
    const report = reportIn(object, members);
    return {
      version: versionAt(object, versionPath).version,
      running: isCurrent ? versionAt(object, observedVersionPath).version : undefined,
      isHealthy: isHealthy === undefined ? undefined : isHealthy && isCurrent,
      detail: isCurrent ? detail : 'its operator has not seen the last change yet',
      reports: reportPath !== undefined || report !== undefined,
      isEmpty: valueAt(object, '/spec/replicas') === 0 || report?.pods === 0,
      replicas: replicasIn(object),
      degradesInMs: undefined,
      isAskedForVersion: false,
      isTaken: true,
      failure: undefined,
      isDegraded: false,
      heldBy: undefined,
      isManual: false,
      pods: undefined,
      isStuck: false,
      unnamedIn: undefined,
    };
  },
  slotOf,
  patch: (object, members, change) => {
    const { versionPath = '' } = members;
    if (slotOf(object, members) === undefined && isImageField(versionPath))
      return { refused: `it has no image at ${versionPath} whose tag could be changed: set one` };
    return fieldPatch(object, { versionPath, version: change.version }, markOf(object, change));
  },
};

/** The operator may have a default image, which a bare version would replace. */
function slotOf(object: KubeObject, members: Pick<MembersSpec, 'versionPath'>): VersionSlot | undefined {
  const slot = fieldSlotOf(object, members);
  const isMissing = (slot?.version ?? '') === '' && slot?.prefix === '';
  return isMissing && isImageField(members.versionPath ?? '') ? undefined : slot;
}

/** Many operators count pods as a Deployment does. */
function replicasIn(object: KubeObject): Replicas | undefined {
  const [wanted, ready] = [valueAt(object, '/spec/replicas'), valueAt(object, '/status/readyReplicas')];
  return typeof wanted === 'number' && typeof ready === 'number' ? { wanted, ready } : undefined;
}

type Health = Pick<MemberState, 'isHealthy' | 'detail'>;

/** A health rule decides, or else the condition Ready, or else the built-in rules. */
function healthOf(
  object: KubeObject,
  ready: Record<string, unknown> | undefined,
  byRule: Assessment | undefined,
): Health {
  if (byRule !== undefined && byRule.fault === undefined && byRule.isAssumed !== true)
    return { isHealthy: byRule.state === 'Healthy', detail: byRule.message };
  return ready === undefined ? assessed(object) : saidBy(ready);
}

function saidBy({ status, message, reason }: Record<string, unknown>): Health {
  const text = [message, reason].find((one) => typeof one === 'string' && one !== '');
  return { isHealthy: status === 'True', detail: firstLineOf(text as string | undefined) };
}

/** Without the condition Ready, the built-in rules decide. That an object merely exists says nothing. */
function assessed(object: KubeObject): Health {
  const { state, message, isAssumed = false } = assess(object, new Date(0));
  return { isHealthy: state === 'Unknown' || isAssumed ? undefined : state === 'Healthy', detail: message };
}

const FLAGS = ['ready', 'serving'] as const;
const COUNTS = ['bootstrapInFlight', 'outboxDepth', 'fdWaitTimeouts', 'peerConnectionFailures'] as const;

/**
 * The combined report that the operator of a member publishes. Fields of another type count as missing.
 * @returns undefined if there is none
 */
export function reportIn(
  object: KubeObject,
  { reportPath = FLEET_DEFAULTS.reportPath }: Pick<MembersSpec, 'reportPath'>,
): Report | undefined {
  const found = valueAt(object, reportPath);
  if (!isMap(found) || typeof found['ready'] !== 'boolean') return undefined;
  const { memoryPressure, sampledAt, stale, pods, reporting } = found;
  const pressure = PRESSURES.find((name, level) => memoryPressure === name || memoryPressure === level);
  const fields = [
    ...FLAGS.filter((name) => typeof found[name] === 'boolean'),
    ...COUNTS.filter((name) => typeof found[name] === 'number'),
  ];
  return {
    ...Object.fromEntries(fields.map((name) => [name, found[name]])),
    ...(pressure !== undefined && { memoryPressure: pressure }),
    ...(typeof sampledAt === 'string' && { sampledAt }),
    // A word that is not known may be worse than all that are.
    stale: stale === true || (memoryPressure !== undefined && pressure === undefined),
    pods: typeof pods === 'number' ? pods : 1,
    reporting: typeof reporting === 'number' ? reporting : 1,
  };
}
