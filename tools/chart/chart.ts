import { cp, mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { stringify } from 'yaml';
import type { KubeObject } from '../../api/object.ts';
import { SYNC_WAVE_WEBHOOK } from '../../engine/admission/registration.ts';
import {
  DEFAULT_WEBHOOK_PORT,
  installation,
  type Manifests,
} from '../../engine/installation/installation.ts';
import packageJson from '../../package.json' with { type: 'json' };
import { readManifests } from '../generate/readManifests.ts';
import { DASHBOARD_NAME } from '../../api/dashboard.ts';
import { OF_CONTROLLER } from '../../engine/installation/ownFlags.ts';
import { withPlaces, withPodValues } from './podValues.ts';
import { VALUES_SCHEMA } from './schema.ts';

/** The Helm chart that `make chart` writes. */
const CHART_FOLDER = join(import.meta.dirname, '..', '..', 'dist', 'chart', 'convoy');

/** The objects are those of `kubectl convoy install`; Helm fills in the settings. */
const SETTINGS = {
  namespace: '{{ .Release.Namespace }}',
  image: '{{ .Values.image }}',
  architectures: ['MORE architectures'],
};

/**
 * Writes the chart.
 * @param folder is replaced
 * @param image the default of the value `image`
 */
export async function writeChart(
  folder: string = CHART_FOLDER,
  image: string = `convoy:${packageJson.version}`,
): Promise<string> {
  const manifests = await readManifests();
  const partsOf = (isNamespaced: boolean) => installation(manifests, { ...SETTINGS, isNamespaced });
  const { crds, healthRules } = partsOf(false);
  await rm(folder, { recursive: true, force: true });
  for (const name of ['crds', 'templates']) await mkdir(join(folder, name), { recursive: true });
  const { name, version, description } = packageJson;
  const about = { apiVersion: 'v2', name, description, version, appVersion: version, type: 'application' };
  await writeFile(join(folder, 'Chart.yaml'), stringify({ ...about, kubeVersion: '>=1.30.0-0' }));
  const values = await readFile(join(import.meta.dirname, 'values.yaml'), 'utf8');
  await writeFile(join(folder, 'values.yaml'), values.replace('IMAGE', image));
  await writeFile(join(folder, 'values.schema.json'), `${JSON.stringify(VALUES_SCHEMA, undefined, 2)}\n`);
  for (const own of ['network-policy', 'pod-monitor'])
    await cp(join(import.meta.dirname, 'templates', `${own}.tpl`), join(folder, 'templates', `${own}.yaml`));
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
  await writeFile(join(folder, 'templates', 'dashboard.yaml'), dashboardTemplate(manifests));
  await writeFile(join(folder, 'templates', 'ca.yaml'), CA);
  return folder;
}

/** Without a group, the ClusterRole would allow every group. */
const GROUP_CHECKS = `{{- if not .Values.dashboard.groups }}{{ fail "set dashboard.groups" }}{{ end }}
{{- range .Values.dashboard.groups }}{{ if hasPrefix "system:" . }}{{ fail "dashboard.groups may not start with system:" }}{{ end }}{{ end }}`;

function dashboardTemplate(manifests: Manifests): string {
  const required = (name: string): string =>
    `{{ required \`set dashboard.${name}\` .Values.dashboard.${name} }}`;
  const dashboard = {
    url: required('url'),
    issuer: required('oidcIssuer'),
    secret: required('oidcSecret'),
    groups: ['MORE dashboard.groups'],
  };
  const isOwn = ({ metadata }: KubeObject): boolean => metadata.name.startsWith(DASHBOARD_NAME);
  const [limited = '', wide = ''] = [true, false].map((isNamespaced) => {
    const parts = installation(manifests, { ...SETTINGS, isNamespaced, dashboard });
    return template({
      ...parts,
      access: parts.access.filter(isOwn),
      programs: parts.programs.filter(isOwn),
      webhooks: [],
    }).replace(/--groups=.*/, '{{ print "--groups=" (toJson .Values.dashboard.groups) | quote }}');
  });
  return `{{- if (.Values.dashboard).url }}\n${GROUP_CHECKS}\n{{- if .Values.namespaced }}\n${limited}{{- else }}\n${wide}{{- end }}\n{{- end }}\n`;
}

/** The namespace is created by Helm. */
function template({ access, programs, webhooks }: ReturnType<typeof installation>): string {
  const text = withPodValues(documents([...access, ...programs.map(withPlaces), ...webhooks]));
  return text
    // More entries of a list.
    .replaceAll(/^( *)- MORE (\S+)$/gm, (_, space: string, value: string) =>
      [`{{- with .Values.${value} }}`, `{{- toYaml . | nindent ${space.length} }}`, '{{- end }}'].join('\n'),
    )
    // A field that is left out if it is empty.
    .replaceAll(/^( *)(\w+): OPTIONAL (\S+)$/gm, (_, space: string, field: string, value: string) =>
      [
        `{{- with .Values.${value} }}`,
        `${space}${field}: {{- toYaml . | nindent ${space.length + 2} }}`,
        '{{- end }}',
      ].join('\n'),
    )
    .replaceAll(
      /^( *)- LISTEN$/gm,
      `{{- if ne (int .Values.webhook.port) ${DEFAULT_WEBHOOK_PORT} }}\n$1- --listen=:{{ .Values.webhook.port }}\n{{- end }}`,
    )
    .replaceAll(
      /^( *)- OF-CONTROLLER (\w+)$/gm,
      (_, space: string, name: string) =>
        `{{- range .Values.controller.args }}{{ if regexMatch "${OF_CONTROLLER[name]?.source ?? ''}" . }}\n${space}- {{ . | quote }}\n{{- end }}{{ end }}`,
    )
    .replaceAll(
      /^( *)- DASHBOARD-URL$/gm,
      '{{- with (.Values.dashboard).url }}\n$1- --dashboard-url={{ . }}\n{{- end }}',
    )
    .replace(
      /^ *- --default-service-account=.*$/m,
      '{{- if not (regexMatch "(^| )--(act-as-controller|default-service-account)" (join " " .Values.controller.args)) }}\n$&\n{{- end }}',
    )
    .replace(`containerPort: ${DEFAULT_WEBHOOK_PORT}`, 'containerPort: {{ .Values.webhook.port }}')
    .replaceAll(/^ *imagePullPolicy: Never$/gm, '{{- if hasPrefix "convoy:" .Values.image }}\n$&\n{{- end }}')
    .replaceAll('replicas: REPLICAS', 'replicas: {{ .Values.replicas }}')
    // It is the last webhook of the last object.
    .replace(
      new RegExp(`^ *- name: ${SYNC_WAVE_WEBHOOK}\\n[^]*`, 'm'),
      '{{- if .Values.webhook.syncWave }}\n$&{{- end }}\n',
    );
}

/** The controller mounts it if it exists. */
const CA = `{{- with .Values.ca }}
apiVersion: v1
kind: ConfigMap
metadata: { name: convoy-ca, namespace: {{ $.Release.Namespace | quote }} }
data:
  ca.crt: {{ . | quote }}
{{- end }}
`;

function documents(objects: readonly KubeObject[]): string {
  return objects
    .map((object) => `---\n${stringify(object, { lineWidth: 0, aliasDuplicateObjects: false })}`)
    .join('');
}

if (import.meta.main) console.log(await writeChart());
