import { expect, test } from 'vitest';
import { Redaction } from '../../../../engine/source/redaction.ts';

test.each([
  ['a secret value', ['hunter2'], 'x "hunter2" y', 'x "(a value from a Secret)" y'],
  [
    'a secret value that contains another one',
    ['pass', 'password'],
    'a password',
    'a (a value from a Secret)',
  ],
  ['one line of a secret value', ['first\nsecond'], 'not second', 'not (a value from a Secret)'],
  ['a secret value in JSON', ['say "hi"'], 'got say \\"hi\\"', 'got (a value from a Secret)'],
  ['a secret value in JSON from Go', ['a<b>'], 'got a\\u003cb\\u003e', 'got (a value from a Secret)'],
  ['a secret value in single quotes', ["it's"], "got 'it''s'", "got '(a value from a Secret)'"],
  ['a value, and was redacted before', ['value'], 'a (a value from a Secret)', 'a (a value from a Secret)'],
  ['no value that is too short to be a secret', ['1'], '1 of 3', '1 of 3'],
])('A message is redacted if it contains %s', (_, values, message, redacted) => {
  const redaction = new Redaction();
  redaction.hide(values);
  expect(redaction.apply(message)).toBe(redacted);
});

test('However many values there are, only they are hidden', () => {
  const redaction = new Redaction([Array.from({ length: 30_000 }, (_, line) => `line ${line}`).join('\n')]);
  expect(redaction.apply('a message with line 29999.')).toBe('a message with (a value from a Secret).');
  expect(redaction.isIn('a message without any of them')).toBe(false);
});

const PHRASE = 'correct horse\\battery staple\n  and more';
const HIDDEN = '(a value from a Secret)';

test.each([
  ['quoted twice', PHRASE, JSON.stringify(JSON.stringify(PHRASE)), `"\\"${HIDDEN}\\""`],
  ['on one line', PHRASE, 'correct horse\\battery staple and more', HIDDEN],
  ['in a URL', PHRASE, `/${encodeURIComponent(PHRASE)}/`, `/${HIDDEN}/`],
  ['within base64', 'correcthorsebattery', btoa('a:correcthorsebattery'), `YTpj${HIDDEN}`],
  ['cut at its end', 'correcthorsebattery', '"correcthorse…"', `"${HIDDEN}…"`],
  ['cut at its start', 'correcthorsebattery', '"…horsebattery"', `"…${HIDDEN}"`],
  ['a part of a token in capitals', 'Kq81z7733w9Xa', 'got Q81Z7733W.', `got ${HIDDEN}.`],
  [
    'not a word of it',
    'postgres://db.production/ConfigMap',
    'ConfigMap in production',
    'ConfigMap in production',
  ],
])('A value is found if it is %s', (_, value, message, redacted) => {
  expect(new Redaction([value]).apply(message)).toBe(redacted);
});

test.each([
  ['https://t0ken@git.example/a.git?ref=release-1.2.3', 'https://…@git.example/a.git?ref=release-1.2.3'],
  [
    'Get "https://a.example/b?timeout=10s&sig=0123456789": EOF',
    'Get "https://a.example/b?timeout=10s&sig=…": EOF',
  ],
  ['{"to":"http://db:80","by":"bob@example.com"}', '{"to":"http://db:80","by":"bob@example.com"}'],
  ['ssh://git@git.example/a.git', 'ssh://git@git.example/a.git'],
])('%s is shown without tokens', (message, redacted) => {
  expect(new Redaction().apply(message)).toBe(redacted);
});

test('A value is found after a template has changed its case', () => {
  const redaction = new Redaction(['correcthorse', 'BATTERY-STAPLE']);
  expect(redaction.apply('Invalid value: "CORRECTHORSE battery-staple"')).toBe(
    'Invalid value: "(a value from a Secret) (a value from a Secret)"',
  );
});

test('A log hides a short value only as a whole word, and a long one in the form that Go gives it for a URL', () => {
  const redaction = new Redaction(['postgres', 'p@ss/w0rd!x']);
  expect(redaction.applyToLog('/usr/lib/postgresql as postgres with xp%40ss%2Fw0rd%21x')).toBe(
    '/usr/lib/postgresql as (a value from a Secret) with x(a value from a Secret)',
  );
});

test.each([
  ['lower-case percent signs', 'p%40ss%2fw%c3%b6rd %26 it%27s%f0%9f%94%91'],
  ['a form, with some signs left', "p@ss%2fw%C3%B6rd+%26+it's%F0%9F%94%91"],
  ['an address in an address', 'p%2540ss%252fw%25c3%25b6rd%2520%2526%2520it%2527s%25f0%259f%2594%2591'],
  ['the JSON of Python', String.raw`p@ss/w\u00f6rd & it's\ud83d\udd11`],
  ['the JSON of .NET', String.raw`p@ss/w\u00F6rd \u0026 it\u0027s\uD83D\uDD11`],
  ['the JSON of PHP', String.raw`p@ss\/w\u00f6rd & it's\ud83d\udd11`],
  ['JSON in JSON', String.raw`p@ss/w\\u00f6rd & it's\\ud83d\\udd11`],
  ['the bytes of Python', String.raw`p@ss/w\xc3\xb6rd & it\'s\xf0\x9f\x94\x91`],
  ['the ASCII of Python', String.raw`p@ss/w\xf6rd & it's\U0001f511`],
  ['Rust', String.raw`p@ss/w\u{f6}rd & it\'s\u{1f511}`],
  ['HTML', 'p@ss&#x2F;w&#246;rd &amp; it&#39;s🔑'],
])('A log hides a value in %s', (_, written) => {
  const line = (text: string) => String.raw`100%25 of \u00e4 failed: key=${text}, %zz &#9999999; end`;
  expect(new Redaction(["p@ss/wörd & it's🔑"]).applyToLog(line(written))).toBe(
    line('(a value from a Secret)'),
  );
});
