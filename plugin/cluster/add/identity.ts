// `cluster add --identity`: the Cluster gets a ServiceAccount in place of a token (docs/guides/identity.md, "Clusters").
import type { Kubeconfig } from '../../../api/cluster.ts';
import type { KubeObject } from '../../../api/object.ts';
import { CliProblem, usageProblem } from '../../../client/base/problem.ts';
import type { Session } from '../../../client/session/session.ts';
import { printable } from '../../../client/text/text.ts';
import { problemOfServer } from '../../../engine/identity/hosts.ts';
import { ANNOTATIONS, claimsFor } from '../../../engine/identity/trust.ts';
import { defined } from '../../../engine/objects/value.ts';
import { issuerOf } from '../../../kube/issuer.ts';
import { isForbidden, isNotFound, unless } from '../../../kube/transport/errors.ts';
import type { Flags } from '../../cli/flags.ts';
import { certificatesIn } from './kubeconfig.ts';
import { shellWord } from '../../../api/text.ts';

export interface Login {
  kubeconfig: Kubeconfig & Required<Pick<Kubeconfig, 'server' | 'identity'>>;
  /** As whom the target knows it. */
  user: string;
  /** Its server is not that of the context. */
  isOwnAddress: boolean;
}

interface Given {
  /** Name of the ServiceAccount. */
  account: string;
  there: Session;
  /** Of `--server`, now or earlier. */
  server: string | undefined;
  /** Of an earlier run. The target may have been rebuilt since, at another address. */
  earlier: { kubeconfig: Kubeconfig | undefined; user: string | undefined; isSameTarget: boolean };
}

const FLAG_OF: readonly [field: string, flag: string][] = [
  ['server', '--server'],
  ['identity.cluster', '--eks-cluster'],
];

/** @returns undefined if the Cluster gets a token @throws CliProblem */
export function loginOf(flags: Flags, { account, there, server, earlier }: Given): Login | undefined {
  const provider = flags.identity ?? earlier.kubeconfig?.identity?.provider ?? 'none';
  if (provider === 'none') {
    if ((flags.targetUser ?? flags.eksCluster) === undefined) return undefined;
    throw usageProblem('--target-user and --eks-cluster need --identity', 'add it, or remove them');
  }
  if (flags.tlsServerName !== undefined)
    throw usageProblem(
      '--tls-server-name cannot be used with --identity',
      'give --server a name that the certificate has',
    );
  const same = earlier.kubeconfig?.identity?.provider === provider ? earlier : undefined;
  const user = flags.targetUser ?? same?.user;
  if (user === undefined || user === '')
    throw usageProblem(
      `${flags.identity === undefined ? 'the identity of this Cluster' : '--identity'} requires --target-user`,
      'name the user that the target knows this login as (docs/guides/identity.md)',
    );
  const authorities = provider === 'Google' ? [] : certificatesIn(there.config.caPem ?? '');
  const kubeconfig = {
    server: server ?? (same?.isSameTarget === true ? same.kubeconfig?.server : undefined) ?? there.server,
    ...(authorities.length > 0 && {
      certificateAuthorityData: Buffer.from(`${authorities.join('\n')}\n`).toString('base64'),
    }),
    identity: {
      provider,
      serviceAccountName: account,
      ...defined({ cluster: flags.eksCluster ?? same?.kubeconfig?.identity?.cluster }),
    },
  };
  const problem = problemOfServer(kubeconfig);
  if (problem === undefined) return { kubeconfig, user, isOwnAddress: server !== undefined };
  const [field = '', flag = field] = FLAG_OF.find(([name]) => problem.startsWith(`${name}:`)) ?? [];
  throw usageProblem(`--identity ${provider} cannot be used`, flag + problem.slice(field.length));
}

/** The ServiceAccount that logs in, and its right to request its own tokens. */
export function loginObjects(
  at: { namespace: string; name: string },
  annotations: Record<string, string>,
): KubeObject[] {
  const [apiGroup, { name, namespace }] = ['rbac.authorization.k8s.io', at];
  const apiVersion = `${apiGroup}/v1`;
  const rule = {
    apiGroups: [''],
    resources: ['serviceaccounts/token'],
    resourceNames: [name],
    verbs: ['create'],
  };
  const subjects = [{ kind: 'ServiceAccount', name, namespace }];
  return [
    { apiVersion, kind: 'Role', metadata: at, rules: [rule] },
    { apiVersion, kind: 'RoleBinding', metadata: at, subjects, roleRef: { apiGroup, kind: 'Role', name } },
    // Last, since its change makes the controller try again.
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { ...at, annotations } },
  ];
}

/** What the target or its cloud has to trust, and the annotations that the ServiceAccount still lacks. @throws CliProblem if it cannot */
export async function trustLines(
  { session, there }: Record<'session' | 'there', Session>,
  { kubeconfig, user }: Login,
  live: KubeObject | undefined,
): Promise<string[]> {
  const { namespace } = session;
  const {
    server,
    identity: { provider, serviceAccountName: name },
  } = kubeconfig;
  const read = ({ transport }: Session): Promise<string | undefined> =>
    issuerOf(transport).catch(unless(isForbidden, isNotFound));
  const own = await read(session);
  if (provider === 'Kubernetes' && own !== undefined && own === (await read(there)))
    throw new CliProblem(
      `--identity Kubernetes cannot be used, since both clusters have the issuer ${printable(own)}`,
      {
        why: ['an API server does not start if its authentication config names its own issuer'],
        hints: [
          'give one of them another --service-account-issuer first (docs/guides/identity.md)',
          'or store a token: --identity none',
        ],
      },
    );
  const issuer = own ?? 'that of /.well-known/openid-configuration, which you may not read';
  const { subject, audience } = claimsFor(provider, { issuer, namespace, name, server });
  const lacking = ANNOTATIONS[provider].filter(
    (one) => one.isOptional !== true && live?.metadata.annotations?.[one.name] === undefined,
  );
  return [
    `${provider === 'Kubernetes' ? 'The target' : provider} has to trust this login, and the target has to know it as the user ${user}:`,
    `  issuer    ${issuer}`,
    `  subject   ${subject}`,
    `  audience  ${audience}`,
    ...(lacking.length === 0
      ? []
      : [
          'Then say whom it logs in as:',
          `  kubectl -n ${namespace} annotate serviceaccount ${name} ${lacking.map((one) => shellWord(`${one.name}=${one.example}`)).join(' ')}`,
        ]),
    '',
  ].map((line) => printable(line));
}
