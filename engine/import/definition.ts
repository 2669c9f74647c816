// Compares an application as it is written with what a build or a cluster has made of it.
import { parseDuration } from '../../api/duration.ts';
import { isMap, sameJson } from '../objects/value.ts';

/** What the API server adds to the objects of Flux. */
const DEFAULTS: Readonly<Record<string, unknown>> = {
  version: '*',
  reconcileStrategy: 'ChartVersion',
  provider: 'generic',
  timeout: '60s',
  mode: 'HEAD',
  layerSelector: {},
  valuesKey: 'values.yaml',
};

/** A user's own settings, which get no defaults and lose no empty value. */
const VERBATIM: ReadonlySet<string> = new Set(['values', 'valuesObject']);

/** Whether both say the same. A text with a variable stands for any value, and defaults do not count. */
export function saysTheSame(written: unknown, made: unknown, isVerbatim = false): boolean {
  if (typeof written === 'string' && written.includes('${')) return true;
  if (Array.isArray(written) && Array.isArray(made))
    return (
      written.length === made.length && written.every((one, at) => saysTheSame(one, made[at], isVerbatim))
    );
  if (isMap(written) && isMap(made) && !sameJson(written, made))
    return Object.keys({ ...written, ...made }).every((key) => {
      const isDefault = !isVerbatim && written[key] === undefined && saysTheSame(DEFAULTS[key], made[key]);
      return isDefault || saysTheSame(written[key], made[key], isVerbatim || VERBATIM.has(key));
    });
  if (sameJson(written ?? null, made ?? null)) return true;
  if (isVerbatim) return false;
  const [one, other] = [written, made].map((value) =>
    typeof value === 'string' ? parseDuration(value) : undefined,
  );
  return (isEmpty(written) && isEmpty(made)) || (one !== undefined && one === other);
}

/** The controllers of both tools drop such fields. */
function isEmpty(value: unknown): boolean {
  if (Array.isArray(value)) return value.length === 0;
  return isMap(value)
    ? Object.values(value).every(isEmpty)
    : value === undefined || value === null || value === false || value === '';
}
