import { cp, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, test } from 'vitest';
import { ANNOTATION_DOCS } from '../../../api/annotations.ts';
import { CLUSTER_REASONS, READY_MEANINGS, REASONS, RULE_SET_REASONS } from '../../../api/conditions.ts';
import { VERBS } from '../../../plugin/verbs.ts';
import { apiReference } from '../../../tools/generate/apiReference.ts';
import { commandsReference } from '../../../tools/generate/commands.ts';
import { generatedFiles, outdatedFiles } from '../../../tools/generate/generate.ts';
import { LONG_ONLY } from '../../support/size.ts';

const root = join(import.meta.dirname, '../../..');
const generated = await generatedFiles();

describe('The generated files', () => {
  let copy: string;
  beforeEach(async () => {
    copy = await mkdtemp(join(tmpdir(), 'convoy-generated-'));
    await cp(join(root, 'manifests'), join(copy, 'manifests'), { recursive: true });
    await cp(join(root, 'docs'), join(copy, 'docs'), { recursive: true });
  });
  afterEach(async () => {
    await rm(copy, { recursive: true });
  });

  it('are up to date', LONG_ONLY, async () => {
    expect(await outdatedFiles(root)).toEqual([]);
  });

  it('are reported as outdated if they are edited, missing or superfluous', async () => {
    await writeFile(join(copy, 'docs/reference/api.md'), 'edited');
    await rm(join(copy, 'manifests/crds/clusters.yaml'));
    await writeFile(join(copy, 'manifests/crds/gone.yaml'), '');
    expect((await outdatedFiles(copy)).sort()).toEqual([
      'docs/reference/api.md',
      'manifests/crds/clusters.yaml',
      'manifests/crds/gone.yaml',
    ]);
  });

  it('include the CRDs, the API reference, the commands, the health rules, the webhook configurations, the dashboard and the alerts', () => {
    const paths = [...generated.keys()];
    expect(paths.filter((path) => !path.startsWith('docs/on-call/'))).toEqual([
      'manifests/crds/releases.yaml',
      'manifests/crds/clusters.yaml',
      'manifests/crds/releaseinventories.yaml',
      'manifests/crds/globalhealthrulesets.yaml',
      'manifests/crds/fleets.yaml',
      'manifests/crds/fleetrollouts.yaml',
      'manifests/crds/fleetwaves.yaml',
      'manifests/crds/fleetactions.yaml',
      'manifests/crds/releasesets.yaml',
      'manifests/crds/releasepolicies.yaml',
      'docs/reference/api.md',
      'docs/reference/commands.md',
      'docs/reference/health-rules.md',
      'manifests/install/webhook/configurations.yaml',
      'manifests/dashboards/fleet.json',
      'manifests/alerts/prometheusrule.yaml',
      'manifests/dashboards/release.json',
      'manifests/alerts/prometheusrule-release.yaml',
    ]);
  });
});

test('Each reason that needs attention has its On-call page', () => {
  const paths = new Set(generated.keys());
  const { Applied: _, AllHealthy: _healthy, NotAssessed: _assessed, ...ofReleases } = READY_MEANINGS;
  const { Connected: _connected, ...ofClusters } = CLUSTER_REASONS;
  const { RulesValid: _valid, ...ofRuleSets } = RULE_SET_REASONS;
  const needed = [
    ...Object.keys(ofReleases),
    ...Object.keys(ofClusters).map((reason) => `cluster/${reason}`),
    ...Object.keys(ofRuleSets).map((reason) => `rule-set/${reason}`),
  ];
  expect(needed.filter((reason) => !paths.has(`docs/on-call/${reason}.md`))).toEqual([]);
});

describe('The API reference', () => {
  const text = apiReference();

  it('contains every reason and annotation', () => {
    const names = [
      ...Object.values(REASONS).flatMap((reasons) => Object.keys(reasons)),
      ...ANNOTATION_DOCS.map(({ name }) => name),
    ];
    expect(names.filter((name) => !text.includes(`\`${name}\``))).toEqual([]);
  });

  it('contains only tables with the same number of cells in each row', () => {
    const cells = (line: string) => line.replaceAll('\\|', '').split('|').length;
    const lines = text.split('\n');
    const malformed = lines.filter((line, index) => {
      const previous = lines[index - 1] ?? '';
      return line.startsWith('|') && previous.startsWith('|') && cells(line) !== cells(previous);
    });
    expect(malformed).toEqual([]);
  });
});

test('The list of commands has each command of the plugin, with its whole summary', async () => {
  const rows = (await commandsReference()).split('\n');
  const missing = VERBS.filter(
    ({ path, summary }) =>
      !rows.some((row) => row.includes(`\`${path.join(' ')}`) && row.endsWith(`| ${summary} |`)),
  );
  expect(missing.map(({ path }) => path.join(' '))).toEqual([]);
});
