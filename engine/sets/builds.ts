// Decides whether a commit to staging alone, a build, leaves a change of production in peace (docs/reference/sets.md, "Rollouts").
//
// Example: CI gives web-staging a new image each minute, while v2 is on its way through production. Each build gets a change of its own, and
// v2 goes on. But if the build replaces a staging that is not ready, it may be the fix for v2, so both lanes start over as one change.
import type { Release } from '../../api/release.ts';
import { isProven } from '../fleet/evidence/canary.ts';
import { digestOf } from '../revisions/revision.ts';
import { isSameContent, nameOf } from './content.ts';
import { type Group, isChanged, isChangedOrAdded, type Tracking } from './edits.ts';
import { isOwnAccount } from './firstWave.ts';
import type { SetFacts } from './input.ts';
import { lanesOf, pendingIn } from './lanes.ts';
import { isPastStaging } from './staging.ts';
import { type Change, isInPlan, isRetried } from './state.ts';

/**
 * The parts of the group that each get one open change: the whole group, or production and staging. `BuildWaits`: staging is still proving
 * the earlier change, so all stays as it is, and a later expansion finds the same build.
 */
export function splitForBuild(
  tracking: Tracking,
  group: Group,
  replacedWhileUnready: readonly string[],
): Group[] | 'BuildWaits' {
  const { facts, state, edits } = tracking;
  const together = [group];
  const edited = group.generated.filter((release) => isChangedOrAdded(edits, release));
  const editsOnlyStaging = edited.every(
    (release) => isOwnAccount(facts, release) && isChanged(edits, release),
  );
  const [change, second] = group.earlier.filter((one) => pendingIn(facts, state, one).production.length > 0);
  if (!editsOnlyStaging || change === undefined || second !== undefined || isRetried(change)) return together;

  const { staging, production } = lanesOf(facts, group.generated);
  const apart = [
    { generated: production, earlier: [change] },
    { generated: staging, earlier: group.earlier.filter((one) => one !== change) },
  ];

  const isForBothLanes = pendingIn(facts, state, change).staging.length > 0;
  if (isForBothLanes) {
    if (edited.length === 0 || !runChange(facts, edited, change)) return together;
    return hasStagingProven(facts, change) ? apart : 'BuildWaits';
  }
  const mayBeFix = replacedWhileUnready.length > 0 || group.earlier.some(isRetried);
  return mayBeFix && !isPastStaging(facts, state, change) ? together : apart;
}

/** Whether the Releases have got the content of a change from its rollout. */
function runChange(
  { live, revisions }: SetFacts,
  releases: readonly Release[],
  { phase, wanted }: Change,
): boolean {
  if (phase.is !== 'RollingOut') return false;
  const digests = new Map(wanted);
  const planContent = revisions.get(phase.plan)?.releases;
  return releases
    .map(nameOf)
    .every(
      (name) =>
        digestOf(live.get(name)) === digests.get(name) &&
        isSameContent(live.get(name), planContent?.get(name)),
    );
}

function hasStagingProven({ rollout }: SetFacts, change: Change): boolean {
  return (
    rollout !== undefined &&
    isInPlan(change, rollout.spec.version) &&
    isProven(rollout) &&
    change.hasPassedCanary === true
  );
}
