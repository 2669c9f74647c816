import { spawn } from 'node:child_process';
import { userInfo } from 'node:os';
import { setFlagsFromString } from 'node:v8';
import type { Fleet } from '../../api/fleet/fleet.ts';
import { RESOURCES } from '../../api/group.ts';
import type { Command, Invocation } from '../cli/command.ts';
import { whileConnected } from '../cli/connected.ts';
import { warnTo } from '../cli/io.ts';
import { usageProblem } from '../../client/base/problem.ts';
import { CLIENT_VERSION } from '../../client/base/version.ts';
import { getNamed, getRelease } from '../../client/session/get.ts';
import type { Session } from '../../client/session/session.ts';
import { Access } from './access.ts';
import { pageFiles } from '../../client/dashboard/assets.ts';
import { dataRoutes } from '../../client/dashboard/routes.ts';
import { portOf, serve } from './server.ts';
import { Watched } from '../../client/dashboard/watched.ts';
import { userOf } from '../../client/dashboard/identity.ts';
import { unlessAborted } from '../../runtime/time/clock.ts';

/** The `dashboard` command: serves a page on this machine, with your kubeconfig and your rights, until Ctrl-C. */
export const dashboard: Command = async (call) => {
  const { flags, io, name } = call;
  // V8 would answer a burst of events with 70 MiB more heap, and this command runs for hours.
  setFlagsFromString('--semi-space-growth-factor=1');
  setFlagsFromString('--heap-growing-percent=30');
  // The watches would keep the process alive after a failure, such as a port that is in use.
  const ending = new AbortController();
  return await whileConnected(call, async (session, interrupted) => {
    const signal = AbortSignal.any([interrupted, ending.signal]);
    const path = await pathOf(session, name);
    const watched = await Watched.open(session, flags.allNamespaces ? undefined : flags.namespace, {
      signal,
      warn: warnTo(io),
    });
    const access = new Access();
    const hello = {
      type: 'hello',
      cluster: await clusterName(call, session),
      server: session.server,
      user: await userOf(session.client),
      namespace: watched.namespaces?.[0],
      isReadOnly: flags.readOnly,
      flags: session.kubectlFlags,
      version: CLIENT_VERSION,
    } as const;
    const routes = { files: pageFiles(), data: dataRoutes(watched, hello) };
    const server = await serve(routes, access, flags.port);
    const origin = `http://127.0.0.1:${portOf(server)}`;
    io.stdout.write(
      [
        `Cluster ${hello.cluster}, as ${hello.user}${flags.readOnly ? ', read-only' : ''}`,
        `${origin}${path}#token=${access.token}`,
        ...sshHint(call, portOf(server)),
        io.stdout.isTTY ? '(space) open the browser · (ctrl-c) stop' : '',
        '',
      ].join('\n'),
    );
    const forget = io.onKey((key) => {
      if (key === ' ') openBrowser(`${origin}${path}#code=${access.code()}`);
    });
    try {
      await unlessAborted(new Promise(() => undefined), signal);
      return 0;
    } finally {
      forget();
      server.close();
      server.closeAllConnections();
      await watched.ended();
    }
  }).finally(() => ending.abort());
};

/** `release/shop` becomes `/releases/apps/shop`. @throws CliProblem if it does not exist */
async function pathOf(session: Session, wanted: string | undefined): Promise<string> {
  if (wanted === undefined) return '/';
  const [, kind, name = ''] = /^(release|fleet)s?\/([^/]+)$/.exec(wanted) ?? [];
  if (name === '')
    throw usageProblem(
      `cannot show ${JSON.stringify(wanted)}`,
      'use for example: kubectl convoy dashboard release/shop',
    );
  const { metadata } = await (kind === 'fleet'
    ? getNamed<Fleet>(session, RESOURCES.Fleet, name)
    : getRelease(session, name));
  return `/${kind}s/${metadata.namespace ?? ''}/${metadata.name}`;
}

/** The name of the context says more than an address. */
async function clusterName({ flags, io }: Invocation, { server }: Session): Promise<string> {
  const { currentContext } = await import('../../client/session/session.ts');
  return (await currentContext(flags, io.env)) ?? new URL(server).host;
}

function sshHint({ io }: Invocation, port: number): string[] {
  const [, , host = ''] = (io.env['SSH_CONNECTION'] ?? '').split(' ');
  if (host === '') return [];
  return [`From your own machine: ssh -L ${port}:127.0.0.1:${port} ${userInfo().username}@${host}`];
}

function openBrowser(url: string): void {
  const program = process.platform === 'darwin' ? 'open' : 'xdg-open';
  const child = spawn(program, [url], { stdio: 'ignore', detached: true });
  // Without a browser, the printed address has to be enough.
  child.on('error', () => undefined);
  child.unref();
}
