// The files of a worker share one process, so a variable that one has stubbed, such as a proxy, would reach the next.
import { afterAll, vi } from 'vitest';

afterAll(() => void vi.unstubAllEnvs());
