import type { Source } from '../../../api/release.ts';
import { omit } from '../../objects/value.ts';
import { COMMIT, RANGE } from '../argoSource.ts';
import type { Placeholders } from './placeholders.ts';

/** Argo CD has one field for all kinds of revision, so the value of a placeholder selects the field of the source. */
export function withAnyRevision(source: Source, placeholders: Placeholders): Source {
  const { git, oci } = source;
  const revision = git?.branch ?? oci?.tag ?? '';
  const text = placeholders.textOf(revision);
  if (!('cel' in text)) return source;
  const [pattern, fixed, named] = git ? [COMMIT.source, 'commit', 'branch'] : ['^sha256:', 'digest', 'tag'];
  const field = placeholders.word(
    `${text.cel}.matches('${pattern}') ? '${fixed}' : ${text.cel}.matches('${RANGE.source}') ? 'semver' : '${named}'`,
  );
  return {
    ...(git && { git: { ...omit(git, 'branch'), [field]: revision } }),
    ...(oci && { oci: { ...omit(oci, 'tag'), [field]: revision } }),
  };
}
