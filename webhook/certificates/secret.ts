import type { DataObject } from '../../engine/source/variables.ts';
import type { Reflector } from '../../kube/watch/reflector.ts';

/** Has the one Secret of the certificates, if that exists. */
export type SecretWatch = Pick<Reflector<DataObject>, 'hasSynced' | 'list' | 'run'>;
