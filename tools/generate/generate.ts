import { mkdir, readFile, readdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { parse, stringify } from 'yaml';
import { customResourceDefinition } from '../../api/crd.ts';
import { apiReference } from './apiReference.ts';
import { RESOURCES } from '../../api/group.ts';
import { KINDS } from '../../api/kinds.ts';
import {
  mutatingConfiguration,
  type Registration,
  validatingConfiguration,
} from '../../engine/admission/registration.ts';
import { commandsReference } from './commands.ts';
import { fleetDashboard } from './fleetDashboard.ts';
import { healthRulesReference } from './healthDocs.ts';
import { onCallPages } from './onCall.ts';
import { releaseDashboard } from './releaseDashboard.ts';

const CRDS = 'manifests/crds';
const WEBHOOKS = 'manifests/install/webhook/configurations.yaml';
const HEADER = '# Generated from api/ by `node tools/generate/generate.ts`. Do not edit.\n';
const WEBHOOKS_HEADER =
  '# Generated from engine/admission by `node tools/generate/generate.ts`. Do not edit.\n';

/** The webhook as installed by the manifests. It writes its CA bundle and its paths itself. */
const INSTALLED: Registration = {
  name: 'convoy',
  client: { service: { namespace: 'convoy-system', name: 'convoy-webhook' } },
  exemptNamespaces: ['kube-system', 'convoy-system'],
};

/** Returns the content of all generated files by path, relative to the root of the repository. */
export async function generatedFiles(): Promise<Map<string, string>> {
  const crds = Object.values(KINDS).map((kind): [string, string] => [
    `${CRDS}/${RESOURCES[kind.kind].plural}.yaml`,
    HEADER + yaml(customResourceDefinition(kind)),
  ]);
  return new Map([
    ...crds,
    ['docs/reference/api.md', apiReference()],
    ['docs/reference/commands.md', await commandsReference()],
    ['docs/reference/health-rules.md', healthRulesReference()],
    ...onCallPages(),
    [WEBHOOKS, webhookConfigurations()],
    ['manifests/dashboards/fleet.json', `${JSON.stringify(fleetDashboard(), null, 2)}\n`],
    ['manifests/alerts/prometheusrule.yaml', await prometheusRule('fleet')],
    ['manifests/dashboards/release.json', `${JSON.stringify(releaseDashboard(), null, 2)}\n`],
    ['manifests/alerts/prometheusrule-release.yaml', await prometheusRule('release')],
  ]);
}

/** The alerts as an object of the Prometheus Operator. */
async function prometheusRule(name: string): Promise<string> {
  const rules = await readFile(join(import.meta.dirname, `../../manifests/alerts/${name}.yaml`), 'utf8');
  const object = {
    apiVersion: 'monitoring.coreos.com/v1',
    kind: 'PrometheusRule',
    metadata: { name: `convoy-${name}`, namespace: 'convoy-system', labels: { role: 'alert-rules' } },
    spec: parse(rules) as object,
  };
  return `# Generated from ${name}.yaml by \`node tools/generate/generate.ts\`. Do not edit.\n${yaml(object)}`;
}

function webhookConfigurations(): string {
  const documents = [validatingConfiguration(INSTALLED), mutatingConfiguration(INSTALLED)].map(yaml);
  return WEBHOOKS_HEADER + documents.join('---\n');
}

function yaml(value: object): string {
  return stringify(value, { lineWidth: 0, aliasDuplicateObjects: false });
}

/** Returns the generated files that are missing or out of date, and CRDs of kinds that no longer exist. */
export async function outdatedFiles(root: string): Promise<string[]> {
  const files = await generatedFiles();
  const differing: string[] = [];
  for (const [path, text] of files) {
    if ((await readOrNothing(join(root, path))) !== text) differing.push(path);
  }
  const present = (await readdir(join(root, CRDS))).map((name) => `${CRDS}/${name}`);
  return [...differing, ...present.filter((path) => !files.has(path))];
}

async function readOrNothing(path: string): Promise<string | undefined> {
  try {
    return await readFile(path, 'utf8');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
}

async function write(root: string): Promise<void> {
  for (const [path, text] of await generatedFiles()) {
    await mkdir(dirname(join(root, path)), { recursive: true });
    await writeFile(join(root, path), text);
  }
}

async function main(): Promise<void> {
  const root = join(import.meta.dirname, '..', '..');
  if (!process.argv.includes('--check')) {
    await write(root);
    return;
  }
  const outdated = await outdatedFiles(root);
  if (outdated.length === 0) return;
  console.error(`out of date, run \`node tools/generate/generate.ts\`: ${outdated.join(', ')}`);
  process.exitCode = 1;
}

if (import.meta.main) await main();
