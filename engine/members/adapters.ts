import type { MemberAdapter, MembersSpec } from './adapter.ts';
import { areReleases } from '../../api/fleet/memberKind.ts';
import { RELEASE_MEMBERS } from './release.ts';
import { RESOURCE_MEMBERS } from './resource.ts';
import { SET_MEMBERS } from './set.ts';
import { WORKLOAD_MEMBERS } from './workload.ts';

/** How the members of a Fleet are read and written (docs/reference/fleet.md, "Members"). */
export function adapterOf(members: Omit<MembersSpec, 'selector'>): MemberAdapter {
  if (members.releaseSet !== undefined) return SET_MEMBERS;
  if (areReleases(members)) return RELEASE_MEMBERS;
  return members.container === undefined ? RESOURCE_MEMBERS : WORKLOAD_MEMBERS;
}
