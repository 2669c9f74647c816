import type { KubeObject } from '../../api/object.ts';
import type { Reflector } from '../../kube/watch/reflector.ts';

export interface Secret extends KubeObject {
  data?: Record<string, string>;
}

/** Has the one Secret of the certificates, if that exists. */
export type SecretWatch = Pick<Reflector<Secret>, 'hasSynced' | 'list' | 'run'>;
