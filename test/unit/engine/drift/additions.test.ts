import { expect, test } from 'vitest';
import { withoutAdditions } from '../../../../engine/drift/additions.ts';

const SINCE = '2027-01-01T10:00:00Z';
const inPod = (fields: object) => ({ 'f:spec': { 'f:template': { 'f:spec': fields } } });
const item = (name: string, fields = {}) => ({
  [`k:{"name":"${name}"}`]: { '.': {}, 'f:name': {}, ...fields },
});
const MAIN = { name: 'main' };
const DEBUG = { name: 'debug', image: 'busybox' };
const SELECTOR = { pool: 'big', zone: 'a' };

/** The pod spec after a correction. A manager has added a container, and a node selector. */
function corrected(entry: object, planned: object = {}) {
  const added = inPod({ 'f:containers': item('debug', { 'f:image': {} }), 'f:nodeSelector': {} });
  const managedFields = [
    { manager: 'convoy', operation: 'Apply', fieldsV1: inPod({ 'f:containers': item('main') }) },
    { manager: 'kubectl-edit', operation: 'Update', time: SINCE, fieldsV1: added, ...entry },
  ].map((one) => ({ apiVersion: 'apps/v1', ...one }));
  const live = {
    ...{ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'web', managedFields } },
    spec: { template: { spec: { containers: [MAIN, DEBUG], nodeSelector: SELECTOR } } },
  };
  const object = { ...live, spec: { template: { spec: { containers: [MAIN] } } } };
  const { spec } = withoutAdditions(
    live,
    { object, updatePolicy: 'Apply', ...planned },
    SINCE,
  ) as typeof live;
  return spec.template.spec;
}

const NONE = { containers: [MAIN] };
const BOTH = { containers: [MAIN, DEBUG], nodeSelector: SELECTOR };
const POD = '/spec/template/spec';

test.each([
  ['by kubectl edit', {}, {}, NONE],
  ['by kubectl apply --server-side', { manager: 'kubectl', operation: 'Apply' }, {}, NONE],
  ['by an operator', { manager: 'injector' }, {}, BOTH],
  ['before the upgrade', { time: '2027-01-01T09:59:59Z' }, {}, BOTH],
  ['before a takeover', { manager: 'kubectl-edit-kept' }, {}, BOTH],
  ['with update-policy: Once', {}, { updatePolicy: 'Once' }, BOTH],
  [
    'with one key in ignoreFields',
    {},
    { yielded: [`${POD}/nodeSelector/pool`] },
    { ...NONE, nodeSelector: SELECTOR },
  ],
  [
    'with one field of the container allowed',
    {},
    { allowed: [`${POD}/containers/1/image`] },
    { containers: [MAIN, DEBUG] },
  ],
])('What stays of fields that were added %s', (_, entry, planned, expected) => {
  expect(corrected(entry, planned)).toEqual(expected);
});
