import { describe, expect, test } from 'vitest';
import { DELETE_DATA, PRUNE_CONFIRMED } from '../../../../api/annotations.ts';
import type { Leaving } from '../../../../api/inventory.ts';
import { keyString } from '../../../../api/object.ts';
import { confirmationOf, type Consent } from '../../../../engine/prune/confirmation.ts';
import { isWorthAsking } from '../../../../engine/prune/relatives.ts';
import { type Consumer, EMPTY_CLUSTER_SNAPSHOT, type Relative } from '../../../../engine/prune/snapshot.ts';
import type { Data } from '../../../../engine/prune/data.ts';
import type { PruneVerdict } from '../../../../engine/prune/hold.ts';
import { NEVER } from '../../../../api/limits.ts';
import { decidePrune, waitBeside } from '../../../../engine/prune/verdict.ts';

const LIMIT = 600_000;
const GRACE = 3_600_000;
const timeOf = (ms: number) => new Date(ms).toISOString();
const keyOf = (kind: string, name = 'x', group = '') => ({ group, kind, namespace: 'apps', name });

const KEYS = {
  secret: keyOf('Secret'),
  claim: keyOf('PersistentVolumeClaim'),
  workload: keyOf('StatefulSet', 'db', 'apps'),
  namespace: { ...keyOf('Namespace', 'apps'), namespace: '' },
  resource: keyOf('Login', 'x', 'example.com'),
  definition: {
    ...keyOf('CustomResourceDefinition', 'logins.example.com', 'apiextensions.k8s.io'),
    namespace: '',
  },
  child: keyOf('Release', 'child', 'core.convoy.kumodo.io'),
};
type Name = keyof typeof KEYS;
const setOf = (...names: Name[]) => new Set(names.map((name) => keyString(KEYS[name])));
const BOTH = setOf('secret', 'claim');

const other = { uid: '1', name: 'the Release db' };
const RELATIVES = {
  silent: { ...other, noAnswer: { why: 'it is broken', about: BOTH, since: -LIMIT } },
  'long broken': { ...other, noAnswer: { why: 'it is broken', about: BOTH, since: -LIMIT - 1 } },
  renders: { ...other, renders: BOTH },
  applied: { ...other, renders: BOTH, hasApplied: true },
  awaits: { ...other, awaits: new Set(['secret', 'claim']) },
  tracks: { ...other, tracks: BOTH },
  names: { ...other, names: BOTH },
  denied: { ...other, renders: BOTH, names: BOTH, denied: BOTH },
  itself: { ...other, renders: BOTH, isAsker: true },
  'removed, renders': { ...other, renders: BOTH, isRemoved: true },
  'removed, names': { ...other, names: BOTH, isRemoved: true },
} satisfies Record<string, Relative>;

const user = { key: KEYS.workload, state: '', names: BOTH, claims: ['x'] };
const FOREIGN = { ...user, uids: ['foreign'], isEnding: false, applied: undefined };
const USERS = {
  foreign: FOREIGN,
  'of the claim': { ...FOREIGN, names: setOf('claim') },
  'of nothing': { ...FOREIGN, names: setOf() },
  terminating: { ...FOREIGN, isEnding: true },
  'of a deleted Release': { ...FOREIGN, goesWith: ['1'] },
  'of the resource': { ...FOREIGN, uids: ['pod', 'resource'] },
  own: { ...FOREIGN, uids: ['pod', 'workload'] },
} satisfies Record<string, Consumer>;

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
  | 'confirmed without data'
  | 'deleted'
  | 'deleted by its parent'
  | 'with data'
  | 'urgent'
  | 'unseen'
  | 'owned claim'
  | 'no claim'
  | 'pinned'
  | 'not pruning'
  | 'replaced by a resource'
  | 'has a namesake';

const CONSENTS: Partial<Record<Flag, Consent>> = {
  confirmed: 'WithData',
  'confirmed by name': 'Named',
  'confirmed without data': 'WithoutData',
};

interface Case {
  relatives?: (keyof typeof RELATIVES)[];
  users?: (keyof typeof USERS)[];
  leaving?: Partial<Leaving>;
  data?: Partial<Record<Name, Data>>;
  grace?: '0s' | '1h';
  excludedFromPrune?: Name[];
  now?: number;
  is?: Flag[];
}

function decide(names: Name[], given: Case) {
  const {
    relatives = [],
    users = [],
    leaving,
    data = {},
    grace,
    excludedFromPrune = [],
    now = 0,
    is = [],
  } = given;
  const entries = names.map((name) => ({ ...KEYS[name], uid: name, leaving: { at: timeOf(0), ...leaving } }));
  const [consent] = is.flatMap((flag) => CONSENTS[flag] ?? []);
  const confirmed = consent === undefined ? [] : entries.map((entry) => confirmationOf(entry, consent));
  const isDeleted = is.includes('deleted') || is.includes('deleted by its parent');
  const confirm = is.includes('listed') ? ['persistentvolumeclaim'] : [];
  const claim = { key: KEYS.claim, owners: is.includes('owned claim') ? ['workload'] : [] };
  return decidePrune(entries, {
    ...EMPTY_CLUSTER_SNAPSHOT,
    release: {
      metadata: {
        ...{ name: 'app', uid: 'own' },
        annotations: {
          [PRUNE_CONFIRMED]: confirmed.join(),
          [DELETE_DATA]: is.includes('with data') ? 'own' : 'of the original',
        },
        ...(isDeleted && { deletionTimestamp: timeOf(0) }),
      },
      spec: {
        syncPolicy: { prune: { orphaned: !is.includes('not pruning'), confirm, ...(grace && { grace }) } },
        ...(is.includes('pinned') && { pin: { history: 1 } }),
      },
    },
    manifests: is.includes('named') ? [POD] : [],
    relatives: relatives.map((name) => RELATIVES[name]),
    asked: is.includes('unasked') ? setOf() : setOf(...names),
    users: users.map((name) => USERS[name]),
    ownedSecrets: new Map([[keyString(KEYS.resource), [KEYS.secret]]]),
    unseen: new Set(is.includes('unseen') ? ['apps'] : []),
    claims: is.includes('no claim') ? [] : [claim],
    data: new Map(Object.entries(data).map(([name, kind]) => [keyString(KEYS[name as Name]), kind])),
    excludedFromPrune: setOf(...excludedFromPrune),
    successors: new Map(
      is.includes('replaced by a resource') || is.includes('has a namesake')
        ? [
            [
              keyString(KEYS.secret),
              { key: KEYS.resource, version: '1', replaces: !is.includes('has a namesake') },
            ],
          ]
        : [],
    ),
    ...{ isDeletedByUser: is.includes('deleted'), isUrgent: is.includes('urgent'), limitMs: LIMIT, now },
  });
}

const CLAIM = { claim: 'Claims' } as const;
const DATABASE = { ...CLAIM, secret: 'Secret' } as const;
const BEGUN = { graceFrom: timeOf(0) };
const OVER = { grace: '1h', leaving: BEGUN, now: GRACE } as const;

const wordOf = (verdict: PruneVerdict) => (verdict.is === 'wait' ? verdict.wait.for : verdict.is);
const wordsFor = (names: Name[], given: Case) => [...decide(names, given).values()].map(wordOf);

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
      [{ relatives: ['denied', 'long broken'] }, 'go', 'go'],
      [{ relatives: ['itself'] }, 'Handover', 'Handover'],
      [{ relatives: ['itself'], leaving: { goesBack: true } }, 'go', 'go'],
      [{ relatives: ['silent'], leaving: WAITED, now: LIMIT - 1 }, 'Answer', 'Answer'],
      [{ relatives: ['silent'], leaving: WAITED, now: LIMIT }, 'go', 'go'],
      [{ relatives: ['silent'], leaving: { goesBack: true } }, 'go', 'Answer'],
      [{ relatives: ['silent'], is: ['urgent'] }, 'go', 'Answer'],
      [{ relatives: ['silent'], is: ['confirmed'] }, 'go', 'go'],
      [{ is: ['listed'], leaving: { goesBack: true }, now: 2 * LIMIT }, 'go', 'Confirmation'],
      [{ is: ['listed', 'confirmed'] }, 'go', 'go'],
      [{ is: ['deleted'], relatives: ['renders'] }, 'leave', 'leave'],
      [{ is: ['deleted'], relatives: ['removed, renders'] }, 'Handover', 'Handover'],
      [{ is: ['deleted'], relatives: ['removed, renders', 'awaits'] }, 'leave', 'leave'],
      [{ is: ['deleted'], relatives: ['silent'] }, 'go', 'go'],
      [{ is: ['deleted by its parent'], relatives: ['silent'] }, 'Answer', 'Answer'],
      [
        { is: ['deleted by its parent'], relatives: ['silent'], data: CLAIM, grace: '0s', now: LIMIT },
        'go',
        'leave',
      ],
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
    'Data is deleted only when Convoy is told to',
    [
      [{ data: CLAIM, leaving: BEGUN, now: 1000 * GRACE }, 'go', 'Grace'],
      [{ data: CLAIM, is: ['unasked'] }, 'Answer', 'Grace'],
      [{ data: DATABASE, leaving: { goesBack: true }, is: ['urgent'] }, 'Grace', 'Grace'],
      [{ data: DATABASE, relatives: ['awaits'] }, 'Handover', 'Handover'],
      [{ data: DATABASE, is: ['confirmed'] }, 'go', 'go'],
      [{ data: DATABASE, is: ['confirmed without data'] }, 'Grace', 'Grace'],
      [{ data: CLAIM, is: ['confirmed without data', 'not pruning'] }, 'go', 'Grace'],
      [{ data: CLAIM, is: ['confirmed without data', 'listed'], grace: '0s' }, 'go', 'Grace'],
      [{ data: DATABASE, is: ['deleted'] }, 'leave', 'leave'],
      [{ data: DATABASE, is: ['deleted by its parent'], ...OVER }, 'leave', 'leave'],
      [{ data: DATABASE, is: ['deleted by its parent', 'listed'], grace: '0s' }, 'leave', 'leave'],
      [{ data: DATABASE, is: ['deleted'], grace: '0s' }, 'go', 'go'],
      [{ data: DATABASE, is: ['deleted', 'with data', 'listed'] }, 'go', 'go'],
      [{ data: DATABASE, is: ['deleted', 'with data'], users: ['of the claim'] }, 'leave', 'leave'],
      [{ data: DATABASE, is: ['with data'] }, 'Grace', 'Grace'],
    ],
  ],
  [
    'The grace',
    [
      [{ data: DATABASE, grace: '0s' }, 'go', 'go'],
      [{ data: DATABASE, grace: '1h', now: 2 * GRACE }, 'Grace', 'Grace'],
      [{ data: DATABASE, ...OVER, now: GRACE - 1 }, 'Grace', 'Grace'],
      [{ data: DATABASE, ...OVER }, 'go', 'go'],
      [{ data: DATABASE, ...OVER, is: ['pinned'] }, 'Grace', 'Grace'],
      [{ data: DATABASE, ...OVER, is: ['pinned', 'confirmed'] }, 'go', 'go'],
      [{ is: ['pinned'] }, 'go', 'go'],
    ],
  ],
  [
    'A password does not go before its data',
    [
      [{ data: DATABASE, ...OVER, is: ['listed'] }, 'Grace', 'Grace'],
      [{ data: DATABASE, ...OVER, users: ['of the claim'] }, 'Claim', 'Workload'],
      [{ data: DATABASE, users: ['of the claim'], is: ['confirmed'] }, 'Claim', 'Workload'],
      [{ data: DATABASE, ...OVER, excludedFromPrune: ['claim'] }, 'Claim', 'go'],
      [{ data: DATABASE, ...OVER, is: ['unseen'] }, 'Claim', 'Answer'],
      [{ data: DATABASE, is: ['deleted', 'listed'] }, 'leave', 'leave'],
      [{ data: DATABASE, is: ['deleted', 'listed'], now: LIMIT }, 'leave', 'leave'],
    ],
  ],
  [
    'Without prune.orphaned',
    [
      [{ is: ['not pruning'], grace: '0s', data: CLAIM }, 'Pruning', 'Pruning'],
      [{ is: ['not pruning', 'confirmed'], data: CLAIM }, 'go', 'go'],
      [{ is: ['not pruning', 'deleted'] }, 'go', 'go'],
      [{ is: ['deleted'], leaving: { wait: { for: 'Pruning', why: '' } } }, 'leave', 'leave'],
    ],
  ],
  [
    'A wait from before the upgrade',
    [
      [{ leaving: { notBefore: timeOf(GRACE) }, now: GRACE - 1 }, 'Grace', 'Grace'],
      [{ leaving: { notBefore: timeOf(GRACE) }, now: GRACE, data: CLAIM }, 'go', 'Grace'],
      [{ leaving: { notBefore: NEVER }, data: CLAIM, grace: '0s' }, 'Grace', 'Grace'],
      [{ leaving: { notBefore: NEVER }, is: ['confirmed'] }, 'go', 'go'],
      [{ leaving: { notBefore: NEVER }, is: ['confirmed without data'] }, 'Grace', 'Grace'],
    ],
  ],
])('%s', (_, cases) => {
  test.each(cases)('With %j, a Secret gets %s, and a claim %s', (given, ...expected) => {
    expect(wordsFor(['secret', 'claim'], given)).toEqual(expected);
  });
});

test.each<[Name[], Case, string[]]>([
  [['claim'], { excludedFromPrune: ['workload'] }, ['go', 'Workload', 'Workload']],
  [['claim'], { excludedFromPrune: ['workload'], is: ['deleted'] }, ['go', 'leave', 'leave']],
  // The claim is of a template.
  [[], OVER, ['go', 'Claim']],
  [[], { is: ['confirmed'] }, ['go', 'Claim']],
  [[], { is: ['confirmed by name'] }, ['go', 'go']],
  [[], { is: ['deleted'], grace: '0s' }, ['go', 'leave']],
  [[], { is: ['deleted'], users: ['own', 'of nothing'], leaving: { generated: true } }, ['go', 'leave']],
  [[], { is: ['deleted'], users: ['of nothing'], leaving: { generated: true } }, ['go', 'leave']],
  [[], { is: ['deleted', 'with data'] }, ['go', 'go']],
  [[], { is: ['deleted', 'with data'], leaving: { wait: { for: 'Claim', why: '' } } }, ['go', 'leave']],
  [[], { is: ['deleted', 'no claim'], leaving: { generated: true } }, ['go', 'leave']],
  [[], { is: ['deleted', 'no claim'] }, ['go', 'leave']],
  [[], { is: ['deleted by its parent', 'no claim'] }, ['go', 'leave']],
  [[], { is: ['owned claim'], data: { workload: 'Claims' } }, ['Grace', 'Workload']],
  [[], { is: ['owned claim', 'deleted'], data: { workload: 'Claims' } }, ['leave', 'leave']],
  [[], { is: ['owned claim'], data: { workload: 'Claims' }, ...OVER }, ['go', 'go']],
  [['namespace'], { data: { namespace: 'Claims' } }, ['go', 'Grace', 'Grace']],
  [['namespace'], { data: { namespace: 'Claims' }, ...OVER }, ['go', 'go', 'go']],
])('A workload, its generated Secret and %j get, with %j, %j', (more, given, words) => {
  const data = { secret: 'Secret' as const, ...given.data };
  expect(wordsFor(['workload', 'secret', ...more], { users: ['own'], ...given, data })).toEqual(words);
});

test.each<[Data, Name[], Case, string[]]>([
  ['Resource', [], {}, ['Grace', 'go']],
  ['Unknown', [], {}, ['Decision', 'go']],
  ['Unknown', [], { leaving: { goesBack: true } }, ['Decision', 'go']],
  ['Resource', ['definition'], {}, ['Grace', 'Object', 'Object']],
  ['Resource', ['definition'], { is: ['confirmed'] }, ['go', 'go', 'go']],
  ['Resource', [], { is: ['deleted'] }, ['leave', 'go']],
  ['Resource', ['definition'], { is: ['deleted'] }, ['leave', 'go', 'go']],
  ['Resource', ['definition'], { is: ['deleted', 'with data'] }, ['go', 'go', 'go']],
  ['Unknown', [], { is: ['confirmed without data'] }, ['Decision', 'go']],
  ['Unknown', [], { is: ['deleted'] }, ['leave', 'go']],
  ['Unknown', [], { is: ['deleted by its parent'] }, ['leave', 'go']],
  ['Claims', [], { is: ['listed'] }, ['Grace', 'go']],
  ['Claims', [], { is: ['listed', 'deleted'] }, ['leave', 'go']],
])('A resource with the data %s, its operator and %j get, with %j, %j', (resource, more, given, words) => {
  expect(wordsFor(['resource', 'workload', ...more], { ...given, data: { resource } })).toEqual(words);
});

test.each<[Case, string]>([
  [{}, 'go'],
  [{ is: ['named'] }, 'Workload'],
  [{ users: ['foreign'] }, 'Workload'],
  [{ users: ['foreign'], leaving: { goesBack: true } }, 'go'],
  [{ users: ['foreign'], is: ['confirmed by name'] }, 'go'],
  [{ users: ['of the resource'] }, 'go'],
  [{ users: ['own'], data: { resource: 'Secret' } }, 'Decision'],
  [{ users: ['own'], data: { resource: 'Secret' }, is: ['confirmed'] }, 'Claim'],
  [{ users: ['own'], data: { resource: 'Secret' }, is: ['deleted'] }, 'leave'],
])('With %j, a resource that owns a Secret gets %s', (given, expected) => {
  expect(wordsFor(['resource', 'workload'], given)[0]).toBe(expected);
});

test.each<[Case, string]>([
  [{ is: ['confirmed'] }, 'go'],
  [{ users: ['foreign'], is: ['confirmed'] }, 'Workload'],
  [{ users: ['foreign'], ...OVER }, 'Workload'],
  [{ users: ['foreign'], is: ['confirmed by name'] }, 'go'],
])('With %j, a Namespace with a claim gets %s', (given, expected) => {
  expect(wordsFor(['namespace'], { ...given, data: { namespace: 'Claims' } })).toEqual([expected]);
});

test('A Secret from the source gives way to the resource that makes it, although it is in use', () => {
  expect(wordsFor(['secret'], { users: ['foreign'], is: ['named', 'replaced by a resource'] })).toEqual([
    'go',
  ]);
});

test.each<[string, Case]>([
  ['no source has its values', { data: { secret: 'Secret' }, is: ['named', 'replaced by a resource'] }],
  [
    'no source has its values, and nothing names it',
    { data: { secret: 'Secret' }, is: ['replaced by a resource'] },
  ],
  ['the resource may only read it', { is: ['named', 'has a namesake'] }],
  ['pruning is off', { is: ['named', 'replaced by a resource', 'not pruning'] }],
  [
    'it has waited since before an upgrade',
    { leaving: { wait: { for: 'Workload', why: '' } }, is: ['named', 'replaced by a resource'] },
  ],
])('A Secret waits and names its successor if %s', (_, given) => {
  const [verdict] = decide(['secret'], given).values();
  expect(verdict).toMatchObject({ wait: { successor: 'example.com/Login x in apps' } });
});

test('A grace begins again after a workload has used the claim, and not after a wait for an answer', () => {
  const graceFrom = (given: Case) => {
    const [verdict] = decide(['claim'], { data: CLAIM, ...OVER, ...given }).values();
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
  const release = { metadata: { name: 'app' }, spec: { syncPolicy: { prune: { orphaned: true } } } };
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
  const given: Case = { users: ['own'], data: { workload: 'Claims' } };
  const ofClaim = (more: Case) => decide(names, { ...given, ...more }).get(keyString(KEYS.claim));
  expect(ofClaim({ relatives: ['names'] })).toEqual(ofClaim({ is: ['unasked'] }));
});
