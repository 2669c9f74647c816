import { count } from '../../api/text.ts';
import type { Command } from '../cli/command.ts';
import { joinSections, paragraph, type Page } from '../../client/lines/page.ts';
import { withSession } from '../../client/session/session.ts';
import { printResult } from '../page/print.ts';
import { SHARING_CHECKS } from './sharingChecks.ts';
import { CONTENT_CHECKS } from './contentChecks.ts';
import { CONTROLLER_CHECKS } from './controllerChecks.ts';
import { type Facts, readFacts } from './facts.ts';
import { type Finding, warning } from './finding.ts';
import { WEBHOOK_CHECKS } from './webhookChecks.ts';
import { DASHBOARD_CHECKS } from './dashboardChecks.ts';
import { storedFormatOf } from '../../engine/migrate/crds.ts';
import { leftDataFindings } from './leftData.ts';
import { POLICY_CHECKS } from './policyChecks.ts';
import { PROMETHEUS_CHECKS } from './prometheusChecks.ts';
import { changedDefaults } from '../../engine/migrate/migrate.ts';

/** These need no controller. */
const LOCAL_CHECKS = { ...CONTENT_CHECKS, ...POLICY_CHECKS };
const CHECKS = {
  ...CONTROLLER_CHECKS,
  ...WEBHOOK_CHECKS,
  ...LOCAL_CHECKS,
  ...PROMETHEUS_CHECKS,
  ...SHARING_CHECKS,
};

/** The `doctor` command: says what is wrong with Convoy in a cluster, and how to fix it. The exit code is 1 if there are errors. */
export const doctor: Command = async (call) => {
  const { flags, io } = call;
  const { facts, left } = await withSession(flags, io.env, async (session) => {
    const read = await readFacts(session, () => io.now());
    return { facts: read, left: await leftDataFindings(session, read) };
  });
  const checks = { ...CHECKS, ...(facts.dashboards.length > 0 && DASHBOARD_CHECKS) };
  const results = Object.entries(isOnlyLocal(facts) ? LOCAL_CHECKS : checks).map(([check, run]) => ({
    check,
    findings: run(facts),
  }));
  results.push({ check: 'data has a Release', findings: left });
  const changed = changedDefaults(facts.releases).flatMap(({ what, releases, toKeep }) =>
    warning(what, [toKeep], releases.join('\n')),
  );
  if (changed.length > 0) results.push({ check: 'Releases keep their defaults', findings: changed });
  const findings = results.flatMap((result) => result.findings);
  const passed = results.filter((result) => result.findings.length === 0).length;
  const data = { findings, passed, notChecked: facts.unread, format: storedFormatOf(facts.crds.values()) };
  await printResult(call, data, (layout) => page(layout, findings, passed, facts));
  return findings.some(({ severity }) => severity === 'error') ? 1 : 0;
};

/** Nothing is installed, and nothing needs to be. */
function isOnlyLocal({ controllers, webhooks, configurations, releases, fleets, sets }: Facts): boolean {
  const isBare =
    configurations.size === 0 && [controllers, webhooks, fleets, sets].every(({ length }) => length === 0);
  return isBare && releases.length > 0 && releases.every(({ status }) => status?.local !== undefined);
}

function page(layout: Page, findings: Finding[], passed: number, facts: Facts): string[] {
  const { paint } = layout;
  const order = { error: 0, warning: 1 };
  const sorted = findings.toSorted((a, b) => order[a.severity] - order[b.severity]);
  const sections = sorted.map(({ severity, what, why, fix }) => [
    `${severity === 'error' ? paint('✕', 'bad') : paint('!', 'warn')} ${paint(capitalized(what), 'strong')}`,
    ...(why === undefined ? [] : paragraph(layout, why)),
    ...fix.map((line) => `  ${paint('fix:', 'dim')} ${line}`),
  ]);
  const unread = facts.unread.length === 0 ? '' : `; you may not read ${facts.unread.join(', ')}`;
  const format = storedFormatOf(facts.crds.values());
  return joinSections([
    ...sections,
    [
      ...(format === undefined
        ? []
        : [`The installed CRDs are of format ${format}. CHANGELOG.md has the upgrade steps.`]),
      `${paint('✔', 'good')} ${count(passed, 'check')} passed${isOnlyLocal(facts) ? '; no controller is installed, and all Releases use --local' : ''}${unread}`,
    ],
  ]);
}

function capitalized(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}
