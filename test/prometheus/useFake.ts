import { afterAll, beforeAll, beforeEach } from 'vitest';
import { FakePrometheus } from './fake.ts';

/** Starts it for the tests of a file, each of which begins with the value 0. Call it before the controller is started. */
export function useFakePrometheus(): FakePrometheus {
  const prometheus = new FakePrometheus();
  beforeAll(() => prometheus.start());
  beforeEach(() => prometheus.reset());
  afterAll(() => prometheus.stop());
  return prometheus;
}
