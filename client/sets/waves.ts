import type { Release } from '../../api/release.ts';
import { planWaves } from '../../engine/fleet/members/waves.ts';
import { readPlacement } from '../../engine/fleet/members/member.ts';
import type { ReleaseSet } from '../../api/set.ts';

/** The waves in which a set would update these Releases; none without a Fleet. */
export function wavesOfSet(
  { spec: { fleet } }: ReleaseSet,
  changed: readonly Release[],
  nameOf: (release: Release) => string,
): { number: number; name: string; releases: string[] }[] {
  if (fleet === undefined) return [];
  const spec = { ...fleet, members: { apiVersion: '', kind: '', selector: {} } };
  const placed = changed.map((release) => ({ ...readPlacement(release, spec), name: nameOf(release) }));
  return planWaves(spec, placed, () => false)
    .filter(({ accounts }) => accounts.length > 0)
    .map(({ number, name, accounts }) => ({
      number,
      name,
      releases: accounts.flatMap(({ members }) => members.map((one) => one.name)),
    }));
}
