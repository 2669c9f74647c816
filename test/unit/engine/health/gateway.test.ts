import { describe } from 'vitest';
import { ago, condition, decides, type Parts } from './support.ts';

const API = 'gateway.networking.k8s.io/v1';
const yes = (type: string, rest: Record<string, unknown> = {}) =>
  condition(type, 'True', { observedGeneration: 2, ...rest });
const no = (type: string, reason: string, seconds = 600) =>
  condition(type, 'False', { reason, observedGeneration: 2, lastTransitionTime: ago(seconds) });
const waiting = condition('Accepted', 'Unknown', { reason: 'Pending', message: 'Waiting for controller' });

describe('GatewayClass', () => {
  const of = (...conditions: unknown[]): Parts => ({ status: { conditions } });
  decides(API, 'GatewayClass', [
    ['accepted', of(yes('Accepted')), 'Healthy', 'accepted'],
    ['no status yet', {}, 'Progressing', 'Accepted is not set yet'],
    ['no controller yet', of(waiting), 'Progressing', 'Waiting for controller'],
    ['rejected', of(no('Accepted', 'InvalidParameters')), 'Degraded', 'InvalidParameters'],
  ]);
});

describe('Gateway', () => {
  const well = [yes('Accepted'), yes('Programmed')];
  const of = (conditions: unknown[], ...listeners: unknown[]): Parts => ({
    status: { conditions, listeners },
  });
  const listener = (...conditions: unknown[]) => ({ name: 'https', conditions });
  decides(API, 'Gateway', [
    ['programmed', of(well, listener(yes('ResolvedRefs'), yes('Programmed'))), 'Healthy', 'programmed'],
    ['no status yet', {}, 'Progressing', 'Accepted is not set yet'],
    ['no controller yet', of([waiting]), 'Progressing', 'Waiting for controller'],
    [
      'a condition of an earlier generation',
      of([yes('Accepted'), yes('Programmed', { observedGeneration: 1 })]),
      'Progressing',
      'Programmed describes an earlier generation',
    ],
    ['not programmed yet', of([yes('Accepted'), no('Programmed', 'Pending')]), 'Progressing', 'Pending'],
    ['rejected recently', of([yes('Accepted'), no('Programmed', 'Invalid', 5)]), 'Progressing', 'Invalid'],
    ['rejected', of([yes('Accepted'), no('Programmed', 'Invalid')]), 'Degraded', 'Invalid'],
    [
      'a listener with a missing certificate',
      of(well, listener(no('ResolvedRefs', 'InvalidCertificateRef'))),
      'Degraded',
      'listener https: InvalidCertificateRef',
    ],
    [
      'conflicting listeners',
      of(well, listener(yes('Conflicted', { reason: 'HostnameConflict', lastTransitionTime: ago(60) }))),
      'Degraded',
      'listener https: HostnameConflict',
    ],
  ]);
});

describe.each(['HTTPRoute', 'GRPCRoute', 'TLSRoute', 'TCPRoute', 'UDPRoute'])('%s', (kind) => {
  const parent = (name: string, ...conditions: unknown[]) => ({
    parentRef: { group: 'gateway.networking.k8s.io', kind: 'Gateway', namespace: 'shop', name },
    controllerName: 'example.com/gateway',
    conditions,
  });
  const of = (refs: string[], ...parents: unknown[]): Parts => ({
    spec: { parentRefs: refs.map((name) => ({ name })) },
    status: { parents },
  });
  const well = [yes('Accepted'), yes('ResolvedRefs')];
  decides(API, kind, [
    [
      'accepted by all parents',
      of(['a', 'b'], parent('a', ...well), parent('b', ...well)),
      'Healthy',
      'accepted',
    ],
    ['no status yet', { spec: { parentRefs: [{ name: 'a' }] } }, 'Progressing', 'waiting for 1 parent'],
    [
      'one parent has not responded',
      of(['a', 'b'], parent('a', ...well)),
      'Progressing',
      'waiting for 1 parent to set a status',
    ],
    [
      'only an unrelated parent has responded',
      of(['a'], parent('b', ...well)),
      'Progressing',
      'waiting for 1 parent',
    ],
    ['without parents', of([]), 'Healthy', 'no parents'],
    [
      'a parent with a condition of an earlier generation',
      of(['a'], parent('a', yes('Accepted', { observedGeneration: 1 }))),
      'Progressing',
      'earlier generation',
    ],
    [
      'rejected by one of two parents',
      of(['a', 'b'], parent('a', ...well), parent('b', no('Accepted', 'NotAllowedByListeners'))),
      'Degraded',
      'parent b: NotAllowedByListeners',
    ],
    [
      'a backend was not found recently',
      of(['a'], parent('a', yes('Accepted'), no('ResolvedRefs', 'BackendNotFound', 5))),
      'Progressing',
      'BackendNotFound',
    ],
    [
      'a backend does not exist',
      of(['a'], parent('a', yes('Accepted'), no('ResolvedRefs', 'BackendNotFound'))),
      'Degraded',
      'BackendNotFound',
    ],
    [
      'partially invalid',
      of(['a'], parent('a', ...well, yes('PartiallyInvalid', { reason: 'UnsupportedValue' }))),
      'Degraded',
      'UnsupportedValue',
    ],
  ]);
});

describe('BackendTLSPolicy', () => {
  const of = (...conditions: unknown[]): Parts => ({
    status: { ancestors: [{ ancestorRef: { name: 'a' }, conditions }] },
  });
  decides(API, 'BackendTLSPolicy', [
    ['accepted', of(yes('Accepted')), 'Healthy', 'accepted'],
    ['not processed by any controller', {}, 'Progressing', 'no controller has processed it yet'],
    ['rejected', of(no('Accepted', 'Conflicted')), 'Degraded', 'parent a: Conflicted'],
  ]);
});

describe('ReferenceGrant', () => {
  decides(API, 'ReferenceGrant', [['existing', {}, 'Healthy', 'exists']]);
});

describe('A route whose controller does not repeat the reference exactly', () => {
  const of = (refs: object[], ...parents: object[]): Parts => ({
    spec: { parentRefs: refs.map((ref) => ({ name: 'a', ...ref })) },
    status: { parents },
  });
  const answer = (ref: object, said = yes('Accepted')) => ({
    parentRef: { name: 'a', ...ref },
    conditions: [said],
  });
  const service = (group: string) => ({ group, kind: 'Service' });
  const [http, https] = [{ port: 80 }, { port: 443 }];
  const earlier = yes('Accepted', { observedGeneration: 1 });
  decides(API, 'HTTPRoute', [
    ['the group core for ""', of([service('')], answer(service('core'))), 'Healthy', 'accepted'],
    ['the group "" for core', of([service('core')], answer(service(''))), 'Healthy', 'accepted'],
    ['another group', of([service('')], answer(service('example.com'))), 'Progressing', '1 parent'],
    ['no port', of([https], answer({})), 'Healthy', 'accepted'],
    ['no port for two ports', of([http, https], answer({})), 'Healthy', 'accepted'],
    [
      'no port, and rejected',
      of([https], answer({}, no('Accepted', 'NoMatchingParent'))),
      'Degraded',
      'NoMatchingParent',
    ],
    ['no port, and outdated', of([https], answer({}, earlier)), 'Progressing', 'earlier generation'],
    [
      'no port, beside an outdated answer',
      of([https], answer(https, earlier), answer({})),
      'Healthy',
      'accepted',
    ],
    [
      'an outdated answer without a port',
      of([https], answer({}, earlier), answer(https)),
      'Healthy',
      'accepted',
    ],
    ['another port', of([https], answer(http)), 'Progressing', '1 parent'],
    ['one of two ports', of([http, https], answer(http)), 'Progressing', '1 parent'],
    ['a port that the reference lacks', of([{}], answer(http)), 'Progressing', '1 parent'],
  ]);
});
