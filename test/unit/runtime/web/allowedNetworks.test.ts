import { promisify } from 'node:util';
import { describe, expect, it, test } from 'vitest';
import { AllowedNetworks, RefusedAddressError } from '../../../../runtime/web/allowedNetworks.ts';
import { UndiciTransport } from '../../../../kube/transport/undiciTransport.ts';

const urlOf = (address: string): string => `https://${address.includes(':') ? `[${address}]` : address}:6443`;
const allows = (networks: AllowedNetworks, address: string): boolean => {
  try {
    networks.checkUrl(urlOf(address));
    return true;
  } catch (error) {
    expect(error).toBeInstanceOf(RefusedAddressError);
    return false;
  }
};

const LOCAL = [
  '127.0.0.1',
  '127.8.9.10',
  '0x7f.1',
  '2130706433',
  '0.0.0.0',
  '169.254.169.254',
  '::1',
  '::',
  'fe80::1',
  '::ffff:127.0.0.1',
  '::ffff:a9fe:a9fe',
];
const OTHERS = [
  '10.0.0.1',
  '192.168.1.1',
  '203.0.113.7',
  '2001:db8::1',
  'fd00::1',
  '::ffff:10.0.0.1',
  'a.example',
];

describe('AllowedNetworks', () => {
  test.each(LOCAL)('allow the loopback or link-local address %s only if `local` is set', (address) => {
    expect(allows(new AllowedNetworks(), address)).toBe(false);
    expect(allows(new AllowedNetworks({ only: ['0.0.0.0/0', '::/0'] }), address)).toBe(false);
    expect(allows(new AllowedNetworks({ local: true }), address)).toBe(true);
    expect(allows(new AllowedNetworks({ only: ['10.0.0.0/8'], local: true }), address)).toBe(true);
  });

  test.each(OTHERS)('allow %s by default', (address) => {
    expect(allows(new AllowedNetworks(), address)).toBe(true);
  });

  test.each([
    ['10.1.2.3', true],
    ['::ffff:10.1.2.3', true],
    ['::ffff:a01:203', true],
    ['11.0.0.1', false],
    ['::ffff:11.0.0.1', false],
    ['2001:db8::1', true],
    ['2001:db9::1', false],
  ])('can be restricted: %s is allowed: %s', (address, expected) => {
    expect(allows(new AllowedNetworks({ only: ['10.0.0.0/8', '2001:db8::/32'] }), address)).toBe(expected);
  });

  it('do not take IPv4 addresses for IPv6 addresses', () => {
    expect(allows(new AllowedNetworks({ only: ['::/0'] }), '::ffff:10.0.0.1')).toBe(false);
  });

  test.each(['', '10.0.0.0', '10.0.0.0/33', '10.0.0/8', 'fd00::/129', 'fe80::%eth0/10', 'a.example/8'])(
    'reject the network "%s"',
    (network) => expect(() => new AllowedNetworks({ only: [network] })).toThrow(RangeError),
  );
});

describe('a transport with allowed networks', () => {
  const transportTo = (server: string, networks: AllowedNetworks): UndiciTransport =>
    new UndiciTransport({ server }, { userAgent: 'test', networks });

  it('rejects an address outside them', () => {
    expect(() => transportTo('https://10.0.0.1', new AllowedNetworks({ only: ['192.168.0.0/16'] }))).toThrow(
      /^10\.0\.0\.1 is not in an allowed network$/,
    );
    expect(() => transportTo('https://[::1]:6443', new AllowedNetworks())).toThrow(
      '::1 is a loopback or link-local address',
    );
  });

  it('rejects a name that resolves to an address outside them', async () => {
    const networks = new AllowedNetworks();
    const find = promisify(networks.lookup);
    await expect(find('localhost', {})).rejects.toThrow(
      /^(127\.0\.0\.1|::1), the address of localhost, is a loopback/,
    );
    const transport = transportTo('https://localhost:1', networks);
    try {
      await expect(transport.request({ method: 'GET', path: '/version' })).rejects.toMatchObject({
        cause: expect.any(RefusedAddressError) as unknown,
      });
    } finally {
      await transport.close();
    }
  });
});
