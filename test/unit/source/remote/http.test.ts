import type { RequestListener } from 'node:http';
import { expect, test } from 'vitest';
import { httpRemote } from '../../../../source/remote/http.ts';
import { fetchOptions, secretWith, standIn, testAuthority } from '../../../sources/standIn.ts';

async function remoteOf(listener: RequestListener, keys: Record<string, string> = {}) {
  const ca = await testAuthority();
  const host = await standIn(ca, listener);
  return httpRemote({ url: `https://${host}/latest.yaml` }, secretWith({ 'ca.crt': ca.pem, ...keys }));
}

test('An ETag counts only for the file that has sent it', async () => {
  let version = 'v1';
  const remote = await remoteOf(({ url, headers }, response) => {
    if (url === '/latest.yaml')
      response.writeHead(302, { location: `/${version}?at=${Math.random()}` }).end();
    else
      response.writeHead(headers['if-none-match'] === '"a"' ? 304 : 200, { etag: '"a"' }).end(`at: ${url}`);
  });
  const last = await remote.fetch(await fetchOptions());
  expect(await remote.fetch({ ...(await fetchOptions()), last })).toBe(last);
  version = 'v2';
  expect((await remote.fetch({ ...(await fetchOptions()), last })).revision).not.toBe(last.revision);
});

const ofBucket = (code: string, message: string) =>
  `<?xml version="1.0"?>\n<Error><Code>${code}</Code><Message>${message}</Message><Token>hunter2</Token></Error>`;

test.each<[number, string, Record<string, string>, RegExp]>([
  [401, '', {}, /401: name a Secret with the credentials/],
  [401, '', { username: 'a', password: 'b' }, /401: it rejects the credentials: correct them/],
  [
    401,
    '',
    { username: 'a', password: 'b\n' },
    /401: it rejects the credentials, which end with a line break/,
  ],
  [
    403,
    ofBucket('AccessDenied', 'hunter2'),
    {},
    /403 \(AccessDenied\): .* presigned URL that has not expired/,
  ],
  [400, ofBucket('InvalidRequest', 'hunter2'), { password: 'b' }, /400 \(InvalidRequest\): .* presigned URL/],
  [
    301,
    ofBucket('PermanentRedirect', ''),
    {},
    /301 \(PermanentRedirect\): use the address of the bucket's region/,
  ],
  [404, ofBucket('NoSuchKey', ''), {}, /404 \(NoSuchKey\): correct the URL/],
  [200, 'PK\u0003\u0004', {}, /latest\.yaml is a zip archive: /],
  [200, 'BZh91AY&SY', {}, /latest\.yaml is compressed with bzip2: /],
  [200, '\u00fd7zXZ\0', {}, /latest\.yaml is compressed with xz: /],
  [200, '\n<!DOCTYPE html><html>Sign in', {}, /latest\.yaml is a web page: /],
])('Status %i with %j says what to do', async (status, body, keys, expected) => {
  const remote = await remoteOf(
    (_, response) => response.writeHead(status).end(Buffer.from(body, 'latin1')),
    keys,
  );
  const { message } = (await remote.fetch(await fetchOptions()).catch((error: unknown) => error)) as Error;
  expect(message).toMatch(expected);
  expect(message).not.toContain('hunter2');
});
