import { describe, expect, test } from 'vitest';
import { PRUNE_CONFIRMED } from '../../../../api/annotations.ts';
import type { Leaving } from '../../../../api/inventory.ts';
import { keyString } from '../../../../api/object.ts';
import { confirmationOf } from '../../../../engine/prune/confirmation.ts';
import { NO_SURROUNDINGS, type Relative, type User } from '../../../../engine/prune/snapshot.ts';
import {
  decideLeaving,
  isWorthAsking,
  type LeavingVerdict,
  waitBeside,
} from '../../../../engine/prune/verdict.ts';

const LIMIT = 600_000;
const GRACE = 3_600_000;
const timeOf = (ms: number) => new Date(ms).toISOString();
const keyOf = (kind: string, name = 'x', group = '') => ({ group, kind, namespace: 'apps', name });

const KEYS = {
  secret: keyOf('Secret'),
  claim: keyOf('PersistentVolumeClaim'),
  workload: keyOf('StatefulSet', 'db', 'apps'),
  namespace: { ...keyOf('Namespace', 'apps'), namespace: '' },
  resource: keyOf('Password', 'x', 'example.com'),
  child: keyOf('Release', 'child', 'core.convoy.kumodo.io'),
};
type Name = keyof typeof KEYS;
const setOf = (...names: Name[]) => new Set(names.map((name) => keyString(KEYS[name])));
const BOTH = setOf('secret', 'claim');

const other = { uid: '1', name: 'the Release db' };
const RELATIVES = {
  silent: { ...other, noAnswer: { why: 'it is broken', touched: BOTH } },
  untouched: { ...other, noAnswer: { why: 'it is broken', touched: setOf() } },
  renders: { ...other, renders: BOTH },
  applied: { ...other, renders: BOTH, hasApplied: true },
  awaits: { ...other, awaits: new Set(['secret', 'claim']) },
  tracks: { ...other, tracks: BOTH },
  names: { ...other, names: BOTH },
  denied: { ...other, renders: BOTH, names: BOTH, denied: BOTH },
  itself: { ...other, renders: BOTH, isAsker: true },
  abandoned: { ...other, noAnswer: { why: 'it goes back', touched: BOTH }, isAbandoned: true },
  'removed, renders': { ...other, renders: BOTH, isRemoved: true },
  'removed, names': { ...other, names: BOTH, isRemoved: true },
} satisfies Record<string, Relative>;

const user = { key: KEYS.workload, state: '', names: BOTH, secrets: [KEYS.secret], claims: ['x'] };
const FOREIGN = { ...user, uids: ['foreign'], isEnding: false, applied: undefined };
const USERS = {
  foreign: FOREIGN,
  'of the claim': { ...FOREIGN, names: setOf('claim'), secrets: [] },
  terminating: { ...FOREIGN, isEnding: true },
  'of a deleted Release': { ...FOREIGN, goesWith: ['1'] },
  'of the resource': { ...FOREIGN, uids: ['pod', 'resource'] },
  own: { ...FOREIGN, uids: ['pod', 'workload'] },
} satisfies Record<string, User>;

const WAITED = { wait: { for: 'Answer', why: '', until: timeOf(LIMIT) } } as const;
const volumes = [{ secret: { secretName: 'x' } }, { persistentVolumeClaim: { claimName: 'x' } }];
const POD = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web', namespace: 'apps' },
  spec: { volumes },
};

type Flag =
  | 'unasked'
  | 'named'
  | 'listed'
  | 'confirmed'
  | 'confirmed by name'
  | 'deleted'
  | 'deleted by its parent'
  | 'urgent'
  | 'unseen'
  | 'owned claim'
  | 'in the last render'
  | 'pinned'
  | 'read by a workload'
  | 'beside a deferred claim'
  | 'replaced by a resource';

interface Case {
  relatives?: (keyof typeof RELATIVES)[];
  users?: (keyof typeof USERS)[];
  leaving?: Partial<Leaving>;
  /** Those with a grace. */
  storage?: Name[];
  spared?: Name[];
  /** When a prune has marked the Secret. */
  markedAt?: number;
  now?: number;
  is?: Flag[];
}

function decide(names: Name[], given: Case) {
  const {
    relatives = [],
    users = [],
    leaving,
    storage = [],
    spared = [],
    markedAt,
    now = 0,
    is = [],
  } = given;
  const entries = names.map((name) => ({ ...KEYS[name], uid: name, leaving: { at: timeOf(0), ...leaving } }));
  const isConfirmed = is.includes('confirmed') || is.includes('confirmed by name');
  const confirmed = entries.map((entry) => confirmationOf(entry, is.includes('confirmed by name')));
  const isDeleted = is.includes('deleted') || is.includes('deleted by its parent');
  const needs = setOf('secret');
  return decideLeaving(entries, {
    ...NO_SURROUNDINGS,
    release: {
      metadata: {
        name: 'app',
        annotations: { [PRUNE_CONFIRMED]: isConfirmed ? confirmed.join() : '' },
        ...(isDeleted && { deletionTimestamp: timeOf(0) }),
      },
      spec: {
        syncPolicy: { prune: { confirm: is.includes('listed') ? ['persistentvolumeclaim'] : [] } },
        ...(is.includes('pinned') && { pin: { history: 1 } }),
      },
    },
    manifests: is.includes('named') ? [POD] : [],
    relatives: relatives.map((name) => RELATIVES[name]),
    asked: is.includes('unasked') ? setOf() : setOf(...names),
    users: users.map((name) => USERS[name]),
    former: is.includes('in the last render') ? [user] : [],
    ownedSecrets: new Map([[keyString(KEYS.resource), [KEYS.secret]]]),
    unseen: new Set(is.includes('unseen') ? ['apps'] : []),
    claims: [{ key: KEYS.claim, owners: is.includes('owned claim') ? ['workload'] : [] }],
    keptForClaims: new Map(
      markedAt === undefined ? [] : [[keyString(KEYS.secret), { claims: ['x'], at: timeOf(markedAt) }]],
    ),
    storage: new Map(
      storage.map((name) => [
        keyString(KEYS[name]),
        { graceMs: GRACE, takesClaim: name === 'resource', ...(name === 'child' && { needs }) },
      ]),
    ),
    spared: setOf(...spared),
    named: is.includes('read by a workload') ? setOf('secret') : setOf(),
    deferred: is.includes('beside a deferred claim') ? [{ ...KEYS.claim, leaving: { at: timeOf(0) } }] : [],
    successors: new Map(
      is.includes('replaced by a resource') ? [[keyString(KEYS.secret), KEYS.resource]] : [],
    ),
    ...{ isDeletedByUser: is.includes('deleted'), isUrgent: is.includes('urgent'), limitMs: LIMIT, now },
  });
}

const wordOf = (verdict: LeavingVerdict) => (verdict.is === 'wait' ? verdict.wait.for : verdict.is);
const wordsFor = (names: Name[], given: Case) => [...decide(names, given).verdicts.values()].map(wordOf);

describe.each<[string, [Case, string, string][]]>([
  [
    'Does another Release want it?',
    [
      [{}, 'go', 'go'],
      [{ is: ['unasked', 'confirmed'] }, 'Answer', 'Answer'],
      [{ relatives: ['renders'], now: 2 * LIMIT, is: ['confirmed', 'urgent'] }, 'Handover', 'Handover'],
      [{ relatives: ['awaits'], is: ['unasked'] }, 'Handover', 'Handover'],
      [{ relatives: ['applied'] }, 'leave', 'leave'],
      [{ relatives: ['tracks'] }, 'go', 'leave'],
      [{ relatives: ['denied', 'untouched'] }, 'go', 'go'],
      [{ relatives: ['itself'] }, 'Handover', 'Handover'],
      [{ relatives: ['itself'], leaving: { goesBack: true } }, 'go', 'go'],
      [{ relatives: ['abandoned'] }, 'go', 'Answer'],
      [{ relatives: ['silent'], leaving: WAITED, now: LIMIT - 1 }, 'Answer', 'Answer'],
      [{ relatives: ['silent'], leaving: WAITED, now: LIMIT }, 'go', 'Answer'],
      [{ relatives: ['silent'], leaving: { goesBack: true } }, 'go', 'Answer'],
      [{ relatives: ['silent'], is: ['urgent'] }, 'go', 'Answer'],
      [{ relatives: ['silent'], is: ['confirmed'] }, 'go', 'go'],
      [{ is: ['listed'], leaving: { goesBack: true }, now: 2 * LIMIT }, 'go', 'Confirmation'],
      [{ is: ['listed', 'confirmed'] }, 'go', 'go'],
      [{ is: ['deleted'], relatives: ['renders'] }, 'leave', 'leave'],
      [{ is: ['deleted'], relatives: ['removed, renders'] }, 'Handover', 'Handover'],
      [{ is: ['deleted'], relatives: ['removed, renders', 'awaits'] }, 'leave', 'leave'],
      [{ is: ['deleted'], relatives: ['silent'] }, 'Answer', 'Answer'],
      [{ is: ['deleted'], relatives: ['silent'], now: LIMIT }, 'go', 'leave'],
      [{ is: ['deleted', 'listed'], now: LIMIT }, 'go', 'leave'],
    ],
  ],
  [
    'Is it still in use?',
    [
      [{ is: ['named'] }, 'Workload', 'Workload'],
      [{ is: ['named'], leaving: { goesBack: true } }, 'go', 'Workload'],
      [{ users: ['foreign'], now: 2 * LIMIT }, 'Workload', 'Workload'],
      [{ users: ['foreign'], leaving: { goesBack: true } }, 'go', 'Workload'],
      [{ users: ['foreign'], is: ['confirmed'] }, 'Workload', 'Workload'],
      [{ users: ['foreign'], is: ['confirmed by name'] }, 'go', 'go'],
      [{ users: ['foreign'], relatives: ['renders'] }, 'Handover', 'Handover'],
      [{ users: ['terminating'] }, 'Workload', 'Workload'],
      [{ relatives: ['names'] }, 'Workload', 'Workload'],
      [{ is: ['unseen'] }, 'go', 'Answer'],
      [{ is: ['unseen', 'confirmed'] }, 'go', 'go'],
      [{ is: ['deleted'], users: ['terminating', 'foreign'] }, 'leave', 'leave'],
      [{ is: ['deleted'], relatives: ['names'] }, 'leave', 'leave'],
      [{ is: ['deleted'], relatives: ['removed, names'] }, 'Workload', 'Workload'],
      [{ is: ['deleted'], users: ['of a deleted Release'] }, 'Workload', 'Workload'],
      [{ is: ['deleted'], users: ['of a deleted Release'], now: LIMIT }, 'leave', 'leave'],
      [{ is: ['deleted'], users: ['terminating'] }, 'Workload', 'Workload'],
      [{ is: ['deleted'], users: ['terminating'], now: LIMIT }, 'go', 'go'],
    ],
  ],
  [
    'The grace',
    [
      [{ storage: ['claim'], now: 2 * GRACE }, 'go', 'Grace'],
      [{ storage: ['claim'], is: ['unasked'] }, 'Answer', 'Grace'],
      [{ storage: ['claim'], leaving: { goesBack: true } }, 'go', 'Grace'],
      [{ storage: ['claim'], leaving: { graceFrom: timeOf(0) }, now: GRACE - 1 }, 'go', 'Grace'],
      [{ storage: ['claim'], leaving: { graceFrom: timeOf(0) }, now: GRACE }, 'go', 'go'],
      [
        { storage: ['claim'], leaving: { graceFrom: timeOf(0) }, now: GRACE, is: ['listed'] },
        'go',
        'Confirmation',
      ],
      [
        { storage: ['claim'], leaving: { graceFrom: timeOf(0) }, now: GRACE, users: ['foreign'] },
        'Workload',
        'Workload',
      ],
      [{ storage: ['claim'], relatives: ['awaits'] }, 'Handover', 'Handover'],
      [{ storage: ['claim'], is: ['confirmed'] }, 'go', 'go'],
      [{ storage: ['claim'], is: ['deleted'] }, 'go', 'go'],
      [{ storage: ['claim'], leaving: { graceFrom: timeOf(0) }, now: GRACE, is: ['pinned'] }, 'go', 'Grace'],
      [{ storage: ['claim'], is: ['pinned', 'confirmed'] }, 'go', 'go'],
      [{ is: ['pinned'] }, 'go', 'go'],
    ],
  ],
  [
    'A Secret that any workload has read',
    [
      [{ is: ['read by a workload'] }, 'go', 'go'],
      [{ is: ['read by a workload'], storage: ['claim'] }, 'Grace', 'Grace'],
      [{ is: ['read by a workload', 'listed'], storage: ['claim'] }, 'Grace', 'Confirmation'],
      [
        { is: ['read by a workload'], storage: ['claim'], leaving: { graceFrom: timeOf(0) }, now: GRACE },
        'go',
        'go',
      ],
      [{ is: ['read by a workload'], storage: ['claim'], spared: ['claim'] }, 'go', 'Grace'],
      [{ is: ['read by a workload', 'confirmed'], storage: ['claim'] }, 'go', 'go'],
      [{ is: ['read by a workload', 'beside a deferred claim'] }, 'Grace', 'go'],
      [{ is: ['read by a workload'], storage: ['claim'], users: ['of the claim'] }, 'Grace', 'Workload'],
      [
        {
          is: ['read by a workload'],
          storage: ['claim'],
          users: ['of the claim'],
          leaving: { graceFrom: timeOf(0) },
          now: GRACE,
        },
        'go',
        'Workload',
      ],
    ],
  ],
  [
    'A Secret whose workload is gone',
    [
      [{ markedAt: 0 }, 'go', 'go'],
      [{ is: ['in the last render'] }, 'go', 'go'],
      [{ is: ['in the last render'], storage: ['claim'] }, 'Claim', 'Grace'],
      [{ markedAt: 0, storage: ['claim'] }, 'Claim', 'Grace'],
      [{ markedAt: -1, is: ['listed'] }, 'Claim', 'Confirmation'],
      [{ markedAt: 0, is: ['listed', 'confirmed'] }, 'go', 'go'],
      [{ markedAt: 0, is: ['listed', 'deleted'] }, 'go', 'Confirmation'],
    ],
  ],
])('%s', (_, cases) => {
  test.each(cases)('With %j, a Secret gets %s, and a claim %s', (given, ...expected) => {
    expect(wordsFor(['secret', 'claim'], given)).toEqual(expected);
  });
});

test.each<[Name[], Case, string[], boolean]>([
  [['claim'], {}, ['go', 'go', 'go'], false],
  [['claim'], { is: ['listed'] }, ['go', 'Claim', 'Confirmation'], true],
  [['claim'], { storage: ['claim'] }, ['go', 'Claim', 'Grace'], true],
  [['claim'], { spared: ['claim'] }, ['go', 'Claim', 'go'], true],
  [['claim'], { spared: ['workload'] }, ['go', 'Workload', 'Workload'], false],
  [['claim'], { spared: ['workload'], is: ['deleted'] }, ['go', 'leave', 'leave'], false],
  [['claim'], { is: ['listed', 'deleted by its parent'] }, ['go', 'Claim', 'Confirmation'], true],
  [['claim'], { is: ['listed', 'deleted by its parent'], now: LIMIT }, ['go', 'leave', 'leave'], true],
  // The claim is of a template.
  [[], {}, ['go', 'Claim'], true],
  [[], { leaving: { goesBack: true } }, ['go', 'Claim'], true],
  [[], { is: ['confirmed'] }, ['go', 'go'], true],
  [[], { is: ['deleted by its parent'] }, ['go', 'leave'], true],
  [[], { is: ['deleted'] }, ['go', 'go'], false],
  [[], { is: ['owned claim'] }, ['go', 'go'], false],
  [[], { is: ['owned claim'], storage: ['workload'] }, ['Grace', 'Workload'], false],
  [['namespace'], {}, ['go', 'go', 'go'], false],
  [['namespace'], { storage: ['namespace'] }, ['go', 'Claim', 'Grace'], true],
])(
  'A workload, its Secret and %j get, with %j, %j; the Secret is marked: %s',
  (more, given, words, isMarked) => {
    const { verdicts, passwords } = decide(['workload', 'secret', ...more], { users: ['own'], ...given });
    expect([...verdicts.values()].map(wordOf)).toEqual(words);
    expect(passwords).toEqual(isMarked ? [{ secret: KEYS.secret, claims: ['x'], at: timeOf(0) }] : []);
  },
);

test.each<[Case, string]>([
  [{}, 'go'],
  [{ is: ['named'] }, 'Workload'],
  [{ users: ['foreign'] }, 'Workload'],
  [{ users: ['foreign'], leaving: { goesBack: true } }, 'go'],
  [{ users: ['foreign'], is: ['confirmed by name'] }, 'go'],
  [{ users: ['of the resource'] }, 'go'],
  [{ users: ['own'] }, 'Claim'],
  [{ markedAt: 0 }, 'Claim'],
])('With %j, a resource that owns a Secret gets %s', (given, expected) => {
  expect(wordsFor(['resource', 'workload'], given)[0]).toBe(expected);
});

test.each<[Flag[], string]>([
  [['listed'], 'Confirmation'],
  [['listed', 'deleted'], 'Confirmation'],
  [['listed', 'confirmed'], 'go'],
  [['deleted'], 'go'],
])('With %j, a resource that would take a claim along gets %s', (is, expected) => {
  expect(wordsFor(['resource'], { storage: ['resource'], is })).toEqual([expected]);
});

test('A Secret that is in use names the new resource that it may block', () => {
  const [verdict] = decide(['secret'], { is: ['named', 'replaced by a resource'] }).verdicts.values();
  expect(verdict).toMatchObject({ wait: { for: 'Workload', successor: 'example.com/Password x in apps' } });
});

test('What a Release in its grace needs waits with it', () => {
  expect(wordsFor(['child', 'secret'], { storage: ['child'] })).toEqual(['Grace', 'Object']);
  expect(wordsFor(['child', 'secret'], { storage: ['child'], is: ['confirmed'] })).toEqual(['go', 'go']);
});

test('A grace begins again after a workload has used the claim, and not after a wait for an answer', () => {
  const graceFrom = (given: Case) => {
    const leaving = { graceFrom: timeOf(0) };
    const [verdict] = decide(['claim'], {
      storage: ['claim'],
      leaving,
      now: GRACE,
      ...given,
    }).verdicts.values();
    return verdict?.is === 'wait' ? verdict.graceFrom : 'no wait';
  };
  expect([graceFrom({ users: ['foreign'] }), graceFrom({ relatives: ['silent'] })]).toEqual([
    undefined,
    timeOf(0),
  ]);
});

test.each([
  [undefined, true],
  [{ for: 'Answer' }, true],
  [{ for: 'Workload', users: [] }, true],
  [{ for: 'Workload', users: ['pod'] }, false],
  [{ for: 'Grace' }, false],
  [{ for: 'Claim' }, false],
  [{ for: 'Confirmation' }, false],
] as const)('After the wait %j, the relatives are asked at once: %s', (wait, isAsked) => {
  const leaving = { at: timeOf(0), ...(wait && { wait: { ...wait, why: '' } }) } as Leaving;
  const release = { metadata: { name: 'app' }, spec: {} };
  expect(isWorthAsking({ ...KEYS.claim, leaving }, { release, manifests: [] })).toBe(isAsked);
});

test.each([
  ['Namespace', 'apps', true],
  ['Namespace', 'other', false],
  ['PersistentVolume', 'disk', true],
  ['Secret', 'apps', false],
])('Whether the %s %s waits with a claim is %s', (kind, name, waits) => {
  expect(waitBeside(keyOf(kind, name), [keyOf('PersistentVolumeClaim')]) !== undefined).toBe(waits);
});

test('The reason of a wait for a live workload is the same whether or not the relatives were asked', () => {
  const names: Name[] = ['claim', 'workload'];
  const given: Case = { users: ['own'], storage: ['workload'] };
  const ofClaim = (more: Case) => decide(names, { ...given, ...more }).verdicts.get(keyString(KEYS.claim));
  expect(ofClaim({ relatives: ['names'] })).toEqual(ofClaim({ is: ['unasked'] }));
});
