import { describe } from '../../api/object.ts';
import type { HookStatus, Release } from '../../api/release.ts';
import { shellWord } from '../../api/text.ts';
import { hookKey } from './chartHook.ts';

export function textOf({ phase, name }: HookStatus): string {
  return `${phase} hook ${name}`;
}

export function objectOf(status: HookStatus): string {
  return describe(hookKey(status));
}

/** `preSync hook migrate failed (Job …): why` */
export function failureText(status: HookStatus): string {
  const details = status.message === undefined ? '' : `: ${status.message}`;
  const rest = status.runsOn === true ? '; it was not stopped, and the next sync waits for its end' : '';
  return `${textOf(status)} failed (${objectOf(status)})${details}${rest}`;
}

/** Why the deletion of a Release waits for a user. */
export function deleteFailureText(release: Release, status: HookStatus): string {
  const { name, namespace = '' } = release.metadata;
  const again = `to run it again: kubectl convoy release sync ${name} -n ${namespace}`;
  return [failureText(status), again, withoutDeleteHooks(release)].join('\n');
}

export function withoutDeleteHooks({ metadata: { name, namespace = '' } }: Release): string {
  const patch = JSON.stringify({ spec: { content: { deleteHooks: false } } });
  return `to go on without delete hooks: kubectl -n ${namespace} patch release ${name} --type merge -p ${shellWord(patch)}`;
}
