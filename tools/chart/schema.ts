// values.schema.json of the chart. The parts of a pod are left to the API server, which knows them better.

type Schema = Record<string, unknown>;

const TEXT = { type: 'string' };
const SWITCH = { type: 'boolean' };
const MAP = { type: 'object' };
const TEXTS = { type: 'array', items: TEXT };
const MAPS = { type: 'array', items: MAP };
/** `--set-string` gives digits as a text. */
const NUMBER = { type: ['integer', 'string'], minimum: 0, pattern: '^[0-9]+$' };
/** The templates put each value in quotes. */
const MARKS = { type: 'object', additionalProperties: { type: ['string', 'number', 'boolean'] } };

function closed(properties: Schema): Schema {
  return { type: 'object', additionalProperties: false, properties };
}

const PROGRAM: Schema = {
  args: TEXTS,
  env: MAPS,
  volumes: MAPS,
  volumeMounts: MAPS,
  resources: closed({ requests: MAP, limits: MAP, claims: MAPS }),
  // Services, Deployments and `kubectl convoy` find the pods by these.
  podLabels: {
    ...MARKS,
    propertyNames: { not: { enum: ['app.kubernetes.io/name', 'app.kubernetes.io/part-of'] } },
  },
  podAnnotations: MARKS,
  priorityClassName: TEXT,
  affinity: closed({ nodeAffinity: MAP, podAffinity: MAP, podAntiAffinity: MAP }),
  topologySpreadConstraints: MAPS,
};

/** The top level is open, since a parent chart adds keys such as `global` and `enabled`. */
export const VALUES_SCHEMA: Schema = {
  $schema: 'http://json-schema.org/draft-07/schema#',
  type: 'object',
  properties: {
    image: { ...TEXT, minLength: 1 },
    architectures: TEXTS,
    imagePullSecrets: MAPS,
    replicas: NUMBER,
    nodeSelector: MAP,
    tolerations: MAPS,
    namespaced: SWITCH,
    healthRules: SWITCH,
    ca: TEXT,
    controller: closed(PROGRAM),
    webhook: closed({
      ...PROGRAM,
      port: { ...NUMBER, minimum: 1, maximum: 65_535 },
      syncWave: SWITCH,
      hostNetwork: SWITCH,
    }),
    dashboard: closed({ ...PROGRAM, url: TEXT, oidcIssuer: TEXT, oidcSecret: TEXT, groups: TEXTS }),
    networkPolicy: closed({
      enabled: SWITCH,
      controllerFrom: MAPS,
      webhookFrom: MAPS,
      dashboardFrom: MAPS,
      egress: MAPS,
    }),
    podMonitor: closed({ enabled: SWITCH, labels: MARKS, interval: TEXT }),
  },
};
