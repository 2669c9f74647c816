// What the shared dashboard, its installation and the webhook agree on (docs/guides/dashboard.md, "Who may do what").
import type { KubeObject } from './object.ts';
import { NAME_PATTERN } from './names.ts';

/** Of its Deployment, its ServiceAccount, and the Secret with the key of its cookies. */
export const DASHBOARD_NAME = 'convoy-dashboard';
/** The only user that it impersonates. Rights come from the groups. */
export const DASHBOARD_USER = 'convoy:dashboard';
/** The extra field of that user with the name of the person. */
export const PERSON_FIELD = 'convoy.kumodo.io/person';
/** In the Secret of its client at the provider. */
export const CLIENT_KEYS = ['client-id', 'client-secret'] as const;

/** All of them fit into a cookie. */
const MAX_GROUPS = 200;

export interface DashboardSettings {
  /** Where people reach it. */
  url: string;
  issuer: string;
  /** The name of the Secret of its client. */
  secret: string;
  groups: readonly string[];
  nameClaim?: string | undefined;
  groupsClaim?: string | undefined;
  /** With spaces between them. */
  scopes?: string | undefined;
}

/** @returns what is wrong with the settings, and what to do */
export function dashboardProblem({
  url,
  issuer,
  secret,
  groups,
}: DashboardSettings): [what: string, remedy: string] | undefined {
  if (!isDashboardUrl(url))
    return [
      'the dashboard needs an address with https, and without a path',
      'use one such as https://convoy.example',
    ];
  if (!issuer.startsWith('https://') || !URL.canParse(issuer))
    return ['the dashboard needs the https address of its provider', 'set --oidc-issuer'];
  if (!new RegExp(NAME_PATTERN).test(secret) || secret === DASHBOARD_NAME)
    return [
      `the dashboard needs a Secret with ${CLIENT_KEYS.join(' and ')}`,
      `set --oidc-secret to a name other than ${DASHBOARD_NAME}`,
    ];
  if (groups.length === 0 || groups.length > MAX_GROUPS)
    return [`the dashboard needs 1 to ${MAX_GROUPS} groups`, 'name each with --dashboard-group'];
  // Spaces around a name would get lost in the header.
  const invalid = groups.find((group) => /^$|^system:|^\s|\s$|\p{Cc}/u.test(group));
  if (invalid === undefined) return undefined;
  return [
    `the dashboard may not act as the group ${JSON.stringify(invalid)}`,
    'name a group of your provider that does not start with system:',
  ];
}

/** Browsers send secure cookies only with https, or to localhost. */
export function isDashboardUrl(url: string): boolean {
  return /^(?:https:\/\/[\w.:[\]-]+|http:\/\/localhost(?::\d+)?)\/?$/.test(url) && URL.canParse(url);
}

const FOLDERS: Readonly<Record<string, string>> = {
  Release: 'releases',
  Fleet: 'fleets',
  ReleaseSet: 'sets',
};

/** The page of a Release, a Fleet or a set. */
export function pageUrl(dashboard: string, { kind, metadata: { namespace = '', name } }: KubeObject): string {
  return new URL(`/${FOLDERS[kind] ?? ''}/${namespace}/${name}`, dashboard).href;
}
