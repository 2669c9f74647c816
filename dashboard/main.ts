// The dashboard for a team (docs/guides/dashboard.md, "Who may do what").
import { once } from 'node:events';
import { createServer } from 'node:http';
import { DASHBOARD_NAME } from '../api/dashboard.ts';
import { pageFiles } from '../client/dashboard/assets.ts';
import { KubeClient } from '../kube/client.ts';
import { loadConfig } from '../kube/config/config.ts';
import { hasRight } from '../kube/reviews.ts';
import { createLog } from '../runtime/program/log.ts';
import { main } from '../runtime/program/main.ts';
import { listenAt } from '../runtime/web/listen.ts';
import { openHome } from './data/identity.ts';
import { Previews } from './data/previews.ts';
import { Teams } from './data/teams.ts';
import { Cookies } from './login/cookies.ts';
import { Provider } from './login/provider.ts';
import { ensureCookieKey, readClient } from './login/secrets.ts';
import { type Options, parseOptions, USAGE } from './options.ts';
import { answer } from './server.ts';
import { Logouts } from './login/logouts.ts';

const MAX_CONNECTIONS = 2_000;

async function run(options: Options, signal: AbortSignal): Promise<void> {
  const { kubeconfig, context, settings, namespace } = options;
  const log = createLog(options.logLevel, []);
  const home = openHome(await loadConfig({ kubeconfig, context }), options.networks);
  const client = new KubeClient(home.transport);
  await refuseWideRights(client);
  const services = {
    settings,
    log,
    home,
    files: pageFiles(),
    cookies: new Cookies(await ensureCookieKey(client, namespace), settings),
    provider: new Provider(settings, () => readClient(client, { namespace, name: settings.secret })),
    teams: new Teams(home, { only: options.releasesNamespace, warn: (text) => log.warn(text) }),
    previews: new Previews(home),
    logouts: new Logouts(),
  };
  const server = createServer((request, response) => void answer(services, request, response));
  server.maxConnections = MAX_CONNECTIONS;
  log.info({ url: `http://${await listenAt(server, options.listen)}` }, 'started');

  if (!signal.aborted) await once(signal, 'abort');
  server.close();
  server.closeAllConnections();
  services.teams.close();
  services.previews.close();
  await Promise.all([services.provider.close(), home.transport.close()]);
  log.info('stopped');
}

/** An empty list of `resourceNames` allows every name, which is an easy mistake in a patch. */
async function refuseWideRights(client: KubeClient): Promise<void> {
  if (await hasRight(client, { verb: 'impersonate', resource: 'groups', name: 'system:masters' }))
    throw new Error(
      `its ServiceAccount may impersonate system:masters: list your groups as resourceNames in the ClusterRole ${DASHBOARD_NAME}, and bind no other role to it`,
    );
}

await main(DASHBOARD_NAME, { usage: USAGE, parse: parseOptions, run });
