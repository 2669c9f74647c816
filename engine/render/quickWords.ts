import type { ScalarTag, Tags } from 'yaml';

/** A word that no version of YAML reads as another value. */
const WORD = /^(?!(?:y|n|yes|no|on|off|true|false|null|e\d+)$)[a-z]\w*$/i;

/** The library tests each text that it prints against all types of its schemas, which takes half of the time for a large file. */
export function withQuickWords(tag: Tags[number]): Tags[number] {
  if (typeof tag === 'string' || tag.tag !== 'tag:yaml.org,2002:str' || tag.collection !== undefined)
    return tag;
  const stringify: ScalarTag['stringify'] = (item, ...rest) => {
    const isWord =
      (item.type ?? 'PLAIN') === 'PLAIN' && typeof item.value === 'string' && WORD.test(item.value);
    return isWord ? String(item.value) : (tag.stringify?.(item, ...rest) ?? '');
  };
  return { ...tag, stringify };
}
