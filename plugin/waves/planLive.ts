import { Redaction } from '../../engine/source/redaction.ts';
import { type PlanReport, planReport } from '../offline/plan.ts';
import { homeOf, renderRelease } from '../../client/render/renderRelease.ts';
import { getRelease } from '../../client/session/get.ts';
import { type Session } from '../../client/session/session.ts';

/**
 * Plans how the objects of a Release would be applied and deleted, with its current source and variables.
 * @throws CliProblem if the source cannot be rendered; the errors of KubeClient
 */
export async function planLive(session: Session, name: string): Promise<PlanReport> {
  const release = await getRelease(session, name);
  const { render, secrets, listed, notes = [] } = await renderRelease(homeOf(session, release), release);
  const redaction = new Redaction([...secrets, ...listed]);
  const report = planReport(render.objects, release, render.warnings);
  const redacted = (texts: readonly string[]): string[] => texts.map((text) => redaction.apply(text));
  return { ...report, notes, warnings: redacted(report.warnings), problems: redacted(report.problems) };
}
