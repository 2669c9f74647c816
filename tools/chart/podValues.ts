// The values of the chart that change a Deployment. An object gets words in capitals, which become templates in its text.
import type { KubeObject } from '../../api/object.ts';

type Lists = Partial<Record<'env' | 'volumes' | 'volumeMounts', unknown[]>>;

interface Deployment extends KubeObject {
  spec: {
    template: {
      metadata: { labels: Record<string, string> };
      spec: Lists & {
        affinity: { nodeAffinity: unknown; podAntiAffinity: unknown };
        containers: [Lists & { name: string; args: string[]; resources: unknown }];
      };
    };
  };
}

/** Adds places for the values that are not text. */
export function withPlaces(object: KubeObject): KubeObject {
  const { spec } = object as Deployment;
  const { template: pods } = spec;
  const [own] = pods.spec.containers;
  const more = (holder: Lists, field: keyof Lists): unknown =>
    holder[field] === undefined
      ? `OPTIONAL ${own.name}.${field}`
      : [...holder[field], `MORE ${own.name}.${field}`];
  const isWebhook = own.name === 'webhook';
  const args = [
    ...own.args,
    ...(isWebhook ? ['LISTEN'] : []),
    own.name === 'controller' ? 'DASHBOARD-URL' : `OF-CONTROLLER ${own.name}`,
    `MORE ${own.name}.args`,
  ];
  /** The default stays if the value is missing, as after `helm upgrade --reuse-values`. */
  const orElse = (field: string, usual: unknown, value: string): object => ({
    [`IF ${value}`]: field,
    [field]: usual,
    [`END ${value}`]: field,
  });
  const { nodeAffinity, podAntiAffinity } = pods.spec.affinity;
  const { resources, ...container } = own;
  const podSpec = {
    ...Object.fromEntries(
      ['imagePullSecrets', 'nodeSelector', 'tolerations'].map((field) => [field, `OPTIONAL ${field}`]),
    ),
    priorityClassName: `OPTIONAL ${own.name}.priorityClassName`,
    topologySpreadConstraints: `OPTIONAL ${own.name}.topologySpreadConstraints`,
    ...(isWebhook && { 'ON-HOST': 'pod' }),
    ...pods.spec,
    affinity: {
      ...orElse('nodeAffinity', nodeAffinity, `${own.name}.affinity.nodeAffinity`),
      ...orElse('podAntiAffinity', podAntiAffinity, `${own.name}.affinity.podAntiAffinity`),
      'OR-NONE': `${own.name}.affinity.podAffinity`,
    },
    containers: [
      {
        ...container,
        ...orElse('resources', resources, `${own.name}.resources`),
        imagePullPolicy: 'Never',
        args,
        env: more(own, 'env'),
        volumeMounts: more(own, 'volumeMounts'),
      },
    ],
    volumes: more(pods.spec, 'volumes'),
  };
  const metadata = {
    labels: { ...pods.metadata.labels, MARKS: `${own.name}.podLabels` },
    annotations: `MARKS ${own.name}.podAnnotations`,
  };
  return {
    ...object,
    spec: {
      ...spec,
      replicas: 'REPLICAS',
      ...(isWebhook && { 'ON-HOST': 'deployment' }),
      template: { ...pods, metadata: { ...pods.metadata, ...metadata }, spec: podSpec },
    },
  };
}

const ON_HOST: Readonly<Record<string, readonly string[]>> = {
  pod: ['hostNetwork: true', 'dnsPolicy: ClusterFirstWithHostNet'],
  // If each node has a replica, a new pod finds no free port before an old one has gone.
  deployment: ['strategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 1}}'],
};

/** Replaces the words of withPlaces that only pods have. */
export function withPodValues(text: string): string {
  const given = (space: string, field: string, path: string): string =>
    `{{- with ${valueAt(path)} }}\n${space}${field}: {{- toYaml . | nindent ${space.length + 2} }}`;
  const entries = (space: string, value: string): string =>
    `{{- range $key, $value := ${value} }}\n${space}{{ $key | quote }}: {{ $value | quote }}\n{{- end }}`;
  return text
    .replaceAll(
      /^( *)IF (\S+): (\w+)$/gm,
      (_, space: string, path: string, field: string) => `${given(space, field, path)}\n{{- else }}`,
    )
    .replaceAll(/^ *END \S+: \w+$/gm, '{{- end }}')
    .replaceAll(
      /^( *)OR-NONE: (\S+\.(\w+))$/gm,
      (_, space: string, path: string, field: string) => `${given(space, field, path)}\n{{- end }}`,
    )
    .replaceAll(/^( *)MARKS: (\S+)$/gm, (_, space: string, path: string) => entries(space, valueAt(path)))
    .replaceAll(
      /^( *)(\w+): MARKS (\S+)$/gm,
      (_, space: string, field: string, path: string) =>
        `{{- with ${valueAt(path)} }}\n${space}${field}:\n${entries(`${space}  `, '.')}\n{{- end }}`,
    )
    .replaceAll(/^( *)ON-HOST: (\w+)$/gm, (_, space: string, part: string) =>
      [
        '{{- if .Values.webhook.hostNetwork }}',
        ...(ON_HOST[part] ?? []).map((line) => space + line),
        '{{- end }}',
      ].join('\n'),
    );
}

/** In parentheses, a missing map is no error. */
function valueAt(path: string): string {
  return path.split('.').reduce((above, field) => `(${above}).${field}`, '.Values');
}
