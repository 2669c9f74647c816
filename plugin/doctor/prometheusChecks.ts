// Whether signals can reach their Prometheus servers.
//
// Example: the Release `shop` names the server `main`, which the controller has only for `team-*`. The flags of the controller show that.
// Whether `main` answers is known only in the cluster, so a pod of the controller is asked through the API server.
import type { Fleet } from '../../api/fleet/fleet.ts';
import { listsNamespace } from '../../api/namespaceList.ts';
import type { KubeObject } from '../../api/object.ts';
import type { ServerState } from '../../api/prometheusCheck.ts';
import { firstLines, shellWord } from '../../api/text.ts';
import { signalsOf } from '../../engine/signals/timing.ts';
import type { Facts, Found } from './facts.ts';
import { type Check, error, type Finding, UPGRADE, warning } from './finding.ts';
import { flagValues, watches } from './flags.ts';

const NAMED = 5;

export const PROMETHEUS_CHECKS: Readonly<Record<string, Check>> = {
  'signals have their Prometheus servers': (facts) => {
    const uses = usesIn(facts);
    const findings = facts.controllers.flatMap((controller) => {
      const own = uses.filter(({ namespace }) => watches(controller, namespace));
      return [...Map.groupBy(own, ({ server }) => server)].flatMap(([server, its]) =>
        unusable(controller, server, its),
      );
    });
    return distinct(findings);
  },

  'Prometheus servers answer': ({ controllers }) => distinct(controllers.flatMap(unanswered)),
};

interface Use {
  server: string;
  namespace: string;
  /** Such as `Release shop in apps`. */
  user: string;
}

function usesIn({ releases, fleets }: Facts): Use[] {
  const usesOf = ({ kind, metadata: { name, namespace = '' } }: KubeObject, servers: string[]): Use[] =>
    [...new Set(servers)].map((server) => ({ server, namespace, user: `${kind} ${name} in ${namespace}` }));
  return [
    // A command with --local has servers of its own.
    ...releases
      .filter(({ status }) => status?.local === undefined)
      .flatMap((one) =>
        usesOf(
          one,
          signalsOf(one.spec).map(({ prometheus }) => prometheus.server),
        ),
      ),
    ...(fleets as Fleet[]).flatMap((one) =>
      usesOf(
        one,
        (one.spec.gate?.signals ?? []).flatMap(({ prometheus }) => prometheus?.server ?? []),
      ),
    ),
  ];
}

function unusable({ args, namespace: home }: Found, server: string, uses: readonly Use[]): Finding[] {
  const settingsOf = (flag: string): string[] =>
    flagValues(args, flag).flatMap((text) =>
      text.startsWith(`${server}=`) ? text.slice(server.length + 1) : [],
    );
  const stopped = (some: readonly Use[]): string =>
    `no new version can pass in ${firstLines(some, NAMED, ({ user }) => user).join(', ')}`;
  if (settingsOf('prometheus').length === 0) {
    // A URL may have a login, so it is not repeated.
    const names = [...flagValues(args, 'prometheus').map((text) => text.split('=', 1)[0] ?? ''), server];
    return error(
      `the controller in ${home} does not know the Prometheus server ${server}`,
      [
        'correct the name in the signals, or give the controller all its servers with their URLs:',
        upgradeWith(
          'prometheus',
          names.map((name) => `${name}=URL`),
        ),
      ],
      stopped(uses),
    );
  }
  const allowed = settingsOf('prometheus-namespaces').flatMap((list) => list.split(','));
  // Kubernetes fills in a variable, whose value is not known here.
  if (allowed.length === 0 || allowed.some((entry) => entry.includes('$('))) return [];
  const excluded = uses.filter(({ namespace }) => !listsNamespace(allowed, namespace));
  if (excluded.length === 0) return [];
  const lacking = [...new Set(excluded.map(({ namespace }) => namespace))];
  return error(
    `--prometheus-namespaces does not let ${lacking.join(', ')} query the Prometheus server ${server}`,
    [
      'name another server in the signals, or allow this one:',
      upgradeWith('prometheus-namespaces', [
        ...flagValues(args, 'prometheus-namespaces'),
        `${server}=${lacking.join(',')}`,
      ]),
    ],
    stopped(excluded),
  );
}

/** An upgrade replaces all values of a flag, so the command has those of the other servers too. */
function upgradeWith(flag: string, values: readonly string[]): string {
  return [UPGRADE, ...values.map((value) => shellWord(`--controller-arg=--${flag}=${value}`))].join(' ');
}

const TROUBLES: Readonly<Record<Exclude<ServerState, 'Answers'>, { why: string; fix: string }>> = {
  Unreachable: {
    why: 'the connection has failed or timed out',
    fix: 'check that the server runs, its URL in --prometheus, its certificate, and your NetworkPolicies',
  },
  LoginRejected: {
    why: 'it rejects the login of the controller',
    fix: 'give the controller a valid login, in the URL of --prometheus or with --prometheus-token-file',
  },
  TokenUnreadable: {
    why: 'the controller cannot read the file with its token',
    fix: 'mount the file that --prometheus-token-file names into the pods of the controller',
  },
  BadAnswer: {
    why: 'its answer is an error, is incomplete, or is not that of a Prometheus server',
    fix: 'check the path of its URL in --prometheus, its --prometheus-header, and that the server is healthy',
  },
};

function unanswered({ namespace, servers: report }: Found): Finding[] {
  if (report === undefined) return [];
  if ('failure' in report)
    return warning(
      `the Prometheus servers of the controller in ${namespace} are not checked`,
      [
        'let the API server reach the pods of the controller, and give the controller the version of this plugin',
      ],
      `the controller cannot be asked: ${report.failure}`,
    );
  const logs = `kubectl -n ${namespace} logs -l app.kubernetes.io/name=convoy-controller --tail 20`;
  return report.servers.flatMap(({ name, state }) => {
    if (state === 'Answers') return [];
    // A newer controller may know more states.
    const { why, fix } = Object.hasOwn(TROUBLES, state) ? TROUBLES[state] : TROUBLES.BadAnswer;
    return error(
      `the Prometheus server ${name} does not answer the controller in ${namespace}`,
      [`${fix}. The log has the details:`, logs],
      `${why}, so its signals pass no version`,
    );
  });
}

/** Shards usually have the same flags. */
function distinct(findings: readonly Finding[]): Finding[] {
  return [...new Map(findings.map((one) => [`${one.what} ${one.why ?? ''}`, one])).values()];
}
