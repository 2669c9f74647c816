import { SET_COMMITS } from '../../api/annotations.ts';
import type { Release, Source } from '../../api/release.ts';
import { conditionOf } from '../status/conditions.ts';

const COMMITS = /^\w{0,64},\w{0,64}$/;

/**
 * A force push can remove the commit of a revision without changing what a Release reads. If the Release cannot fetch it any more, it
 * gets the latest commit with the same files, and keeps that until its next revision.
 * @param stored the Release as its revision has it
 * @param same as the set would generate it now, if it reads the same files then
 */
export function withLiveCommits(stored: Release, member: Release, same: Release | undefined): Release {
  const ready = conditionOf(member.status?.conditions, 'Ready');
  const isLost = ready?.reason === 'SourceFailed' && ready.observedGeneration === member.metadata.generation;
  const commits = isLost && same !== undefined ? commitsOf(same) : member.metadata.annotations?.[SET_COMMITS];
  if (commits === undefined || commits === commitsOf(stored) || !COMMITS.test(commits)) return stored;
  const [own = '', ofValues = ''] = commits.split(',');
  const { metadata, spec } = stored;
  const helm = spec.content?.helm;
  const content = helm?.valuesSource && {
    ...spec.content,
    helm: { ...helm, valuesSource: at(helm.valuesSource, ofValues) },
  };
  return {
    ...stored,
    metadata: { ...metadata, annotations: { ...metadata.annotations, [SET_COMMITS]: commits } },
    spec: { ...spec, source: at(spec.source, own), ...(content && { content }) },
  };
}

function commitsOf({ spec }: Release): string {
  return [spec.source, spec.content?.helm?.valuesSource].map((source) => source?.git?.commit ?? '').join();
}

function at(source: Source, commit: string): Source {
  return source.git === undefined || commit === '' ? source : { git: { ...source.git, commit } };
}
