import { describe, expect, test } from 'vitest';
import { PRUNE } from '../../../../api/annotations.ts';
import type { Content } from '../../../../api/release.ts';
import { CHART } from '../../../sources/chart.ts';
import { tarGzOf } from '../../../support/archive.ts';
import { readyMessage } from '../../../support/releases.ts';
import { useReleases } from '../fixture.ts';
import { LONG_ONLY } from '../../../support/size.ts';

const releases = useReleases();

async function createFrom(
  files: Readonly<Record<string, string>>,
  helm: Content['helm'] = {},
): Promise<void> {
  const archive = tarGzOf(Object.entries(files).map(([path, text]) => ({ path, content: text })));
  await releases.createConfigMap('source', { binaryData: { 'source.tgz': archive.toString('base64') } });
  await releases.create({ source: { configMap: { name: 'source' } }, content: { type: 'helm', helm } });
}

describe('A Helm chart', () => {
  test('is applied with its CRDs, its subchart and its hooks, and with values from all places', async () => {
    await releases.createConfigMap('values', {
      data: { 'values.yaml': 'greeting: one\ncache: {size: large}\n' },
    });
    await releases.createSecret('values', { 'secret.yaml': 'greeting: two\n' });
    const valuesFrom = [
      { kind: 'ConfigMap' as const, name: 'values' },
      { kind: 'Secret' as const, name: 'values', key: 'secret.yaml' },
      { kind: 'ConfigMap' as const, name: 'none', optional: true },
    ];
    await createFrom(CHART, { valuesFrom, values: { cache: { size: 'huge' } } });
    const { status } = await releases.ready('Applied');
    expect(status?.hooks?.map(({ phase, name, state }) => [phase, name, state])).toEqual([
      ['preSync', 'migrate', 'Succeeded'],
      ['postSync', 'confirm', 'Succeeded'],
    ]);
    expect((await releases.listed()).sort()).toEqual(['app-config', 'cache', 'first', 'orders.shop.example']);
    expect(await releases.dataOf('cache')).toEqual({ size: 'huge' });
    expect(await releases.dataOf('app-config')).toMatchObject({ greeting: 'two', hasOrders: 'true' });
    const kept = await releases.find('configmaps/app-config');
    expect(kept?.metadata).toMatchObject({ annotations: { [PRUNE]: 'disabled' } });
  });

  test('follows a value with targetPath, which wins over its own values', LONG_ONLY, async () => {
    await releases.createConfigMap('values', { data: { size: 'large' } });
    const valuesFrom = [
      { kind: 'ConfigMap' as const, name: 'values', key: 'size', targetPath: 'cache.size' },
    ];
    await createFrom(CHART, { valuesFrom, values: { cache: { size: 'placeholder' } } });
    await releases.ready('Applied');
    expect(await releases.dataOf('cache')).toEqual({ size: 'large' });
    await releases.patchConfigMap('values', { data: { size: 'huge' } });
    await expect.poll(() => releases.dataOf('cache')).toEqual({ size: 'huge' });
  });

  test.each([
    [
      'lacks a chart that it depends on',
      {
        'shop/Chart.yaml':
          'apiVersion: v2\nname: shop\nversion: 1.0.0\ndependencies: [{name: db, version: 1.x.x}]\n',
      },
      /^shop\/Chart\.yaml: dependency db: it is not in charts\/: .* `helm dependency build`/,
    ],
    [
      'has an invalid template',
      { 'shop/templates/config.yaml': '{{ .Values.greeting | nothing }}\n' },
      /^shop: helm failed: .*config\.yaml:1.*"nothing" not defined.*: correct the chart or its values$/,
    ],
  ])('is rejected if it %s', async (_, change, message) => {
    await createFrom({ ...CHART, ...change });
    expect(readyMessage(await releases.ready('RenderFailed'))).toMatch(message);
  });
});
