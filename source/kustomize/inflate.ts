// Renders the charts of a kustomization. kustomize itself never runs helm, since it would let a source choose the arguments.
import { posix } from 'node:path';
import { textOf } from '../../engine/chart/chart.ts';
import { merged } from '../../engine/chart/helmRecord.ts';
import { idOf, nameOf, objectsIn } from '../../engine/chart/output.ts';
import { jsonAsYaml } from '../../engine/objects/canonical.ts';
import { problem } from '../../engine/objects/errors.ts';
import { sameJson } from '../../engine/objects/value.ts';
import { withInlineValues } from '../../engine/render/helmCharts.ts';
import type { SourceFile } from '../../engine/source/files.ts';
import { firstLines } from '../../api/text.ts';
import { type Chart, chartIn } from '../chart/files.ts';
import { template, templateAgain } from '../chart/template.ts';
import { missingProgram } from '../programs/find.ts';
import type { Decryption } from '../sops/decryption.ts';
import type { StagedChart } from './stagedCharts.ts';

/** As plain data that can be sent to another process. */
export interface HelmSettings {
  /** Absolute path; undefined if helm is not installed. */
  program: string | undefined;
  /** Those of the cluster, which replace those of the entries. */
  kubeVersion?: string | undefined;
  apiVersions?: readonly string[] | undefined;
}

interface Inflation {
  helm?: HelmSettings | undefined;
  decryption: Decryption;
  signal: AbortSignal;
  /** The staged files, with the values files. */
  files: readonly SourceFile[];
  /** Runs kustomize. */
  build: (files: readonly SourceFile[]) => Promise<string>;
}

/** With this mark, kustomize leaves the namespace to the chart. Versions before 5.8 do not know it, and print it. */
const OF_HELM = 'internal.config.kubernetes.io/helm-generated';
const INSTALL = { revision: 1, answers: undefined };

/** @throws RenderError also if the objects differ with each build; SourceError */
export async function buildWithCharts(charts: readonly StagedChart[], call: Inflation): Promise<string> {
  const [first, second]: [SourceFile[], SourceFile[]] = [[], []];
  const unsteady: string[] = [];
  for (const staged of charts) {
    const chart = await chartWithValues(staged, call);
    const once = filesFor(staged, await template(chart, INSTALL, call.signal));
    const again = filesFor(staged, await templateAgain(chart, INSTALL, call.signal));
    if (!sameJson(once, again)) unsteady.push(staged.where);
    first.push(...once);
    second.push(...again);
  }
  const text = await call.build([...call.files, ...first]);
  // A patch may replace or delete what is random.
  if (unsteady.length > 0) refuseDifference(text, await call.build([...call.files, ...second]), unsteady);
  return text.replaceAll(`\n    ${OF_HELM}: "true"`, '');
}

async function chartWithValues(
  { entry, source, path, folder, scope }: StagedChart,
  { helm, files, decryption }: Inflation,
): Promise<Chart> {
  const { program, kubeVersion = entry.kubeVersion, apiVersions = entry.apiVersions } = helm ?? {};
  if (program === undefined) throw missingProgram('helm');
  const { releaseName, includeCRDs, valuesFile, additionalValuesFiles, valuesInline } = entry;
  const input = {
    releaseName,
    namespace: scope.namespace,
    includeCRDs,
    kubeVersion,
    apiVersions,
    values: [],
    valueNames: [],
  };
  const chart = await chartIn(
    source,
    { program, path: path ?? '.', isOfGit: path !== undefined, valuesFiles: [], input },
    decryption,
  );
  const read = (among: readonly SourceFile[], ...parts: string[]): string =>
    textOf(among.find((file) => file.path === posix.join(...parts)));
  const ofFile =
    valuesFile === undefined
      ? read(chart.files, chart.folder, 'values.yaml')
      : read(files, folder, valuesFile);
  const values = [
    Object.keys(valuesInline).length === 0 ? ofFile : jsonAsYaml(withInlineValues(entry, merged([ofFile]))),
    ...additionalValuesFiles.map((name) => read(files, folder, name)),
  ];
  return {
    ...chart,
    input: { ...chart.input, values, valueNames: [valuesFile ?? 'valuesInline', ...additionalValuesFiles] },
  };
}

/** A folder with the output. Tests are only marked to be dropped in the end, since a patch may name them. */
function filesFor(
  { entry, folder, output }: StagedChart,
  outcome: Awaited<ReturnType<typeof template>>,
): SourceFile[] {
  if (!('texts' in outcome)) throw new Error('a chart without a cluster has asked for an object');
  const mark = {
    apiVersion: 'builtin',
    kind: 'AnnotationsTransformer',
    metadata: { name: 'mark' },
    annotations: { [OF_HELM]: 'true' },
    fieldSpecs: [{ path: 'metadata/annotations', create: true }],
  };
  const drop = {
    target: {
      annotationSelector: entry.skipHooks
        ? 'helm.sh/hook'
        : 'helm.sh/hook in (test,test-success,test-failure)',
    },
    patch: JSON.stringify([
      { op: 'add', path: '/metadata/annotations/config.kubernetes.io~1local-config', value: 'true' },
    ]),
  };
  return Object.entries({
    'kustomization.yaml': jsonAsYaml({
      resources: ['chart.yaml'],
      patches: [drop],
      transformers: ['mark.yaml'],
    }),
    'mark.yaml': jsonAsYaml(mark),
    'chart.yaml': outcome.texts.map(({ text }) => text).join('\n---\n'),
  }).map(([name, content]) => ({ path: posix.join(folder, output, name), content }));
}

function refuseDifference(once: string, again: string, charts: readonly string[]): void {
  if (once === again) return;
  const others = new Map(objectsIn([{ text: again }]).map((object) => [idOf(object, ''), object]));
  const changing = objectsIn([{ text: once }]).filter(
    (object) => !sameJson(object, others.get(idOf(object, ''))),
  );
  throw problem(
    firstLines(charts, 3).join(', '),
    `it writes random values or the time, so each commit would change ${firstLines(changing, 3, nameOf).join(', ')}`,
    'set these values, or give the chart a Release with content.type: helm, which keeps them',
  );
}
