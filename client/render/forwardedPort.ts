import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { SourceError } from '../../engine/source/fetched.ts';

/** `source-controller.flux-system.svc.cluster.local.` */
const SERVICE = /^([a-z\d][a-z\d-]*)\.([a-z\d][a-z\d-]*)\.svc(?:\.|$)/;

/**
 * Makes a Service of the cluster reachable from this machine while `use` runs. A forwarded port also passes network policies.
 * @param kubectlFlags those that select the cluster and the user
 * @returns undefined if the URL is not that of a Service
 * @throws SourceError, and the errors of `use`
 */
export async function withForwardedPort<Result>(
  url: URL,
  { kubectlFlags, signal }: { kubectlFlags: readonly string[]; signal: AbortSignal },
  use: (local: URL) => Promise<Result>,
): Promise<Result | undefined> {
  const [, name, namespace = ''] = SERVICE.exec(url.hostname) ?? [];
  if (name === undefined || url.protocol !== 'http:') return undefined;
  const args = ['port-forward', '--namespace', namespace, `service/${name}`, `:${url.port || '80'}`];
  const child = spawn('kubectl', [...args, '--address=127.0.0.1', ...kubectlFlags], {
    stdio: ['ignore', 'pipe', 'pipe'],
    signal,
  });
  let said = '';
  child.stderr.setEncoding('utf8').on('data', (part: string) => (said = (said + part).slice(0, 500)));
  const port = new Promise<string>((resolve, reject) => {
    const fail = (why: string): void =>
      reject(
        new SourceError(
          `kubectl ${args.join(' ')} failed: ${why}: get the right to create pods/portforward in ${namespace}, or use -f with local files`,
        ),
      );
    createInterface({ input: child.stdout }).on('line', (line) => {
      const found = /^Forwarding from 127\.0\.0\.1:(\d+)/.exec(line)?.[1];
      if (found !== undefined) resolve(found);
    });
    child.on('error', (error) => fail(error.message)).on('close', () => fail(said.trim()));
  });
  try {
    return await use(new URL(`http://127.0.0.1:${await port}${url.pathname}${url.search}`));
  } finally {
    child.kill();
  }
}
