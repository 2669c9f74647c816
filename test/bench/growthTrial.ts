import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { API_VERSION } from '../../api/group.ts';
import type { ReleaseSet } from '../../api/set.ts';
import { PLUGIN_FILE } from '../../tools/plugin/build.ts';
import type { ApiAccess } from '../controlplane/apiAccess.ts';
import type { Installation } from './installation.ts';
import { type Cost, costOf, type Worker } from './meter.ts';

export const LIMIT_MS = 180_000;
const COMMAND: Worker = { agent: /^kubectl-convoy/, pids: [] };

/** The steps of one shape at one size, in a namespace and a Git repository of their own. */
export class Trial {
  readonly costs = new Map<string, Cost>();
  readonly installation: Installation;
  readonly namespace: string;
  readonly folder: string;

  constructor(installation: Installation, namespace: string) {
    this.installation = installation;
    this.namespace = namespace;
    this.folder = join(installation.folder, namespace);
  }

  get api(): ApiAccess {
    return this.installation.cluster.api;
  }

  path(plural: string): string {
    return `/apis/${API_VERSION}/namespaces/${this.namespace}/${plural}`;
  }

  /** Waits until a condition of the object `app` has this text in its reason or its message. */
  reached(plural: string, part: string): Promise<unknown> {
    return this.api.waitForNamed(
      this.path(plural),
      'app',
      (object) => {
        const { metadata, status } = object as unknown as ReleaseSet;
        return (status?.conditions ?? []).some(
          ({ observedGeneration, reason, message }) =>
            observedGeneration === metadata.generation && `${reason} ${message}`.includes(part),
        );
      },
      LIMIT_MS,
    );
  }

  /** A difference or a finding ends a command with 1, and prints no error. */
  async run(program: string, line: string): Promise<void> {
    const env = { ...process.env, KUBECONFIG: this.installation.cluster.kubeconfigPath };
    await promisify(execFile)(program, line.split(' '), { cwd: this.folder, env, maxBuffer: 1 << 30 }).catch(
      (error: unknown) => {
        const { code, stderr } = error as { code: number; stderr: string };
        if (code !== 1 || !/diff|doctor|cluster|import/.test(line) || stderr.includes('error:')) throw error;
      },
    );
  }

  async measure(name: string, worker: Worker, work: () => Promise<unknown>): Promise<void> {
    this.costs.set(name, await costOf(this.installation.cluster, worker, work, () => false));
  }

  command(line: string, name = line.replace(/ (?:app\b|-|\d).*/, '')): Promise<void> {
    const scope = /^(?:diff|doctor|health|import)/.test(line) ? '' : ` -n ${this.namespace}`;
    return this.measure(name, COMMAND, () => this.run(PLUGIN_FILE, line + scope));
  }

  byController(name: string, work: () => Promise<unknown>): Promise<void> {
    return this.measure(
      `controller: ${name}`,
      { agent: /^convoy/, pids: this.installation.pids.slice(1) },
      work,
    );
  }
}
