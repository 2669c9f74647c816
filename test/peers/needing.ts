import type { TestOptions } from 'vitest';
import { skippedUnless } from '../support/size.ts';
import { lackOf, type Peer } from './folder.ts';

/** Skips a test whose programs are missing. The summary of the run names them. */
export function needing(peer: Peer): TestOptions {
  const lack = lackOf(peer);
  return skippedUnless(lack === undefined, lack ?? '');
}
