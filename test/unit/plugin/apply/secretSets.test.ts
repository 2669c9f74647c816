import { hash } from 'node:crypto';
import { expect, test } from 'vitest';
import { COMMAND } from '../../../../api/annotations.ts';
import type { Release } from '../../../../api/release.ts';
import { flagsOf, withAssignments } from '../../../../engine/chart/assignments.ts';
import { valuesIn } from '../../../../engine/render/chartValues.ts';
import { refuseOvertaken } from '../../../../plugin/apply/mark.ts';
import { withoutSecretSets } from '../../../../plugin/apply/secretSets.ts';
import { secretOfValue } from '../../../../plugin/apply/uploads.ts';

const uploader = { metadata: { name: 'shop' }, key: 'one', names: new Set<string>() };

test.each([
  { set: ['tag=1,db.password=pw4711\\,x'] },
  { set: ['db.password=4711'] },
  { setString: ['db.password=4711'] },
  { set: ['db.password=pw4711', 'db.password=null'] },
  { set: ['env[0].value=pw4711', 'env[0].name=DB_PASSWORD'] },
  { set: ['args={--password,pw4711}'] },
  { set: ['url=postgres://me:pw4711@db/shop'] },
  { set: ['license=L4711'] },
  { setJson: ['{"db": {"password": "pw4711", "pool": 3}}'] },
  { setJson: ['db={"password": "pw4711", "share": 0.25}'] },
  { setJson: ['users=[{"name": "a", "password": "pw4711"}]'] },
])('%j leaves the Release, and the chart gets the same values', (given) => {
  const { helm, uploads } = withoutSecretSets(uploader, given, {
    before: undefined,
    written: undefined,
    reachesSecret: (value) => value === 'L4711' || value === '0.25',
  });
  const moved = (helm.valuesFrom ?? []).map((entry, index) => valuesIn(entry, '', uploads[index]) ?? '');
  expect(JSON.stringify(helm)).not.toContain('4711');
  expect(withAssignments({}, [...flagsOf(helm), ...moved])).toEqual(withAssignments({}, flagsOf(given)));
});

test('The name of an upload depends on its key, but one of format 4 stays', () => {
  const old = `shop-value-${hash('sha256', 'pw').slice(0, 16)}`;
  const names = [{}, { key: 'two' }, { names: new Set([old]) }].map(
    (more) => secretOfValue({ ...uploader, ...more }, 'pw').metadata.name,
  );
  expect([new Set(names).size, names[2]]).toEqual([3, old]);
});

const markedAt = (began: number) =>
  ({
    metadata: { name: 'shop', annotations: { [COMMAND]: JSON.stringify({ began, generation: 1 }) } },
  }) as unknown as Release;

test('A command gives up after a later one, but not because of a wrong clock', () => {
  const [earlier, later, ahead] = [0, Date.now(), Date.now() + 3_600_000].map(markedAt);
  expect(() => refuseOvertaken(later, earlier)).toThrow('gives up');
  expect(() => [earlier, ahead].forEach((live) => refuseOvertaken(live, live))).not.toThrow();
});
