import { groupKindOf, type KubeObject } from '../../api/object.ts';
import { valueAt } from '../objects/pointer.ts';
import { isMap, sameJson } from '../objects/value.ts';
import { managedFieldsOf } from './mark.ts';

// autoscaling/v1 keeps what it has no field for in annotations, and its conversion adds a metric. So an apply cannot tell who owns
// these settings, and leaves them when the manifest drops them.

const METRICS = 'autoscaling.alpha.kubernetes.io/metrics';
const BEHAVIOR = 'autoscaling.alpha.kubernetes.io/behavior';
const CPU = 'targetCPUUtilizationPercentage';
const DEFAULT_CPU = 80;
const DEFAULT_METRICS = [
  {
    type: 'Resource',
    resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: DEFAULT_CPU } },
  },
];

/** Whether a manifest is that of an autoscaler that could keep settings of an earlier one. */
export function mayKeepScaling(manifest: KubeObject): boolean {
  if (groupKindOf(manifest) !== 'autoscaling/HorizontalPodAutoscaler') return false;
  return manifest.apiVersion === 'autoscaling/v1' || valueAt(manifest, '/spec/metrics') === undefined;
}

/**
 * Sets them in the manifest as a new autoscaler would have them, unless another manager has set them.
 * @param live in the version of the manifest
 */
export function replaceScaling(manifest: KubeObject, live: KubeObject, manager: string): void {
  const { spec, metadata } = manifest;
  const isOwn = (...fields: string[]): boolean => !isSetByOthers(live, manager, fields);
  const clear = (annotation: string, empty: string): void => {
    if (live.metadata.annotations?.[annotation] !== undefined)
      metadata.annotations = { [annotation]: empty, ...metadata.annotations };
  };
  if (isOwn('behavior', BEHAVIOR)) clear(BEHAVIOR, '{}');
  if (!isMap(spec) || !isOwn('metrics', METRICS, CPU) || METRICS in (metadata.annotations ?? {})) return;
  clear(METRICS, '[]');
  const [field, standard] =
    manifest.apiVersion === 'autoscaling/v1' ? [CPU, DEFAULT_CPU] : ['metrics', DEFAULT_METRICS];
  if (!sameJson(valueAt(live, `/spec/${field}`), standard)) spec[field] ??= standard;
}

function isSetByOthers(live: KubeObject, manager: string, fields: readonly string[]): boolean {
  return managedFieldsOf(live)
    .filter((entry) => entry.manager !== manager && !entry.subresource)
    .some(({ fieldsV1 = {} }) => {
      const set = { ...fieldsV1['f:spec'], ...fieldsV1['f:metadata']?.['f:annotations'] };
      return fields.some((field) => `f:${field}` in set);
    });
}
