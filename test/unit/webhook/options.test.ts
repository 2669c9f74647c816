import { expect, it } from 'vitest';
import { UsageError } from '../../../runtime/program/flags.ts';
import { parseOptions } from '../../../webhook/options.ts';

it('the webhook has a default for each flag', () => {
  expect(parseOptions([])).toEqual({
    kubeconfig: undefined,
    context: undefined,
    listen: { host: '', port: 8443 },
    namespace: undefined,
    secretName: 'convoy-webhook-tls',
    service: 'convoy-webhook',
    hostnames: [],
    givenCertificates: false,
    areRendersOutside: false,
    configurationName: 'convoy',
    controllerUsers: ['system:serviceaccount:convoy-system:convoy-controller'],
    certificateLifetimeMs: 90 * 86_400_000,
    logLevel: 'info',
  });
});

it('the webhook uses the values of its flags', () => {
  const args = [
    '--listen',
    '[::1]:0',
    '--hostname',
    'a',
    '--hostname',
    'b',
    '--no-register',
    '--controller-user',
    'team-a',
    '--controller-user',
    'team-b',
    '--certificate-lifetime',
    '24h',
  ];
  expect(parseOptions(args)).toMatchObject({
    listen: { host: '::1', port: 0 },
    hostnames: ['a', 'b'],
    configurationName: undefined,
    controllerUsers: ['system:serviceaccount:convoy-system:convoy-controller', 'team-a', 'team-b'],
    certificateLifetimeMs: 86_400_000,
  });
  expect(parseOptions(['--help'])).toBeUndefined();
});

it.each([
  [['--listen', 'nowhere'], '--listen nowhere: it takes HOST:PORT'],
  [['--listen', 'a:70000'], '--listen a:70000: it takes HOST:PORT'],
  [['--certificate-lifetime', '1s'], '--certificate-lifetime 1s: expected a duration of at least 5s'],
  [['--log-level', 'loud'], '--log-level loud: it takes one of'],
  [['--colour'], "Unknown option '--colour'"],
])('%j is rejected with a message that says what is expected', (args, message) => {
  expect(() => parseOptions(args)).toThrow(UsageError);
  expect(() => parseOptions(args)).toThrow(message);
});
