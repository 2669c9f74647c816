import { describe, expect, it } from 'vitest';
import { parseOptions } from '../../../controller/options.ts';
import { UsageError } from '../../../runtime/program/flags.ts';

const accountOf = (...args: string[]) => parseOptions(args)?.defaultServiceAccount;

describe('a Release without spec.serviceAccountName', () => {
  it('acts as the ServiceAccount deployer unless a flag names another one', () => {
    expect(accountOf()).toBe('deployer');
    expect(accountOf('--default-service-account=deployer')).toBe('deployer');
  });

  it('acts as the controller only with --act-as-controller', () => {
    expect(accountOf('--act-as-controller')).toBeUndefined();
  });

  it.each([
    [['--default-service-account=Not_A_Name'], '--default-service-account Not_A_Name: it takes'],
    [['--default-service-account=default', '--act-as-controller'], 'use only one of them'],
  ])('cannot be configured by %j', (args, message) => {
    expect(() => accountOf(...args)).toThrow(UsageError);
    expect(() => accountOf(...args)).toThrow(message);
  });
});
