import { cp, mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { stringify } from 'yaml';
import type { KubeObject } from '../../api/object.ts';
import { installation } from '../../engine/installation/installation.ts';
import packageJson from '../../package.json' with { type: 'json' };
import { readManifests } from '../generate/readManifests.ts';

/** The Helm chart that `make chart` writes. */
const CHART_FOLDER = join(import.meta.dirname, '..', '..', 'dist', 'chart', 'convoy');

/** The objects are those of `kubectl convoy install`; Helm fills in the settings. */
const SETTINGS = { namespace: '{{ .Release.Namespace }}', image: '{{ .Values.image }}' };

/** Writes the chart. @param folder is replaced */
export async function writeChart(folder = CHART_FOLDER): Promise<string> {
  const manifests = await readManifests();
  const partsOf = (isNamespaced: boolean) => installation(manifests, { ...SETTINGS, isNamespaced });
  const { crds, healthRules } = partsOf(false);
  await rm(folder, { recursive: true, force: true });
  for (const name of ['crds', 'templates']) await mkdir(join(folder, name), { recursive: true });
  const { name, version, description } = packageJson;
  const about = { apiVersion: 'v2', name, description, version, appVersion: version, type: 'application' };
  await writeFile(join(folder, 'Chart.yaml'), stringify({ ...about, kubeVersion: '>=1.30.0-0' }));
  const values = await readFile(join(import.meta.dirname, 'values.yaml'), 'utf8');
  await writeFile(join(folder, 'values.yaml'), values.replaceAll('VERSION', version));
  await cp(join(import.meta.dirname, '..', '..', 'LICENSE'), join(folder, 'LICENSE'));
  for (const crd of crds)
    await writeFile(join(folder, 'crds', `${crd.metadata.name}.yaml`), documents([crd]));
  await writeFile(
    join(folder, 'templates', 'convoy.yaml'),
    `{{- if .Values.namespaced }}\n${template(partsOf(true))}{{- else }}\n${template(partsOf(false))}{{- end }}\n`,
  );
  await writeFile(
    join(folder, 'templates', 'health-rules.yaml'),
    `{{- if .Values.healthRules }}\n${documents(healthRules)}{{- end }}\n`,
  );
  return folder;
}

/** The namespace is created by Helm. */
function template({ access, programs, webhooks }: ReturnType<typeof installation>): string {
  return documents([...access, ...programs.map(withValues), ...webhooks])
    .replaceAll(/^( *)- ARGS-(\w+)$/gm, (_, space: string, name: string) =>
      [`{{- with .Values.${name}.args }}`, `{{- toYaml . | nindent ${space.length} }}`, '{{- end }}'].join(
        '\n',
      ),
    )
    .replaceAll(/^( *)imagePullSecrets: PULL-SECRETS$/gm, (_, space: string) =>
      [
        '{{- with .Values.imagePullSecrets }}',
        `${space}imagePullSecrets: {{- toYaml . | nindent ${space.length + 2} }}`,
        '{{- end }}',
      ].join('\n'),
    )
    .replaceAll('replicas: REPLICAS', 'replicas: {{ .Values.replicas }}');
}

interface Deployment extends KubeObject {
  spec: { template: { spec: { containers: { name: string; args: string[] }[] } } };
}

/** Adds places for the values that are not text. */
function withValues(object: KubeObject): KubeObject {
  const { spec } = object as Deployment;
  const { template: pods } = spec;
  const containers = pods.spec.containers.map((one) => ({ ...one, args: [...one.args, `ARGS-${one.name}`] }));
  const podSpec = { imagePullSecrets: 'PULL-SECRETS', ...pods.spec, containers };
  return { ...object, spec: { ...spec, replicas: 'REPLICAS', template: { ...pods, spec: podSpec } } };
}

function documents(objects: readonly KubeObject[]): string {
  return objects
    .map((object) => `---\n${stringify(object, { lineWidth: 0, aliasDuplicateObjects: false })}`)
    .join('');
}

if (import.meta.main) console.log(await writeChart());
