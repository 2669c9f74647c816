import { describe, expect, it } from 'vitest';
import type { KubeObject } from '../../../../api/object.ts';
import { plain } from '../../../../plugin/cli/paint.ts';
import { Secrecy } from '../../../../client/compare/secrecy.ts';
import { historyDiffPage } from '../../../../client/lines/historyDiff.ts';
import { diffOfRenders, toldObject } from '../../../../client/history/stored.ts';
import { digest, NOW } from '../release.ts';

function map(name: string, data: object): KubeObject {
  return { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, namespace: 'apps' }, data };
}

const PLAIN = new Secrecy({ blind: undefined, secrets: [] });
const NOTHING_TOLD = new Secrecy({ blind: undefined, secrets: [], source: [] });

describe('a stored render', () => {
  it('is shown unchanged if nothing in it comes from Secrets, except for Secret objects', () => {
    const settings = map('settings', { colour: 'red' });
    expect(toldObject(settings, PLAIN)).toEqual(settings);
    const secret = { ...map('shop', { password: 'aHVudGVyMg==' }), kind: 'Secret' };
    expect(toldObject(secret, PLAIN)).toMatchObject({ data: { password: '(hidden)' } });
  });

  it('is shown without content if it is unknown what comes from Secrets', () => {
    expect(toldObject(map('settings', { colour: 'red' }), NOTHING_TOLD)).toEqual({
      ...{ apiVersion: 'v1', kind: 'ConfigMap', hidden: '(hidden)' },
      metadata: { name: 'settings', namespace: 'apps' },
    });
  });

  it('hides values from Secrets, and objects that are no longer in the source', () => {
    const source = [map('settings', { url: 'new-value', colour: 'red' })];
    const blind = [map('settings', { url: 'xxx-xxxxx', colour: 'red' })];
    const secrecy = new Secrecy({
      ...{ secrets: ['new-value'], source },
      blind: { objects: blind },
    });
    const was = [map('settings', { url: 'old-value', colour: 'blue' }), map('gone', { key: 'old-value' })];
    expect(was.map((object) => toldObject(object, secrecy))).toEqual([
      map('settings', { url: '(hidden)', colour: 'blue' }),
      expect.objectContaining({ hidden: '(hidden)' }) as unknown,
    ]);
    const differ = diffOfRenders(was, source, secrecy);
    expect(JSON.stringify(differ)).not.toMatch(/old-value|new-value/);
  });
});

describe('the comparison of two renders', () => {
  const before = [map('a', { v: '1' }), map('b', { v: '1' }), map('c', { v: '1' })];
  const after = [map('b', { v: '2' }), map('c', { v: '1' }), map('d', { v: '1' })];

  it('shows the changes of each object and a summary', () => {
    const objects = diffOfRenders(before, after, PLAIN);
    expect(objects.map(({ key, action }) => [key.name, action])).toEqual([
      ['a', 'removed'],
      ['b', 'changed'],
      ['c', 'unchanged'],
      ['d', 'added'],
    ]);
    const [from, to] = [
      { renderRef: digest('a'), number: 1 },
      { renderRef: digest('b'), number: undefined },
    ];
    const page = historyDiffPage(
      { before: from, after: to, objects, notes: ['a note'] },
      { now: NOW, width: 100, paint: plain },
    );
    const text = page.join('\n');
    expect(text).toContain(
      'ConfigMap b in apps: changed\n--- history 1 (sha256:aaaaaaaaaaaa)\n+++ sha256:bbbbbbbbbbbb\n',
    );
    expect(text).toContain('-  v: "1"\n+  v: "2"');
    expect(page.at(-1)).toBe(
      '1 added, 1 removed, 1 changed from history 1 (sha256:aaaaaaaaaaaa) to sha256:bbbbbbbbbbbb; 1 object unchanged',
    );
  });
});
