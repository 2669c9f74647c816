import type { Cluster } from '../../api/cluster.ts';
import { RESOURCES } from '../../api/group.ts';
import { count } from '../../api/text.ts';
import { CliProblem } from '../../client/base/problem.ts';
import { type CommitsDiff, diffCommits } from '../../client/pull/diffCommits.ts';
import type { Command, Invocation } from '../cli/command.ts';
import { textOf } from '../../client/lines/text.ts';
import { outputOf } from '../cli/printObjects.ts';
import { dataText } from '../../client/lines/data.ts';
import { Progress } from '../diff/progress.ts';
import { readObjects } from '../offline/readFiles.ts';
import { joinSections } from '../../client/lines/page.ts';
import { markdownOf } from './markdown.ts';
import { blocksOf, summaryOf } from './page.ts';
import { explain, withErrorExitCode } from '../../client/base/explain.ts';

/** `diff --base REF`. Exit code 0: no changes, 1: changes, 2: it cannot find out. */
export const diffOfCommits: Command = (call) => diff(call).catch(withErrorExitCode);

async function diff(call: Invocation): Promise<number> {
  const { flags, io } = call;
  const { base, repo: url, namespace = 'default' } = flags;
  const output = outputOf(flags, 'table', 'json', 'yaml');
  if (base === undefined)
    throw new CliProblem('diff needs --base', {
      hints: [
        'to compare two commits: kubectl convoy diff --base origin/main',
        'to compare a Release with the cluster: kubectl convoy release diff NAME',
      ],
      exitCode: 2,
    });
  const progress = new Progress(io, 'Releases');
  const clusters = new Map<string, Promise<Cluster[]>>();
  const report = await diffCommits({
    base,
    url,
    namespace,
    folder: process.cwd(),
    env: io.env,
    onProgress: progress.show,
    given: await readObjects(call),
    clustersIn: (where) => {
      return clusters.getOrInsertComputed(where, () => clustersIn(call, where));
    },
  }).finally(() => progress.end());
  io.stdout.write(output === 'table' ? pageOf(report, call) : await dataText(dataOf(report), output));
  const failures = report.problems.length + report.releases.filter(({ error }) => error !== undefined).length;
  if (failures > 0)
    throw new CliProblem(
      `${count(failures, 'Release or file', 'Releases or files')} of HEAD cannot be rendered`,
      {
        hints: ['the reasons are at the start of the output'],
      },
    );
  if (report.counts.releases + report.others.length === 0)
    throw new CliProblem('the commits have no Release or ReleaseSet', {
      hints: ['if they are kept elsewhere, add them: -f releases.yaml'],
    });
  return report.releases.length + report.others.length > 0 ? 1 : 0;
}

async function clustersIn({ flags, io }: Invocation, namespace: string): Promise<Cluster[]> {
  const { withSession } = await import('../../client/session/session.ts');
  try {
    return await withSession(
      flags,
      io.env,
      async ({ client }) => (await client.listAll<Cluster>(RESOURCES.Cluster, { namespace })).items,
    );
  } catch (cause) {
    throw new CliProblem(`a ReleaseSet selects Clusters in ${namespace}, and they cannot be read`, {
      why: [explain(cause).message],
      hints: [
        `commit them, or add them with -f: kubectl get clusters.core.convoy.kumodo.io -n ${namespace} -o yaml`,
      ],
      cause,
    });
  }
}

function dataOf({ changes, ...report }: CommitsDiff): object {
  return {
    ...report,
    changes: changes.map(({ effect, object, kind, releases, fields }) => ({
      effect,
      object,
      kind,
      releases,
      fields,
    })),
  };
}

function pageOf(report: CommitsDiff, { flags, paint }: Invocation): string {
  const blocks = blocksOf(report);
  if (flags.isMarkdown) return markdownOf(summaryOf(report), blocks);
  const painted = (line: string): string =>
    /^[-+]/.test(line) ? paint(line, line.startsWith('-') ? 'bad' : 'good') : line;
  const sections = blocks.map(({ heading, lines, isDiff }, index) => [
    ...(heading === blocks[index - 1]?.heading ? [] : [paint(`${heading}:`, 'strong')]),
    ...lines.map((line) => (isDiff === true ? painted(line) : `  ${line}`)),
  ]);
  return textOf(joinSections([...sections, [summaryOf(report)]]));
}
