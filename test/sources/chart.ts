import type { ReleaseSpec } from '../../api/release.ts';
import type { Releases } from '../integration/controller/fixture.ts';
import { tarGzOf } from '../support/archive.ts';

/** A chart with a hook for each phase, a subchart, a CRD and an object to keep. */
export const CHART: Readonly<Record<string, string>> = {
  'shop/Chart.yaml':
    'apiVersion: v2\nname: shop\nversion: 1.2.3\ndependencies: [{name: cache, version: 0.1.0}]\n',
  'shop/values.yaml': 'greeting: hello\nconfirm: true\n',
  'shop/crds/crd.yaml': `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: orders.shop.example}
spec:
  group: shop.example
  names: {kind: Order, plural: orders}
  scope: Namespaced
  versions:
    - name: v1
      served: true
      storage: true
      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
`,
  'shop/templates/NOTES.txt': 'There are {{ len (lookup "v1" "Pod" "" "").items }} pods.\n',
  'shop/templates/config.yaml': `apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-config
  annotations: {helm.sh/resource-policy: keep}
data:
  greeting: {{ .Values.greeting }}
  version: {{ .Capabilities.KubeVersion.Version }}
  hasOrders: {{ .Capabilities.APIVersions.Has "apps/v1/Deployment" | quote }}
`,
  'shop/templates/order.yaml': `apiVersion: shop.example/v1
kind: Order
metadata: {name: first}
`,
  'shop/templates/migrate.yaml': jobOf('migrate', 'pre-install,pre-upgrade'),
  'shop/templates/confirm.yaml': `{{ if .Values.confirm }}
${jobOf('confirm', 'post-install,post-upgrade')}{{ end }}`,
  'shop/templates/test.yaml': jobOf('check', 'test'),
  'shop/charts/cache/Chart.yaml': 'apiVersion: v2\nname: cache\nversion: 0.1.0\n',
  'shop/charts/cache/templates/config.yaml': `apiVersion: v1
kind: ConfigMap
metadata: {name: cache}
data: {size: {{ .Values.size | default "small" }}}
`,
};

function jobOf(name: string, hook: string): string {
  return `apiVersion: batch/v1
kind: Job
metadata:
  name: ${name}
  annotations: {helm.sh/hook: "${hook}", helm.sh/hook-weight: "-5"}
spec:
  template:
    spec: {restartPolicy: Never, containers: [{name: a, image: busybox}]}
`;
}

/** A ConfigMap `web` with the value `round`. */
export const ROUND =
  'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: web}\ndata: {round: "{{ .Values.round }}"}\n';

/** The beginning of a hook of a kind in `v1`. */
export function hookObject(kind: string, name: string, phases: string, annotations = ''): string {
  const apiVersion = kind === 'Job' ? 'batch/v1' : 'v1';
  return `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {name: ${name}, annotations: {helm.sh/hook: "${phases}", ${annotations}}}\n`;
}

/** @param options `failsIn`: the round in which it fails */
export function hookJob(
  name: string,
  phases: string,
  { account = 'default', failsIn = -1, annotations = '' } = {},
): string {
  const fate = `{{ if eq (int .Values.round) ${failsIn} }}convoy.kumodo.io/test-fail: exit{{ end }}`;
  const pod = `{serviceAccountName: ${account}, restartPolicy: Never, containers: [{name: a, image: a}]}`;
  return `${hookObject('Job', name, phases, annotations)}spec: {backoffLimit: 0, template: {metadata: {annotations: { ${fate} }}, spec: ${pod}}}\n`;
}

/** The archive of a chart with one template. */
export function chartArchive(template: string): Buffer {
  return tarGzOf([
    { path: 'shop/Chart.yaml', content: 'apiVersion: v2\nname: shop\nversion: 1.0.0\n' },
    { path: 'shop/templates/all.yaml', content: template },
  ]);
}

/** Creates a Release of such a chart, with the value `round: 1`. */
export async function createChart(
  releases: Releases,
  template: string,
  spec: Partial<ReleaseSpec> = {},
): Promise<void> {
  await releases.createConfigMap('source', {
    binaryData: { 'chart.tgz': chartArchive(template).toString('base64') },
  });
  const content = { type: 'helm' as const, helm: { values: { round: 1 } } };
  await releases.create({ source: { configMap: { name: 'source' } }, content, ...spec });
}

export async function setRound(releases: Releases, round: unknown): Promise<void> {
  await releases.patch({ spec: { content: { helm: { values: { round } } } } });
}

/** It keeps its password by a lookup, and its pods have a copy of it. */
export const WITH_PASSWORD = `{{ $old := lookup "v1" "Secret" .Release.Namespace "db" }}
{{ $password := dig "data" "password" (randAlphaNum 20 | b64enc) $old }}
apiVersion: v1
kind: Secret
metadata: {name: db}
data: {password: {{ $password }}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: db}
spec:
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}, annotations: {password: {{ $password }}}}
    spec: {containers: [{name: a, image: a}]}
`;
