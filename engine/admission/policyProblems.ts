import type { ReleasePolicy } from '../../api/releasePolicy.ts';
import { windowsProblems } from '../time/windows.ts';
import { problemsOf } from './selectors.ts';

/** What keeps a policy from being evaluated although its schema is valid. The webhook rejects it, and without the webhook it is closed. */
export function policyProblems({ spec }: ReleasePolicy): string[] {
  return [...problemsOf({ 'spec.selector': spec.selector }), ...windowsProblems(spec.windows)];
}
