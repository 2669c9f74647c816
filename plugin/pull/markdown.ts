import { count } from '../../api/text.ts';
import type { Block } from './page.ts';

/** Git hosts take 65,536 characters. */
const MAX_TEXT = 59_500;
/** One large object must not push all others out. */
const MAX_BLOCK = 12_000;
const MAX_LINE = 1_000;

/** A comment for a pull request. All text from manifests is in code blocks, where it mentions nobody. */
export function markdownOf(summary: string, blocks: readonly Block[]): string {
  let text = `### Convoy\n\n${summary}\n`;
  for (const [index, { heading, lines, isDiff }] of blocks.entries()) {
    const code = shortened(lines).join('\n');
    const longest = code.matchAll(/`+/g).reduce((most, [run]) => Math.max(most, run.length), 2);
    const fence = '`'.repeat(longest + 1);
    const title = heading === blocks[index - 1]?.heading ? '' : `\n#### ${heading}\n`;
    const part = `${title}\n${fence}${isDiff === true ? 'diff' : 'text'}\n${code}\n${fence}\n`;
    if (text.length + part.length > MAX_TEXT) {
      const left = [...Map.groupBy(blocks.slice(index), (block) => block.heading)].map(
        ([name, its]) => `${count(its.length, 'part')} of "${name}"`,
      );
      return `${text}\n**Cut:** ${left.join(', ')}. For all of it, run \`kubectl convoy diff\` without \`-o markdown\`.\n`;
    }
    text += part;
  }
  return text;
}

function shortened(all: readonly string[]): string[] {
  const lines = all.map((line) => (line.length > MAX_LINE ? `${line.slice(0, MAX_LINE)} … cut` : line));
  let size = 0;
  const end = lines.findIndex((line) => (size += line.length + 1) > MAX_BLOCK);
  return end < 0 ? lines : [...lines.slice(0, end), `# cut: ${count(lines.length - end, 'more line')}`];
}
