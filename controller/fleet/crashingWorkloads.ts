// Finds the workloads among the members of a Fleet whose new pods crash (docs/reference/fleet.md, "What pauses a rollout"). A Release
// says that itself, but a Deployment only says Progressing until its progress deadline.
//
// Example: a Fleet has updated a Deployment, and it is not healthy five seconds later. The controller lists its pods, as the ServiceAccount of
// the Fleet. If they crash, the member counts as Degraded from the next tick on.
import pMap from 'p-map';
import { keyOf, type KubeObject, storeKey } from '../../api/object.ts';
import { hasCrashingPods } from '../../apply/live/pods.ts';
import type { Member } from '../../engine/fleet/members/member.ts';
import type { KubeClient } from '../../kube/client.ts';
import { hasPods } from '../../kube/find.ts';
import type { MemberSource } from './source.ts';

/** No watch reports on pods, so they are polled (ms). The first read waits as long, until the workload names its newest pods. */
const POLL_MS = 5_000;
/** The members whose pods one tick reads. The ones that were read longest ago come first. */
const MAX_READS = 10;

interface Finding {
  /** A finding is about one version of the workload. */
  generation: number | undefined;
  readAtMs: number;
  isCrashing: boolean;
}

export class CrashingWorkloads {
  #findings = new Map<string, Finding>();

  has(object: KubeObject): boolean {
    const finding = this.#findings.get(storeKey(object.metadata));
    return finding?.isCrashing === true && finding.generation === object.metadata.generation;
  }

  /** Reads the pods of the members that the running rollout has updated, and that are not healthy. All others are forgotten. */
  async poll(client: KubeClient, source: MemberSource, { members, rollout, nowMs }: Poll): Promise<void> {
    const watched = members
      .filter(
        ({ isHealthy, attempt, version }) =>
          isHealthy === false && attempt !== undefined && version === rollout?.version,
      )
      .flatMap(({ key }) => source.get(key) ?? [])
      .filter((object) => hasPods(keyOf(object)))
      .map((object) => ({ object, finding: this.#findingFor(object, nowMs) }));
    this.#findings = new Map(watched.map(({ object, finding }) => [storeKey(object.metadata), finding]));

    const due = watched
      .filter(({ finding }) => nowMs - finding.readAtMs >= POLL_MS)
      .sort((a, b) => a.finding.readAtMs - b.finding.readAtMs)
      .slice(0, MAX_READS);
    await pMap(due, async ({ object, finding }) => {
      finding.readAtMs = nowMs;
      finding.isCrashing = await hasCrashingPods(client, keyOf(object), nowMs);
    });
  }

  #findingFor({ metadata }: KubeObject, nowMs: number): Finding {
    const { generation } = metadata;
    const known = this.#findings.get(storeKey(metadata));
    return known !== undefined && known.generation === generation
      ? known
      : { generation, readAtMs: nowMs, isCrashing: false };
  }
}

interface Poll {
  members: readonly Member[];
  /** Undefined unless a rollout is running. */
  rollout: { version: string } | undefined;
  nowMs: number;
}
