import { expect, onTestFinished, test, vi } from 'vitest';
import { RemoteSources } from '../../../controller/source/remoteSources.ts';
import { fetchOptions } from '../../sources/standIn.ts';

test('A source that is forgotten during its fetch is not fetched again', async () => {
  const { networks, signal } = await fetchOptions();
  const sources = new RemoteSources({
    networks,
    wake: () => undefined,
    onLeftover: (error) => expect.unreachable(String(error)),
  });
  onTestFinished(() => sources.stop());
  const fetch = vi.fn<() => Promise<{ revision: string; files: []; archives: [] }>>();
  fetch
    .mockResolvedValueOnce({ revision: 'one', files: [], archives: [] })
    .mockRejectedValue(new Error('again'));
  const reader = { release: 'shop/web', namespace: 'shop', maxAgeMs: 60_000, request: undefined };

  const reading = sources.read({ id: 'web', label: 'web', fetch }, reader, signal);
  sources.forget(reader.release);

  await expect(reading).rejects.toThrow('web has no content');
  expect(fetch).toHaveBeenCalledOnce();
});
