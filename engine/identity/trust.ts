// What a provider has to trust, and what it reads from a ServiceAccount (docs/guides/identity.md, "Logins without stored passwords").
import type { Provider } from '../../api/identity.ts';

export const ROLE_ARN = 'eks.amazonaws.com/role-arn';
export const GOOGLE_ACCOUNT = 'iam.gke.io/gcp-service-account';
export const AZURE_CLIENT = 'azure.workload.identity/client-id';
export const AZURE_TENANT = 'azure.workload.identity/tenant-id';

export const AWS_AUDIENCE = 'sts.amazonaws.com';
export const AZURE_AUDIENCE = 'api://AzureADTokenExchange';

interface Annotation {
  name: string;
  /** Strict, since tenants choose the value, and it becomes a part of a URL. */
  pattern: RegExp;
  example: string;
  isOptional?: true;
}

const UUID = /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/i;

export const ANNOTATIONS: Readonly<Record<Provider, readonly Annotation[]>> = {
  AWS: [
    {
      name: ROLE_ARN,
      pattern: /^arn:aws:iam::\d{12}:role\/[\w+=,.@/-]{1,576}$/,
      example: 'arn:aws:iam::ACCOUNT:role/NAME',
    },
  ],
  Google: [
    {
      name: GOOGLE_ACCOUNT,
      pattern: /^[a-z\d][a-z\d-]*@[a-z\d][a-z\d.-]*\.gserviceaccount\.com$/,
      example: 'NAME@PROJECT.iam.gserviceaccount.com',
      isOptional: true,
    },
  ],
  Azure: [
    { name: AZURE_CLIENT, pattern: UUID, example: 'CLIENT_ID' },
    { name: AZURE_TENANT, pattern: UUID, example: 'TENANT_ID' },
  ],
  Kubernetes: [],
};

/** The prefix keeps the receiver from using the token on our own cluster. */
export function audienceFor(address: string): string {
  return `convoy:${address}`;
}

/** `PROJECT.svc.id.goog`; undefined if the issuer is not that of a cluster of GKE. */
export function googlePoolOf(issuer: string): string | undefined {
  const project =
    /^https:\/\/container\.googleapis\.com\/v1\/projects\/([a-z][a-z\d-]+)\/locations\/[a-z\d-]+\/clusters\/[a-z\d-]+$/.exec(
      issuer,
    )?.[1];
  return project && `${project}.svc.id.goog`;
}

export const NOT_ON_GKE = 'the provider Google needs a controller that runs on GKE';

export interface Claims {
  issuer: string;
  subject: string;
  audience: string;
}

export function trustText({ issuer, subject, audience }: Claims): string {
  return `the issuer ${issuer}, the subject ${subject} and the audience ${audience}`;
}

/** What the token of a ServiceAccount has for the login to a server. */
export function claimsFor(
  provider: Provider,
  { issuer, namespace, name, server }: Record<'issuer' | 'namespace' | 'name' | 'server', string>,
): Claims {
  const audiences = {
    AWS: AWS_AUDIENCE,
    Azure: AZURE_AUDIENCE,
    Google: googlePoolOf(issuer) ?? 'PROJECT.svc.id.goog',
    Kubernetes: audienceFor(server),
  };
  return { issuer, subject: `system:serviceaccount:${namespace}:${name}`, audience: audiences[provider] };
}
