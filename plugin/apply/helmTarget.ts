// A pipeline may name its target with the variables of helm, which kubectl does not read (docs/guides/apply.md, "In a pipeline").
import { CliProblem } from '../../client/base/problem.ts';
import { connectionOf, currentContext, type Session } from '../../client/session/session.ts';
import { printable } from '../../client/text/text.ts';
import { ConfigError } from '../../kube/config/kubeconfig.ts';
import { unless } from '../../kube/transport/errors.ts';
import type { Invocation } from '../cli/command.ts';
import { shellWord } from '../../api/text.ts';

type Call = Pick<Invocation, 'flags' | 'io'>;

/** @throws CliProblem if helm would change another cluster, and no flag decides */
export async function refuseOtherCluster({ flags, io: { env } }: Call, session: Session): Promise<void> {
  const { HELM_KUBEAPISERVER: server = '', HELM_KUBECONTEXT: context = '' } = env;
  if ((flags.context ?? flags.cluster ?? flags.overrides.server) !== undefined) return;
  if (server !== '' && !isSameServer(server, session.server))
    throw refusal('HELM_KUBEAPISERVER', 'cluster', {
      why: `kubectl would use ${URL.parse(session.server)?.origin ?? 'another server'}`,
      flag: '--server "$HELM_KUBEAPISERVER"',
    });
  if (context === '') return;
  const current = await currentContext(flags, env);
  if (context === current) return;
  const named = await connectionOf({ ...flags, context }, env).catch(
    unless((error) => error instanceof ConfigError),
  );
  const isNamespaceGiven = flags.namespace !== undefined || (env['HELM_NAMESPACE'] ?? '') !== '';
  const isSameNamespace = isNamespaceGiven || (named?.namespace ?? 'default') === session.namespace;
  if (named !== undefined && isSameServer(named.server, session.server) && isSameNamespace) return;
  throw refusal('HELM_KUBECONTEXT', 'context', {
    why: `helm would use ${context}, and kubectl ${current ?? 'the cluster of this pod'}`,
    flag: `--context ${shellWord(context)}`,
  });
}

/** Call it if the namespace of the session is used. @throws CliProblem if helm would use another one, and no flag decides */
export function refuseOtherNamespace({ flags, io }: Call, { namespace }: Session): void {
  const { HELM_NAMESPACE: named = '' } = io.env;
  if (flags.namespace !== undefined || named === '' || named === namespace) return;
  throw refusal('HELM_NAMESPACE', 'namespace', {
    why: `helm would use ${named}, and kubectl ${namespace}`,
    flag: `--namespace ${named}`,
  });
}

function isSameServer(one: string, other: string): boolean {
  const plain = (address: string): string => URL.parse(address)?.href.replace(/\/$/, '') ?? address;
  return plain(one) === plain(other);
}

function refusal(variable: string, what: string, { why, flag }: { why: string; flag: string }): CliProblem {
  return new CliProblem(`${variable} names another ${what}, so nothing was changed`, {
    why: [printable(why)],
    hints: [`add ${printable(flag)}, or unset ${variable}`],
  });
}
