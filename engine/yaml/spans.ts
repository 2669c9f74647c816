import { Lexer } from 'yaml';

/** A part of a text, by its offsets. */
export interface Span {
  start: number;
  end: number;
}

interface Token extends Span {
  text: string;
  /** A plain or block scalar. */
  isText: boolean;
}

function* tokensIn(yaml: string): Generator<Token> {
  let start = 0;
  let isText = false;
  for (const text of new Lexer().lex(yaml)) {
    // The lexer marks the start of a document or of a text with a character that is not in the source.
    if (isText || !['\u0002', '\u0018', '\u001f'].includes(text)) {
      yield { start, end: start + text.length, text, isText };
      start += text.length;
    }
    isText = !isText && text === '\u001f';
  }
}

/** The comments that have a dollar sign, and perhaps others. The last one comes first. A `#` in a quoted or block text starts none. */
export function commentsIn(yaml: string): Span[] {
  if (!yaml.split('\n').some((line) => line.includes('#') && line.lastIndexOf('$') > line.indexOf('#')))
    return [];
  return [...tokensIn(yaml)].filter(({ text, isText }) => !isText && text.startsWith('#')).reverse();
}

/** A scalar without quotes. `isValue`: it follows a key or a dash on its line. */
export interface PlainScalar extends Span {
  isValue: boolean;
}

export function plainScalarsIn(yaml: string): PlainScalar[] {
  const tokens = [...tokensIn(yaml)];
  return tokens.flatMap(({ start, end, text, isText }, index) => {
    const isBlock = text.endsWith('\n') || /^\s/.test(text);
    return isText && !isBlock ? { start, end, isValue: /^[:-]$/.test(tokens[index - 2]?.text ?? '') } : [];
  });
}
