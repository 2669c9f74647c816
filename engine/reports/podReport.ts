import { type FieldValue, fieldsIn, type PodField } from './podFields.ts';

/** The memory pressure of a pod, by the number in its report. */
export const PRESSURES = ['none', 'high', 'critical'] as const;

/** What a pod reports about itself (docs/reference/fleet.md, "Reports of pods"). Fields that it does not have are undefined. */
export interface PodReport {
  ready?: boolean | undefined;
  serving?: boolean | undefined;
  generation?: number | undefined;
  version?: string | undefined;
  ringMembers?: number | undefined;
  bootstrapInFlight?: number | undefined;
  outboxDepth?: number | undefined;
  fdWaitTimeouts?: number | undefined;
  peerConnectionFailures?: number | undefined;
  memoryPressure?: (typeof PRESSURES)[number] | undefined;
  /** The values that are signals of a Fleet, by the key of the field. */
  fields: Readonly<Record<string, FieldValue>>;
}

const MAX_VERSION = 128;

class Malformed extends Error {}

/**
 * Reads the answer of a pod. Unknown fields are ignored, except for those that are signals of a Fleet.
 * @returns undefined if it is not a report: a known field with a wrong type must not count as missing
 */
export function podReportOf(answer: unknown, wanted: readonly PodField[]): PodReport | undefined {
  if (typeof answer !== 'object' || answer === null) return undefined;
  const fields = answer as Record<string, unknown>;
  const own = fieldsIn(answer, wanted);
  if (typeof fields['ready'] !== 'boolean' || typeof fields['state'] !== 'string')
    return Object.keys(own).length === 0
      ? undefined
      : { ...(typeof fields['ready'] === 'boolean' && { ready: fields['ready'] }), fields: own };
  try {
    return {
      ready: fields['ready'],
      serving: fields['state'] === 'serving',
      generation: numberIn(fields, 'generation'),
      version: versionIn(fields),
      ringMembers: numberIn(fields, 'ring_members'),
      bootstrapInFlight: numberIn(fields, 'bootstrap_inflight_peers'),
      outboxDepth: numberIn(fields, 'outbox_messages'),
      fdWaitTimeouts: numberIn(fields, 'fd_timeout_count'),
      peerConnectionFailures: numberIn(fields, 'peer_connection_failure_count'),
      memoryPressure: pressureIn(fields),
      fields: own,
    };
  } catch (error) {
    if (error instanceof Malformed) return undefined;
    throw error;
  }
}

/** Counts are whole numbers from 0. */
function numberIn(fields: Record<string, unknown>, name: string): number | undefined {
  const value = fields[name] ?? undefined;
  if (value === undefined) return undefined;
  if (typeof value !== 'number' || Math.abs(value) > Number.MAX_SAFE_INTEGER) throw new Malformed(name);
  return Math.max(0, Math.trunc(value));
}

function versionIn({ version = null }: Record<string, unknown>): string | undefined {
  if (version === null || version === '') return undefined;
  if (typeof version !== 'string' || version.length > MAX_VERSION) throw new Malformed('version');
  return version;
}

function pressureIn(fields: Record<string, unknown>): PodReport['memoryPressure'] {
  const number = numberIn(fields, 'memory_pressure_state');
  if (number === undefined) return undefined;
  const pressure = PRESSURES[number];
  if (pressure === undefined) throw new Malformed('memory_pressure_state');
  return pressure;
}
