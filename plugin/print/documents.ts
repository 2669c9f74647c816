import type { Tags } from 'yaml';
import type { KubeObject } from '../../api/object.ts';
import { isRawNumber } from '../../engine/objects/value.ts';
import { withQuickWords } from '../../engine/render/quickWords.ts';

/** Objects as YAML that kubectl reads back with the same values. */
export async function documents(objects: readonly KubeObject[]): Promise<string> {
  const { stringify } = await import('yaml');
  const exact = (_: unknown, value: unknown): unknown => {
    if (!isRawNumber(value)) return value;
    return /^-?\d+$/.test(value.rawJSON) ? BigInt(value.rawJSON) : Number(value.rawJSON);
  };
  const customTags = (tags: Tags): Tags => tags.map(withQuickWords);
  const options = { version: '1.1', lineWidth: 0, aliasDuplicateObjects: false, customTags } as const;
  return objects.map((object) => `---\n${stringify(object, exact, options)}`).join('');
}
