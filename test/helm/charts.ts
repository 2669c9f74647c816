import { tarGzOf } from '../support/archive.ts';
import type { Chance } from './chance.ts';

// A drawn chart. Its keys whose names begin with `random` have random values.

export interface DrawnHook {
  name: string;
  kind: string;
  phases: string[];
  policy: string;
  weight: number;
  isRandom: boolean;
}

export interface Shape {
  hooks: DrawnHook[];
  /** `helm.sh/resource-policy` of the ConfigMap `data`. */
  keep: string;
  hasCrd: boolean;
  hasSubchart: boolean;
  hasSchema: boolean;
  hasLookup: boolean;
  hasToken: boolean;
  /** The Secret `keys` is data, and one of its generated keys comes and goes with `extras`. The Release then has no grace. */
  hasKeys?: boolean;
  /** A ConfigMap prints `.Release` and `.Capabilities`. */
  hasSituation: boolean;
  /** One ServiceAccount is rendered twice. */
  hasTwin: boolean;
  /** A CRD among the templates, which loses a field with each version. */
  templatedCrd: 'none' | 'plain' | 'keep';
  /** The lines of `.helmignore`. */
  ignored: string[];
}

/** What changes from one version of the chart to the next. */
export interface Edition {
  version: number;
  /** The content of a file that is ignored. */
  note: number;
}

/** The objects of the release `app--3` are named like `web--3`. */
const SUFFIX = '{{ trimPrefix "app" $.Release.Name }}';

const PHASES = [
  'pre-install,pre-upgrade',
  'pre-install,pre-upgrade',
  'pre-install,pre-upgrade,pre-rollback',
  'post-install,post-upgrade',
  'post-install,post-upgrade,post-rollback',
  ...['pre-install', 'pre-upgrade', 'post-install', 'post-upgrade', 'pre-rollback', 'post-rollback'],
  ...['pre-delete', 'post-delete', 'test', 'Pre-Upgrade', 'pre-upgrade, post-upgrade'],
];
/** With each of these, Helm can run a Job again. */
const POLICIES = [
  '',
  'before-hook-creation',
  'before-hook-creation,hook-succeeded',
  'before-hook-creation,hook-failed',
  'hook-succeeded,hook-failed',
];

export function drawShape({ one, is, upTo }: Chance): Shape {
  const hooks = Array.from({ length: upTo(5) }, (_, index) => {
    const kind = one(['Job', 'Job', 'Pod', 'ConfigMap', 'ConfigMap', 'Secret', 'ServiceAccount']);
    const phases = one(PHASES).split(',');
    const isRandom = kind === 'Secret' && phases[0] === 'pre-install' && phases.length < 3;
    const name = `${one(['a', 'z'])}-hook-${index}`;
    return { name, kind, phases, policy: one(POLICIES), weight: one([0, 0, -5, 10]), isRandom };
  });
  return {
    hooks,
    keep: one(['', '', 'keep', 'Keep']),
    hasCrd: is(0.1),
    hasSubchart: is(0.5),
    hasSchema: is(0.3),
    hasLookup: is(0.6),
    hasSituation: is(0.6),
    hasTwin: is(0.2),
    templatedCrd: is(0.15) ? one(['plain', 'keep', 'keep'] as const) : 'none',
    hasToken: is(0.5),
    ignored: ['env/', ...one([[], ['scripts/'], ['*.sql'], ['*.[st]ql', '# a comment']])],
  };
}

export function runsToEnd({ kind }: DrawnHook): boolean {
  return kind === 'Job' || kind === 'Pod';
}

/** The files of the chart. @param group of its CRD */
export function filesOf(
  shape: Shape,
  { version, note }: Edition,
  group: string,
): Map<string, string | Buffer> {
  const dependencies = shape.hasSubchart ? `dependencies: [{name: db, version: ${version}.0.0}]\n` : '';
  const files: Record<string, string | Buffer | false> = {
    'Chart.yaml': `apiVersion: v2\nname: shop\nversion: 1.0.0\n${dependencies}`,
    '.helmignore': `${shape.ignored.join('\n')}\n`,
    'env/staging.yaml': `note: ${note}\n`,
    'values.yaml': 'security: {runAsUser: 1001, runAsNonRoot: true}\n',
    'values.schema.json': shape.hasSchema && SCHEMA,
    'templates/web.yaml': WEB,
    'templates/settings.yaml': settingsOf(shape, version),
    'templates/db.yaml': shape.hasLookup && PASSWORD,
    'templates/token.yaml': shape.hasToken && TOKEN,
    'templates/keys.yaml': shape.hasKeys === true && KEYS,
    'templates/situation.yaml': shape.hasSituation && SITUATION,
    'templates/twin.yaml': shape.hasTwin && TWIN,
    'templates/parts.yaml': shape.templatedCrd !== 'none' && shrinkingCrdOf(shape, group, version),
    'templates/hooks.yaml': shape.hooks.map(hookOf).join('---\n'),
    'crds/things.yaml': shape.hasCrd && crdOf(group, version),
    [`charts/db-${version}.0.0.tgz`]: shape.hasSubchart && subchartOf(version),
  };
  return new Map(Object.entries(files).flatMap(([path, content]) => (content ? [[path, content]] : [])));
}

const SCHEMA = String.raw`{"properties": {"color": {"type": "string", "description": "\u003e"}}}`;

/** helm sees at once that a Pod crashes. For the pods of a Deployment it waits until its timeout. */
const WEB = `apiVersion: apps/v1
kind: Deployment
metadata: {name: web${SUFFIX} }
spec:
  selector: {matchLabels: {app: web${SUFFIX} }}
  template:
    metadata: {labels: {app: web${SUFFIX} }}
    spec:
      containers:
        - {name: a, image: a, args: ["{{ .Values.color }}", "{{ .Values.limit }}", {{ toJson .Values.security | quote }}]}
{{ if eq .Values.failing "pods" }}
---
apiVersion: v1
kind: Pod
metadata: {name: worker, annotations: {convoy.kumodo.io/test-fail: crash}}
spec: {containers: [{name: a, image: a}]}
{{ end }}
`;

/** Such a Secret goes as with helm, also without a grace. */
const NO_DATA = '{convoy.kumodo.io/prune: enabled}';

const PASSWORD = `{{ $old := lookup "v1" "Secret" .Release.Namespace (replace "app" "db" .Release.Name) }}
apiVersion: v1
kind: Secret
metadata: {name: db${SUFFIX}, annotations: ${NO_DATA}}
data: {random: {{ .Values.password | b64enc | default (dig "data" "random" (randAlphaNum 20 | b64enc) $old) }}}
`;

/** Only the types of Kubernetes and Convoy count. Other sequences and earlier tests add and remove theirs at the same time. */
const SITUATION = `{{ $types := list }}
{{ range .Capabilities.APIVersions }}{{ if and (regexMatch "^([a-z0-9]+|[a-z]+(.authorization|.apiserver)?[.]k8s.io|core.convoy.kumodo.io)(/|$)" .) (not (contains "metrics" .)) }}{{ $types = append $types . }}{{ end }}{{ end }}
apiVersion: v1
kind: ConfigMap
metadata: {name: situation${SUFFIX} }
data:
  release: {{ omit .Release "Revision" | toJson | replace .Release.Namespace "NAMESPACE" | quote }}
  revision: "{{ .Release.Revision }}"
  version: "{{ .Capabilities.KubeVersion }} {{ .Capabilities.KubeVersion.GitVersion }}"
  capabilities: {{ omit (toJson .Capabilities | fromJson) "APIVersions" | toJson | quote }}
  types: "{{ len $types }} {{ sortAlpha $types | join " " | sha256sum }}"
  has: "{{ range list "policy/v1" "policy/v1beta1" "apps/v1/Scale" }}{{ $.Capabilities.APIVersions.Has . }} {{ end }}"
`;

const TWIN = `{{ range until 2 }}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: twin${SUFFIX} }
{{ end }}
`;

const TOKEN = `{{ $token := randAlphaNum 20 }}
apiVersion: v1
kind: Secret
metadata: {name: token${SUFFIX}, annotations: ${NO_DATA}}
stringData: {random: "{{ $token }}", url: "db://app:{{ $token }}@{{ .Values.color }}/shop"}
`;

/** Helm would never remove a key of `stringData`. */
const KEYS = `apiVersion: v1
kind: Secret
metadata: {name: keys${SUFFIX} }
data:
  main: {{ randAlpha 20 | b64enc }}
  {{- if .Values.extras }}
  extra: {{ randAlpha 20 | b64enc }}
  file: {{ printf "PASSWORD=%s\\nHOST=db" (randAlpha 20) | b64enc }}
  {{- end }}
`;

function settingsOf({ keep, hasSubchart }: Shape, version: number): string {
  return `apiVersion: v1
kind: ConfigMap
metadata: {name: settings${SUFFIX} }
data: {color: "{{ .Values.color }}", edition: "${hasSubchart ? 1 : version}", files: "{{ len (.Files.Glob "env/*") }}"}
{{ if .Values.extras }}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: data${SUFFIX}, annotations: {${keep && `helm.sh/resource-policy: ${keep}`}}}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: extra${SUFFIX} }
{{ end }}
`;
}

function hookOf({ name, kind, phases, policy, weight, isRandom }: DrawnHook): string {
  const annotations = JSON.stringify({
    'helm.sh/hook': phases.join(','),
    'helm.sh/hook-weight': String(weight),
    ...(policy !== '' && { 'helm.sh/hook-delete-policy': policy }),
  }).slice(1, -1);
  const fate = `{{ if eq .Values.failing "${name}" }}convoy.kumodo.io/test-fail: exit{{ end }}`;
  const pod = '{restartPolicy: Never, containers: [{name: a, image: a, args: ["{{ .Values.color }}"]}]}';
  const bodies: Record<string, string> = {
    Job: `spec: {backoffLimit: 0, activeDeadlineSeconds: 7200, template: {metadata: {annotations: { ${fate} }}, spec: ${pod}}}`,
    Pod: `spec: ${pod}`,
    ConfigMap: 'data: {color: "{{ .Values.color }}"}',
    Secret: `stringData: {color: "{{ .Values.color }}", ${isRandom ? 'random: "{{ randAlphaNum 20 }}"' : ''}}`,
  };
  const metadata = `{name: ${name}${SUFFIX}, annotations: {${annotations}, ${kind === 'Pod' ? fate : ''} }}`;
  return `apiVersion: ${kind === 'Job' ? 'batch/v1' : 'v1'}\nkind: ${kind}\nmetadata: ${metadata}\n${bodies[kind] ?? ''}\n`;
}

/** Each version has one more field. */
function crdOf(group: string, version: number): string {
  const fields = Array.from({ length: version }, (_, index) => `field${index}: {type: string}`);
  return `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: things.${group}}
spec:
  group: ${group}
  scope: Namespaced
  names: {kind: Thing, plural: things}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {${fields.join(', ')}}}}}]
`;
}

/** Each version drops a required field, and raises a limit. */
function shrinkingCrdOf({ templatedCrd }: Shape, group: string, version: number): string {
  const required = Array.from({ length: 15 - version }, (_, index) => `field${index}`);
  const fields = required.map((name) => `${name}: {type: string, maxLength: ${version}}`);
  const schema = `{type: object, required: [${required.join(', ')}], properties: {${fields.join(', ')}}}`;
  return `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: parts.${group}, annotations: {${templatedCrd === 'keep' ? 'helm.sh/resource-policy: keep' : ''}}}
spec:
  group: ${group}
  scope: Namespaced
  names: {kind: Part, plural: parts}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: ${schema}}}]
`;
}

function subchartOf(version: number): Buffer {
  const data = '{sql: {{ .Files.Get "scripts/init.sql" | quote }}, version: {{ .Chart.Version }}}';
  return tarGzOf([
    { path: 'db/Chart.yaml', content: `apiVersion: v2\nname: db\nversion: ${version}.0.0\n` },
    { path: 'db/scripts/init.sql', content: 'create table orders' },
    {
      path: 'db/templates/init.yaml',
      content: `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: init${SUFFIX} }\ndata: ${data}\n`,
    },
  ]);
}
