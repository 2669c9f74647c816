import { describe, expect, it } from 'vitest';
import {
  combineReports,
  type Report,
  type ReportingPod,
  urgencyOf,
} from '../../../../engine/reports/combine.ts';
import { imageVersion } from '../../../../engine/reports/imageVersion.ts';
import type { PodField } from '../../../../engine/reports/podFields.ts';
import { type PodReport, podReportOf } from '../../../../engine/reports/podReport.ts';

const NOW = new Date('2026-01-01T00:10:00Z');
const ANSWER = { ready: true, state: 'serving', generation: 1 };

function ago(seconds: number): Date {
  return new Date(NOW.getTime() - seconds * 1000);
}

function pod(uid: string, answer: object = {}, rest: Partial<ReportingPod> = {}): ReportingPod {
  const report = podReportOf({ ...ANSWER, ...answer }, []);
  if (report === undefined) throw new Error('the report of the test is invalid');
  const sample = { report, at: ago(1) };
  return { uid, isReady: true, imageVersion: '1.0.0', sample, readySince: ago(300), ...rest };
}

function silent(uid: string, rest: Partial<ReportingPod> = {}): ReportingPod {
  return { ...pod(uid), sample: undefined, ...rest };
}

const rules: [string, ReportingPod[], Partial<Report>][] = [
  ['two pods that are ready', [pod('a'), pod('b')], { ready: true, serving: true, pods: 2, reporting: 2 }],
  ['one pod that says that it is not ready', [pod('a'), pod('b', { ready: false })], { ready: false }],
  [
    'a sick standby',
    [pod('a'), silent('b', { isReady: false })],
    { ready: false, serving: false, stale: false },
  ],
  ['no pods', [], { ready: false, serving: false, pods: 0, stale: false }],
  [
    'one pod that is starting',
    [pod('a'), pod('b', { state: 'bootstrapping' })],
    { ready: true, serving: false },
  ],
  ['two generations', [pod('a'), pod('b', { generation: 2 })], { generationConsistent: false }],
  ['the lowest ring', [pod('a', { ring_members: 3 }), pod('b', { ring_members: 2 })], { ringMembers: 2 }],
  [
    'a sum',
    [pod('a', { outbox_messages: 3 }), pod('b', { outbox_messages: 4 }), pod('c')],
    { outboxDepth: 7 },
  ],
  ['a negative level', [pod('a', { outbox_messages: -3 })], { outboxDepth: 0 }],
  [
    'the worst pressure',
    [pod('a', { memory_pressure_state: 2 }), pod('b', { memory_pressure_state: 1 })],
    { memoryPressure: 'critical' },
  ],
  ['one version', [pod('a', { version: '2' }), silent('b', { imageVersion: '2' })], { version: '2' }],
  [
    'a pod that was Ready for a minute without a report',
    [pod('a'), silent('b')],
    { stale: true, reporting: 1 },
  ],
  ['a pod that has just become Ready', [pod('a'), silent('b', { readySince: ago(5) })], { stale: false }],
];

/** Each row of the report table, with two pods, a restart, a new pod, a sick standby, two versions and a silent pod. */
describe('Combined reports', () => {
  it.each(rules)('of %s', (_, pods, expected) => {
    expect(combineReports(pods, undefined, { now: NOW, wanted: [] })).toMatchObject(expected);
  });

  it('have no version if the pods have two', () => {
    expect(
      combineReports([pod('a'), pod('b', { version: '2' })], undefined, { now: NOW, wanted: [] }).version,
    ).toBeUndefined();
  });

  it('count only what grows, also through restarts, new pods and the end of pods', () => {
    const count = (number: number) => ({ fd_timeout_count: number });
    let report: Report | undefined;
    const totals = [
      [pod('a', count(10))],
      [pod('a', count(12)), pod('b', count(3))],
      // a has restarted
      [pod('a', count(1)), pod('b', count(3))],
      [pod('b', count(4))],
      [silent('b')],
    ].map((pods) => (report = combineReports(pods, report, { now: NOW, wanted: [] })).fdWaitTimeouts);
    expect(totals).toEqual([10, 15, 16, 17, 17]);
  });

  it('are stored at once if a state changes, later for numbers, and never for a newer sample alone', () => {
    const stored = combineReports([pod('a', { outbox_messages: 1 })], undefined, { now: NOW, wanted: [] });
    const later = new Date(NOW.getTime() + 5000);
    const sampledLater = (answer: object) => {
      const { sample, ...rest } = pod('a', answer);
      return combineReports([{ ...rest, sample: sample && { ...sample, at: later } }], stored, {
        now: later,
        wanted: [],
      });
    };
    const next = (answer: object) => urgencyOf(sampledLater(answer), stored);
    expect(sampledLater({ outbox_messages: 1 }).sampledAt).not.toBe(stored.sampledAt);
    expect(next({ outbox_messages: 1 })).toBe('not at all');
    expect(next({ outbox_messages: 2 })).toBe('soon');
    expect(next({ outbox_messages: 2, ready: false })).toBe('now');
    expect(next({ outbox_messages: 1, bootstrap_inflight_peers: 1 })).toBe('now');
  });
});

describe('The report of a pod', () => {
  it.each([
    [null],
    [[]],
    ['ready'],
    [{ ready: true }],
    [{ ...ANSWER, outbox_messages: '3' }],
    [{ ...ANSWER, memory_pressure_state: 3 }],
  ])('is invalid: %j', (answer) => expect(podReportOf(answer, [])).toBeUndefined());
});

describe('The version in the tag of an image', () => {
  it.each([
    ['registry:5000/app:v1.2.3', '1.2.3'],
    ['app:1.2@sha256:00', '1.2'],
    ['app:vintage', 'vintage'],
    ['registry:5000/app', undefined],
    ['app', undefined],
  ])('%s: %s', (image, version) => expect(imageVersion(image)).toBe(version));
});

describe('Signals of a Fleet', () => {
  const fields: PodField[] = [
    { field: '/queue/depth', isCounter: false },
    { field: '/queue/depth', over: 'Max', isCounter: false },
    { field: '/role', over: 'Distinct', isCounter: false },
    { field: '/role', equals: 'leader', isCounter: false },
    { field: '/health', levels: ['green', 'yellow', 'red'], over: 'Max', isCounter: false },
    { field: '/errors/0', isCounter: true },
  ];
  const reporting = (uid: string, answer: object): ReportingPod => ({
    ...pod(uid),
    sample: { report: podReportOf(answer, fields) as PodReport, at: NOW },
  });

  it('are read from any JSON, also without the standard fields', () => {
    const first = combineReports(
      [
        reporting('a', { queue: { depth: 2 }, role: 'leader', health: 'green', errors: [5] }),
        reporting('b', { queue: { depth: 3 }, role: 'standby', health: 'yellow', errors: [1] }),
      ],
      undefined,
      { now: NOW, wanted: fields },
    );
    expect(first).toMatchObject({ ready: true, stale: false, reporting: 2 });
    expect(first.serving).toBeUndefined();
    expect(first.fields).toEqual({
      'Sum /queue/depth': 5,
      'Max /queue/depth': 3,
      'Distinct /role': 2,
      'Sum /role =leader': 1,
      'Max /health green,yellow,red': 1,
      'Growth /errors/0': 0,
    });
    const restarted = combineReports(
      [reporting('a', { errors: [7] }), reporting('b', { errors: [0] })],
      first,
      { now: NOW, wanted: fields },
    );
    expect(restarted.fields).toEqual({ 'Growth /errors/0': 2 });
  });

  it('count only what happens after somebody wants to know, and keep the total while pods are replaced', () => {
    const errors = (uid: string, count: number) => reporting(uid, { errors: [count] });
    const context = { now: NOW, wanted: fields };
    const first = combineReports([errors('a', 500)], undefined, context);
    const grown = combineReports([errors('a', 503)], first, context);
    const replaced = combineReports([errors('b', 7)], combineReports([], grown, context), context);
    expect([first, grown, replaced].map((report) => report.fields?.['Growth /errors/0'])).toEqual([0, 3, 10]);
  });

  it('do not hide that a pod calls itself not ready', () => {
    const one = reporting('a', { ready: false, queue: { depth: 1 } });
    expect(combineReports([one], undefined, { now: NOW, wanted: fields }).ready).toBe(false);
  });

  it('do not make an answer without any of them valid', () => {
    expect(podReportOf({ error: 'not found' }, fields)).toBeUndefined();
  });
});

it.each([
  ['slow', [1]],
  ['down', []],
])('does not hide the level %s of one pod behind the others', (word, values) => {
  const wanted: PodField[] = [{ field: '/db', levels: ['ok', 'slow'], over: 'Max', isCounter: false }];
  const pods = ['ok', word].map((db) =>
    pod(db, {}, { sample: { report: podReportOf({ ...ANSWER, db }, wanted) as PodReport, at: ago(1) } }),
  );
  expect(Object.values(combineReports(pods, undefined, { now: NOW, wanted }).fields ?? {})).toEqual(values);
});
