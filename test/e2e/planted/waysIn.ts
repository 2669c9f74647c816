import type { Content } from '../../../api/release.ts';
import { AGE_KEY, encrypted } from '../../sources/sops.ts';

/** What a version of the source does with the secret value. */
export type Use = 'in a pod' | 'in a label' | 'without quotes' | 'not at all';

export interface Version {
  files: Record<string, string>;
  content: Content;
}

/** One way by which a secret value gets into a render. */
export interface WayIn {
  name: string;
  /** The Secrets that it needs, by name. */
  secrets: (value: string) => Record<string, object>;
  version: (value: string, use: Use, tag: string) => Promise<Version> | Version;
}

/** No scheduler touches the pods of version 2, so a test can write their status. */
function workload(tag: string, value: string): string {
  return `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web, tag: "${tag}"}}
    spec:
      schedulerName: ${tag === '2' ? 'nobody' : 'default-scheduler'}
      containers:
        - name: main
          image: example.com/web:${tag}
          env:
            - name: PASSWORD
              value: ${value}
`;
}

function settings(field: 'data' | 'labels', value: string): string {
  const below = field === 'data' ? 'data:\n  ' : '  labels:\n    ';
  return `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: settings\n${below}password: ${value}\n`;
}

/** @param value the expression of the templates for it */
function chart(value: string, use: Use, tag: string): Record<string, string> {
  const quoted = use === 'not at all' ? 'none' : `{{ ${value} | quote }}`;
  const nested = `{{ dict "db" (dict "password" (${value}) | toJson) | toYaml | quote }}`;
  const copies = {
    'in a pod': `${settings('data', quoted)}  nested: ${nested}\n  url: {{ printf "db://me:%s@db" (${value}) | b64enc }}\n`,
    'in a label': settings('labels', quoted),
    'without quotes': settings('data', `{{ ${value} }}`),
    'not at all': settings('data', quoted),
  };
  return {
    'Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
    'templates/web.yaml': workload(tag, quoted),
    'templates/settings.yaml': copies[use],
  };
}

const DECRYPTION = { sops: { secretRef: { name: 'age' } } };
const AGE = { age: { 'identity.agekey': AGE_KEY } };

export const WAYS_IN: readonly WayIn[] = [
  {
    name: 'a Secret in the source',
    secrets: () => ({}),
    version: (value, use, tag) => {
      const written = use === 'without quotes' ? value : JSON.stringify(value);
      const field = use === 'in a label' ? 'data' : 'stringData';
      const secret = `apiVersion: v1\nkind: Secret\nmetadata: {name: own}\n${field}:\n  password: ${written}\n`;
      const files = {
        'web.yaml': workload(tag, 'none'),
        ...(use !== 'not at all' && { 'secret.yaml': secret }),
      };
      return { files, content: {} };
    },
  },
  {
    name: 'variablesFrom',
    secrets: (value) => ({ variables: { RAW: value, QUOTED: JSON.stringify(value) } }),
    version: (_, use, tag) => {
      const value = use === 'not at all' ? 'none' : '${QUOTED}';
      const copy = settings(
        use === 'in a label' ? 'labels' : 'data',
        use === 'without quotes' ? '${RAW}' : value,
      );
      return {
        files: { 'web.yaml': workload(tag, value), 'settings.yaml': copy },
        content: use === 'not at all' ? {} : { variablesFrom: [{ kind: 'Secret', name: 'variables' }] },
      };
    },
  },
  {
    name: 'valuesFrom',
    secrets: (password) => ({ values: { 'values.yaml': JSON.stringify({ password }) } }),
    version: (_, use, tag) => ({
      files: chart('.Values.password', use, tag),
      content: {
        type: 'helm',
        helm: use === 'not at all' ? {} : { valuesFrom: [{ kind: 'Secret', name: 'values' }] },
      },
    }),
  },
  {
    name: 'lookup',
    secrets: (password) => ({ db: { password } }),
    version: (_, use, tag) => ({
      files: chart('(lookup "v1" "Secret" .Release.Namespace "db").data.password | b64dec', use, tag),
      content: { type: 'helm' },
    }),
  },
  {
    name: 'a values file of SOPS',
    secrets: () => AGE,
    version: async (password, use, tag) => ({
      files: {
        ...chart('.Values.password', use, tag),
        'secrets.json': await encrypted({ password }, 'password'),
      },
      content:
        use === 'not at all'
          ? { type: 'helm' }
          : { type: 'helm', helm: { valuesFiles: [{ path: 'secrets.json' }] }, decryption: DECRYPTION },
    }),
  },
  {
    name: 'a manifest of SOPS',
    secrets: () => AGE,
    version: async (password, use, tag) => {
      const web = { 'web.yaml': workload(tag, 'none') };
      if (use === 'not at all') return { files: web, content: {} };
      const metadata = { name: 'settings', ...(use === 'in a label' && { labels: { password } }) };
      // A kind must be a word, and the message quotes it.
      const kind =
        use === 'without quotes'
          ? { kind: 'List', items: [{ apiVersion: 'v1', metadata, kind: password }] }
          : {};
      const object = { apiVersion: 'v1', kind: 'ConfigMap', metadata, data: { password }, ...kind };
      const file = await encrypted(object, use === 'without quotes' ? 'items' : 'password');
      return { files: { ...web, 'settings.json': file }, content: { decryption: DECRYPTION } };
    },
  },
];

/** Sources that name a server with a token. They all fail, since nothing may be fetched from there. */
export function withTokenInUrl(value: string): Version[] {
  const token = encodeURIComponent(value).replaceAll("'", '%27');
  const server = 'localhost:1';
  const remotes = [{ url: `https://${server}/` }];
  const bases = [
    `https://${token}@${server}/team/base.git//app?ref=v1`,
    `https://me:${token}@${server}/team/base.git`,
    `https://${server}/team/app.yaml?token=${token}`,
  ];
  const repositories = [`https://${token}@${server}/charts`, `https://${server}/charts?token=${token}`];
  const chartWith = (repository: string): string =>
    JSON.stringify({
      apiVersion: 'v2',
      name: 'web',
      version: '1.0.0',
      dependencies: [{ name: 'db', version: '1.0.0', repository }],
    });
  return [{}, { remotes }].flatMap((permitted) => [
    ...bases.map((base): Version => ({
      files: { 'kustomization.yaml': JSON.stringify({ resources: [base] }) },
      content: { type: 'kustomize', ...permitted },
    })),
    ...repositories.map((repository): Version => ({
      files: { 'Chart.yaml': chartWith(repository) },
      content: { type: 'helm', ...permitted },
    })),
  ]);
}
