import { DASHBOARD_NAME } from '../../api/dashboard.ts';
import { programState } from '../../engine/installation/programState.ts';
import type { Facts, Found } from './facts.ts';
import { type Check, error, type Finding, UPGRADE } from './finding.ts';
import { jsonIn } from '../../api/json.ts';

/** They count only if a shared dashboard is installed. */
export const DASHBOARD_CHECKS: Readonly<Record<string, Check>> = {
  dashboard: ({ dashboards }: Facts) =>
    dashboards.flatMap((one) => [...checkPods(one), ...checkClient(one), ...checkGroups(one)]),
};

function checkPods({ deployment, pods, namespace }: Found): Finding[] {
  const { phase, text, start } = programState(deployment, pods);
  return phase === 'ready'
    ? []
    : error(
        `the dashboard in ${namespace} does not run`,
        [start ?? `kubectl -n ${namespace} logs deployment/${DASHBOARD_NAME}`],
        text,
      );
}

function checkClient({ createsClient, namespace }: Found): Finding[] {
  return createsClient === undefined
    ? []
    : error(
        `nobody can log in to the dashboard in ${namespace}`,
        [createsClient],
        'the Secret of its client is missing or incomplete',
      );
}

function checkGroups({ rights, args, namespace }: Found): Finding[] {
  if (rights === undefined) return [];
  const listed = [
    jsonIn(args.findLast((arg) => arg.startsWith('--groups='))?.slice('--groups='.length) ?? '[]'),
  ].flat();
  const has = (all: readonly string[] | undefined, one: string): boolean =>
    all?.some((each) => each === one || each === '*') === true;
  const allowed = rights
    .filter(({ verbs, resources }) => has(verbs, 'impersonate') && has(resources, 'groups'))
    .flatMap(({ resourceNames = ['every group'] }) => resourceNames);
  if (
    listed.every((group) => allowed.includes(String(group))) &&
    allowed.every((group) => listed.includes(group))
  )
    return [];
  const why = `it lists ${listed.join(', ')}, and may impersonate ${allowed.join(', ') || 'none'}`;
  return error(
    `the rights of the dashboard in ${namespace} differ from its groups`,
    [`${UPGRADE} --force`, `remove other bindings of the ServiceAccount ${DASHBOARD_NAME}`],
    why,
  );
}
