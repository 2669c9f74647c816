import { DEFAULTS } from '../../api/limits.ts';
import type { Content, ReleaseSpec } from '../../api/release.ts';

/** The format of the content, which a chart from a Helm repository need not state. */
export function contentTypeOf({ source, content }: ReleaseSpec): NonNullable<Content['type']> {
  return content?.type ?? (source.chart === undefined ? DEFAULTS.contentType : 'helm');
}
