import { isMap } from '../objects/value.ts';
import type { Recorded } from '../render/helmRecord.ts';
import { chartSource, forgetHelmStep, type Imported, releaseWith } from './imported.ts';

export interface InstalledChart {
  name: string;
  namespace: string;
  recorded: Recorded;
  /** The address of the chart, which Helm does not record. */
  repository: string;
  /** Also print values that may be secret. */
  showsSecrets: boolean;
}

/** With the same chart and values, the Release continues with what Helm has rendered, random values included. */
export function importHelm({
  name,
  namespace,
  recorded,
  repository,
  showsSecrets,
}: InstalledChart): Imported {
  const { name: chart, version } = recorded.chart.metadata;
  const values =
    isMap(recorded.config) && Object.keys(recorded.config).length > 0 ? recorded.config : undefined;
  const isHidden = !showsSecrets && hasSecret(values, '', secretsIn(recorded.manifest ?? ''));
  const secret = `${name}-values`;
  const url =
    repository.startsWith('oci://') && repository.endsWith(`/${chart}`)
      ? repository.slice(0, -chart.length - 1)
      : repository;
  const helm = {
    ...(isHidden ? { valuesFrom: [{ kind: 'Secret', name: secret }] } : { values }),
    deleteHooks: true,
  };
  const release = releaseWith(
    { name, namespace },
    {
      source: chartSource(url, chart, version),
      content: { helm },
      healthAssessment: {},
      syncPolicy: { prune: { orphaned: true } },
    },
  );
  const copy = [
    ...['helm', 'get', 'values', name, '-n', namespace, '-o', 'yaml', '|'],
    ...[
      'kubectl',
      '-n',
      namespace,
      'create',
      'secret',
      'generic',
      secret,
      '--from-file=values.yaml=/dev/stdin',
    ],
  ];
  return {
    from: { object: { apiVersion: '', kind: 'Helm release', metadata: { name, namespace } }, file: '' },
    release,
    findings: [],
    steps: { prepare: isHidden ? [copy] : [], finish: [forgetHelmStep(name, namespace)] },
  };
}

const SECRET_KEY = /passw|passphrase|secret|token|credential|key$|dsn|connectionstring/i;

/** The text of the Secrets among the objects of a release. */
function secretsIn(manifest: string): string {
  return manifest
    .split(/^---/m)
    .filter((document) => /^kind:\s*["']?Secret\b/m.test(document))
    .join('\n');
}

/** Whether a value has the name of a secret, looks like one, or ends up in a Secret. */
function hasSecret(value: unknown, key: string, secrets: string): boolean {
  if (Array.isArray(value)) return value.some((item) => hasSecret(item, key, secrets));
  if (isMap(value)) {
    // As in the `env` of a container.
    const named = (field: string): string =>
      field === 'value' ? `${key} ${String(value['name'])}` : `${SECRET_KEY.test(key) ? key : ''} ${field}`;
    return Object.entries(value).some(([field, below]) => hasSecret(below, named(field), secrets));
  }
  const text = typeof value === 'string' || typeof value === 'number' ? String(value) : '';
  if (text === '') return false;
  const isInSecret =
    text.length >= 4 && [text, Buffer.from(text).toString('base64')].some((form) => secrets.includes(form));
  return isInSecret || SECRET_KEY.test(key) || /:\/\/[^/\s]*:[^/\s]*@|PRIVATE KEY/.test(text);
}
