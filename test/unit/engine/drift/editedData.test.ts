import { expect, test } from 'vitest';
import { withEditedData } from '../../../../engine/drift/yielded.ts';

const secretOf = (data: Record<string, string>, managedFields: object[] = []) => ({
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: { name: 'db', managedFields },
  data: Object.fromEntries(Object.entries(data).map(([key, value]) => [key, btoa(value)])),
});
const edited = [{ manager: 'kubectl-patch', fieldsV1: { 'f:data': { 'f:password': {} } } }];

test.each([
  ['a URL with the password gets the rotated one', 'old-password', 'db://app:new$&@old-host'],
  ['a short value is not sought in other keys', 'old', 'db://app:old@old-host'],
])('In a stored version, %s', (_, password, url) => {
  const stored = secretOf({ password, url: `db://app:${password}@old-host`, user: 'app' });
  const live = secretOf({ password: 'new$&', url: 'db://app:new$&@new-host', user: 'other' }, edited);
  expect(withEditedData(stored, live, 'convoy')['data']).toEqual(
    secretOf({ password: 'new$&', url, user: 'app' }).data,
  );
});
