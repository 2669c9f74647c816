import { useCluster } from '../../controlplane/fixture.ts';
import { workloadCases } from './workloadCases.ts';

workloadCases(useCluster());
