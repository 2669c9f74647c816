// Without this, fast-check draws a seed of its own, and CONVOY_TEST_SEED would not repeat a run.
import * as fc from 'fast-check';
import { SEED } from '../support/size.ts';

fc.configureGlobal({ seed: SEED });
