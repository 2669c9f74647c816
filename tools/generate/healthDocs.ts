import { globSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { WORDS } from '../../engine/health/words.ts';
import { isMap, isScalar, isSeq, parseDocument, type Document, type YAMLMap } from 'yaml';

const FOLDER = join(import.meta.dirname, '../../manifests/health');

const INTRO = `# Health rules that come with Convoy

Generated from manifests/health/ by \`node tools/generate/generate.ts\`. Do not edit.

Convoy can read the status of most custom resources [without a rule](health.md#any-other-kind). The rules in
[manifests/health](../../manifests/health) are for kinds whose status means something else than usual. The last column names the version
of the operator whose types and status code a rule was checked against. A rule that is marked **unchecked** follows only the operator's
documentation. test/fixtures/health contains sample objects of these and of other operators, with model-labelled results.

\`kubectl convoy install\` and the chart install these rules. With Kustomize, run \`kubectl apply -f manifests/health/\`. Every Release
uses them, unless it has a [selector](health.md#which-rule-sets-are-used).

To override a rule, define one for the same kind in the Release, or select a rule set whose name sorts first.
`;

/** The target of a rule and what the comments above it say. */
interface KindEntry {
  kind: string;
  group: string;
  healthy: string;
  source: string;
}

/**
 * @returns the generated page about the health rules (Markdown)
 * @throws Error if a rule has no comment with its description
 */
export function healthRulesReference(): string {
  const files = globSync('*.yaml', { cwd: FOLDER }).toSorted();
  const families = files.map((file) => readFamily(file));
  const kinds = families.reduce((sum, { entries }) => sum + entries.length, 0);
  const count = `\nThere are rules for ${kinds} kinds in ${families.length} files.\n`;
  return [INTRO, count, ...families.map(section), words()].join('');
}

/** The section about the words that Convoy knows in any status. */
function words(): string {
  const rows = Object.entries(WORDS).map(([state, seen]) => {
    const known = Object.entries(seen).map(([word, by]) => `${word} (${by})`);
    return `| ${state} | ${known.join(', ')} |\n`;
  });
  const about =
    'Convoy knows these words in phases, and in the types and reasons of conditions. After each word is a kind whose status uses it. ' +
    'In names with several words, such as `ImportInProgress`, the last one counts.';
  return `\n## Words\n\n${about}\n\n| state | words |\n|---|---|\n${rows.join('')}`;
}

function section({ name, about, entries }: ReturnType<typeof readFamily>): string {
  const rows = grouped(entries).map(
    (group) => `| ${kindsOf(group)} | ${group[0]?.healthy ?? ''} | ${group[0]?.source ?? ''} |\n`,
  );
  const head = '| kind | Healthy | from |\n|---|---|---|\n';
  return `\n## [${name}](../../manifests/health/${name}.yaml)\n\n${about}\n\n${head}${rows.join('')}`;
}

/** Combines kinds with the same description into one row. */
function grouped(entries: readonly KindEntry[]): KindEntry[][] {
  return [...Map.groupBy(entries, ({ healthy, source }) => `${healthy}\n${source}`).values()];
}

function kindsOf(entries: readonly KindEntry[]): string {
  const byGroup = [...Map.groupBy(entries, ({ group }) => group)];
  return byGroup.map(([group, of]) => `${of.map(({ kind }) => kind).join(', ')} (${group})`).join('; ');
}

function readFamily(file: string) {
  const document = parseDocument(readFileSync(join(FOLDER, file), 'utf8'));
  return {
    name: basename(file, '.yaml'),
    about: aboutOf(document),
    entries: rulesOf(document, file).map((rule, index) => readEntry(rule, `${file}: spec.rules[${index}]`)),
  };
}

/** The YAML parser attaches the comment at the top of a file to the first key. */
function aboutOf({ contents }: Document): string {
  const key = isMap(contents) ? contents.items[0]?.key : undefined;
  return sentence(isScalar(key) ? (key.commentBefore ?? '') : '');
}

function rulesOf(document: Document, file: string): YAMLMap[] {
  const rules = document.getIn(['spec', 'rules']);
  if (!isSeq(rules)) throw new Error(`${file} has no list spec.rules`);
  // The YAML parser attaches the first comment in a list to the list itself.
  const [first] = rules.items;
  if (isMap(first)) first.commentBefore ??= rules.commentBefore ?? null;
  return rules.items.filter(isMap);
}

function readEntry(rule: YAMLMap, where: string): KindEntry {
  const [, healthy, source] = /^Healthy: (.*) Source: (.*)$/.exec(sentence(rule.commentBefore ?? '')) ?? [];
  if (healthy === undefined || source === undefined)
    throw new Error(`${where} needs a comment "# Healthy: <when>" and "# Source: <page or type>" above it`);
  if (!/^(checked against|unchecked:) /.test(source))
    throw new Error(`${where}: the source must start with "checked against <version>" or "unchecked:"`);
  return {
    kind: String(rule.getIn(['target', 'kind'])),
    group: String(rule.getIn(['target', 'group'])),
    healthy: cell(healthy),
    source: cell(source).replace(/^unchecked:/, '**unchecked**:'),
  };
}

/** Joins a comment into one line. */
function sentence(comment: string): string {
  return comment.replace(/\s+/g, ' ').trim();
}

function cell(text: string): string {
  return text.replaceAll('|', '\\|');
}
