// Which Releases a ReleasePolicy selects (docs/reference/policies.md, "Which Releases a policy selects").
//
// Example: a policy in `convoy-system` lists `prod-*`, and selects the Releases in `prod-eu`. The same policy in the namespace of a team
// selects only the Releases beside it.
import { listsNamespace } from '../../api/namespaceList.ts';
import type { Release } from '../../api/release.ts';
import type { ReleasePolicy } from '../../api/releasePolicy.ts';
import { problemsOf } from '../admission/selectors.ts';
import { selects } from '../mutations/target.ts';

/** @param controllerNamespace undefined for a command with `--local`, which knows no installation */
export function selectsRelease(
  policy: ReleasePolicy,
  { metadata }: Pick<Release, 'metadata'>,
  controllerNamespace: string | undefined,
): boolean {
  const { namespace: home = '' } = policy.metadata;
  const { selector = {}, namespaces = [home] } = policy.spec;
  if (!listsNamespace(home === controllerNamespace ? namespaces : [home], metadata.namespace ?? ''))
    return false;
  // An invalid selector may have meant any Release.
  return selects(selector, metadata.labels ?? {}) || problemsOf({ selector }).length > 0;
}
