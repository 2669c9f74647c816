import { expect, test } from 'vitest';
import { CONFIRMED_GENERATION } from '../../../api/annotations.ts';
import { LONG_ONLY } from '../../support/size.ts';
import { CONFIGURATION_PATHS, MUTATING, useAdmission } from './fixture.ts';

const admission = useAdmission();
/** With so many other configurations, the API server loses about one in twenty quick updates. */
const OTHERS = 1500;
const ROUNDS = 150;

async function generations(path: string) {
  const { metadata } = await admission.api.must('GET', path);
  const annotations = metadata['annotations'] as Record<string, string>;
  return { stored: String(metadata['generation']), confirmed: annotations[CONFIRMED_GENERATION] };
}

async function untilConfirmed(path: string) {
  await expect.poll(() => generations(path)).toSatisfy(({ stored, confirmed }) => stored === confirmed);
  return (await generations(path)).stored;
}

/** Removes the CA bundle, as a tool does that replaces the configuration. Resolves when the webhook has restored it. */
async function overwrite(path: string) {
  const { webhooks } = await admission.api.must('GET', path);
  await admission.api.must('PATCH', path, {
    webhooks: (webhooks as { clientConfig: { url: string } }[]).map((webhook) => ({
      ...webhook,
      clientConfig: { url: webhook.clientConfig.url },
    })),
  });
  await admission.holdsBundle(path);
}

test('each change of a configuration is followed by a write that only confirms it', async () => {
  await Promise.all(
    CONFIGURATION_PATHS.map(async (path) => {
      const first = await untilConfirmed(path);
      await overwrite(path);
      expect(Number(await untilConfirmed(path))).toBe(Number(first) + 2);
    }),
  );
});

test(
  'Releases can be written again if the API server loses an update of a configuration',
  LONG_ONLY,
  async () => {
    const { api } = admission;
    const all = MUTATING.slice(0, MUTATING.lastIndexOf('/'));
    const labels = { filler: 'true' };
    const stop = new AbortController();
    try {
      for (let index = 0; index < OTHERS; index++)
        await api.must('POST', all, { metadata: { name: `a-${index}`, labels } });
      const traffic = [1, 2, 3].map(async () => {
        const path = `/api/v1/namespaces/${admission.namespace}/configmaps?dryRun=All`;
        while (!stop.signal.aborted) await api.request('POST', path, { metadata: { name: 'other' } });
      });
      for (let round = 0; round < ROUNDS; round++) {
        await overwrite(MUTATING);
        await expect.poll(() => admission.answerToInvalid()).toContain('denied the request');
      }
      stop.abort();
      await Promise.all(traffic);
    } finally {
      stop.abort();
      await api.must('DELETE', `${all}?labelSelector=filler`);
    }
  },
);
