import { GROUP } from '../../api/group.ts';
import { RenderError } from '../../engine/objects/errors.ts';
import { ConfigError } from '../../kube/config/kubeconfig.ts';
import { NameError } from '../../kube/resource.ts';
import {
  ApiError,
  ConnectionError,
  CredentialsWithheld,
  KubeError,
  WITHHELD,
  withoutStatus,
  UNTRUSTED,
} from '../../kube/transport/errors.ts';
import { CliProblem, usageProblem } from './problem.ts';
import { CONTROLLER_USER, SILENT_WEBHOOK } from '../../engine/admission/registration.ts';
import { StoredByNewer } from '../../engine/migrate/migrate.ts';

/** If this variable is set, the stack of an error is printed, too. */
export const DEBUG = 'CONVOY_DEBUG';

/** Turns any error into a message for the user. Unknown errors are bugs of the plugin. */
export function explain(error: unknown): CliProblem {
  if (error instanceof CliProblem) return error;
  if (error instanceof ApiError) return apiProblem(error);
  if (error instanceof ConnectionError) return connectionProblem(error);
  if (error instanceof ConfigError) return configProblem(error);
  if (error instanceof RenderError) return renderProblem(error);
  if (error instanceof StoredByNewer) return new CliProblem(error.message, { cause: error });
  if (error instanceof NameError)
    return usageProblem(error.message, 'pass the name of the object, and its namespace with -n');
  if (error instanceof KubeError)
    return new CliProblem('the API server returned an invalid response', { why: [error.message] });
  return new CliProblem('the command failed unexpectedly', {
    why: [error instanceof Error ? error.message : String(error)],
    hints: [`this is a bug in Convoy: run the command again with ${DEBUG}=1, and report its output`],
    cause: error,
  });
}

/** Hints by HTTP status. For other statuses, the message of the server has to be enough. */
const STATUS_HINTS: Readonly<Record<number, (error: ApiError) => string[]>> = {
  401: () => [
    'log in again, or check the credentials in the kubeconfig: kubectl auth whoami',
    'choose another context with --context',
  ],
  403: ({ serverMessage }) => [
    serverMessage === withoutStatus(403)
      ? 'a proxy before the API server may need a new login. To see its message: kubectl get --raw /version'
      : 'ask for the permission named above. To see what you may do: kubectl auth can-i --list',
  ],
  429: () => ['the API server is overloaded: retry later'],
};

function apiProblem(error: ApiError): CliProblem {
  if (isUnknownKind(error)) {
    return new CliProblem('Convoy is not installed in this cluster', {
      why: [`${error.request} was not found`],
      hints: [
        'to install it: kubectl convoy install',
        'check that this is the right cluster: kubectl config current-context',
      ],
      cause: error,
    });
  }
  if (SILENT_WEBHOOK.test(error.serverMessage))
    return new CliProblem('the webhook of Convoy does not answer, so nothing was changed', {
      why: [error.serverMessage],
      hints: [
        'to find the cause: kubectl convoy doctor',
        `in an incident, a cluster administrator can repeat this command as the controller, whose writes skip the webhook: add --as ${CONTROLLER_USER}`,
      ],
      cause: error,
    });
  if (error instanceof CredentialsWithheld)
    return new CliProblem('the API server rejected the request', {
      why: [error.serverMessage, WITHHELD],
      hints: [
        'use an https:// address for the server',
        'with kubectl proxy, check the login and the permissions of the user who runs it',
      ],
      cause: error,
    });
  return new CliProblem('the API server rejected the request', {
    why: [error.serverMessage],
    hints: STATUS_HINTS[error.status]?.(error) ?? [],
    cause: error,
  });
}

/** If a resource type does not exist, the API server answers 404 without the name of an object. */
function isUnknownKind(error: ApiError): boolean {
  return error.status === 404 && error.details?.name === undefined && error.request.includes(GROUP);
}

/** Hints by error code. Certificate errors have many codes, which are matched by a part of them. */
const CONNECTION_HINTS: readonly (readonly [code: RegExp, hint: string])[] = [
  [/^ECONNREFUSED$/, 'check that the API server is running and that the address is correct'],
  [/^(ENOTFOUND|EAI_AGAIN)$/, 'check the server name in the kubeconfig, and your network or VPN'],
  [UNTRUSTED, 'check certificate-authority and tls-server-name in the kubeconfig'],
  [/^(ETIMEDOUT|EHOSTUNREACH|ENETUNREACH|)$/, 'check your network or VPN, or set a longer --request-timeout'],
];

function connectionProblem(error: ConnectionError): CliProblem {
  const hints = CONNECTION_HINTS.filter(([code]) => code.test(error.code)).map(([, hint]) => hint);
  return new CliProblem('the API server cannot be reached', {
    why: [error.message],
    hints: [...hints, 'to see which server is used: kubectl config view --minify'],
    cause: error,
  });
}

function configProblem(error: ConfigError): CliProblem {
  return new CliProblem('cannot determine which cluster to connect to', {
    why: [error.message],
    hints: [
      'to list the contexts of the kubeconfig: kubectl config get-contexts',
      'select a context with --context, or a file with --kubeconfig',
    ],
    cause: error,
  });
}

function renderProblem(error: RenderError): CliProblem {
  const more = error.message.split('\n').slice(error.problems.length);
  return new CliProblem('the manifests cannot be rendered', {
    why: [...error.problems.map(({ where, what, remedy }) => `${where}: ${what}: ${remedy}`), ...more],
    hints: ['fix the problems listed above'],
    cause: error,
  });
}

/** For `catch` in commands whose exit code 1 means "there are differences": errors get exit code 2, so that scripts can distinguish them. */
export function withErrorExitCode(error: unknown): never {
  const problem = explain(error);
  const { message, why, hints, cause, exitCode } = problem;
  throw exitCode === 1 ? new CliProblem(message, { why, hints, exitCode: 2, cause }) : problem;
}
