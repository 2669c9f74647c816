import { describe, expect, test } from 'vitest';
import type { Release, ReleaseSpec } from '../../../../api/release.ts';
import { configMapYaml, readyMessage } from '../../../support/releases.ts';
import { configMapIn, deploymentIn, type Fate, type Place, sourceOf } from '../../../support/wavedObjects.ts';
import { condition, NAME, rolloutIs, useReleases } from '../fixture.ts';
import { LONG_ONLY } from '../../../support/size.ts';

const releases = useReleases();

const web = (value: string): string => configMapYaml('web', { value });

async function valueOfWeb(): Promise<unknown> {
  return ((await releases.find('configmaps/web'))?.['data'] as Record<string, string> | undefined)?.['value'];
}

/** Applies versions 1 to n one after another. @returns their digests */
async function applyVersions(versions: number, spec: Partial<ReleaseSpec> = {}): Promise<string[]> {
  await releases.create({ source: { inline: web('1') }, ...spec });
  const refs: string[] = [];
  for (let version = 1; version <= versions; version++) {
    if (version > 1) await releases.inline(web(String(version)));
    const { status } = await releases.until(({ metadata, status: now }) => {
      const isSeen = now?.observedGeneration === metadata.generation;
      return isSeen && now?.history?.[0]?.number === version;
    });
    refs.push(status?.lastSuccessful?.renderRef ?? '');
  }
  return refs;
}

const pin = (value: ReleaseSpec['pin'] | null): Promise<Release> => releases.patch({ spec: { pin: value } });

describe('A pin', () => {
  test('applies the stored render with this history number, reports it, and corrects drift', async () => {
    const [first, second] = await applyVersions(2);
    await pin({ history: 1, reason: 'incident 7' });
    const pinned = await releases.ready('Pinned');
    expect(await valueOfWeb()).toBe('1');
    expect(condition(pinned, 'Applied')).toEqual({
      type: 'Applied',
      status: 'True',
      reason: 'Pinned',
      message: `pinned to ${first ?? ''} (incident 7): 1 object in 1 wave applied`,
    });
    expect(condition(pinned, 'Ready')?.status).toBe('True');
    expect(pinned.status).toMatchObject({
      pin: { renderRef: first, history: 1 },
      lastSuccessful: { renderRef: first },
      lastAttempted: { renderRef: first },
    });
    expect(pinned.status?.history?.map(({ renderRef }) => renderRef)).toEqual([first, second, first]);
    await releases.patchConfigMap('web', { data: { value: 'by hand' } });
    await expect.poll(valueOfWeb).toBe('1');
  });

  test('stays in effect when the source changes, even if the source is invalid', async () => {
    const [first] = await applyVersions(2);
    await pin({ renderRef: first ?? '' });
    await releases.ready('Pinned');
    await releases.inline('no: {manifest');
    expect(condition(await releases.ready('Pinned'), 'Applied')?.reason).toBe('Pinned');
    expect(await valueOfWeb()).toBe('1');
  });

  test('by history number stays in effect when that entry leaves the history', async () => {
    const [first] = await applyVersions(2, { historyLimit: 2 });
    await pin({ history: 1 });
    const pinned = await releases.ready('Pinned');
    expect(pinned.status?.history?.map(({ number }) => number)).toEqual([3, 2]);
    await releases.patch({ metadata: { annotations: { touched: 'once' } }, spec: { interval: '5m' } });
    expect((await releases.ready('Pinned')).status?.pin?.renderRef).toBe(first);
  });

  test('to a render that is not stored changes nothing, and lists the stored renders', async () => {
    const [first, second] = await applyVersions(2);
    const missing = `sha256:${'a'.repeat(64)}`;
    await pin({ renderRef: missing });
    const failed = await releases.ready('RenderFailed');
    expect(condition(failed, 'Applied')).toMatchObject({ status: 'False', reason: 'RenderFailed' });
    expect(failed.status?.lastAttempted?.failure?.stage).toBe('Render');
    const message = readyMessage(failed);
    expect(message).toContain(`spec.pin: the render store does not contain ${missing}; available are `);
    expect(message).toContain(`${first ?? ''} (history 1)`);
    expect(message).toContain(`${second ?? ''} (history 2)`);
    expect(await valueOfWeb()).toBe('2');
    expect(failed.status?.lastSuccessful?.renderRef).toBe(second);
  });

  test('to an unknown history number lists the known numbers', async () => {
    await applyVersions(2);
    await pin({ history: 9 });
    expect(readyMessage(await releases.ready('RenderFailed'))).toBe(
      'spec.pin.history: status.history has no entry with the number 9: use one of 2, 1',
    );
  });

  test('that is removed makes the current render a new history entry', async () => {
    const [, second] = await applyVersions(2);
    await pin({ history: 1 });
    await releases.ready('Pinned');
    await pin(null);
    const unpinned = await releases.ready('Applied');
    expect(await valueOfWeb()).toBe('2');
    expect(unpinned.status?.pin).toBeUndefined();
    expect(unpinned.status?.history?.[0]).toMatchObject({ number: 4, renderRef: second });
  });
});

describe('While a Release is pinned', () => {
  const version = (fate: Fate, gate: Place = { wave: 1 }): string =>
    sourceOf(deploymentIn({ wave: 0 }, 'store', fate), configMapIn(gate, 'front'));
  const GATE: Place = { wave: 1, strategy: 'waitForHealthyWithTimeout', timeout: '2s' };
  const policy = (
    rollback: 'Never' | 'OnReleaseFailure' | 'OnWaveFailure',
    deadline = '4s',
  ): Pick<ReleaseSpec, 'healthAssessment' | 'failurePolicy'> => ({
    healthAssessment: { deadline },
    failurePolicy: { rollback },
  });
  async function deployed(): Promise<string | undefined> {
    const found = await releases.find('deployments/store', '/apis/apps/v1');
    const { template } = found?.['spec'] as {
      template: { metadata: { annotations?: Record<string, string> } };
    };
    return template.metadata.annotations?.['convoy.kumodo.io/test-fail'];
  }

  test('the deadline of the pinned render has no effect', LONG_ONLY, async () => {
    await releases.create({ source: { inline: version({}) }, ...policy('OnReleaseFailure', '10m') });
    await releases.until(rolloutIs('Succeeded'));
    await releases.inline(version({ fail: 'crash' }));
    const begun = await releases.until(({ status }) => status?.history?.length === 2);
    const renderRef = begun.status?.rollout?.renderRef ?? '';
    await releases.patch({ spec: { pin: { renderRef }, ...policy('OnReleaseFailure') } });
    await releases.until(({ status }) => status?.pin !== undefined);
    // When the deadline of this later rollout has expired, that of the pinned render has, too.
    await releases.create(
      {
        source: {
          inline: version({ fail: 'crash' }).replaceAll('store', 'other').replaceAll('front', 'back'),
        },
        ...policy('Never'),
      },
      { name: 'later' },
    );
    await releases.until(rolloutIs('Failed'), 'later');
    const pinned = await releases.get();
    const startedAt = begun.status?.rollout?.startedAt;
    expect(pinned.status?.rollout).toMatchObject({ state: 'Progressing', renderRef, startedAt });
    expect(await deployed()).toBe('crash');
  });

  test('a failed wave is reported, and nothing is rolled back', LONG_ONLY, async () => {
    await releases.create({ source: { inline: version({}, GATE) }, ...policy('OnWaveFailure', '1m') });
    await releases.until(rolloutIs('Succeeded'));
    await releases.inline(version({ fail: 'crash' }, GATE));
    const back = await releases.until(rolloutIs('RolledBack'));
    const failed = back.status?.rollout?.renderRef ?? '';
    await pin({ renderRef: failed });
    const again = await releases.ready('RolloutFailed');
    expect(again.status?.rollout).toMatchObject({ state: 'Failed', renderRef: failed });
    expect(again.status?.rollout?.message).toContain('not rolled back, because the Release is pinned');
    expect(condition(again, 'Applied')).toMatchObject({ status: 'False', reason: 'RolloutFailed' });
    expect(await deployed()).toBe('crash');
    expect(again.metadata.name).toBe(NAME);
  });

  test(
    'a rollback is over, and without the pin the failed render is rolled out again',
    LONG_ONLY,
    async () => {
      await releases.create({ source: { inline: version({}) }, ...policy('OnReleaseFailure') });
      await releases.until(rolloutIs('Succeeded'));
      await releases.inline(version({ fail: 'crash' }));
      const back = await releases.until(rolloutIs('RolledBack'));
      await pin({ history: 1 });
      await releases.ready('Pinned');
      await pin(null);
      const again = await releases.until(rolloutIs('Progressing'));
      expect(again.status?.rollout?.renderRef).toBe(back.status?.rollout?.renderRef);
      await releases.until(rolloutIs('RolledBack'));
      expect(await deployed()).toBeUndefined();
    },
  );
});
