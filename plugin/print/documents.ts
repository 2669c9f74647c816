import type { Tags } from 'yaml';
import type { KubeObject } from '../../api/object.ts';
import { isRawNumber } from '../../engine/objects/value.ts';
import { withQuickWords } from '../../engine/render/quickWords.ts';

/** Objects as YAML that kubectl reads back with the same values. @param comments each stands beside the value at its path */
export async function documents(
  objects: readonly KubeObject[],
  comments: readonly { path: readonly (string | number)[]; comment: string }[] = [],
): Promise<string> {
  const { Document, isScalar } = await import('yaml');
  const exact = (_: unknown, value: unknown): unknown => {
    if (!isRawNumber(value)) return value;
    return /^-?\d+$/.test(value.rawJSON) ? BigInt(value.rawJSON) : Number(value.rawJSON);
  };
  const customTags = (tags: Tags): Tags => tags.map(withQuickWords);
  const options = { version: '1.1', lineWidth: 0, aliasDuplicateObjects: false, customTags } as const;
  const textOf = (object: KubeObject): string => {
    const document = new Document(object, exact, options);
    for (const { path, comment } of comments) {
      const value = document.getIn(path, true);
      if (isScalar(value)) value.comment = ` ${comment}`;
    }
    return `---\n${document.toString(options)}`;
  };
  return objects.map(textOf).join('');
}
