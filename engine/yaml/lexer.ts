import { CST, Lexer } from 'yaml';
import { SyntaxProblem } from '../objects/syntax.ts';

/** Parts of the library's lexer that it does not declare as public. */
interface LexerStates extends Pick<Lexer, 'lex'> {
  readonly buffer: string;
  readonly pos: number;
  /** Number of open brackets. */
  readonly flowLevel: number;
  /** Indentation that the next line needs to belong to the current value. */
  indentNext: number;
  /** Indentation of the current line. */
  indentValue: number;
  /** The indentation that the header of a block states, minus one; -1 if it states none. */
  readonly blockScalarIndent: number;
  parseLineStart(): Generator<string, string | undefined>;
  parseBlockScalar(): Generator<string, string>;
  parseBlockStart(): Generator<string, string | undefined>;
  parseQuotedScalar(): Generator<string, string>;
  parseFlowCollection(): Generator<string, string>;
  parsePlainScalar(): Generator<string, string>;
  pushIndicators(): Generator<string, number>;
  pushToIndex(end: number, allowEmpty: boolean): Generator<string, number>;
}

/** What can precede a value in brackets: `?`, `:`, an anchor, a tag, or white space. A dash is an error there. */
const INDICATOR =
  /\?|[-:](?=[ \t\n]|$)|:(?=[,[\]{}])|&[^ \t\n,[\]{}]*|!(?:<[^ \t\n>]*>|[^ \t\n,[\]{}]*)|[ \t]+/y;
/** It would be the indentation of the item. */
const TAB_AS_INDENT = /- *\t/y;
/** What ends unquoted text in brackets. */
const TEXT_END = /[,[\]{}]|:(?=[ \t\n]|$)|[ \t\n]#|$/g;
const BEFORE_BLOCK = / *(?=[|>])/y;
const TEXT_START = /[^ \n]/g;
const WHITE_SPACE: ReadonlySet<string | undefined> = new Set([' ', '\t', '\n']);

/** A lexeme that stands for a space that the library needs, and that the text does not have. */
export const MISSING_INDENT = '\u0001';

/**
 * Splits YAML like Kubernetes: lines inside quotes and brackets may have any indentation, unquoted text in brackets
 * may be a dash or end with a colon, as in `[-, a:]`, and the `|` of a block may stand right below its key.
 */
export class KubernetesLexer extends (Lexer as unknown as new () => LexerStates) {
  override parseQuotedScalar(): Generator<string, string> {
    return this.atAnyIndentation(super.parseQuotedScalar());
  }

  override parseFlowCollection(): Generator<string, string> {
    return this.atAnyIndentation(super.parseFlowCollection());
  }

  private *atAnyIndentation(lexemes: Generator<string, string>): Generator<string, string> {
    const { indentNext } = this;
    this.indentNext = 0;
    const next = yield* lexemes;
    this.indentNext = indentNext;
    return next;
  }

  override *parseLineStart(): Generator<string, string | undefined> {
    BEFORE_BLOCK.lastIndex = this.pos;
    const indent = BEFORE_BLOCK.exec(this.buffer)?.[0].length;
    if (indent !== this.indentNext - 1) return yield* super.parseLineStart();
    this.indentValue = yield* this.pushToIndex(this.pos + indent, false);
    yield MISSING_INDENT;
    return 'doc';
  }

  override *parseBlockStart(): Generator<string, string | undefined> {
    TAB_AS_INDENT.lastIndex = this.pos;
    if (TAB_AS_INDENT.test(this.buffer))
      throw new SyntaxProblem(this.pos, 'a tab after a dash', 'indent with spaces');
    return yield* super.parseBlockStart();
  }

  override parseBlockScalar(): Generator<string, string> {
    if (this.blockScalarIndent < 0) this.endBlockBeforeComment();
    return super.parseBlockScalar();
  }

  /** The longest blank line at the start of a block sets its indentation, so a comment that is indented less is no text of it. */
  private endBlockBeforeComment(): void {
    TEXT_START.lastIndex = this.pos;
    const first = TEXT_START.exec(this.buffer);
    if (first?.[0] !== '#') return;
    for (const { length } of this.buffer.slice(this.pos, first.index).split('\n'))
      this.indentNext = Math.max(this.indentNext, length);
  }

  override *pushIndicators(): Generator<string, number> {
    if (this.flowLevel === 0) return yield* super.pushIndicators();
    const start = this.pos;
    for (;;) {
      INDICATOR.lastIndex = this.pos;
      if (!INDICATOR.test(this.buffer)) return this.pos - start;
      yield* this.pushToIndex(INDICATOR.lastIndex, false);
    }
  }

  override *parsePlainScalar(): Generator<string, string> {
    if (this.flowLevel === 0) return yield* super.parsePlainScalar();
    TEXT_END.lastIndex = this.pos;
    let end = TEXT_END.exec(this.buffer)?.index ?? this.buffer.length;
    while (WHITE_SPACE.has(this.buffer[end - 1])) end--;
    yield CST.SCALAR;
    yield* this.pushToIndex(end, true);
    return 'flow';
  }
}
