// The flags of `install` and `upgrade` for the shared dashboard.
import {
  CLIENT_KEYS,
  DASHBOARD_NAME,
  dashboardProblem,
  type DashboardSettings,
} from '../../api/dashboard.ts';
import { usageProblem } from '../../client/base/problem.ts';
import type { DataObject } from '../../engine/source/variables.ts';
import type { KubeClient, ObjectName } from '../../kube/client.ts';
import { findLive } from '../../kube/find.ts';
import { SECRETS } from '../../kube/resource.ts';
import { defined } from '../../engine/objects/value.ts';
import type { Flags } from '../cli/flags.ts';

/** What the flags do not name stays as it is installed. @throws CliProblem */
export function readDashboardFlags(
  flags: Flags,
  before: DashboardSettings | undefined,
): DashboardSettings | undefined {
  if (flags.dashboard === 'off') return undefined;
  const given: Partial<DashboardSettings> = defined({
    url: flags.dashboard,
    issuer: flags.oidcIssuer,
    secret: flags.oidcSecret,
    groups: flags.dashboardGroup.length === 0 ? undefined : [...new Set(flags.dashboardGroup)],
    nameClaim: flags.oidcNameClaim,
    groupsClaim: flags.oidcGroupsClaim,
    scopes: flags.oidcScopes,
  });
  if (Object.keys(given).length === 0) return before;
  if ((given.url ?? before) === undefined)
    throw usageProblem('--dashboard-group and the flags for OIDC require --dashboard', 'add --dashboard URL');
  const settings = { url: '', issuer: '', secret: '', groups: [], ...before, ...given };
  const problem = dashboardProblem(settings);
  if (problem !== undefined) throw usageProblem(...problem);
  return settings;
}

/** @returns the command that creates the Secret of the client; undefined if the Secret is complete */
export async function missingClient(
  client: KubeClient,
  at: Required<ObjectName>,
): Promise<string | undefined> {
  const { data } = (await findLive<DataObject>(client, SECRETS, at)) ?? {};
  if (CLIENT_KEYS.every((key) => (data?.[key] ?? '') !== '')) return undefined;
  return `kubectl -n ${at.namespace} create secret generic ${at.name} --from-literal=client-id=ID --from-file=client-secret=FILE`;
}

/** What is left to do for the user. */
export async function loginSteps(
  client: KubeClient,
  namespace: string,
  { url, secret }: DashboardSettings,
): Promise<string> {
  const create = await missingClient(client, { namespace, name: secret });
  const route = `lead ${url} to Service ${DASHBOARD_NAME}, and allow the redirect to ${new URL('/auth/callback', url).href}`;
  return create === undefined ? route : `${route}. Nobody can log in before: ${create}`;
}
