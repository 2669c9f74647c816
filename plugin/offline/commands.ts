import type { HealthState } from '../../api/healthRules.ts';
import { describe } from '../../api/object.ts';
import { count } from '../../api/text.ts';
import type { Command } from '../cli/command.ts';
import { outputOf } from '../cli/printObjects.ts';
import { usageProblem } from '../../client/base/problem.ts';
import { shippedManifests } from '../../client/base/shipped.ts';
import type { Page } from '../../client/lines/page.ts';
import { printResult } from '../page/print.ts';
import { type Column, table, type TableOptions } from '../page/table.ts';
import { printable, wrap, type Tone } from '../../client/text/text.ts';
import { checkHealth, type HealthReport, readRules } from './health.ts';
import type { LintFinding } from './findings.ts';
import { lintNamed, type LintReport } from './lint.ts';
import { readFiles } from './readFiles.ts';

/**
 * `health check -f FILE… [--rules FILE…]`: assesses objects from files with health rules, offline.
 * @returns 0, even if objects are unhealthy
 * @throws CliProblem with exit code 1 if a file or a rule is invalid
 */
export const healthCheck: Command = async (call) => {
  const { flags, io } = call;
  const { filenames, rules: ruleFiles, headers } = flags;
  if (filenames.length === 0)
    throw usageProblem('no objects to check', 'pass files with objects: kubectl convoy health check -f FILE');
  const wide = outputOf(flags, 'table', 'wide', 'json', 'yaml') === 'wide';
  if (filenames.includes('-') && ruleFiles.includes('-'))
    throw usageProblem('-f - and --rules - cannot be used together', 'read one of them from a file');
  const rules = await readRules(
    await readFiles(ruleFiles, io.stdin),
    flags.shippedRules ? shippedManifests() : {},
  );
  const reports = checkHealth(await readFiles(filenames, io.stdin), rules, io.now());
  for (const fault of firstFaults(reports)) io.stderr.write(`Warning: ${printable(fault)}\n`);
  await printResult(call, reports, (page) => healthTable(reports, { ...page, wide, headers }));
  return 0;
};

/** Returns the first error of each rule set, because the same rule may fail on many objects. */
function firstFaults(reports: readonly HealthReport[]): string[] {
  const first = new Map<string, string>();
  for (const { fault = '', kind, name } of reports) {
    const [rule = ''] = fault.split(': ', 1);
    const set = rule.replace(/^.*\[\d+\]/, '');
    if (fault !== '' && !first.has(set))
      first.set(set, `${fault}, on ${kind} ${name}; the rules for its kind apply instead`);
  }
  return [...first.values()];
}

/**
 * `lint -f FILE…`: checks files, charts and kustomizations with the rules of the admission webhook, offline.
 * @returns 1 if the webhook would reject an object, else 0
 */
export const lint: Command = async (call) => {
  const { flags, io } = call;
  const { filenames, namespace = 'default' } = flags;
  if (filenames.length === 0)
    throw usageProblem('no files to check', 'pass files with objects: kubectl convoy lint -f FILE');
  outputOf(flags, 'table', 'json', 'yaml');
  const report = await lintNamed(filenames, io.stdin, namespace);
  await printResult(call, report, (page) => lintPage(report, page));
  return report.findings.some(({ severity }) => severity === 'error') ? 1 : 0;
};

const TONES: Readonly<Record<HealthState, Tone>> = {
  Healthy: 'good',
  Progressing: 'warn',
  Degraded: 'bad',
  Unknown: 'warn',
};

/** The table of `health check`, with one row per object. */
export function healthTable(
  reports: readonly HealthReport[],
  { wide, ...options }: TableOptions & { wide: boolean },
): string[] {
  return table([...(wide ? [FILE] : []), ...COLUMNS], reports, options);
}

const FILE: Column<HealthReport> = { header: 'FILE', cell: ({ file }) => file, shrinkTo: 20, dropAt: 1 };

const COLUMNS: readonly Column<HealthReport>[] = [
  { header: 'STATE', cell: ({ state }) => ({ text: state, tone: TONES[state] }) },
  { header: 'OBJECT', cell: (report) => describe(report) },
  { header: 'RULE', cell: ({ rule }) => rule, shrinkTo: 20, dropAt: 2 },
  { header: 'MESSAGE', cell: ({ message }) => message, shrinkTo: 20 },
];

/** The page of `lint`: the findings in the order of the files, then a summary. */
export function lintPage({ files, objects, findings }: LintReport, page: Page): string[] {
  const errors = findings.filter(({ severity }) => severity === 'error').length;
  const warnings = findings.length - errors;
  const found = `${count(errors, 'error')}, ${count(warnings, 'warning')}`;
  const looked = `${count(objects, 'object')} in ${count(files, 'file')}`;
  return [...findings.flatMap((finding) => findingLines(finding, page)), `${looked}: ${found}`];
}

function findingLines({ severity, where, object, message }: LintFinding, page: Page): string[] {
  const about = object === undefined ? where : `${where}: ${object}`;
  const lines = wrap(printable(`${severity}: ${about}: ${message}`), page.width - 2);
  return lines.map((line, index) => {
    if (index > 0) return `  ${line}`;
    return page.paint(severity, severity === 'error' ? 'bad' : 'warn') + line.slice(severity.length);
  });
}
