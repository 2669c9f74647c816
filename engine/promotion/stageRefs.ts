import type { Release } from '../../api/release.ts';
import { policyOf } from '../objects/policy.ts';

/** An entry of `syncPolicy.promoteFrom`, with its default. */
export interface StageRef {
  namespace: string;
  name: string;
  /** `namespace/name` */
  key: string;
}

export function earlierStagesOf({ metadata, spec }: Pick<Release, 'metadata' | 'spec'>): StageRef[] {
  return policyOf({ spec }).promoteFrom.map(({ namespace = metadata.namespace ?? '', name }) => ({
    namespace,
    name,
    key: `${namespace}/${name}`,
  }));
}
