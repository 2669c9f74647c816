// What the earlier stages of a Release say about a revision (docs/reference/promotion.md, "What has passed").
//
// Example: production promotes from staging, whose list has commit 3 as Pending and commit 2 as Passed. So commit 2 may start in
// production, and commit 3 is held: "it has not passed staging/shop".
import { hash } from 'node:crypto';
import type { Release, ReleaseSpec, RevisionEntry } from '../../api/release.ts';
import { canonicalJson } from '../objects/canonical.ts';
import { type SeenRevision, takenRevision } from './seen.ts';
import { digestIn, partsOf, withValuesRevision } from '../source/revisions.ts';

/** An earlier stage as it was read. `unreadable` does not tell whether the Release exists. */
export interface PromotionStage {
  key: string;
  release: Release | 'missing' | 'unreadable';
}

/** Why an earlier stage keeps a render from starting. */
export interface Hold {
  /** The key of that stage. */
  stage: string;
  cause: 'Missing' | 'Unreadable' | 'OtherSource' | 'NotPassed' | 'Unhealthy' | 'Withdrawn' | 'UntestedSpec';
}

export function holdText({ stage, cause }: Hold): string {
  switch (cause) {
    case 'Missing':
      return `${stage} does not exist`;
    case 'Unreadable':
      return `the ServiceAccount may not get the Release ${stage}`;
    case 'OtherSource':
      return `it has not passed ${stage}, which follows another source`;
    case 'NotPassed':
      return `it has not passed ${stage}`;
    case 'Unhealthy':
      return `it is no longer healthy in ${stage}`;
    case 'Withdrawn':
      return `it was withdrawn in ${stage}`;
    case 'UntestedSpec':
      return `the spec of ${stage} has changed too, and has not passed there`;
  }
}

/** @returns undefined if the revision has passed all of these stages */
export function holdOf(wanted: SeenRevision, stages: readonly PromotionStage[]): Hold | undefined {
  const holds = stages.flatMap((stage): Hold[] => {
    const cause = causeIn(stage, wanted);
    return cause === undefined ? [] : [{ stage: stage.key, cause }];
  });
  // A missing right needs a person, so another stage that only takes time must not hide it.
  return holds.find(({ cause }) => cause === 'Unreadable') ?? holds[0];
}

function causeIn({ release }: PromotionStage, wanted: SeenRevision): Hold['cause'] | undefined {
  if (release === 'missing') return 'Missing';
  if (release === 'unreadable') return 'Unreadable';
  const state = entryThatTested(wanted, release)?.state;
  switch (state) {
    case 'Passed':
      return undefined;
    case 'Unhealthy':
    case 'Withdrawn':
      return state;
    case 'Pending':
    case 'Checking':
      return 'NotPassed';
    case undefined:
      return takenRevision(release.status) === undefined || followsSourceOf(wanted, release)
        ? 'NotPassed'
        : 'OtherSource';
  }
}

export function isWithdrawnIn(stages: readonly PromotionStage[], revision: SeenRevision): boolean {
  return stages.some((stage) => causeIn(stage, revision) === 'Withdrawn');
}

/**
 * The entry of a stage that has tested a revision. It has the same commit or digest, under whatever name. If the stage reads the same
 * source for values, their commit must be the same too.
 */
export function entryThatTested(wanted: SeenRevision, stage: Release): RevisionEntry | undefined {
  const [own, values] = partsOf(wanted.revision).map(digestIn);
  return stage.status?.revisions?.find((entry) => {
    const [testedOwn, testedValues] = partsOf(entry.revision).map(digestIn);
    const sharesValues = values !== undefined && entry.sources[1] === wanted.sources[1];
    return testedOwn === own && (!sharesValues || testedValues === values);
  });
}

/** Whether all stages are known to follow the same branch, tag or range as this revision. */
export function allFollowSourceOf(head: SeenRevision, stages: readonly PromotionStage[]): boolean {
  return stages.every(({ release }) => typeof release === 'object' && followsSourceOf(head, release));
}

function followsSourceOf({ sources }: SeenRevision, stage: Release): boolean {
  return takenRevision(stage.status)?.sources[0] === sources[0];
}

/**
 * The revisions of the first stage, newest first, as the Release with this head would render them. Values that the stage does not read
 * follow their own head.
 */
export function revisionsIn([first]: readonly PromotionStage[], head: SeenRevision): SeenRevision[] {
  const entries = typeof first?.release === 'object' ? (first.release.status?.revisions ?? []) : [];
  const [, headValues] = partsOf(head.revision);
  return entries
    .filter(({ sources }) => sources[0] === head.sources[0])
    .map(({ revision, sources, seenAt }): SeenRevision => {
      const [own = '', testedValues = headValues] = partsOf(revision);
      const values = sources[1] === head.sources[1] ? testedValues : headValues;
      const whole = headValues === undefined || values === undefined ? own : withValuesRevision(own, values);
      return { revision: whole, sources: head.sources, seenAt };
    })
    .toSorted((a, b) => Date.parse(b.seenAt) - Date.parse(a.seenAt));
}

/** A digest of the parts of a spec that can hold a version, such as an image in a variable. */
export function specDigest({ source, content, mutations }: ReleaseSpec): string {
  return hash('sha256', canonicalJson([source, content ?? {}, mutations ?? []])).slice(0, 12);
}

export function hasUntestedSpec(release: PromotionStage['release']): boolean {
  return typeof release === 'object' && release.status?.passedSpec !== specDigest(release.spec);
}

/** If the specs of a Release and of an earlier stage have both changed, the earlier stage goes first. */
export function holdOfSpec(release: Release, stages: readonly PromotionStage[]): Hold | undefined {
  const stage = stages.find((one) => hasUntestedSpec(one.release) && hasUntestedSpec(release));
  return stage && { stage: stage.key, cause: 'UntestedSpec' };
}
