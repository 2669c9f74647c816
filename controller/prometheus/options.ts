import { UsageError, type FlagValues } from '../../runtime/program/flags.ts';
import type { PrometheusServer } from './client.ts';
import { NAMESPACE_ENTRY } from '../../api/namespaceList.ts';

export const PROMETHEUS_FLAGS = {
  prometheus: { type: 'string', multiple: true },
  'prometheus-token-file': { type: 'string', multiple: true },
  'prometheus-header': { type: 'string', multiple: true },
  'prometheus-namespaces': { type: 'string', multiple: true },
} as const;

export const PROMETHEUS_USAGE = `  --prometheus NAME=URL
                       a Prometheus server that signals of Releases and Fleets can name (repeatable); the URL may contain
                       USER:PASSWORD@
  --prometheus-namespaces NAME=NAMESPACE,PREFIX*
                       the namespaces that may query that server (default: all)
  --prometheus-token-file NAME=FILE
                       a file with the bearer token for that server
  --prometheus-header NAME=HEADER:VALUE
                       a header for that server, such as X-Scope-OrgID (repeatable)
`;

/** The servers by name. @throws UsageError, which quotes no password */
export function prometheusServersOf(
  values: FlagValues<typeof PROMETHEUS_FLAGS>,
): Map<string, PrometheusServer> {
  const servers = new Map<string, PrometheusServer>();
  for (const text of values.prometheus ?? []) {
    const [, name = '', url = ''] = /^([^=]+)=(https?:\/\/.+)$/.exec(text) ?? [];
    if (!URL.canParse(url))
      throw new UsageError(
        `--prometheus ${text.replace(/[^=/]*@/, '…@')}: it takes NAME=URL, for example main=http://prometheus:9090`,
      );
    servers.set(name, { url });
  }
  for (const text of values['prometheus-token-file'] ?? []) {
    const [, name = '', file] = /^([^=]+)=(.+)$/.exec(text) ?? [];
    const server = servers.get(name);
    if (server === undefined)
      throw new UsageError('--prometheus-token-file: it takes NAME=FILE, with a NAME of --prometheus');
    server.tokenFile = file;
  }
  for (const text of values['prometheus-header'] ?? []) {
    const [, name = '', header = '', value = ''] = /^([^=]+)=([\w-]+):\s*(.+)$/.exec(text) ?? [];
    const server = servers.get(name);
    if (server === undefined)
      throw new UsageError('--prometheus-header: it takes NAME=HEADER:VALUE, with a NAME of --prometheus');
    server.headers = { ...server.headers, [header.toLowerCase()]: value };
  }
  for (const text of values['prometheus-namespaces'] ?? []) {
    const [, name = '', list = ''] = /^([^=]+)=(.+)$/.exec(text) ?? [];
    const [server, namespaces] = [servers.get(name), list.split(',')];
    if (server === undefined || !namespaces.every((entry) => new RegExp(NAMESPACE_ENTRY).test(entry)))
      throw new UsageError('--prometheus-namespaces: it takes NAME=shop,team-*, with a NAME of --prometheus');
    server.namespaces = [...(server.namespaces ?? []), ...namespaces];
  }
  return servers;
}
