import { parsePositiveDuration } from '../api/duration.ts';
import { CONTROLLER_USER } from '../engine/admission/registration.ts';
import {
  LOG_LEVELS,
  parseFlags,
  programOptions,
  type ProgramOptions,
  UsageError,
} from '../runtime/program/flags.ts';

export interface Options extends ProgramOptions {
  /** Only knows the Releases and Fleets in this namespace; undefined: all namespaces. */
  releasesNamespace: string | undefined;
  /** Namespace of the Secret and the Service; undefined: the namespace of the pod. */
  namespace: string | undefined;
  secretName: string;
  service: string;
  /** Additional DNS names and IP addresses of the certificate. */
  hostnames: readonly string[];
  /** Another tool maintains the certificate in the Secret and the CA bundle in the webhook configurations. */
  givenCertificates: boolean;
  /** Undefined: do not change the webhook configurations. */
  configurationName: string | undefined;
  /** User names of all controllers. */
  controllerUsers: readonly string[];
  certificateLifetimeMs: number;
  /** The controller stores renders in a registry. */
  areRendersOutside: boolean;
}

/** Certificates store times in whole seconds, so very short lifetimes do not work. */
const SHORTEST_LIFETIME_MS = 5_000;

const FLAGS = {
  'releases-namespace': { type: 'string' },
  'secret-name': { type: 'string', default: 'convoy-webhook-tls' },
  service: { type: 'string', default: 'convoy-webhook' },
  hostname: { type: 'string', multiple: true, default: [] as string[] },
  'configuration-name': { type: 'string', default: 'convoy' },
  'no-register': { type: 'boolean', default: false },
  'given-certificates': { type: 'boolean', default: false },
  'controller-user': { type: 'string', multiple: true, default: [] as string[] },
  'certificate-lifetime': { type: 'string', default: '2160h' },
} as const;

export const USAGE = `convoy-webhook: the admission webhook of Convoy

  --kubeconfig FILE            kubeconfig file (default: $KUBECONFIG, ~/.kube/config, or in-cluster)
  --context NAME               kubeconfig context (default: the current context)
  --listen HOST:PORT           address to serve HTTPS on (default :8443, all addresses of IPv4 and IPv6)
  --metrics-listen HOST:PORT   serve /metrics at this address instead, by HTTP (default: with the others, by HTTPS)
  --namespace NAME             namespace of the Secret and the Service (default: namespace of the pod, or convoy-system)
  --releases-namespace NAME    only read the Releases and Fleets in this namespace (default: all namespaces)
  --secret-name NAME           Secret with the certificates that all replicas share (default convoy-webhook-tls)
  --service NAME               Service through which the API server calls the webhook (default convoy-webhook)
  --hostname NAME              additional DNS name or IP address of the certificate; can be repeated
  --configuration-name NAME    name of the two webhook configurations to write the CA bundle to (default convoy)
  --no-register                do not change the webhook configurations
  --given-certificates         serve the certificate that another tool, such as cert-manager, maintains in the
                               Secret; implies --no-register
  --controller-user NAME       user name of another controller, whose requests are always allowed; can be repeated
                               (always included: ${CONTROLLER_USER})
  --render-store STORE         that of the controller; with oci://…, Releases that decrypt files get a warning
  --certificate-lifetime TIME  lifetime of a serving certificate; renewed after two thirds of it (default 2160h)
  --log-level LEVEL            one of ${LOG_LEVELS.join(', ')} (default info)
  --help                       show this help
`;

/**
 * Parses the command line.
 * @returns undefined for --help
 * @throws UsageError
 */
export function parseOptions(args: string[]): Options | undefined {
  const values = parseFlags(args, FLAGS);
  if (values.help === true) return undefined;
  return {
    ...programOptions(values, 8443),
    namespace: values.namespace,
    releasesNamespace: values['releases-namespace'],
    secretName: values['secret-name'],
    service: values.service,
    hostnames: values.hostname,
    givenCertificates: values['given-certificates'],
    configurationName:
      values['no-register'] || values['given-certificates'] ? undefined : values['configuration-name'],
    controllerUsers: [CONTROLLER_USER, ...values['controller-user']],
    certificateLifetimeMs: lifetimeOf(values['certificate-lifetime']),
    areRendersOutside: values['render-store']?.startsWith('oci://') ?? false,
  };
}

function lifetimeOf(lifetime: string): number {
  const ms = parsePositiveDuration(lifetime) ?? 0;
  if (ms < SHORTEST_LIFETIME_MS)
    throw new UsageError(
      `--certificate-lifetime ${lifetime}: expected a duration of at least 5s, for example 2160h`,
    );
  return ms;
}
