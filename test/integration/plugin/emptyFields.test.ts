// Templates often print a field without a value, such as `annotations:`. A stored render keeps these nulls.
import { expect, test } from 'vitest';
import { ends } from '../apply/fixture.ts';
import { useReleases } from '../controller/fixture.ts';
import { useConvoy } from './plugin.ts';

const releases = useReleases();
const convoy = useConvoy(releases.cluster);
const command = (code: number, ...words: string[]) =>
  ends(code, convoy([...words, '-n', releases.namespace]));

const shop = (mode: string, annotationsOfService: string) => `
apiVersion: v1
kind: List
items:
  - apiVersion: v1
    kind: ConfigMap
    metadata: {name: settings, labels: {tier: null}, annotations: null}
    data: {mode: ${mode}}
    binaryData:
  - apiVersion: v1
    kind: Service
    metadata: {name: web, ${annotationsOfService}}
    spec: {ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, labels: null, annotations: null}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}, annotations: null}
    spec:
      volumes:
      containers:
        - name: main
          image: registry.example/main:1
          env:
          envFrom: [{configMapRef: {name: settings}}]
          readinessProbe: {tcpSocket: {port: 80}}
`;

test('The commands that read stored renders take an empty field as not set', async () => {
  await releases.create({ source: { inline: shop('a', 'annotations: null') } });
  await releases.ready('Applied');
  await releases.inline(shop('b', ''));
  await releases.ready('Applied');

  const cause = 'its pods restart for a change of ConfigMap settings';
  expect(await command(0, 'release', 'changes', 'app')).toContain(cause);
  expect(await command(0, 'rollback', 'app', '--dry-run')).toContain(cause);
  expect(await command(0, 'release', 'history', 'app', 'show', '1')).not.toContain('null');
  const diff = await command(1, 'release', 'history', 'app', 'diff', '1', '2');
  expect(diff).toContain('settings');
  expect(diff).not.toContain('Service');
});
