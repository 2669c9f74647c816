import type { HealthState } from '../../api/healthRules.ts';
import { type Assessment, phrases } from './assessment.ts';
import type { ObjectCondition } from './conditions.ts';
import type { Fields, Subject } from './subject.ts';
import { isBegun, meaningOf, tellsFailure } from './words.ts';

/** If one of these conditions is True, it summarizes those about parts of the object, such as `PodsReady`. */
export const SUMMARIES: ReadonlySet<string> = new Set([
  'Ready',
  'Available',
  'Healthy',
  'Succeeded',
  'Complete',
  'Completed',
]);

/** Fields that describe something else than the present state. */
export const NOT_NOW =
  /^(last(?!Operation)|previous|old|desired|target|expected|wanted|related|applied[A-Z]|(history|attempts|retries|events|outputs|conditions|deprecated)$)|(Spec|Config|Refs?|History|Template)$/;

/**
 * What the fields of a status, or of a part of it, say: words such as `phase: Failed`, flags such as `ready: false`, texts of errors,
 * and counts such as `readyReplicas`.
 * @param conditions those of the same part. If there are any, flags that are false do not count, and if one of them summarizes the
 * object, it does not matter if a word is unknown.
 */
export function saidByFields(
  subject: Subject,
  part: Fields,
  conditions: readonly ObjectCondition[],
): Assessment[] {
  const isSummarized = conditions.some(({ type }) => SUMMARIES.has(type));
  return part.names
    .filter((name) => !NOT_NOW.test(name))
    .flatMap((name) => {
      const value = part.value(name);
      const flag = flagOf(value);
      if (flag === true && isSetting(subject, part, name)) return [];
      if (flag !== undefined)
        return flag || conditions.length === 0 ? said(part, name, byFlag(part, name, flag)) : [];
      if (typeof value === 'string') return byText(subject, part, name, isSummarized);
      if (typeof value === 'number') return byCount(subject, part, name, value);
      if (name === 'lastOperation')
        return part.parts(name).flatMap((operation) => saidByFields(subject, operation, conditions));
      return ERROR_FIELD.test(name) ? said(part, name, errorIn(value) === '' ? undefined : 'Degraded') : [];
    });
}

/** Longer texts are cut anyway. */
const MAX_TEXT = 800;

function said(part: Fields, name: string, state: HealthState | undefined): Assessment[] {
  if (state === undefined) return [];
  const value = part.value(name);
  const shown = typeof value === 'boolean' ? String(value) : errorIn(value);
  const texts = ['reason', 'message'].map((other) => textOf(part.value(other)));
  const message = phrases(`${name} is ${shown.slice(0, MAX_TEXT)}`, ...texts);
  return [{ state, message, by: `${part.path}.${name}` }];
}

function textOf(value: unknown): string {
  return typeof value === 'string' ? value.slice(0, MAX_TEXT) : '';
}

const FLAGS: Readonly<Record<string, boolean>> = { true: true, True: true, false: false, False: false };

function flagOf(value: unknown): boolean | undefined {
  if (typeof value === 'boolean') return value;
  return typeof value === 'string' && Object.hasOwn(FLAGS, value) ? FLAGS[value] : undefined;
}

/** Flags that repeat a setting, or say whether something is used. */
const NOT_HEALTH = /(enabled|active)$/i;

const INSTRUCTION = /^(allow|auto|disable|enable|ignore|skip)[A-Z]|On(Failure|Error)s?$/;

/** Whether a flag only has a failure in its name. Crossplane mirrors all settings of a resource in `atProvider`. */
function isSetting({ spec }: Subject, { path }: Fields, name: string): boolean {
  const isMirrored = path.startsWith('status.atProvider') || spec.value(name) === true;
  return meaningOf(name) === 'Degraded' && !name.endsWith('ed') && (isMirrored || INSTRUCTION.test(name));
}

function byFlag(part: Fields, name: string, flag: boolean): HealthState | undefined {
  if (NOT_HEALTH.test(name)) return undefined;
  const state = meaningOf(name);
  if (flag) return state === 'Healthy' || state === 'Degraded' ? state : undefined;
  if (state !== 'Healthy') return undefined;
  return tellsFailure(textOf(part.value('message'))) ? 'Degraded' : 'Progressing';
}

const STATE_FIELD = /(^|[a-z])(phase|state|status|health|stage|result)$/i;
const GENERAL_STATE_FIELD = /^(phase|state|status|health)$/;
const ERROR_FIELD = /^(error|errors|failure|errMsg|problems)(Message|Reason)?$/;
const NOTHING = /^(none|null|n\/a|no errors?|0|)$/i;
const SHARE = /^(\d{1,6})\/(\d{1,6})$/;

function byText(subject: Subject, part: Fields, name: string, isSummarized: boolean): Assessment[] {
  const value = textOf(part.value(name));
  const [, count, wanted] = SHARE.exec(value) ?? [];
  if (count !== undefined)
    return /ready|replicas|available|healthy/i.test(name)
      ? [compared(part, name, Number(count), Number(wanted))]
      : [];
  if (NOTHING.test(value)) return [];
  if (ERROR_FIELD.test(name)) return said(part, name, 'Degraded');
  if (!STATE_FIELD.test(name) && meaningOf(name) !== 'Healthy') return [];
  const state = meaningOf(value);
  if (subject.kindEnds && isBegun(value)) return said(part, name, 'Progressing');
  return said(part, name, state ?? (GENERAL_STATE_FIELD.test(name) && !isSummarized ? 'Unknown' : undefined));
}

/** Returns the text of an error that is a map or a list, as in VolumeSnapshots; `''` if there is none. */
function errorIn(value: unknown): string {
  const error: unknown = Array.isArray(value) ? value.slice(0, MAX_ERRORS).find(isNoNotice) : value;
  if (typeof error !== 'object' || error === null) return textOf(error);
  const { message, description, reason, code } = error as Readonly<Record<string, unknown>>;
  return [message, description, reason, code].map(textOf).find((text) => text !== '') ?? '';
}

const MAX_ERRORS = 20;

/** Lists of problems also name deprecated fields, which still work. */
function isNoNotice(entry: unknown): boolean {
  return !textOf(entry).includes('deprecated');
}

const READY_COUNT =
  /^(?:updated|current|number)?(?:(?:ready|available|healthy)([A-Z]\w*)?|(?:updated|upToDate)([A-Z]\w*))$/i;
const TOTALS = ['size', 'total', 'desired', 'desiredHealthy', 'desiredNumberScheduled', 'expectedMachines'];

/** Compares `readyReplicas` with `replicas` in the spec or the status, and `ready` with `size`. */
function byCount({ spec }: Subject, part: Fields, name: string, count: number): Assessment[] {
  // The count of ready pods is often omitted if it is 0, and includes old ones.
  if (count > 0 && /^(unavailableReplicas|unreadyReplicas|numberUnavailable)$/.test(name))
    return [{ state: 'Progressing', message: `${name} is ${count}`, by: `${part.path}.${name}` }];
  const match = READY_COUNT.exec(name);
  if (match === null) return [];
  const [, ofReady, noun = ofReady ?? ''] = match;
  const plain = noun.charAt(0).toLowerCase() + noun.slice(1);
  const totals =
    noun === ''
      ? [...TOTALS.map((other) => part.value(other)), spec.value('replicas')]
      : [spec.value(plain), part.value(`desired${noun}`), part.value(plain)];
  const wanted = totals.find((value) => typeof value === 'number');
  return wanted === undefined ? [] : [compared(part, name, count, wanted)];
}

function compared(part: Fields, name: string, count: number, wanted: number): Assessment {
  const state = count < wanted ? 'Progressing' : 'Healthy';
  return { state, message: `${name} is ${count} of ${wanted}`, by: `${part.path}.${name}` };
}
