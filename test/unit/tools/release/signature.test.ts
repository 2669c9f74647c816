import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { verifySignature } from '../../../../tools/release/signature.ts';

/** Libraries for macOS that npm installs on each platform. Apple's linker signs those for arm64 ad hoc. */
const library = (arch: string): Buffer =>
  readFileSync(join('node_modules/bare-url/prebuilds', `darwin-${arch}`, 'bare-url.bare'));

describe('The signature of a program for macOS', () => {
  it('is valid if the program is unchanged', () => {
    expect(() => verifySignature(library('arm64'))).not.toThrow();
  });

  it('is invalid if a byte of the program has changed', () => {
    const changed = library('arm64');
    changed.writeUInt8(changed.readUInt8(40_000) ^ 1, 40_000);
    expect(() => verifySignature(changed)).toThrow(/does not match the program at byte \d+/);
  });

  it('is invalid if the file is longer than the signed program', () => {
    const longer = Buffer.concat([library('arm64'), Buffer.from('x')]);
    expect(() => verifySignature(longer)).toThrow('not at the end');
  });

  it('is missing if nobody has signed', () => {
    expect(() => verifySignature(library('x64'))).toThrow('no signature');
  });
});
