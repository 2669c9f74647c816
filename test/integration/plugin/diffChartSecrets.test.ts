import { expect, test } from 'vitest';
import { tarGzOf } from '../../support/archive.ts';
import { useReleases } from '../controller/fixture.ts';
import { useConvoy } from './plugin.ts';

const releases = useReleases();
const convoy = useConvoy(releases.cluster);

const TEMPLATE = `apiVersion: v1
kind: ConfigMap
metadata: {name: web}
data:
  {{- if .Values.strict }}{{ fail (printf "invalid: %s" .Values.secret.single) }}{{ end }}
  open: {{ .Values.open | quote }}
  {{- range $name, $value := .Values.secret }}
  {{ $name }}: {{ $value | quote }}
  {{ $name }}-nested: {{ printf "config:%s" (toString $value | nindent 4) | quote }}
  {{ $name }}-json: {{ toJson $value | quote }}
  {{ $name }}-encoded: {{ printf "user:%v" $value | b64enc }}
  {{- end }}
`;

const valuesOf = (mark: string, number: number) => `secret:
  block: |
    ${mark}-line-1
    ${mark}-line-2
  folded: >
    ${mark}-one
    ${mark}-two
  single: '${mark}''s'
  escaped: "${mark}\\t\\u003c\\"a\\""
  anchored: &a ${mark}-anchor
  alias: *a
  number: ${number}
`;

test('`release diff` hides the values of a Secret in a chart, however they are written and rendered', async () => {
  const { cluster, namespace } = releases;
  const archive = tarGzOf([
    { path: 'Chart.yaml', content: 'apiVersion: v2\nname: web\nversion: 1.0.0\n' },
    { path: 'templates/web.yaml', content: TEMPLATE },
  ]);
  await releases.createConfigMap('source', { binaryData: { 'chart.tgz': archive.toString('base64') } });
  await releases.createSecret('values', { 'values.yaml': valuesOf('former', 731_902) });
  const helm = { valuesFrom: [{ kind: 'Secret' as const, name: 'values' }], values: { open: 'one' } };
  await releases.create({ source: { configMap: { name: 'source' } }, content: { type: 'helm', helm } });
  await releases.ready('Applied');
  await releases.suspend();
  await releases.patch({ spec: { content: { helm: { values: { open: 'other' } } } } });
  const stringData = { 'values.yaml': valuesOf('present', 846_513) };
  await cluster.api.must('PATCH', `/api/v1/namespaces/${namespace}/secrets/values`, { stringData });

  const diff = (output: string) => convoy(['release', 'diff', 'app', '-n', namespace, '-o', output]);
  const { items } = JSON.parse((await diff('json')).stdout) as { items: { changes: { path: string }[] }[] };
  const changes = items.flatMap((item) => item.changes);
  expect(changes).toHaveLength(7 * 4 + 1);
  expect(
    changes.filter(
      (change) => !JSON.stringify(change).includes('"before":"(hidden, before)","after":"(hidden, after)"'),
    ),
  ).toEqual([{ path: '/data/open', before: 'one', after: 'other' }]);
  const { stdout } = await diff('table');
  expect(stdout).toContain('other');
  expect(stdout).not.toMatch(/former|present|731902|846513/);

  await releases.patch({ spec: { content: { helm: { values: { strict: true } } } } });
  expect((await diff('table')).stderr).toContain('invalid: (a value from a Secret)');
});
