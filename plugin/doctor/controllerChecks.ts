import { endingTypes } from '../install/endingTypes.ts';
import { count } from '../../api/text.ts';
import { managedFieldsOf } from '../../engine/drift/mark.ts';
import { programState } from '../../engine/installation/programState.ts';
import { OLDEST, isTooOld } from '../../kube/serverVersion.ts';
import { span } from '../../client/text/span.ts';
import { ageOf } from '../../client/text/text.ts';
import type { Facts, Found } from './facts.ts';
import { type Check, error, type Finding, UPGRADE, warning } from './finding.ts';
import { missingRights } from './rights.ts';

/** A leader renews its Lease every two seconds. */
const SILENT_MS = 60_000;
const CLOCK_MS = 5_000;

/** Faults of the cluster, the definitions and the controller. */
export const CONTROLLER_CHECKS: Readonly<Record<string, Check>> = {
  'version of Kubernetes': ({ kubernetes }) => {
    if (!isTooOld(kubernetes)) return [];
    return error(`Kubernetes ${kubernetes} is too old`, [`upgrade it to 1.${OLDEST} or later`]);
  },

  'definitions of the API': ({ wanted, crds, unread }) => {
    if (unread.includes('CustomResourceDefinition')) return [];
    const ending = endingTypes([...crds.values()]);
    if (ending !== undefined) return error(ending.what, ending.hints, ending.why);
    const missing = wanted.crds.filter(
      ({ metadata }) => !crds.has(`CustomResourceDefinition ${metadata.name}`),
    );
    const names = missing.map(({ metadata }) => metadata.name.split('.')[0]).join(', ');
    if (missing.length === wanted.crds.length)
      return error('Convoy is not installed in this cluster', ['kubectl convoy install']);
    if (missing.length > 0) return error(`the cluster does not know ${names}`, [UPGRADE]);
    return wanted.crds.flatMap((crd) => {
      const field = firstMissing(
        crd['spec'],
        crds.get(`CustomResourceDefinition ${crd.metadata.name}`)?.['spec'],
      );
      if (field === undefined) return [];
      const what = `the definition of ${crd.metadata.name.split('.')[0] ?? ''} is not that of this version`;
      return error(what, [UPGRADE], `${field} is missing or different`);
    });
  },

  'controller exists': ({ controllers, leases, now, unread, crds }) => {
    if (controllers.length > 0 || unread.includes('Deployments') || crds.size === 0) return [];
    if (leases.some((lease) => msSinceRenewal(lease, now) < SILENT_MS)) return [];
    return error('there is no controller: nothing applies Releases', ['kubectl convoy install']);
  },

  'pods of the controller': ({ controllers }) => controllers.flatMap((one) => problemsOf(one, 'controller')),

  'pushes can arrive': ({ controllers }) =>
    controllers.flatMap(({ namespace, lacksForPushes = [] }) =>
      lacksForPushes.flatMap((what) =>
        warning(
          `the controller in ${namespace} receives no pushes`,
          ['delete it if it exists, and create it again:', `${UPGRADE} --receive-pushes`],
          `it needs the ${what}`,
        ),
      ),
    ),

  'controller is active': ({ controllers, leases, now, unread }) => {
    if (unread.includes('Leases')) return [];
    return controllers
      .filter(({ deployment }) => (deployment.status?.availableReplicas ?? 0) > 0)
      .flatMap(({ namespace, args }) => {
        if (args.includes('--leader-elect=false')) return [];
        const own = leases.filter(({ metadata }) => metadata.namespace === namespace);
        if (own.some((lease) => msSinceRenewal(lease, now) < SILENT_MS)) return [];
        const since = own[0]?.spec?.renewTime;
        return error(
          `no controller in ${namespace} is active`,
          [`kubectl -n ${namespace} rollout restart deployment convoy-controller`],
          since === undefined ? 'there is no Lease' : `the Lease was last renewed ${ageOf(since, now)} ago`,
        );
      });
  },

  'one controller for each Release': ({ controllers, leases, now }) => {
    const isAnyWide = controllers.some(({ args }) => !args.some((arg) => arg.startsWith('--namespace=')));
    const known = isAnyWide ? controllers.map(({ namespace }) => namespace) : [];
    const active = leases
      .filter((lease) => msSinceRenewal(lease, now) < SILENT_MS)
      .map(({ metadata }) => metadata.namespace ?? '')
      .filter((namespace) => !controllers.some((one) => one.namespace === namespace));
    const places = [...new Set([...known, ...active])];
    if (places.length < 2) return [];
    return error(
      `${count(places.length, 'controller')} manage the same Releases, and undo each other's changes`,
      [`keep one of them: ${places.map((one) => `kubectl convoy uninstall -n ${one}`).join(' or ')}`],
      `they run in ${places.join(' and ')}`,
    );
  },

  shards: ({ controllers }) => {
    const flag = (args: readonly string[], name: string): number | undefined => {
      const found = args.find((arg) => arg.startsWith(`--${name}=`));
      return found === undefined ? undefined : Number(found.split('=')[1]);
    };
    const shards = controllers.map(({ args }) => [
      flag(args, 'shard-count') ?? 1,
      flag(args, 'shard-index') ?? 0,
    ]);
    const total = Math.max(1, ...shards.map(([all = 1]) => all));
    const missing = Array.from({ length: total }, (_, index) => index).filter(
      (index) => total > 1 && !shards.some(([, own]) => own === index),
    );
    if (missing.length === 0) return [];
    return error(`nothing manages the clusters of shard ${missing.join(', ')}`, [
      `run a controller with --shard-count=${total} --shard-index=${missing[0] ?? 0}`,
    ]);
  },

  'rights of the controller': (facts) => rightsFindings(facts, facts.controllers, 'convoy-controller'),

  'clock of the controller': ({ leases }) => {
    for (const lease of leases) {
      const { spec } = lease;
      const written = managedFieldsOf(lease).flatMap(({ time }) =>
        time === undefined ? [] : Date.parse(time),
      );
      const ahead = Date.parse(spec?.renewTime ?? '') - Math.max(...written);
      if (written.length > 0 && Math.abs(ahead) > CLOCK_MS)
        return warning(
          `the clock of the controller is ${span(Math.abs(ahead))} ${ahead > 0 ? 'ahead' : 'behind'}`,
          [
            `synchronize the clock of the node of ${spec?.holderIdentity?.split('_')[0] ?? 'the controller'} (NTP)`,
          ],
          'time limits of waves end too early or too late',
        );
    }
    return [];
  },

  'clock of this machine': ({ clockAheadMs }) => {
    if (Math.abs(clockAheadMs) <= CLOCK_MS) return [];
    return warning(
      `the clock of this machine is ${span(Math.abs(clockAheadMs))} ${clockAheadMs > 0 ? 'ahead' : 'behind'}`,
      ['synchronize it (NTP)'],
      'ages and countdowns in this terminal are wrong',
    );
  },

  'versions match': ({ plugin, controllers }) =>
    controllers.flatMap(({ deployment, namespace }) => {
      const version = deployment.metadata.labels?.['app.kubernetes.io/version'];
      if (version === undefined || version === plugin) return [];
      return warning(`the controller in ${namespace} is ${version}, and this plugin is ${plugin}`, [UPGRADE]);
    }),

  'rights of Releases': ({ controllers }) =>
    controllers
      .filter(({ args }) => args.includes('--act-as-controller'))
      .flatMap(({ namespace }) =>
        warning(
          'everyone who can write Releases has the rights of the controller',
          [`remove --act-as-controller: kubectl -n ${namespace} edit deployment convoy-controller`],
          'the controller runs with --act-as-controller',
        ),
      ),
};

/** Why the pods of a program do not work. */
export function problemsOf({ deployment, namespace, pods }: Found, name: string): Finding[] {
  const state = programState(deployment, pods);
  if (state.phase === 'ready') return [];
  if (state.start !== undefined) {
    const is = deployment.spec.replicas === 0 ? 'switched off' : 'not up to date';
    return error(`the ${name} in ${namespace} is ${is}: ${state.text}`, [state.start]);
  }
  const { pod = '' } = state.trouble ?? {};
  const look =
    pod === ''
      ? `kubectl -n ${namespace} describe deployment ${deployment.metadata.name}`
      : `kubectl -n ${namespace} logs ${pod} --previous`;
  const fix = state.lacksImage
    ? [
        'kubectl convoy install --image REGISTRY/convoy:VERSION',
        'kubectl convoy install --push REGISTRY/REPOSITORY -f convoy-image.tar',
      ]
    : [look];
  return error(`the ${name} in ${namespace} does not run`, fix, state.text);
}

export function rightsFindings({ wanted }: Facts, programs: readonly Found[], account: string): Finding[] {
  return programs.flatMap(({ rights, namespace }) => {
    const missing = rights === undefined ? [] : missingRights(rights, wanted.access, account);
    if (missing.length === 0) return [];
    return error(`the ServiceAccount ${account} in ${namespace} lacks rights`, [UPGRADE], missing.join(', '));
  });
}

function msSinceRenewal({ spec }: Facts['leases'][number], now: Date): number {
  const renewed = Date.parse(spec?.renewTime ?? '');
  return Number.isNaN(renewed) || (spec?.holderIdentity ?? '') === '' ? Infinity : now.getTime() - renewed;
}

/** Returns the path of the first field that `live` lacks or that differs. The API server adds fields, which are fine. */
function firstMissing(wanted: unknown, live: unknown, path = 'spec'): string | undefined {
  if (typeof wanted !== 'object' || wanted === null) return wanted === live ? undefined : path;
  if (typeof live !== 'object' || live === null) return path;
  for (const [key, value] of Object.entries(wanted)) {
    const found = firstMissing(value, (live as Record<string, unknown>)[key], `${path}.${key}`);
    if (found !== undefined) return found;
  }
  return undefined;
}
