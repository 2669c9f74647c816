import {
  type Alias,
  Composer,
  CST,
  isAlias,
  isScalar,
  isSeq,
  type ParsedNode,
  Parser,
  Scalar as ScalarNode,
  type YAMLMap,
} from 'yaml';
import { RENDER_LIMITS, type RenderLimits } from '../objects/limits.ts';
import { checkKey, countLines, SyntaxProblem } from '../objects/syntax.ts';
import { isRawNumber, isMap } from '../objects/value.ts';
import { binaryText } from './binary.ts';
import { KubernetesLexer, MISSING_INDENT } from './lexer.ts';
import { numberKey, resolvePlain, type Scalar } from './scalar.ts';

/** Size limits for one document. */
export type DocumentLimits = Pick<RenderLimits, 'depth' | 'document' | 'aliasText'> & {
  /** Reads keys as Helm does: the last of repeated ones counts, and booleans become strings. */
  isLenient?: boolean;
  /** Reads keys such as `y` and `on` as kustomize does: as they are written. */
  keepsKeys?: boolean;
};

/** The end of library messages that quote the source, which may contain a password. */
const QUOTED_SOURCE = /((?:characters|token|stream)): .*$/s;

/** An error of the library for text that Kubernetes accepts, such as `"a"# comment`. */
const COMMENT_WITHOUT_SPACE = 'Comments must be separated from other tokens';

const REMEDIES: Readonly<Record<string, string>> = {
  TAB_AS_INDENT: 'indent with spaces',
  BAD_INDENT: 'align it with the lines around it, or close the { or [ before it',
  MULTILINE_IMPLICIT_KEY: 'indent it deeper than its key, or close the quote, { or [ that it starts with',
};

/**
 * Parses any YAML document. The `yaml` library only parses the grammar; scalars, keys, tags, merges and aliases are
 * interpreted here in the same way as by Kubernetes (go-yaml v2). Unlike Kubernetes, it rejects duplicate keys,
 * booleans as keys, and unknown tags without a value.
 * @param text one document without its `---`; it contains several if `...` ends the first
 * @throws SyntaxProblem with the offset of the first error
 */
export function parseLibraryYaml(
  text: string,
  limits: DocumentLimits = RENDER_LIMITS,
): { value: unknown; offset: number }[] {
  if (text.length > limits.document) {
    throw new SyntaxProblem(
      0,
      `a document has ${text.length} characters`,
      `split it into documents of at most ${limits.document} characters`,
    );
  }
  const tokens = tokensOf(text, limits.depth);
  // All scalars are read as strings, because the library would round numbers. Its quadratic check for duplicate keys
  // is replaced by our own.
  const composer = new Composer({
    version: '1.1',
    schema: 'failsafe',
    merge: false,
    uniqueKeys: false,
    prettyErrors: false,
  });
  const documents = [];
  for (const document of composer.compose(tokens, true, text.length)) {
    const error = document.errors.find(({ message }) => !message.startsWith(COMMENT_WITHOUT_SPACE));
    if (error !== undefined) {
      const what = error.message.replace(QUOTED_SOURCE, '$1');
      const [line = ''] = text.slice(text.lastIndexOf('\n', error.pos[0]) + 1).split('\n', 1);
      const invisible = /^ *\u00a0|[:-]\u00a0/.test(line)
        ? 'replace the no-break space (U+00A0) in this line by a space'
        : undefined;
      throw new SyntaxProblem(error.pos[0], what, invisible ?? REMEDIES[error.code] ?? 'write valid YAML');
    }
    const { contents } = document;
    if (contents === null) continue;
    documents.push({ value: new NodeReader(limits).read(contents), offset: contents.range[0] });
  }
  return documents;
}

/** Levels of the parser's stack that are not maps or lists. */
const STACK_MARGIN = 8;

/** The library processes the tokens recursively, so documents that are nested too deeply are rejected before. */
function tokensOf(text: string, maxDepth: number): CST.Token[] {
  const parser = new Parser();
  const tokens: CST.Token[] = [];
  for (const lexeme of new KubernetesLexer().lex(text)) {
    const [read, length] = lexeme === MISSING_INDENT ? [' ', 0] : [withKnownEscapes(lexeme), lexeme.length];
    tokens.push(...parser.next(read));
    parser.offset += length - read.length;
    if (parser.stack.length > maxDepth + STACK_MARGIN) throw tooDeep(parser.offset, maxDepth);
  }
  tokens.push(...parser.end());
  checkDepth(tokens, maxDepth);
  return tokens;
}

const ESCAPE = /\\(?:\n((?:[ \t]*\n)+)|[^])/g;

/**
 * Rewrites the escapes that the library reads differently: it does not know `\'`, and would read one too few of the blank
 * lines after an escaped line break.
 */
function withKnownEscapes(lexeme: string): string {
  if (!lexeme.startsWith('"') || !/\\['\n]/.test(lexeme)) return lexeme;
  return lexeme.replace(ESCAPE, (escape, blank?: string) => {
    if (blank !== undefined) return `${'\\n'.repeat(countLines(blank, 0, blank.length))}\\\n`;
    return escape === "\\'" ? "'" : escape;
  });
}

function checkDepth(tokens: CST.Token[], maxDepth: number): void {
  let level: CST.Token[] = tokens;
  for (let depth = -1; level.length > 0; depth++) {
    const first = level.find(CST.isCollection);
    if (depth > maxDepth && first !== undefined) throw tooDeep(first.offset, maxDepth);
    level = level.flatMap(childTokens);
  }
}

function problemAt(node: ParsedNode, what: string, remedy: string): SyntaxProblem {
  return new SyntaxProblem(node.range[0], what, remedy);
}

function tooDeep(offset: number, maxDepth: number): SyntaxProblem {
  return new SyntaxProblem(offset, `nested deeper than ${maxDepth} levels`, 'reduce the nesting');
}

function childTokens(token: CST.Token): CST.Token[] {
  if (token.type === 'document') return token.value === undefined ? [] : [token.value];
  if (!CST.isCollection(token)) return [];
  return token.items.flatMap(({ key, value }) =>
    [key, value].filter((child) => child !== undefined && child !== null),
  );
}

const TAG = 'tag:yaml.org,2002:';
/** Checks whether a scalar fits its tag. With any other tag but `!!binary`, go-yaml reads it as a string. */
const SCALAR_TAGS: Readonly<Record<string, (text: string, value: Scalar) => boolean>> = {
  [`${TAG}int`]: (text, value) => isNumber(value) && !/[.eE]/.test(text.replace(/^[-+]?0[xX].*/, '')),
  [`${TAG}float`]: (_, value) => isNumber(value),
  [`${TAG}bool`]: (_, value) => typeof value === 'boolean',
  [`${TAG}null`]: (_, value) => value === null,
  [`${TAG}timestamp`]: (_, value) => typeof value === 'string',
};
const STRING_TAGS: ReadonlySet<string> = new Set(['!', `${TAG}str`]);

function isNumber(value: unknown): boolean {
  return typeof value === 'number' || isRawNumber(value);
}

/** Converts the nodes of a document to JSON values. Each use of an alias creates a separate copy. */
class NodeReader {
  private readonly limits: DocumentLimits;
  private readonly anchors = new Map<string, ParsedNode>();
  private readonly open = new Set<ParsedNode>();
  private nodes = 0;
  private aliasNodes = 0;
  private aliasText = 0;
  private aliasDepth = 0;
  /** Offset of the outermost alias that is being read. */
  private aliasOffset = 0;

  constructor(limits: DocumentLimits) {
    this.limits = limits;
  }

  read(node: ParsedNode | null, depth = 0, isKey = false): unknown {
    if (node === null) return null;
    this.count(node);
    if (isAlias(node)) return this.alias(node, depth);
    if (this.aliasDepth === 0 && node.anchor !== undefined) this.anchors.set(node.anchor, node);
    if (isScalar(node)) return this.scalar(node, isKey);
    if (depth >= this.limits.depth) {
      throw tooDeep(node.range[0], this.limits.depth);
    }
    this.open.add(node);
    const value = isSeq(node)
      ? node.items.map((item) => this.read(item, depth + 1))
      : this.map(node, depth + 1);
    this.open.delete(node);
    return value;
  }

  private map(node: YAMLMap.Parsed, depth: number): Record<string, unknown> {
    const map: Record<string, unknown> = {};
    const own = new Set<string>();
    for (const { key, value } of node.items) {
      if (isMergeKey(key)) {
        this.merge(map, value, key.range[0], depth);
        continue;
      }
      const name = this.key(key, depth);
      checkKey(own.has(name) && this.limits.isLenient !== true, name, key.range[0]);
      own.add(name);
      map[name] = this.read(value, depth);
    }
    return map;
  }

  private key(node: ParsedNode, depth: number): string {
    const target = isAlias(node) ? this.anchors.get(node.source) : node;
    // As a key, even `.inf` has a form in JSON.
    const key = this.read(node, depth, true);
    if (typeof key === 'string') return key;
    if (this.limits.keepsKeys === true && typeof key === 'boolean' && isScalar(target)) return textOf(target);
    if (this.limits.isLenient === true && typeof key === 'boolean') return String(key);
    const name =
      isNumber(key) && isScalar(target) ? numberKey(textOf(target), target.tag === `${TAG}float`) : undefined;
    if (name !== undefined) return name;
    const what = isScalar(node)
      ? `the key ${node.source} is ${typeName(key)}, not a string`
      : 'a key is not a string';
    throw problemAt(node, what, 'put it in quotes');
  }

  /** Implements merge keys like go-yaml v2: merged fields override earlier fields, and later fields override them. */
  private merge(map: Record<string, unknown>, node: ParsedNode | null, offset: number, depth: number): void {
    const value = this.read(node, depth);
    const sources = Array.isArray(value) ? (value as unknown[]).toReversed() : [value];
    for (const source of sources) {
      if (!isMap(source))
        throw new SyntaxProblem(
          offset,
          '<< can only merge maps',
          'use an alias of a map, or a list of such aliases',
        );
      Object.assign(map, source);
    }
  }

  private scalar(node: ScalarNode.Parsed, isKey: boolean): Scalar {
    const text = textOf(node);
    const { tag } = node;
    if (tag === undefined) return node.type === ScalarNode.PLAIN ? jsonScalar(node, text, isKey) : text;
    if (STRING_TAGS.has(tag)) return text;
    if (tag === `${TAG}binary`) return binaryScalar(node, text);
    const fits = Object.hasOwn(SCALAR_TAGS, tag) ? SCALAR_TAGS[tag] : undefined;
    if (fits === undefined) return withUnknownTag(node, text);
    const value = jsonScalar(node, text, isKey);
    if (fits(text, value)) return value;
    throw problemAt(node, `this value is not a valid ${tag.slice(TAG.length)}`, 'remove the tag');
  }

  private alias(node: Alias.Parsed, depth: number): unknown {
    const target = this.anchors.get(node.source);
    if (target === undefined) {
      throw problemAt(
        node,
        'this alias refers to an anchor that is not defined before it',
        'replace it with the value, or put the text in quotes if it is a string that starts with *',
      );
    }
    if (this.open.has(target)) {
      throw problemAt(node, `the anchor &${node.source} contains itself`, 'replace the alias with the value');
    }
    if (this.aliasDepth === 0) this.aliasOffset = node.range[0];
    this.aliasDepth++;
    const value = this.read(target, depth);
    this.aliasDepth--;
    return value;
  }

  /** Limits the share of nodes that come from aliases, like go-yaml, and additionally their total size. */
  private count(node: ParsedNode): void {
    this.nodes++;
    if (this.aliasDepth === 0) return;
    this.aliasNodes++;
    this.aliasText += isScalar(node) ? 1 + node.range[1] - node.range[0] : 1;
    const excessive = this.nodes > 1000 && this.aliasNodes / this.nodes > allowedAliasRatio(this.nodes);
    if (excessive || this.aliasText > this.limits.aliasText) {
      throw new SyntaxProblem(
        this.aliasOffset,
        'aliases expand this document too much',
        'replace them with the values',
        true,
      );
    }
  }
}

const FEW_NODES = 400_000;
const MANY_NODES = 4_000_000;

/** Returns the allowed share of nodes from aliases: 99 % for normal documents, 10 % for the largest. */
function allowedAliasRatio(nodes: number): number {
  if (nodes <= FEW_NODES) return 0.99;
  if (nodes >= MANY_NODES) return 0.1;
  return 0.99 - (0.89 * (nodes - FEW_NODES)) / (MANY_NODES - FEW_NODES);
}

function isMergeKey(node: ParsedNode): boolean {
  if (!isScalar(node) || node.source !== '<<') return false;
  return node.tag === undefined ? node.type === ScalarNode.PLAIN : node.tag === `${TAG}merge`;
}

function textOf(node: ScalarNode.Parsed): string {
  return typeof node.value === 'string' ? node.value : node.source;
}

function jsonScalar(node: ScalarNode.Parsed, text: string, isKey: boolean): Scalar {
  const value = resolvePlain(text);
  if (isKey || typeof value !== 'number' || Number.isFinite(value)) return value;
  throw problemAt(node, `JSON does not support the value ${text}`, 'put it in quotes, or write a number');
}

function binaryScalar(node: ScalarNode.Parsed, text: string): string {
  const value = binaryText(text);
  if (value !== undefined) return value;
  throw problemAt(node, 'this value is not valid base64', 'correct it, or remove !!binary');
}

/** Kubernetes ignores the tag. If nothing follows, it is probably an unquoted password, which would become empty. */
function withUnknownTag(node: ScalarNode.Parsed, text: string): string {
  if (text !== '' || node.type !== ScalarNode.PLAIN) return text;
  throw problemAt(
    node,
    'this tag has no value',
    'remove the tag, or put the text in quotes if it is a string that starts with !',
  );
}

function typeName(value: unknown): string {
  if (value === null) return 'null';
  return isRawNumber(value) ? 'a number' : Array.isArray(value) ? 'a list' : `a ${typeof value}`;
}
