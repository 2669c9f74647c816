import { API_VERSION } from '../../api/group.ts';
import type { ReleaseSet } from '../../api/set.ts';

const times = <T>(length: number, make: (index: number) => T): T[] =>
  Array.from({ length }, (_, index) => make(index));
const keys = (length: number, value: unknown) =>
  Object.fromEntries(times(length, (index) => [`k${index}`, value]));
const rows = (...lengths: number[]) =>
  lengths.map((length, at) => ({ as: `g${at}`, list: times(length, (n) => ({ name: `n${n}` })) }));
const templateOf = (spec: object) => ({
  metadata: { name: '<< g0.name >>-<< g1.name >>' },
  spec: { source: { inline: '' }, ...spec },
});
const withValues = (values: object) => templateOf({ content: { type: 'helm', helm: { values } } });

function setOf(spec: object): ReleaseSet {
  const metadata = { name: 'large', namespace: 'ops' };
  return {
    apiVersion: API_VERSION,
    kind: 'ReleaseSet',
    metadata,
    spec: { generators: rows(1, 1), template: templateOf({}), ...spec },
  };
}

const LONG = { t: 'x'.repeat(400_000) };

/** Sets that an API server stores, and whose results would be huge. */
export const TOO_LARGE: Record<string, () => ReleaseSet> = {
  'a value repeated in a text': () =>
    setOf({ values: LONG, template: templateOf({ source: { inline: '<< values.t >>'.repeat(1000) } }) }),
  'a value under many keys': () =>
    setOf({ values: LONG, template: withValues(keys(1200, '<< values.t >>')) }),
  'many texts that are built': () =>
    setOf({ values: LONG, template: withValues(keys(1200, 'a<< values.t >>')) }),
  'a value that doubles': () =>
    setOf({
      values: LONG,
      overrides: times(40, () => ({ when: 'true', values: { t: '<< values.t >><< values.t >>' } })),
    }),
  'a large template for many elements': () =>
    setOf({ generators: rows(100, 100), template: withValues(LONG) }),
  'a generator that repeats an element': () =>
    setOf({
      generators: [
        { as: 'g0', list: [LONG] },
        { as: 'g1', list: times(1000, () => ({ name: '<< g0.t >>' })) },
      ],
    }),
};

/** Sets that take the most time, or that just fit. */
export const COSTLY: Record<string, () => ReleaseSet> = {
  'yaml() in where': () =>
    setOf({ generators: rows(100, 1000), where: `size(yaml('[${'{a: 1},'.repeat(300)}]')) == 0` }),
  'short yaml()': () =>
    setOf({ generators: rows(100, 1000), where: times(20, () => `yaml('a: 1').a == 0`).join(' || ') }),
  'loops in where': () =>
    setOf({
      generators: rows(100, 1000),
      where: `[${'1,'.repeat(30)}1].exists(a, [${'1,'.repeat(30)}1].exists(b, a + b == 0))`,
    }),
  'many expressions': () => setOf({ template: templateOf({ source: { inline: '<<1>>'.repeat(280_000) } }) }),
  'long expressions': () => setOf({ template: withValues(keys(1500, `<< [${'1+1,'.repeat(200)}1] >>`)) }),
  'many evaluations': () => setOf({ generators: rows(100, 100), values: keys(2000, '<< g0.name >>') }),
  'texts of functions': () =>
    setOf({
      values: { t: '€'.repeat(100_000) },
      template: withValues(keys(5000, "<< (values.t + 'a').substring(1) >>")),
    }),
  'many fields': () => setOf({ generators: rows(100, 100), values: { ...keys(100_000, 1), a: '<< 1 >>' } }),
  'small maps in 10,000 Releases': () =>
    setOf({ generators: rows(100, 100), template: withValues(keys(11, keys(13, {}))) }),
  merges: () =>
    setOf({
      generators: rows(100, 100),
      values: keys(100_000, 1),
      overrides: [{ when: 'true', values: { a: 1 } }],
    }),
  ...Object.fromEntries(
    [5, 25].map((count) => [
      `100,000 values in ${count} Releases`,
      () => setOf({ generators: rows(1, count), template: withValues(keys(100_000, {})) }),
    ]),
  ),
  '32 MiB of text': () =>
    setOf({ generators: rows(100, 100), template: withValues({ t: `€${'x'.repeat(3000)}` }) }),
};
