import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { pushImage } from '../../../plugin/install/pushImage.ts';
import { tarOf } from '../../support/archive.ts';
import { outsideFolder } from '../../support/npm.ts';

const INCOMPLETE = 'the archive is not a complete OCI image';

test.for([
  ['is missing', undefined, 'does not exist'],
  ['is no archive', Buffer.from('text'.repeat(1000)), INCOMPLETE],
  ['is cut off', tarOf([{ path: 'index.json', content: '{"manifests": []}' }]).subarray(0, 520), INCOMPLETE],
  ['has no image', tarOf([{ path: 'index.json', content: '{"manifests": []}' }]), INCOMPLETE],
] as const)('Nothing is pushed from a file that %s', async ([, content, why], { signal }) => {
  const file = join(await outsideFolder(), 'image.tar');
  if (content !== undefined) await writeFile(file, content);
  await expect(
    pushImage({ to: 'registry.invalid/convoy', file, env: {}, note: () => undefined, signal }),
  ).rejects.toThrow(why);
});
