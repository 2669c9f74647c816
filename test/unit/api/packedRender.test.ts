import { createHash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { packRender, RenderUnreadable, unpackRender } from '../../../api/storedRender.ts';

const refOf = (text: string): string => `sha256:${createHash('sha256').update(text).digest('hex')}`;

test('An unpacked render is identical to the packed one', async () => {
  await fc.assert(
    fc.property(fc.string({ unit: 'grapheme' }), fc.array(fc.string()), async (value, hidden) => {
      const render = { text: JSON.stringify([value]), hidden };
      expect(await unpackRender(packRender(refOf(render.text), render))).toEqual(render);
    }),
  );
});

test('Unpacking a modified or truncated render fails', async () => {
  const text = JSON.stringify(Array.from({ length: 50 }, (_, index) => ({ kind: 'ConfigMap', index })));
  const { renderRef, packed } = packRender(refOf(text), { text, hidden: [] });
  const change = fc.record({ at: fc.nat(packed.length - 1), by: fc.integer({ min: 1, max: 255 }) });
  await fc.assert(
    fc.property(change, async ({ at, by }) => {
      const changed = Uint8Array.from(packed, (byte, index) => (index === at ? (byte + by) % 256 : byte));
      for (const other of [changed, packed.subarray(0, at)]) {
        // Some bytes of the format do not affect the content.
        const read = await unpackRender({ renderRef, packed: other }).catch((error: unknown) => error);
        if (!isDeepStrictEqual(read, { text, hidden: [] })) expect(read).toBeInstanceOf(RenderUnreadable);
      }
    }),
  );
});

test('Unpacking a render with a different digest fails', async () => {
  const { packed } = packRender(refOf('[]'), { text: '[]', hidden: [] });
  const renderRef = refOf('[1]');
  await expect(unpackRender({ renderRef, packed })).rejects.toThrow(
    `render ${renderRef} is not applied: the stored render is corrupt (its digest is ${refOf('[]')})`,
  );
});
