import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { generateIdentity } from 'age-encryption';
import { describe, expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { problem } from '../../../../engine/objects/errors.ts';
import { textOf } from '../../../../engine/chart/chart.ts';
import { parseLibraryYaml } from '../../../../engine/yaml/libraryYaml.ts';
import { isEncrypted } from '../../../../engine/source/encrypted.ts';
import type { Keys } from '../../../../engine/source/fetched.ts';
import { ownKeys } from '../../../../client/render/ownKeys.ts';
import { Decryption, withDecryption } from '../../../../source/sops/decryption.ts';
import { identitiesIn } from '../../../../source/sops/keys.ts';
import type { Envelope } from '../../../../engine/source/fetched.ts';

const countGroups = ({ groups, threshold }: Envelope) =>
  Promise.resolve({
    what: `it is encrypted with SOPS for ${threshold} of ${groups.length} groups`,
    remedy: '',
  });

const FIXTURES = join(import.meta.dirname, '../../../fixtures/sops');
const MARKER = 'plain-7f3a';
const read = (path: string): string => readFileSync(join(FIXTURES, path), 'utf8');
const [KEY = ''] = identitiesIn(read('test.agekey'));
const OTHER = await generateIdentity();
const keysOf = (...identities: string[]): Keys => ({ identities, from: 'Secret age', whyNone: 'add a key' });
const KEYS = keysOf(KEY);
const FORMATS = readdirSync(join(FIXTURES, 'formats'));

const plain = async (path: string, content = read(path), keys = KEYS): Promise<string> =>
  textOf(await new Decryption(keys).of({ path, content }));
const errorOf = (work: Promise<unknown>): Promise<string> => work.then(() => 'no error', String);

describe('A file that SOPS has encrypted', () => {
  const yaml = FORMATS.filter((name) => name.endsWith('.yaml'));

  test.each(yaml)('%s is made blind without a second decryption as with one', async (name) => {
    const [path, blinds] = [`formats/${name}`, new Map<string, () => string>()];
    const first = new Decryption({ ...KEYS, blinds });
    await first.of({ path, content: read(path) });
    const again = await plain(path, read(path), { ...keysOf(OTHER), isBlind: true, blinds });
    const withoutComments = (text: string) => text.replaceAll(/#.*/g, '#');
    expect(withoutComments(again)).toBe(
      withoutComments(await plain(path, read(path), { ...KEYS, isBlind: true })),
    );
    const comments = again.match(/#.*/g)?.join() ?? '';
    expect(first.secrets.filter((value) => value.length > 3 && comments.includes(value))).toEqual([]);
  });

  test.each(FORMATS.filter((name) => !yaml.includes(name)))(
    'has the text that sops prints: %s',
    async (name) => {
      expect(await plain(`formats/${name}`)).toBe(read(`decrypted/${name}`));
    },
  );

  test.each(yaml)('has the values that sops prints: %s', async (name) => {
    const values = (text: string): unknown[] =>
      parseAllDocuments(text, { merge: true }).map((one) => one.toJS() as unknown);
    expect(values(await plain(`formats/${name}`))).toEqual(values(read(`decrypted/${name}`)));
  });

  test.each(['anchors.yaml', 'blanks.yaml', 'types.yaml', 'unencrypted.yaml'])(
    'has these values in a render: %s',
    async (name) => {
      const [rendered] = parseLibraryYaml(await plain(`formats/${name}`));
      const [expected] = parseAllDocuments(read(`decrypted/${name}`), { merge: true });
      expect(JSON.stringify(rendered?.value)).toBe(JSON.stringify(expected?.toJS()));
    },
  );

  test('keeps its comments', async () => {
    const comments = (await plain('formats/comments.yaml')).match(/#.*/g);
    expect(comments).toEqual(
      expect.arrayContaining([`# top ${MARKER}`, '# inline', '# foot', '# item', '# last']),
    );
  });

  test('keeps the quotes of strings that Go would read as other values', async () => {
    const text = await plain('formats/types.yaml');
    for (const quoted of ['"yes"', '"0644"', '"0X1F"', '"1:30"', '"a\\u007fb"'])
      expect(text).toContain(quoted);
  });

  test('keeps bytes that are not text', async () => {
    const { content } = await new Decryption(KEYS).of({ path: 'blob.bin', content: read('blob.bin') });
    expect(content).toEqual(Buffer.from(`blob-${MARKER}\0\xff\xfe\n`, 'latin1'));
  });

  test.each(['secret.yaml', 'secret.json', 'app.env', 'formats/sections.ini'])(
    'may have the line ends of Windows: %s',
    async (path) => {
      expect(await plain(path, read(path).replaceAll('\n', '\r\n'))).toBe(await plain(path));
    },
  );

  test('may be joined with other files', async () => {
    const text = await plain(
      'all.yaml',
      ['secret.yaml', 'sopssecret.yaml', 'values.yaml'].map(read).join('---\n'),
    );
    expect(text.match(/password: (?:ENC|.*)/g)).toEqual(
      [`yaml-${MARKER}`, 'ENC', `values-${MARKER}`].map((value) => `password: ${value}`),
    );
  });

  test('does not change the blanks of a document beside it', async () => {
    const text = await plain('all.yaml', `${read('secret.yaml')}---\nbanner: |2\n    a\n  b\n`);
    expect(parseAllDocuments(text)[1]?.toJS()).toEqual({ banner: '  a\nb\n' });
  });

  test.each(['+00:00', '-00:00', '.000Z'])('may have a time that ends with %s', async (end) => {
    for (const path of ['secret.yaml', 'app.env'])
      expect(await plain(path, read(path).replace(/(?<=lastmodified.*)Z/, end))).toBe(await plain(path));
  });

  test('is opened by any key of a key file', async () => {
    const identities = identitiesIn(`# created: today\r\n${OTHER}\r\n\r\n# ${OTHER}\n  ${KEY}\n`);
    expect(identities).toEqual([OTHER, KEY]);
    expect(await plain('app.env', undefined, keysOf(...identities))).toBe(`PASSWORD=env-${MARKER}\n`);
  });

  test.each([
    'secret.yaml',
    'secret.json',
    'app.env',
    'blob.bin',
    'formats/sections.ini',
    'formats/comments.yaml',
  ])('has values that are told and can be masked: %s', async (path) => {
    const decryption = new Decryption(KEYS);
    await decryption.of({ path, content: read(path) });
    expect(decryption.secrets.join()).toContain(MARKER);
    expect(await plain(path, undefined, { ...KEYS, isBlind: true })).not.toContain(MARKER);
  });
});

describe('Decryption fails', () => {
  const MAC_ONLY = 'formats/mac_only_encrypted.yaml';
  const foreign = /ENC\[.*\]/.exec(read('values.yaml'))?.[0] ?? '';

  test.each<[string, string, string | RegExp, string]>([
    ['a changed ciphertext', 'secret.yaml', /,data:..../, ',data:AAAA'],
    ['a changed ciphertext', 'app.env', /,data:..../, ',data:AAAA'],
    ['a changed ciphertext', 'blob.bin', /,data:..../, ',data:AAAA'],
    ['a changed ciphertext', 'formats/sections.ini', /,data:..../, ',data:AAAA'],
    ['a changed ciphertext', MAC_ONLY, /^a: ENC\[AES256_GCM,data:..../m, 'a: ENC[AES256_GCM,data:AAAA'],
    ['a value of another file', MAC_ONLY, /^a:/m, `new: ${foreign}\na:`],
    ['a changed unencrypted value', 'secret.yaml', 'from-yaml', 'other'],
    ['a changed unencrypted value', 'secret.json', 'from-json', 'other'],
    ['a removed key', 'secret.yaml', /^ +password:.*\n/m, ''],
    ['a renamed key', 'secret.yaml', 'password:', 'token:'],
    ['an added key', 'app.env', /^/, 'A=1\n'],
    ['an added line', 'app.env', /^/, 'A\n'],
    ['an added alias', 'values.yaml', /password: (.*)/, 'password: &a $1\nuser: *a'],
    ['a removed MAC', 'secret.yaml', /^ +mac:.*\n/m, ''],
    ['a changed time', 'secret.yaml', /lastmodified: "\d+/, 'lastmodified: "2001'],
    ...['int', 'float', 'bool', 'other'].map((type): [string, string, string, string] => [
      `the type ${type} for a string`,
      'secret.yaml',
      'type:str',
      `type:${type}`,
    ]),
  ])('for %s in %s', async (_, path, from, to) => {
    expect(await errorOf(plain(path, read(path).replace(from, to)))).toBe(
      `RenderError: ${path}: it was changed after it was encrypted with SOPS: its MAC does not match: restore it; to keep an edit by hand, run \`sops --ignore-mac --rotate --in-place FILE\`, or set spec.content.decryption.sops.ignoreMAC: true`,
    );
  });

  test.each(['latin1.env', 'latin1.ini'])('for a value that is not UTF-8: %s', async (path) => {
    expect(await errorOf(plain(path))).toContain(
      `${path}: a value that SOPS has encrypted in it is not UTF-8`,
    );
  });

  test('not for a changed unencrypted value with mac_only_encrypted', async () => {
    const content = read(MAC_ONLY).replace('b_unencrypted: 5', 'b_unencrypted: 6');
    expect(await plain(MAC_ONLY, content)).toContain('b_unencrypted: 6');
  });

  const secret = read('secret.yaml');
  test.each<[string, string, Keys | undefined, RegExp]>([
    ['no decryption', secret, undefined, /SOPS: set spec\.content\.decryption\.sops\.secretRef/],
    ['no key', secret, keysOf(), /SOPS: add a key$/],
    ['a wrong key', secret, keysOf(OTHER), /for age1\w+, and no key of Secret age opens it: add the key/],
    ['an invalid key', secret, keysOf(KEY.slice(0, -1)), /Secret age has an invalid age key: use the output/],
    ['only PGP', secret.replace(' age:', ' pgp:'), KEYS, /not for an age key: add a key: sops rotate/],
    [
      'only an SSH key',
      secret.replaceAll('recipient: age1', 'recipient: ssh-ed25519 '),
      keysOf(OTHER),
      /not for an age key/,
    ],
    ['groups of keys in YAML', read('groups.yaml'), { ...KEYS, unwrap: countGroups }, /2 of 2 groups/],
    ['groups of keys in dotenv', read('groups.env'), { ...KEYS, unwrap: countGroups }, /2 of 2 groups/],
    ['invalid YAML', `a: [\n${secret}`, KEYS, /not valid YAML or JSON: restore it/],
    ['invalid JSON', read('secret.json').slice(0, -10), KEYS, /not valid YAML or JSON: restore it/],
  ])('for %s', async (_, content, keys, expected) => {
    const message = await errorOf(new Decryption(keys).of({ path: 'deploy/file', content }));
    expect(message).toMatch(/^RenderError: deploy\/file: it is encrypted with SOPS/);
    expect(message).toMatch(expected);
    expect(message).not.toMatch(/plain-7f3a|AGE-SECRET-KEY/);
  });

  test.each([
    ['any value', () => true, 'app.env: PASSWORD=xxxxxxxxxxxxxx'],
    ['the real value', (text: string) => text.includes(MARKER), 'which are not shown'],
  ])('without the value if a render rejects %s', async (_, isRejected, expected) => {
    const message = await errorOf(
      withDecryption(KEYS, async (decryption) => {
        const text = textOf(await decryption.of({ path: 'app.env', content: read('app.env') }));
        if (isRejected(text)) throw problem('app.env', text, 'change it');
      }),
    );
    expect(message).toContain(expected);
    expect(message).not.toContain(MARKER);
  });
});

describe('A file is taken for encrypted', () => {
  const inConfigMap = (path: string): string =>
    `kind: ConfigMap\ndata:\n  file: |\n${read(path).replaceAll(/^/gm, '    ')}`;
  const owned = 'metadata:\n    ownerReferences:\n        - name: a\n          kind: SopsSecret';

  test.each([
    ['a SopsSecret', read('sopssecret.yaml'), false],
    ['a SopsSecret in JSON', read('secret.json').replace('"Secret"', '"SopsSecret"'), false],
    ['a ConfigMap with encrypted YAML', inConfigMap('secret.yaml'), false],
    ['a ConfigMap with encrypted JSON', inConfigMap('secret.json'), false],
    ['a Secret that names a SopsSecret', read('secret.yaml').replace('metadata:', owned), true],
    ['JSON in one line', JSON.stringify(JSON.parse(read('secret.json'))), true],
    ['INI without an encrypted value', read('formats/sections.ini').replace(/^[^]*\[sops\]/, '[sops]'), true],
  ])('or not: %s', (_, content, expected) => {
    expect(isEncrypted(content)).toBe(expected);
  });
});

describe("The user's keys", () => {
  test.each([
    [{ SOPS_AGE_KEY: `${OTHER} ${KEY}` }, [OTHER, KEY]],
    [{ SOPS_AGE_KEY_FILE: join(FIXTURES, 'test.agekey') }, [KEY]],
    [{ SOPS_AGE_KEY_FILE: FIXTURES }, []],
    [{}, []],
  ])('are where sops finds them: %#', (env, identities) => {
    expect(ownKeys({}, { HOME: FIXTURES, ...env }).identities).toEqual(identities);
  });

  test('name a file that is missing, but not a key in its place', () => {
    const why = (file: string): string => ownKeys({}, { HOME: FIXTURES, SOPS_AGE_KEY_FILE: file }).whyNone;
    expect(why('missing.txt')).toContain('missing.txt cannot be read');
    expect(why(KEY)).not.toContain(KEY);
  });
});
