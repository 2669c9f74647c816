import type { Finding } from './fields.ts';

/** The label or annotation, in YAML, JSON or a JSON patch. */
const MARK = /helm\.toolkit\.fluxcd\.io(?:\/|~1)driftDetection(?:\W|\\n|value){1,80}disabled/;

/** Reports the mark with which Flux leaves the drift of one object of a chart alone. */
export function driftExemptionIn(field: string, value: unknown): Finding[] {
  const why =
    'Convoy also corrects objects with helm.toolkit.fluxcd.io/driftDetection: disabled: name the fields that others change in syncPolicy.ignoreFields';
  return MARK.test(JSON.stringify(value ?? null)) ? [{ field, fate: 'differs', why }] : [];
}
