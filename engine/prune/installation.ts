// Recognizes the objects of Convoy itself, which no Release deletes.
//
// Example: a Release installs Convoy from Git, and a bad commit removes that folder. The prune leaves the controller and its CRDs.
import { RULES_LABEL } from '../../api/annotations.ts';
import { GROUP } from '../../api/group.ts';
import { isNamespace, keyOf, type KubeObject } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { isDefinition } from '../plan/deletion.ts';

/** Roles, bindings and webhook configurations of released versions have no label. */
const NAMES = /^convoy(?:-(?:controller|webhook|lease-reader|push|install)\b.*)?$/;

/** Whether an object on the cluster of a Release is a part of the Convoy that runs it. Its Lease says where that is installed. */
export function isOfInstallation(live: KubeObject, { status }: Release): boolean {
  const key = keyOf(live);
  const namespaces = ['convoy-system', status?.lease?.split('/')[0]];
  if (isNamespace(key)) return namespaces.includes(key.name);
  if (isDefinition(key)) return key.name.endsWith(`.${GROUP}`);
  if (key.kind === 'GlobalHealthRuleSet') return live.metadata.labels?.[RULES_LABEL] === 'default';
  if (key.namespace !== '' && !namespaces.includes(key.namespace)) return false;
  return live.metadata.labels?.['app.kubernetes.io/part-of'] === 'convoy' || NAMES.test(key.name);
}
