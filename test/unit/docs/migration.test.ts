import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Release } from '../../../api/release.ts';
import { validate } from '../../../api/validation/validate.ts';
import { guessingScopes } from '../../../engine/render/namespace.ts';
import { renderTexts } from '../../../engine/render/render.ts';
import { planOffline, planReport, type PlanReport, type PlanWave } from '../../../plugin/offline/plan.ts';
import {
  exampleFolder,
  examplePath,
  releasesFor,
  type Tool,
  TOOLS,
} from '../../support/migrationExamples.ts';
import { ROOT } from '../checks/tree.ts';

const NAMESPACE = 'default';

const guideFor = (tool: Tool): Promise<string> => readFile(join(ROOT, `docs/guides/from-${tool}.md`), 'utf8');

function planned(release: Release): PlanReport {
  const texts = [{ path: 'spec.source.inline', text: release.spec.source.inline ?? '' }];
  return planOffline({ texts, release, allowEmpty: false }, NAMESPACE);
}

/** Plans the objects of a file as if a Helm chart had rendered them. */
async function plannedAsChart(path: string, release: Release): Promise<PlanReport> {
  const texts = [{ path, text: await readFile(path, 'utf8'), madeBy: 'helm' as const }];
  const options = { targetNamespace: NAMESPACE, scopeOf: guessingScopes(new Set()) };
  const { objects, warnings } = renderTexts(texts, options);
  return planReport(objects, release, warnings);
}

/** The rows of a table that says how an example is applied. */
function stepsOf({ hooks, waves }: PlanReport): string[] {
  return [
    ...hooks.map(({ phase, name }) => `| ${phase} hook | Job ${name} |`),
    ...waves.map((wave) => {
      const gate = wave.gate === undefined ? '' : `, when wave ${wave.gate.after} is healthy`;
      return `| wave ${wave.number}${gate} | ${objectsIn(wave)} |`;
    }),
  ];
}

function objectsIn({ stages }: PlanWave): string {
  const objects = stages.flatMap((stage) => stage.objects);
  return objects.map(({ kind, name }) => `${kind} ${name}`).join(', ');
}

describe.each(TOOLS)('The guide for users of %s', (tool) => {
  it('links to its example', async () => {
    expect(await guideFor(tool)).toContain(`](../../${exampleFolder(tool)}/after.yaml)`);
  });

  it('has valid Releases', async () => {
    const releases = await releasesFor(tool);
    expect(await Promise.all(releases.map(validate))).toEqual(releases.map(() => []));
    for (const { warnings, problems } of releases.map(planned))
      expect({ warnings, problems }).toEqual({ warnings: [], problems: [] });
  });
});

it('The guide for users of kapp says in which order the objects of its example are applied', async () => {
  const rows = (await releasesFor('kapp')).map(planned).flatMap(stepsOf);
  expect(await guideFor('kapp')).toContain(`\n|---|---|\n${rows.join('\n')}\n\n`);
});

it('The example for users of Argo CD is applied in the order of its annotations', async () => {
  expect((await releasesFor('argo-cd')).map(planned).flatMap(stepsOf)).toEqual([
    '| preSync hook | Job backup |',
    '| wave 0 | ConfigMap settings |',
    '| wave 1, when wave 0 is healthy | Deployment web |',
  ]);
});

describe('The guide for users of Helm', () => {
  it('has a valid Release for a chart in a registry', async () => {
    const releases = await releasesFor('helm', 'chart.yaml');
    expect(await Promise.all(releases.map(validate))).toEqual([[]]);
  });

  it('translates the annotations of Helm as Convoy does for a chart', async () => {
    const [release] = await releasesFor('helm');
    if (release === undefined) throw new Error('the example has no Release');
    const chart = await plannedAsChart(examplePath('helm', 'before.yaml'), release);
    expect(chart).toEqual({ ...planned(release), notes: [] });
  });
});
