// The first step of a chart: its digest, and what its templates depend on. With these, the caller decides whether a stored output still holds.
import { isRecorded, readRecord, renderedRevision } from '../../engine/chart/helmRecord.ts';
import { queriesIn } from '../../engine/chart/running.ts';
import { kindsLookedUp } from '../../engine/chart/lookups.ts';
import type { Decryption } from '../sops/decryption.ts';
import { chartIn, type Chart } from './files.ts';
import { inputDigest } from './input.ts';
import { givenIn, hasInstallHooks, ownTypes, readsRevision, typesAskedFor } from './template.ts';
import { MAX_MISSING_TYPES } from '../../api/limits.ts';
import { withOwnSchemas } from '../../engine/chart/valuesSchema.ts';
import { aboutChart } from '../../engine/chart/notes.ts';
import type { ChartStep, IdentifyStep, Identified, OfHelm } from './stepData.ts';
import { formerDigests } from '../../engine/migrate/charts.ts';

export async function identify(
  step: IdentifyStep,
  decryption: Decryption,
  signal: AbortSignal,
): Promise<Identified> {
  const chart = await chartIn(step.source, step.work, decryption);
  const types = step.hasCluster ? await ownTypes(chart, signal) : [];
  const served = new Set([...chart.input.apiVersions, ...types]);
  const missingTypes = typesAskedFor(chart).filter((name) => !served.has(name));
  return {
    about: aboutChart(chart.files, chart.folder),
    input: inputDigest(chart, step.rerender),
    formerInputs: formerDigests(chart, step.rerender),
    types,
    missingTypes: missingTypes.slice(0, MAX_MISSING_TYPES),
    helm: compareWithRecord(step, chart),
    readsRevision: readsRevision(chart),
    hasInstallHooks: hasInstallHooks(chart),
    lookups: kindsLookedUp(chart.files, givenIn(chart.input)),
    decrypted: decryption.secrets,
    notes: withOwnSchemas(chart.files, chart.folder).notes,
  };
}

export function compareWithRecord(
  { record }: ChartStep,
  { files, folder, input }: Chart,
): OfHelm | undefined {
  if (record === undefined) return undefined;
  const recorded = readRecord(record.data);
  if (record.isElsewhere && recorded?.namespace !== input.namespace) return undefined;
  const isSame =
    record.status === 'deployed' &&
    recorded !== undefined &&
    isRecorded(recorded, files, { folder, ...input });
  const queries = queriesIn([{ path: '', text: recorded?.manifest ?? '' }], input.namespace);
  return { isSame, revision: renderedRevision(record, recorded), queries };
}
