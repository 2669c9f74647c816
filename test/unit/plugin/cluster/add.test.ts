import { describe, expect, it } from 'vitest';
import type { Cluster } from '../../../../api/cluster.ts';
import { API_VERSION } from '../../../../api/group.ts';
import type { Invocation } from '../../../../plugin/cli/command.ts';
import { readFlags } from '../../../../plugin/cli/flags.ts';
import { processIo } from '../../../../plugin/cli/io.ts';
import { clusterAdd } from '../../../../plugin/cluster/add/add.ts';
import { untrustedConnection } from '../../../../kube/config/contextConnection.ts';
import { accountName } from '../../../../plugin/cluster/add/access.ts';
import { requireUsable } from '../../../../plugin/cluster/add/checks.ts';
import type { Registered } from '../../../../plugin/cluster/add/home.ts';
import { kubeconfigText, requireHttps } from '../../../../plugin/cluster/add/kubeconfig.ts';

const pem = (text: string, type = 'CERTIFICATE'): string =>
  `-----BEGIN ${type}-----\n${text}\n-----END ${type}-----\n`;

describe('the kubeconfig of cluster add', () => {
  const server = 'https://prod.example';
  const other = 'https://inner.example';
  const user = { token: 'mine', certPem: 'mine', keyPem: 'mine', proxyUrl: 'http://proxy.example' };

  it.each([
    ['trusts the system if the context does', {}, undefined, {}],
    [
      'trusts the cluster and the system at another address',
      {},
      other,
      { server: other, caPem: pem('own'), trustsSystem: true },
    ],
    ['keeps the server name', { serverName: 'api' }, undefined, { serverName: 'api' }],
    [
      'leaves out a key in the file of the authority',
      { caPem: pem('a') + pem('k', 'PRIVATE KEY') },
      undefined,
      { caPem: pem('a') },
    ],
    ['verifies although the context does not', { insecure: true }, undefined, { caPem: pem('own') }],
    [
      'also trusts the authority of the cluster at another address',
      { caPem: pem('a'), serverName: 'api' },
      other,
      { server: other, caPem: pem('a') + pem('own') },
    ],
  ])('%s', async (_, context, address, expected) => {
    const text = kubeconfigText(
      { server, ...user, ...context },
      { server: address, tlsServerName: undefined },
      { token: 'new', caPem: pem('own') },
    );
    expect(await untrustedConnection(text)).toEqual({ server, token: 'new', ...expected });
  });

  it.each(['prod:6443', 'http://prod', 'https://me:word@prod', ''])('is not made for %j', (address) => {
    expect(() => requireHttps(address, '--server')).toThrow(/^--server must be an https address[a-z, ]*$/);
  });
});

describe('the account of a Cluster', () => {
  it('differs between two controllers with the same names', () => {
    expect(accountName('apps', 'one', 'prod')).not.toBe(accountName('apps', 'two', 'prod'));
  });

  it('is a valid label value for the longest names', () => {
    expect(accountName('n'.repeat(30), 'one', 'a.'.repeat(126) + 'a')).toMatch(
      /^[a-z][-a-z0-9]{61}[a-z0-9]$/,
    );
  });
});

describe('cluster add', () => {
  const home = {
    at: { namespace: 'apps', name: 'prod' },
    accountAt: { namespace: 'apps', name: 'prod-login' },
    secretAt: { namespace: 'apps', name: 'prod-k' },
  };
  const cluster: Cluster = { apiVersion: API_VERSION, kind: 'Cluster', metadata: home.at };
  const secret = { apiVersion: 'v1', kind: 'Secret', metadata: home.secretAt };
  const going = { ...cluster, metadata: { ...home.at, deletionTimestamp: '2026-03-01T12:00:00Z' } };
  const check = (before: Partial<Registered>, isManaged: boolean, force: boolean) => (): void =>
    requireUsable(
      home,
      { cluster: undefined, secret: undefined, ...before },
      { target: 'a', isManaged, unasked: [], force },
    );

  it.each([
    ['a Cluster that was written by hand', { cluster }, true],
    ['a namespace without a controller', {}, false],
  ])('needs --force for %s', (_, before, isManaged) => {
    expect(check(before, isManaged, false)).toThrow('Cluster prod cannot be added in apps');
    expect(check(before, isManaged, true)).not.toThrow();
  });

  it('sends a token to neither cluster, since it could be that of the other', async () => {
    const flags = readFlags({ 'target-context': 'prod', token: 'hunter2' });
    const io = { ...processIo(), env: { HOME: '/nowhere' } };
    await expect(clusterAdd({ flags, io } as unknown as Invocation)).rejects.toThrow(
      '--token could be for either',
    );
  });

  it.each([
    ['the Secret of somebody else', { secret }],
    ['a Cluster that is being deleted', { cluster: going }],
  ])('never changes %s', (_, before) => {
    expect(check(before, true, true)).toThrow('Cluster prod cannot be added in apps');
  });
});
