import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { afterAll, beforeAll } from 'vitest';
import { stringify } from 'yaml';
import { freePorts } from '../controlplane/ports.ts';
import { tied } from '../controlplane/processes.ts';
import { ensurePrometheus } from '../../tools/programs/debian.ts';

const TARGETS = 'targets.json';
const JOB = {
  job_name: 'convoy',
  scrape_interval: '1s',
  // The label `namespace` is that of the Fleet, not that of the controller.
  honor_labels: true,
  file_sd_configs: [{ files: [TARGETS], refresh_interval: '1s' }],
};

export interface Series {
  metric: Record<string, string>;
  value: [number, string];
}

/** A Prometheus server on loopback that reads metrics every second. */
export class PrometheusServer {
  readonly url: string;
  readonly #child: ChildProcess;
  readonly #folder: string;

  private constructor(url: string, child: ChildProcess, folder: string) {
    this.url = url;
    this.#child = child;
    this.#folder = folder;
  }

  static async start(): Promise<PrometheusServer> {
    const programs = await ensurePrometheus((line) => console.log(line));
    const folder = await mkdtemp(join(tmpdir(), 'convoy-prometheus-'));
    await writeFile(join(folder, 'prometheus.yml'), stringify({ scrape_configs: [JOB] }));
    const [port = 0] = await freePorts(1);
    const args = [
      ...['--config.file=prometheus.yml', '--storage.tsdb.path=data', '--log.level=info'],
      `--web.listen-address=127.0.0.1:${port}`,
    ];
    const command = tied(join(programs, 'prometheus'), args);
    const child = spawn(...command, { cwd: folder, stdio: ['ignore', 'ignore', 'pipe'] });
    for await (const line of createInterface({ input: child.stderr })) {
      if (!line.includes('ready to receive web requests')) continue;
      child.stderr.resume();
      return new PrometheusServer(`http://127.0.0.1:${port}`, child, folder);
    }
    throw new Error('Prometheus ended before it was ready');
  }

  /** Reads the metrics of these addresses, `host:port`, from now on. */
  async scrape(...targets: string[]): Promise<void> {
    await writeFile(join(this.#folder, TARGETS), JSON.stringify([{ targets }]));
  }

  async query(query: string): Promise<Series[]> {
    const response = await fetch(`${this.url}/api/v1/query?${new URLSearchParams({ query }).toString()}`);
    const { error, data } = (await response.json()) as { error?: string; data?: { result: Series[] } };
    if (data === undefined) throw new Error(`${query}: ${error ?? response.status}`);
    return data.result;
  }

  async stop(): Promise<void> {
    const exited = once(this.#child, 'exit');
    this.#child.kill('SIGKILL');
    await exited;
    await rm(this.#folder, { recursive: true, force: true });
  }
}

/** Runs Prometheus during the tests of a file. */
export function usePrometheus(): () => PrometheusServer {
  let server: PrometheusServer | undefined;
  beforeAll(async () => (server = await PrometheusServer.start()));
  afterAll(() => server?.stop());
  return () => {
    if (server === undefined) throw new Error('Prometheus is only available in tests');
    return server;
  };
}
