/** The first lines of an object. NAME is replaced, so that the objects of each file can be told apart. */
const HEAD = 'apiVersion: v1\nkind: Test\nmetadata:\n  name: NAME\n';
const JSON_FIELDS = '"apiVersion": "v1", "kind": "Test", "metadata": {"name": "NAME"}';

const withValue = (yaml: string) => `${HEAD}value: ${yaml}\n`;
const words = (text: string) => text.split(' ');

const WORDS = [
  ...words(
    'y Y yes Yes YES yES n N no No NO on On oN off OFF true True tRUE false FALSE ~ null Null NULL nULL',
  ),
  ...words(
    `"" '' + - . .. << <<a = "1" 'yes' 100m 1Gi 10.0.0.0/8 ::1 a#b a:b a: :a : ?a -a %a @a \`a a"b" a'b é *x`,
  ),
  '',
  'a #b',
  'a: b',
  '"a"#b',
  '"a" b',
  '\u00a0a',
  '\u{1f600}',
  'a\ufeffb',
  '\ttab',
  'tab\t',
  'tab \t# c',
];

const NUMBERS = [
  ...words(
    '0 -0 +0 +1 -1 1_000 _1 1_ 1__0 00 08 09.5 0644 -0644 0_7 0o17 0O17 -0o17 0x1F 0X1f -0x1F +0x1F 0xZ 0x 0x_1',
  ),
  ...words(
    '0b101 0B101 -0b101 +0b1 0b2 0b 0x1p3 1e3 1E3 1e+3 1e-3 1e e3 1. .5 -.5 +.5 .5_0 ._5 .5_ .5__0 .5e1_0 .5_e1',
  ),
  ...words('.e3 1.50 1.2.3 0.1 1e21 1e-7 1e999 -1e999 1_0.5 1e1_0 123456789.123456789'),
  ...words('.inf -.inf +.Inf .INF .iNF .nan .NaN inf nan Infinity NaN'),
  ...words('1:30 12:30:45 190:20:30.15 2001 2001-01-01 2001-1-1 2001-12-14T21:59:43Z'),
  '2001-12-14 21:59:43',
  ...words('9007199254740991 9007199254740993 9007199254740993.0 9223372036854775807 9223372036854775808'),
  ...words('-9223372036854775808 -9223372036854775809 18446744073709551615 18446744073709551616'),
  ...words('0xFFFFFFFFFFFFFFFF 0xFFFFFFFFFFFFFFFFF'),
  '1'.repeat(400),
];

const TAGS = [
  ...words('!!str !!null !'),
  ...['!!str 1', '! 1', '!<tag:yaml.org,2002:str> 1', '!!str |\n  x', '!!map {a: b}', '!!seq [a]'],
  ...[
    '!!int 3',
    '!!int "3"',
    '!!int 0x1F',
    '!!int 1.0',
    '!!int 1e3',
    '!!int 0b1',
    '!!int "0o7"',
    '!!int x',
    '!!int ""',
  ],
  ...[
    '!!float 2',
    '!!float "2.5"',
    '!!float 1e3',
    '!!float .5',
    '!!float x',
    '!!float .inf',
    '!!timestamp 2001-01-01',
  ],
  ...['!!bool yes', '!!bool on', '!!bool "true"', '!!bool 1', '!!null ""', '!!null ~', '!!null x'],
];

const KEYS = [
  ...NUMBERS,
  ...words('9000 1.0 -0.0 1e5 1e6 1234567.0 0.0001 0.00001 3.14159265358979 1048576.25 1e39 -1e39 1e-50'),
  ...['+9223372036854775808', '!!float 1000000', '!!int "0x10"', '!!str 0x10', '!!binary aGk=', '!a 0x10'],
].flatMap((key) => [`\n  ${key}: a`, `{${key} : a}`]);

const OTHER_TAGS = [
  ...words('aGk= aGl= aGk aGk== a=Gk "" 1234 /+8= 4oJh 7aCA w6k= 8J+YgA== 77u/YQ== AAE= -_8=').map(
    (text) => `!!binary ${text}`,
  ),
  ...['!!binary', '!!binary "aG k="', '!!binary |\n  aGVs\n  bG8=', '!!binary >\n  aGVs\n  bG8='],
  ...['!vault a', '!a 1', '!a ""', '!!a yes', '!a {b: 1}', '!a |\n  x', '!<a> 1', '!!map a'],
  ...['!!set {a, b}', '!!omap [a: 1]', '!!str [a]', '!!binary [a]', '{!!merge <<: {a: 1}}'],
  ...['&x 0x10\nother: {*x : 1}', '&x {1: a}\nother: {<<: *x, 1: b}'],
];

const QUOTED = [
  ...[`"it\\'s"`, `"it\\\\'s"`, `"\\\\\\'\\'"`, `{"\\'": "\\'\\\n\n  b", c: d}`, `|\n  "\\'"`, `a"\\'"`],
  ...[
    "'it''s'",
    '"\\t\\x41\\u00e9\\U0001F600"',
    '"\\ \\_\\N\\L\\P\\e\\a\\b\\v\\f\\r\\0"',
    '"\\q"',
    '"\\x"',
    '"\\U00110000"',
  ],
  ...['" a "', '"\u{1f600}"', '"\u007f"', '"\u0001"', '"\0"', '"one', "'one"],
  ...[
    '"one\n  two\\\n  three"',
    "'one\n\n  two'",
    '"one  \n  two"',
    '"one\\n\\\n  \\ two"',
    '"\n  one\n  "',
    '"one\n  # two"',
  ],
  ...[
    '"one\\\n\n\n  two"',
    '"one\\\n  \n  two"',
    '"one\\\\\n\n  two"',
    "'one\\\n  two'",
    "'\n'",
    '"\n\none"',
    '"one\n\n"',
  ],
  ...[
    '"one\ntwo"',
    "'one\ntwo\n\nthree'",
    '"one\n two"',
    '"one\n\ttwo"',
    '"one\n: two"',
    "'one\n- two'",
    '"one\n..."',
  ],
  ...[
    '"one: two\nthree: four"',
    '"one\\\ntwo"',
    '\n  "one\n  two"',
    '["one\ntwo", 3]',
    '{a: "one\ntwo"}',
    '\n- "one\ntwo"\n- 3',
  ],
  ...[
    "\n  b: 'one\n  two'\n  c: 1",
    "\n  b: 'one\ntwo'\n  c: 1",
    "\n  - b: 'one\n  two'\n    c: |\n      three\n  - d",
  ],
];

const PLAIN = [
  ...[
    'one\n  two\n\n  three',
    'one\n two',
    'one\ntwo',
    'one # c\n  two',
    'one\n  # c\n  two',
    'one\n  - two',
    'one\n  "two"',
  ],
  ...[
    'one\n  two: 3',
    'one\n\ttwo',
    'one\n  \ttwo',
    'one  \n  \n  two',
    'one\n  \nother: 2',
    "one\n  'two\nother: it's",
  ],
];

const BLOCKS = [
  ...[
    '|\n  x\n   y\n',
    '|-\n  x\n',
    '|+\n  x\n\n',
    '|\n\n\n  x\n\n\n',
    '|\n',
    '|+\n\n\n',
    '|-\n\n',
    '| # c\n  x',
    '|x\n  x',
  ],
  ...[
    '|2\n    x\n  y\n',
    '|1-\n   x\n',
    '|-1\n   x\n',
    '|+1\n   x\n\n',
    '|2+\n   x\n\n',
    '|\n    \n  # c\nb: 1',
    '\n  a: |+\n\n      \n    # c\n  b: |\n    x',
    '\n|\n  x\nb: 1',
    '\n  a: # c\n\n  |2-\n     x\n  b:\n  >\n  c: 1',
    '\n-\n|\n x\n- y',
    'x\n|\n y',
    '|0\n  x',
    '|\n\tx',
    '|\n  x\n \ty\n',
  ],
  ...[
    '|\n  x\n # c\n',
    '|\n  x\n  # c\n',
    '|\n    x\n  y\n',
    '|\n   \n  x\n',
    '|\n  x\n    \n  y\n',
    '|\n  x\n ',
    '|+\n  x\n ',
  ],
  ...['|\n  - x\n  a: b\n  "\n', '|\n  x\n  \ty\n', '|\n  \ufeffx\n', '|\n  one\rtwo\n'],
  ...[
    '>\n  x\n  y\n\n  z\n',
    '>-\n  x\n    y\n  z\n',
    '>+\n  x\n\n\n',
    '>\n\n  x\n  y\n',
    '>\n  x\n\n    y\n\n  z\n',
    '>2\n    x\n  y\n',
  ],
  ...['>\n  x\n  \ty\n  z\n'],
];

const FLOWS = [
  ...words(
    '[] {} [a [a]] [-] {a:1} {"a":1} {a:} {a:,b} [a:] [a:,b] [a,b] {a:[b]} [[a,b],[c]] {"a":"b","c":["d"]} [a,*x] ["a","b"]#c',
  ),
  ...[
    '[1, yes, "x"]',
    '[1, 2, ]',
    '[ , ]',
    '[a b, c]',
    '[a: b, c]',
    '[? a : b]',
    '[?a, b]',
    '[a] b',
    '[cat, -]',
    '[- a]',
    '{a: -}',
  ],
  ...[
    '{a: 1, b: [c]}',
    '{a, b: }',
    '{a: 1,}',
    '{a: b',
    '{a: "b"c}',
    '{a: x:y}',
    '[http://a.b:80/c, d]',
    '["a" "b"]',
    '[*, a]',
  ],
  ...[
    '{a: 1,\n    b: 2\n  }',
    '{\n  a: 1,\n  b: 2\n}',
    '[\n1,\n2\n]',
    '{\na: 1\n}',
    '[a,\n b, # c\n c]',
    '[a\nb, c\n d]',
    '[\n\t1]',
  ],
  ...[
    '{\ta: 1}',
    '[a\n,b\n]',
    '{a:\n b}',
    '\n- {a: b,\nc: d}\n- e',
    '\n  b: [\n  c\n  ]\n  d: e',
    '{a: !!str 1, b: &x 2, c: *x}',
  ],
];

const COLLECTIONS = [
  '\n  -\t1',
  ...[
    '\n- 1\n- 2',
    '\n  - 1\n  - a: b\n    c: d',
    '\n-\n  a: b\n-\n- - c\n  - d',
    '\n  -  a: 1\n     b: 2',
    '\n  - a\n - b',
    '- 1',
  ],
  ...[
    '\n  b: 1\n   c: 2',
    '\n  b: 1\n c: 2',
    '\n  a: 1\n  b:\n  c: 3',
    '\n\tb: 1',
    '\n  b:\t1',
    '\n  b: 1\t\n  c: 2',
    '\n  b: # c\n# d\n    e: 1',
  ],
  ...[
    '\n  ? a\n  : b\n  ? c\n',
    '\n  ? "a"\n  : - b',
    '\n  "a b": 1\n  \'c\': 2',
    '\n  "a" : 1',
    '\n  a b: 1',
    '\n  "a":1',
    '\n  a\n  : 1',
  ],
  ...['\n"x"', '\n["a"]', '\n  b:\n  "x"\n  c: 1', '\n  b:\n  - c\n  -d', '\n  b: !!seq\n  - a'],
];

const ANCHORS = [
  ...[
    '&x {b: 1, c: 2}\nother:\n  <<: *x\n  c: 3',
    '&x {b: 1, c: 2}\nother:\n  c: 3\n  <<: *x',
    '&x {b: 1}\nother: [*x, *x]',
  ],
  ...[
    '&x {b: 1}\nother:\n  <<: [*x, {b: 2, c: 3}]',
    '&x\n  b: 1\nother: *x',
    '&x\n- 1\nother: *x',
    '&x\nother: *x',
    '&x [*x]',
  ],
  ...[
    '&x !!str 1\nother: *x',
    '!!str &x 1\nother: *x',
    '&x a\nother: {*x : 1}',
    '&x a\nother:\n  *x : 1',
    '&x 1\nother: &x 2\nthird: *x',
  ],
  ...['&x 1\nother:\n  "<<": *x', '&x 1\nother:\n  <<: *x'],
];

const FILES = [
  ...[
    HEAD,
    `${HEAD}a: 1`,
    `${HEAD}a: |\n  x`,
    `${HEAD}a: |+\n  x`,
    `${HEAD}a: x\n  \n\n\n`,
    `\n\n  \n${HEAD}`,
    `  # c\n${HEAD}`,
  ],
  ...[
    `# c\n---\n${HEAD}`,
    `${HEAD}---\n# c\n`,
    `${HEAD}---\n`,
    `---\n---\n${HEAD}`,
    `--- # c\n${HEAD}`,
    `---  \t\n${HEAD}`,
  ],
  ...[
    `--- a\n${HEAD}`,
    `----\n${HEAD}`,
    `${HEAD}...\n`,
    `${HEAD}... # c\n`,
    `${HEAD}...\n---\n${HEAD}b: 2\n`,
  ],
  ...[`%YAML 1.1\n---\n${HEAD}`, `%YAML 1.2\n---\n${HEAD}`, `%TAG ! tag:a,2000:\n---\n${HEAD}`],
  ...[`${HEAD}a: |\n  x\n---\n${HEAD}b: |+\n  x\n\n---\n`, `${HEAD}a: "x\n---\ny"\n`],
  ...[`\ufeff${HEAD}`, `\ufeff---\n${HEAD}`, `\ufeff# c\n${HEAD}`, `${HEAD}---\n\ufeff${HEAD}`],
  ...[
    `${HEAD}a: |\n  x\n  y\nb: "x\n  y"\n---\n${HEAD}a: 1\n`.replaceAll('\n', '\r\n'),
    `${HEAD}a: 1\rb: 2\r`,
  ],
  ...[
    `{${JSON_FIELDS}, "value": [1.0, 1e3, 9007199254740993, "\\/"]}`,
    `{${JSON_FIELDS}}\n{${JSON_FIELDS}, "a": 1}`,
  ],
  ...[
    `{${JSON_FIELDS}}\n---\n{${JSON_FIELDS}, "a": 1}`,
    `{${JSON_FIELDS}}\n---\n${HEAD}`,
    `${HEAD}---\n{\n\t${JSON_FIELDS}\n}`,
  ],
  ...[
    '{apiVersion: v1, kind: Test, metadata: {name: NAME}}',
    '{apiVersion: v1, kind: Test,\nmetadata: {name: NAME}\n}\n',
  ],
];

/** Files that Convoy and kubectl read in the same way, or that both refuse. */
export const SAME: readonly string[] = [
  ...[WORDS, NUMBERS, TAGS, QUOTED, PLAIN, BLOCKS, FLOWS, COLLECTIONS, ANCHORS].flat().map(withValue),
  ...[KEYS, OTHER_TAGS].flat().map(withValue),
  ...FILES,
];

/**
 * Files that only Convoy refuses. Kubernetes would lose or change a part of them.
 */
export const REFUSED: readonly (readonly [what: string, text: string, message: string])[] = [
  ['a duplicate key', `${HEAD}a: b\na: c\n`, ':6: the key "a" is used twice'],
  ['a number that repeats a key', withValue('{16: a, 0x10: b}'), ':5: the key "16" is used twice'],
  ['a boolean as a key', withValue('\n  on: a'), ':6: the key on is a boolean'],
  ['a text that is read as a tag', withValue('!secret'), ':5: this tag has no value'],
];

/** Files that only Convoy reads, with the values it finds: their meaning is clear, or kubectl would ignore a part. */
export const ACCEPTED: readonly (readonly [what: string, text: string, values: readonly unknown[]])[] = [
  ['an object after the end of a document', `${HEAD}...\n${withValue('1')}`, [undefined, 1]],
  ['a byte order mark before a separator', `${withValue('1')}\ufeff---\n${withValue('2')}`, [1, 2]],
  ['a tab at the start of a block', withValue('|\n  \tx'), ['\tx\n']],
  ['a tab on an empty line', withValue('1\n\t\nother: 2'), [1]],
  ['an escaped slash', withValue('"\\/"'), ['/']],
  ['an escaped surrogate pair', withValue('"\\ud83d\\ude00"'), ['\u{1f600}']],
  ['an anchor with a dot', withValue('&a.b 1\nother: *a.b'), [1]],
  ['an address in brackets', withValue('[::1, http://a?b=c]'), [['::1', 'http://a?b=c']]],
  ['a line separator in text', withValue('a\u2028b'), ['a\u2028b']],
];

const utf16 = (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le');
const latin1 = (text: string) => Buffer.from(text, 'latin1');
const TWO_OBJECTS = `${withValue('é\u{1f600}')}---\n${withValue('2')}`.replaceAll('\n', '\r\n');

/** Files that are not UTF-8. */
export const ENCODED: readonly (readonly [text: string, encode: (text: string) => Buffer])[] = [
  [TWO_OBJECTS, utf16],
  [TWO_OBJECTS, (text) => utf16(text).swap16()],
  [`{${JSON_FIELDS}, "value": "é"}`, utf16],
  [withValue('a\ud800b'), utf16],
  [withValue('a # café \x93b\x94'), latin1],
  [withValue('"café \xe2\x82 \xed\xa0\x80"'), latin1],
  [HEAD, (text) => Buffer.from(text, 'utf16le')],
];
