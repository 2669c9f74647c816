import { expect, test } from 'vitest';
import { givenTexts } from '../../../../plugin/apply/givenValues.ts';
import { secretsOf, sourceOf } from '../../../../plugin/apply/uploads.ts';

const metadata = { name: 'shop', namespace: 'apps' };

test('The texts of --values and --set with more than eight characters are known, for a log', async () => {
  const uploads = secretsOf({ metadata, key: 'key', names: new Set() }, [
    { path: 'a.yaml', content: 'env: {KEY: made-up-key, LEVEL: info}' },
  ]);
  const client = {
    get: (_: unknown, { name }: { name: string }) =>
      Promise.resolve(uploads.find((one) => one.metadata.name === name)),
  };
  const helm = { set: ['hook=https://chat.example/abc,replicas=2'], valuesSource: sourceOf(uploads) };
  expect(await givenTexts(client as never, { metadata, spec: { content: { helm } } } as never)).toEqual([
    'https://chat.example/abc',
    'made-up-key',
  ]);
});
