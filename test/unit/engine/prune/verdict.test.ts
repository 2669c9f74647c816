import { expect, test } from 'vitest';
import { PRUNE_CONFIRMED } from '../../../../api/annotations.ts';
import type { Leaving } from '../../../../api/inventory.ts';
import { type Answers, confirmationOf, mayGoNow, waitBeside } from '../../../../engine/prune/verdict.ts';

const LIMIT = 600_000;
const timeOf = (ms: number) => new Date(ms).toISOString();
const keyOf = (kind: string, name = 'x') => ({ group: '', kind, namespace: 'apps', name });
const other = { uid: '1', name: 'the Release db' };
const SILENT = { silent: [{ ...other, why: 'it is broken' }] };
const WANTED = { heir: other, silent: [] };
const WAITED = { wait: { for: 'Answer', why: '', until: timeOf(LIMIT) } } as const;
const volumes = [{ secret: { secretName: 'x' } }, { persistentVolumeClaim: { claimName: 'x' } }];
const POD = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web', namespace: 'apps' },
  spec: { volumes },
};

interface Case {
  answers?: Answers | 'pending';
  leaving?: Partial<Leaving>;
  now?: number;
  is?: ('named' | 'listed' | 'confirmed' | 'deleted' | 'urgent')[];
}

function verdictOf(kind: string, { answers = { silent: [] }, leaving, now = 0, is = [] }: Case) {
  const entry = { ...keyOf(kind), leaving: { at: timeOf(0), ...leaving } };
  const annotations = { [PRUNE_CONFIRMED]: confirmationOf(is.includes('confirmed') ? entry : keyOf(kind)) };
  const verdict = mayGoNow(entry, {
    release: {
      metadata: { name: 'app', annotations, ...(is.includes('deleted') && { deletionTimestamp: timeOf(0) }) },
      spec: { syncPolicy: { prune: { confirm: is.includes('listed') ? [kind] : [] } } },
    },
    manifests: is.includes('named') ? [POD] : [],
    answersFor: () => (answers === 'pending' ? undefined : answers),
    ...{ isUrgent: is.includes('urgent'), limitMs: LIMIT, now },
  });
  return verdict.is === 'wait' ? verdict.wait.for : verdict.is;
}

test.each<[Case, string, string]>([
  [{}, 'go', 'go'],
  [{ answers: 'pending', is: ['confirmed'] }, 'Answer', 'Answer'],
  [{ answers: WANTED, now: 2 * LIMIT, is: ['confirmed', 'urgent'] }, 'Handover', 'Handover'],
  [{ answers: SILENT, leaving: WAITED, now: LIMIT - 1 }, 'Answer', 'Answer'],
  [{ answers: SILENT, leaving: WAITED, now: LIMIT }, 'go', 'Answer'],
  [{ answers: SILENT, leaving: { goesBack: true } }, 'go', 'Answer'],
  [{ answers: SILENT, is: ['urgent'] }, 'go', 'Answer'],
  [{ answers: SILENT, is: ['confirmed'] }, 'go', 'go'],
  [{ is: ['listed'], leaving: { goesBack: true }, now: 2 * LIMIT }, 'Confirmation', 'Confirmation'],
  [{ is: ['listed', 'confirmed'] }, 'go', 'go'],
  [{ is: ['named'] }, 'Workload', 'Workload'],
  [{ is: ['named'], leaving: { goesBack: true } }, 'go', 'Workload'],
  [{ is: ['deleted'], answers: WANTED }, 'leave', 'leave'],
  [{ is: ['deleted'], answers: SILENT }, 'Answer', 'Answer'],
  [{ is: ['deleted'], answers: SILENT, now: LIMIT }, 'go', 'leave'],
  [{ is: ['deleted', 'listed'], now: LIMIT }, 'leave', 'leave'],
])('With %j, a Secret gets %s, and a claim %s', (given, ...expected) => {
  expect(['Secret', 'PersistentVolumeClaim'].map((kind) => verdictOf(kind, given))).toEqual(expected);
});

test.each([
  ['Namespace', 'apps', true],
  ['Namespace', 'other', false],
  ['PersistentVolume', 'disk', true],
  ['Secret', 'apps', false],
])('Whether the %s %s waits with a claim is %s', (kind, name, waits) => {
  expect(waitBeside(keyOf(kind, name), [keyOf('PersistentVolumeClaim')]) !== undefined).toBe(waits);
});
