// Decides what output calls a version of a Fleet (docs/reference/sets.md, "Revisions").
//
// Example: a set rolls commit 4e8d206 out in two plans, as `4e8d206-1a2b3c4d5e6f` and `4e8d206_2-9f8e7d6c5b4a`. Both are called 4e8d206.
// Only a command that has to tell them apart gets the exact name.
import type { Fleet } from '../../../api/fleet/fleet.ts';
import { originIn } from '../../revisions/revision.ts';

export function versionName(fleet: Pick<Fleet, 'spec'>, version: string): string {
  return fleet.spec.members.releaseSet === undefined ? version : originIn(version);
}

/** Such as `1.27 → 1.28`, or `1.28` if the version has the same name as before. */
export function versionChange(fleet: Pick<Fleet, 'spec'>, from: string | undefined, to = ''): string {
  const [before, after] = [versionName(fleet, from ?? to), versionName(fleet, to)];
  return before === after ? after : `${before} → ${after}`;
}
