import { expect, test } from 'vitest';
import { SourceError } from '../../../../engine/source/fetched.ts';
import { type Fetcher, fetchWhole } from '../../../../source/pipeline/fetch.ts';

test('The pause that the server of the values asks for is kept', async () => {
  const valuesSource = { http: { url: 'https://example.com/values.yaml' } };
  const spec = { source: { inline: '' }, content: { type: 'helm' as const, helm: { valuesSource } } };
  const busy = new SourceError('too many requests', { retryable: true, retryAfterMs: 30_000 });
  const fetcher = { download: () => Promise.reject(busy) } as unknown as Fetcher;
  const own = { revision: 'one', files: [], archives: [] };

  await expect(
    fetchWhole({ metadata: { name: 'web' }, spec }, fetcher, { own, recorded: [] }),
  ).rejects.toMatchObject({
    message: 'spec.content.helm.valuesSource: too many requests',
    retryAfterMs: 30_000,
  });
});
