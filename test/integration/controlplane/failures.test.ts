import { useCluster } from '../../controlplane/fixture.ts';
import { failureCases } from './failureCases.ts';

failureCases(useCluster());
