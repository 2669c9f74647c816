import { execFile } from 'node:child_process';
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { parseAllDocuments } from 'yaml';
import type { KubeObject } from '../../api/object.ts';
import { canonicalJson } from '../../engine/objects/canonical.ts';
import { RENDER_LIMITS } from '../../engine/objects/limits.ts';
import { parseYaml } from '../../engine/yaml/yaml.ts';
import type { Cluster } from '../controlplane/cluster.ts';
import { WAIT_LIMIT_MS } from '../controlplane/limits.ts';
import type { GivenChart } from './folder.ts';

interface Place {
  cluster: Cluster;
  namespace: string;
  /** For temporary files. */
  folder: string;
}

/** The real helm with one chart. */
export class Helm {
  readonly #chart: GivenChart;
  readonly #place: Place;

  constructor(chart: GivenChart, place: Place) {
    this.#chart = chart;
    this.#place = place;
  }

  async archive(): Promise<Buffer> {
    const [{ path }, { folder }] = [this.#chart, this.#place];
    if (path.endsWith('.tgz')) return await readFile(path);
    await this.#run('package', path, '--destination', folder);
    return await readFile(join(folder, (await readdir(folder)).find((name) => name.endsWith('.tgz')) ?? ''));
  }

  /** Creates the CRDs of `crds/`, as `helm install` does before it renders. */
  async createCrds(): Promise<KubeObject[]> {
    if ((await this.#run('show', 'crds', this.#chart.path)).trim() === '') return [];
    const { cluster, folder } = this.#place;
    // Only a render leaves out those of dependencies that are switched off. They come before the first template.
    const text = await this.#run('template', ...this.#named, '--include-crds');
    const { name } = parseAllDocuments(await this.#run('show', 'chart', this.#chart.path))[0]?.toJS() as {
      name: string;
    };
    const items = objectsIn(
      text.split(new RegExp(`^---\n# Source: ${name}/(?:charts/[^/]+/)*templates/`, 'm'))[0] ?? '',
    );
    if (items.length === 0) return [];
    const file = join(folder, 'crds.json');
    await writeFile(file, JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
    await cluster.kubectl('apply', '--server-side', '-f', file);
    await cluster.kubectl('wait', '--for=condition=Established', '-f', file);
    return items;
  }

  /** The objects and hooks of an install. If the cluster lacks one of their types, helm only renders them offline. */
  async render(): Promise<KubeObject[]> {
    const flags = ['--dry-run=server', '--disable-openapi-validation', '--skip-tests'];
    const text = await this.#run('template', ...this.#named, ...flags).catch(async (error: unknown) => {
      if (!String(error).includes('no matches for kind')) throw error;
      const { gitVersion } = await this.#place.cluster.api.must('GET', '/version');
      return await this.#run(
        'template',
        ...this.#named,
        '--skip-tests',
        `--kube-version=${String(gitVersion)}`,
      );
    });
    return objectsIn(text);
  }

  /** @returns why helm cannot install it; undefined if it has */
  async install(): Promise<string | undefined> {
    return await this.#run(
      'install',
      ...this.#named,
      '--disable-openapi-validation',
      `--timeout=${WAIT_LIMIT_MS}ms`,
    ).then(
      () => undefined,
      (error: unknown) =>
        /^Error: .*/m.exec((error as { stderr?: string }).stderr ?? '')?.[0] ?? String(error),
    );
  }

  async uninstall(): Promise<void> {
    await this.#run('uninstall', 'app', '--ignore-not-found', `--timeout=${WAIT_LIMIT_MS}ms`);
  }

  get #named(): string[] {
    const { path, valuesFile } = this.#chart;
    return ['app', path, ...(valuesFile === undefined ? [] : ['--values', valuesFile])];
  }

  async #run(...words: string[]): Promise<string> {
    const { cluster, namespace, folder } = this.#place;
    const env = { ...process.env, HOME: folder, KUBECONFIG: cluster.kubeconfigPath };
    const options = { env, maxBuffer: 256 * 1024 ** 2 };
    return (await promisify(execFile)('helm', [...words, '-n', namespace], options)).stdout;
  }
}

function objectsIn(text: string): KubeObject[] {
  return parseYaml(text, 'helm', { ...RENDER_LIMITS, isLenient: true })
    .map(({ value }) => JSON.parse(canonicalJson(value)) as KubeObject)
    .flatMap((object) =>
      object.kind.endsWith('List') ? ((object['items'] ?? []) as KubeObject[]) : [object],
    );
}
