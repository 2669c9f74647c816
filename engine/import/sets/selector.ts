import { Fields } from '../fields.ts';
import { celOf, quoted, type Text } from './goTemplate.ts';

/** Stands for a missing value where an empty one would match. No selector can name it. */
const NONE = '<none>';

/** A label selector as CEL. */
export function selectorAsCel(selector: unknown, valueOf: (key: string) => Text | undefined): string {
  const fields = Fields.of(selector, '', []);
  const of = (key: string, mayBeEmpty: boolean): string => {
    const missing = { constant: mayBeEmpty ? NONE : '' };
    const text = valueOf(key) ?? missing;
    return celOf(mayBeEmpty && 'orElse' in text ? text.orElse(missing) : text);
  };
  const labels = Object.entries(fields.textMap('matchLabels') ?? {}).map(
    ([key, value]) => `${of(key, value === '')} == ${quoted(value)}`,
  );
  const expressions = fields.list('matchExpressions').map((one) => {
    const [key = '', operator, values] = [one.text('key'), one.text('operator'), one.texts('values')];
    if (operator !== 'In' && operator !== 'NotIn')
      return `${of(key, true)} ${operator === 'Exists' ? '!=' : '=='} ${quoted(NONE)}`;
    const among = `${of(key, values.includes(''))} in [${values.map(quoted).join(', ')}]`;
    return operator === 'In' ? among : `!(${among})`;
  });
  return [...labels, ...expressions].join(' && ') || 'true';
}
