import { expect, test } from 'vitest';
import { parseOptions } from '../../../controller/options.ts';

const check = (url: string, ...args: string[]): void => parseOptions(args)?.clusterNetworks.checkUrl(url);

test('Clusters may be everywhere but on this machine by default', () => {
  expect(() => check('https://10.0.0.1')).not.toThrow();
  expect(() => check('https://127.0.0.1')).toThrow('loopback');
});

test('--remote-networks and --allow-loopback-clusters say where Clusters may be', () => {
  const networks = '--remote-networks=10.0.0.0/8,fd00::/8';
  expect(() => check('https://10.0.0.1', networks)).not.toThrow();
  expect(() => check('https://[fd00::1]', networks)).not.toThrow();
  expect(() => check('https://11.0.0.1', networks)).toThrow('not in an allowed network');
  expect(() => check('https://127.0.0.1', networks)).toThrow('loopback');
  expect(() => check('https://127.0.0.1', networks, '--allow-loopback-clusters')).not.toThrow();
});

test.each(['10.0.0.0', '10.0.0.0/8,', '10.0.0.0/33', ''])('--remote-networks "%s" is invalid', (networks) => {
  expect(() => parseOptions([`--remote-networks=${networks}`])).toThrow(
    /^--remote-networks .*: it takes networks separated by commas, for example 10\.0\.0\.0\/8,fd00::\/8$/,
  );
});

const REMOTE = '--remote-networks=10.0.0.0/8';
const RECEIVERS = '--receiver-networks=192.0.2.0/24';

test.each([
  [[], 'https://192.0.2.1', true],
  [[REMOTE], 'https://10.0.0.1', true],
  [[REMOTE], 'https://192.0.2.1', false],
  [[REMOTE, RECEIVERS], 'https://192.0.2.1', true],
  [[REMOTE, RECEIVERS], 'https://10.0.0.1', false],
  [['--receiver-networks=0.0.0.0/0,::/0'], 'https://127.0.0.1', false],
])('with %j, a receiver at %s is allowed: %s', (args, url, isAllowed) => {
  const checked = (): void => parseOptions(args)?.receiverNetworks.checkUrl(url);
  if (isAllowed) expect(checked).not.toThrow();
  else expect(checked).toThrow(/not in an allowed network|loopback/);
});

test('--receiver-networks does not say where Clusters may be, and its error names it', () => {
  expect(() => check('https://192.0.2.1', REMOTE, RECEIVERS)).toThrow('not in an allowed network');
  expect(() => parseOptions(['--receiver-networks=x'])).toThrow(/^--receiver-networks x: it takes networks/);
});
