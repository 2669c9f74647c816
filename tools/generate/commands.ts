import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';

const PLUGIN = join(import.meta.dirname, '../../plugin/main.ts');

/** The page that explains a command. */
const PAGES: Readonly<Record<string, string>> = {
  apply: '../guides/apply.md',
  'cluster add': '../guides/clusters.md',
  'release sync': '../on-call/README.md#in-a-pipeline',
  diff: '../guides/git-hosts.md#the-diff-of-a-pull-request',
  'release diff': '../guides/diff.md',
  'release history': 'rollout.md#history-and-pins',
  'release changes': 'rollout.md#history-and-pins',
  'release allow-drift': 'drift.md#emergency-edits',
  dashboard: '../guides/dashboard.md',
  'fleet gate': '../guides/fleet.md#promote-from-staging-to-production',
  'fleet pause': '../guides/fleet.md#a-rollout-is-paused',
  'fleet set-version': '../guides/fleet.md',
  'fleet approve': 'fleet.md#approvals',
  'health check': 'health.md#test-a-rule',
  import: '../guides/import.md',
  install: '../operation/install.md',
};

const INTRODUCTION = `<!-- Generated from the help of the plugin by \`node tools/generate/generate.ts\`. Do not edit. -->
# \`kubectl convoy\`

[Install the plugin](../operation/install.md#the-plugin) first. Each command has a \`--help\` page with its flags and examples.
The common flags are those of kubectl (\`-n\`, \`-A\`, \`-o\`, \`--context\`, \`--server\`, \`--token\` …).
`;

/** What no help text says. */
const NOTES = `## Exit codes

| code | meaning |
|---|---|
| 0 | success |
| 1 | the command, or what it waited for, has failed. \`lint\` and \`doctor\` have found errors; a \`diff\` command has found differences |
| 2 | the command line is invalid, or a diff has failed |
| 124 | the time of \`--timeout\` has passed |
| 130 | you pressed Ctrl-C |

A mistyped command, or one of helm, flux or argocd, changes nothing. It ends with 2 and names the command to use. \`install\`, \`upgrade\` and
\`uninstall\` are about Convoy itself, so they reject a NAME.

## What \`lint\` reads

\`lint -f FOLDER\` reads the folder as \`render\` does. It renders a chart or a kustomization, and checks the resulting objects. That needs
\`helm\` or \`kustomize\` on your PATH. Unlike \`render\`, it also finds charts and kustomizations in the subfolders of a plain folder, so
you can pass the root of a repository.

- A folder is rendered once for each Release among the files whose \`content.path\` names it. A chart without a Release gets its default values.
- A base, a component or a library chart in a subfolder is checked as part of the folders that use it.
- If a render fails without a SOPS key, or without the values of \`valuesFrom\` or \`valuesSource\`, \`lint\` only warns.

## Input and output

- With \`-f release.yaml -f FOLDER\`, the folder stands for the source of the Release. If it contains \`content.path\`, it is the root of the source.
- \`-o json\` prints exact times in a stable format.
- \`--watch\` and \`--wait\` update a page in a terminal. Elsewhere they print a line for each change.
- If \`kubectl_complete-convoy\` is on your PATH, the shell completes commands, flags and names. \`make build\` creates it in \`dist/\`.
- The plugin keeps its compiled code in \`~/.cache/convoy/plugin\`, or below \`XDG_CACHE_HOME\`. \`NODE_DISABLE_COMPILE_CACHE=1\` turns that off.
- With \`CONVOY_DEBUG=1\`, an unexpected error also prints the stack, for a bug report.
`;

/** A section of the help, such as "Fleet Commands". */
interface Group {
  title: string;
  commands: Command[];
}

interface Command {
  /** The words of the command, without its arguments. */
  name: string;
  usage: string;
  summary: string;
}

/** The list of commands. It runs the plugin as a program, because tools/generate may not import it. */
export async function commandsReference(): Promise<string> {
  const { stdout } = await promisify(execFile)(process.execPath, [PLUGIN, '--help']);
  const groups = groupsIn(stdout);
  const names = new Set(groups.flatMap(({ commands }) => commands.map(({ name }) => name)));
  const unknown = Object.keys(PAGES).filter((name) => !names.has(name));
  if (unknown.length > 0) throw new Error(`the help of the plugin does not list: ${unknown.join(', ')}`);
  return [INTRODUCTION, ...groups.map(sectionOf), NOTES].join('\n');
}

function groupsIn(help: string): Group[] {
  const unwrapped = help.replaceAll(/\n {3,}/g, ' ');
  return [...unwrapped.matchAll(/^(\w+ Commands.*):\n((?: {2}.+\n)+)/gm)].map(
    ([, title = '', rows = '']) => ({
      title: title.replace('Commands', 'commands'),
      commands: rows.trimEnd().split('\n').map(commandIn),
    }),
  );
}

function commandIn(row: string): Command {
  const [usage = '', summary = ''] = row.trim().split(/ {2,}/);
  return { name: usage.replace(/ [<[…].*/, ''), usage: usage.replaceAll(/[<>]/g, ''), summary };
}

function sectionOf({ title, commands }: Group): string {
  const rows = commands.map(({ name, usage, summary }) => {
    const page = PAGES[name];
    return `| ${page === undefined ? `\`${usage}\`` : `[\`${usage}\`](${page})`} | ${summary} |`;
  });
  return `## ${title}\n\n| command | what it does |\n|---|---|\n${rows.join('\n')}\n`;
}
