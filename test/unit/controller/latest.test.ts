import { expect, test } from 'vitest';
import type { Release } from '../../../api/release.ts';
import { LatestReleases } from '../../../controller/latest.ts';

const KEY = 'shop/app';

function release(resourceVersion: string, uid = 'one'): Release {
  const metadata = { name: 'app', namespace: 'shop', uid, resourceVersion };
  return { apiVersion: 'v1', kind: 'Release', metadata, spec: { source: {} } };
}

function latest(written: Release): LatestReleases {
  const releases = new LatestReleases();
  releases.written(KEY, written);
  return releases;
}

test('the written Release is used until the watch has caught up', () => {
  const releases = latest(release('10'));
  expect(releases.of(KEY, release('9'))).toEqual(release('10'));
  expect(releases.of(KEY, release('10'))).toEqual(release('10'));
  expect(releases.of(KEY, release('11'))).toEqual(release('11'));
});

test('a newer change by another client replaces the written Release', () => {
  expect(latest(release('10')).of(KEY, release('12'))).toEqual(release('12'));
});

test('a Release that was deleted and created again replaces the written one', () => {
  expect(latest(release('10')).of(KEY, release('9', 'two'))).toEqual(release('9', 'two'));
});

test('a written Release that was deleted is not returned', () => {
  expect(latest(release('10')).of(KEY, undefined)).toBeUndefined();
});

test('a Release that was never written is returned as the watch has it', () => {
  expect(new LatestReleases().of(KEY, release('9'))).toEqual(release('9'));
});

test('what was written is kept only until the watch has seen it', () => {
  const releases = latest(release('10'));
  releases.of(KEY, release('9'));
  expect(releases.of(KEY, release('9'))).toEqual(release('10'));
  releases.of(KEY, release('10'));
  expect(releases.of(KEY, release('9'))).toEqual(release('9'));
});
