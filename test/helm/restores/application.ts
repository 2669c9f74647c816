// The content of a drawn application. Each of its objects but the Secret shows the version.
import type { Application, Failure } from './story.ts';

const labels = { 'app.kubernetes.io/name': 'shop' };
const CLAIM = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
/** Nothing binds a claim here, so the pod of a StatefulSet does not start either. */
const NEVER_BOUND = { 'convoy.kumodo.io/health': 'ignore' };

function objectsOf(
  { isSecretKept, hasClaimTemplate }: Application,
  version: string,
  password: string,
): object[] {
  const named = (kind: string, name: string, annotations = {}) => ({
    apiVersion: /Deployment|StatefulSet/.test(kind) ? 'apps/v1' : 'v1',
    kind,
    metadata: { name, labels, annotations },
  });
  const containers = [{ name: 'main', image: 'a', args: [version] }];
  const spec = {
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: { containers } },
  };
  const volumeClaimTemplates = [{ metadata: { name: 'data' }, spec: CLAIM }];
  return [
    named('ServiceAccount', 'web'),
    { ...named('ConfigMap', 'settings'), data: { version, [`only-in-${version}`]: 'yes' } },
    {
      ...named('Secret', 'db', isSecretKept ? { 'helm.sh/resource-policy': 'keep' } : {}),
      data: { password },
    },
    ...(hasClaimTemplate
      ? [{ ...named('StatefulSet', 'web', NEVER_BOUND), spec: { ...spec, volumeClaimTemplates } }]
      : [
          { ...named('Deployment', 'web'), spec },
          { ...named('PersistentVolumeClaim', 'data', NEVER_BOUND), spec: CLAIM },
        ]),
  ];
}

function jobOf(name: string, version: string, fails = false): object {
  const containers = [{ name, image: 'a', args: [version] }];
  const metadata = { annotations: fails ? { 'convoy.kumodo.io/test-fail': 'exit' } : {} };
  return { backoffLimit: 0, template: { metadata, spec: { restartPolicy: 'Never', containers } } };
}

const asText = (objects: readonly object[]) => objects.map((one) => JSON.stringify(one)).join('\n---\n');

export function chartOf(application: Application): string {
  const version = '{{ .Values.version }}';
  const hook = (name: string, phases: string, fails = false) => ({
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name, annotations: { 'helm.sh/hook': phases } },
    spec: jobOf(name, version, fails),
  });
  const hooks = [hook('seed', 'pre-install'), hook('migrate', 'pre-install,pre-upgrade')];
  const lookup = `{{ $password := lookup "v1" "Secret" .Release.Namespace "db" | dig "data" "password" (randAlpha 20 | b64enc) }}`;
  const failing = (failure: Failure, phases: string) =>
    `{{ if eq .Values.failure "${failure}" }}\n---\n${asText([hook('failing', phases, true)])}\n{{ end }}`;
  return [
    lookup,
    asText([...objectsOf(application, version, '{{ $password }}'), ...hooks]).replace(
      '"password":',
      ' {{ if .Values.hasReplica }}"replica": "{{ randAlpha 20 | b64enc }}", {{ end }}"password":',
    ),
    failing('failed migration', 'pre-install,pre-upgrade'),
    failing('failed smoke test', 'post-install,post-upgrade'),
  ].join('\n');
}

export function specOf(
  application: Application,
  number: number,
  { failure, hasReplica }: { failure: Failure | undefined; hasReplica: boolean },
): object {
  const version = String(number);
  return application.isChart
    ? {
        source: { configMap: { name: 'chart' } },
        content: { type: 'helm', helm: { values: { version, hasReplica, failure: failure ?? '' } } },
      }
    : {
        source: { inline: asText(objectsOf(application, version, btoa('in-the-manifest'))) },
        lifecycleHooks: {
          preSync: [{ name: 'migrate', job: jobOf('migrate', version, failure === 'failed migration') }],
          postSync:
            failure === 'failed smoke test' ? [{ name: 'smoke', job: jobOf('smoke', version, true) }] : [],
        },
      };
}
