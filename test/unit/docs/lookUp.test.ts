import { expect, it } from 'vitest';
import { createMetrics } from '../../../controller/base/metrics.ts';
import { USAGE as CONTROLLER } from '../../../controller/options.ts';
import { createMetrics as createWebhookMetrics } from '../../../webhook/base/metrics.ts';
import { USAGE as WEBHOOK } from '../../../webhook/options.ts';
import { PAGES, readPage } from '../../support/pages.ts';
import { Meter } from '../../../runtime/program/meter.ts';

/** What stands as code in the rows of all tables. */
const LISTED = new Set(
  PAGES.flatMap((page) => readPage(page).split('\n'))
    .filter((line) => line.startsWith('|'))
    .flatMap((row) => [...row.matchAll(/`(--[\w-]+|convoy_\w+)/g)].map(([, name]) => name)),
);

it.each([
  ['controller', CONTROLLER],
  ['webhook', WEBHOOK],
])('Each flag of the %s has its line in the docs', (_, usage) => {
  const flags = [...usage.matchAll(/^ {2}(--[\w-]+)/gm)].map(([, flag]) => flag);
  expect(flags).toContain('--log-level');
  expect(flags.filter((flag) => !LISTED.has(flag))).toEqual([]);
});

const meter = new Meter();
createMetrics(meter, { fleetMembers: true });

it.each([
  ['controller', meter.registry],
  ['webhook', createWebhookMetrics().registry],
])('Each metric of the %s has its line in the docs', (_, registry) => {
  const names = registry.getMetricsAsArray().map(({ name }) => name);
  const own = names.filter((name) => name.startsWith('convoy_'));
  expect(own).toContain('convoy_watch_faults_total');
  expect(own.filter((name) => !LISTED.has(name))).toEqual([]);
});
