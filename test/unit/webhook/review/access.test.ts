import { expect, test } from 'vitest';
import type { Fleet } from '../../../../api/fleet/fleet.ts';
import { API_VERSION, GROUP } from '../../../../api/group.ts';
import type { KubeObject } from '../../../../api/object.ts';
import { placeKey, versionPlaceOf } from '../../../../engine/members/versionPatch.ts';
import { ApiError, KubeError } from '../../../../kube/transport/errors.ts';
import { versionPatch } from '../../../../webhook/mutate/fleet.ts';
import { Access, type AccessOptions } from '../../../../webhook/review/access.ts';
import { readReview } from '../../../../webhook/review/admissionReview.ts';
import type { ReviewedRequest } from '../../../../webhook/review/reviewRequest.ts';
import { validate } from '../../../../webhook/validate/validate.ts';
import { requestOf, reviewOf } from '../support.ts';

const NOW = new Date('2026-03-01T12:00:00Z');
const MEMBERS = { apiVersion: API_VERSION, kind: 'Release', selector: { matchLabels: { app: 'a' } } };
const DEPLOYER = 'system:serviceaccount:shop:deployer';
const GONE = { status: 404, reason: 'NotFound', serverMessage: 'gone', request: 'GET' };

interface Review {
  spec: { user: string; resourceAttributes: { verb: string; resource: string; namespace?: string } };
}

/** @param grants such as `alice list releases apps`, with `*` for all namespaces; undefined if the API server does not answer */
function accessWith(grants: readonly string[] | undefined): Access {
  const client = {
    create: (_: unknown, { spec: { user, resourceAttributes } }: Review) => {
      if (grants === undefined) return Promise.reject(new KubeError('no answer'));
      const { verb, resource, namespace = '*' } = resourceAttributes;
      return Promise.resolve({
        status: { allowed: grants.includes(`${user} ${verb} ${resource} ${namespace}`) },
      });
    },
    get: (_: unknown, { name }: { name: string }) =>
      name === 'deleted' ? Promise.reject(new ApiError(GONE)) : Promise.resolve({}),
  } as unknown as AccessOptions['client'];
  return new Access({ client, signal: new AbortController().signal, onUnanswered: () => undefined });
}

const objectOf = (kind: string, more = {}): KubeObject => ({
  apiVersion: API_VERSION,
  kind,
  metadata: { name: 'a' },
  ...more,
});

function request(kind: string, fields: object): ReviewedRequest {
  const read = readReview(
    reviewOf(requestOf({ kind: { group: GROUP, version: 'v1alpha1', kind }, ...fields })),
  );
  return { ...read, review: undefined };
}

async function answerTo(asked: ReviewedRequest, grants: readonly string[] | undefined): Promise<string> {
  const decision = await validate(asked, {
    releases: {
      list: () => [],
      earlierStagesOf: () => [],
      onCluster: (namespace) => [{ ...objectOf('Release'), metadata: { namespace, name: 'merger' } }],
    },
    fleets: {
      warningsAbout: () => ['about merger'],
      planOf: () => ['plan with merger'],
      named: () => undefined,
      recordedMembers: () => undefined,
    },
    ...{ access: accessWith(grants), now: () => NOW, controllerUsers: [], ownNamespace: 'convoy-system' },
  });
  return JSON.stringify(decision);
}

const fleetWith = (members: object): ReviewedRequest =>
  request('Fleet', {
    dryRun: true,
    object: objectOf('Fleet', { spec: { members: { ...MEMBERS, ...members } } }),
  });
const REQUESTS = {
  'a Fleet': fleetWith({}),
  'a Fleet with a namespaceSelector': fleetWith({ namespaceSelector: {} }),
  'the deletion of a Cluster': request('Cluster', { operation: 'DELETE', object: null }),
};

test.each([
  ['a Fleet', ['alice list releases apps'], true],
  ['a Fleet', [], false],
  ['a Fleet', undefined, false],
  ['a Fleet with a namespaceSelector', ['alice list releases *'], true],
  ['a Fleet with a namespaceSelector', ['alice list releases apps'], false],
  ['the deletion of a Cluster', ['alice list releases apps'], true],
  ['the deletion of a Cluster', [], false],
] as const)('the answer to %s, with the rights %j, names Releases: %s', async (what, grants, isNamed) => {
  expect((await answerTo(REQUESTS[what], grants)).includes('merger')).toBe(isNamed);
});

test('an emergency edit that ends more than 7 days from now is rejected, unless it is already stored', async () => {
  const times = { since: '2028-01-01T00:00:00Z', until: '2028-01-01T01:00:00Z' };
  const entries = JSON.stringify([{ kind: 'ConfigMap', name: 'a', reason: 'INC-7', ...times }]);
  const object = objectOf('Release', {
    metadata: { name: 'a', annotations: { 'convoy.kumodo.io/allowed-drift': entries } },
  });
  expect(await answerTo(request('Release', { object }), [])).toContain('is more than 7 days from now');
  expect(await answerTo(request('Release', { object, oldObject: object }), [])).toContain('"allowed":true');
});

/** What the webhook does if alice changes the version of a member in apps, whose Fleet is in shop. */
async function changeVersion(grants: readonly string[] | undefined, spec = {}, status = {}) {
  const fleet = {
    metadata: { name: 'kura', namespace: 'shop' },
    spec: { members: MEMBERS, ...spec },
    status: { version: '1', ...status },
  } as unknown as Fleet;
  const slots = {
    [placeKey(versionPlaceOf(MEMBERS))]: {
      version: '2',
      before: '1',
      path: '/spec/version',
      below: [],
      prefix: '',
    },
  };
  const asked = request('Release', { object: objectOf('Release'), oldObject: objectOf('Release') });
  return await versionPatch(
    { ...asked, slots },
    { owningFleetOf: () => fleet, versionOf: () => '1' },
    accessWith(grants),
  );
}

const MAY_PATCH = `${DEPLOYER} patch releases apps`;
const mayPatch = (name: string): string[] => [MAY_PATCH.replace('deployer', name)];

test.each([
  ['may patch it', [MAY_PATCH], {}, 1],
  ['may only read it', [`${DEPLOYER} list releases apps`], {}, 0],
  ['has rights that are not known', undefined, {}, 0],
  ['is another one', [MAY_PATCH], { spec: { serviceAccountName: 'reader' } }, 0],
  ['is the default of the controller', mayPatch('ops'), { status: { serviceAccountName: 'ops' } }, 1],
  ['was deleted', mayPatch('deleted'), { spec: { serviceAccountName: 'deleted' } }, 0],
  ['is replaced by the controller itself', [], { status: { serviceAccountName: '' } }, 1],
])(
  'whether the webhook writes a member if the ServiceAccount of its Fleet %s',
  async (_, grants, { spec, status }: { spec?: object; status?: object }, writes) => {
    expect((await changeVersion(grants, spec, status)).patch).toHaveLength(writes);
  },
);

test('the warning names the Fleet only to a user who may get it', async () => {
  expect((await changeVersion([MAY_PATCH])).warnings.join()).toMatch(
    /^the version stays 1: a Fleet sets it[^:]*$/,
  );
  expect((await changeVersion([MAY_PATCH, 'alice get fleets shop'])).warnings.join()).toContain('Fleet kura');
});
