import { test } from 'vitest';
import { useCluster } from '../controlplane/fixture.ts';
import { playWeek, useOffice } from './teamWeek.ts';

const office = await useOffice(useCluster());

test(
  'A week loses no data, and production runs only what has passed and was approved',
  { timeout: 900_000 },
  () => playWeek(office),
);
