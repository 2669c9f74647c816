// A cloud's login goes only to that cloud's hosts, or anyone who writes an address could collect it (docs/guides/identity.md, "Logins without stored passwords").
import { X509Certificate } from 'node:crypto';
import type { Kubeconfig } from '../../api/cluster.ts';
import type { Provider } from '../../api/identity.ts';

/** Only those of the partition `aws`: others have their own login servers. */
const REGION = String.raw`(?!cn-|us-gov-)[a-z]{2}-[a-z]+-\d{1,2}`;
const ECR = new RegExp(
  String.raw`^\d{12}\.(?:dkr\.ecr\.(${REGION})\.amazonaws\.com|dkr-ecr\.(${REGION})\.on\.aws)$`,
);
const EKS_ARN = new RegExp(String.raw`^arn:aws:eks:(${REGION}):\d{12}:cluster/([A-Za-z\d][\w-]{0,99})$`);
const KMS_ARN = new RegExp(String.raw`^arn:aws:kms:(${REGION}):\d{12}:(?:key|alias)/[\w/-]+$`);

type Hosts = Readonly<Partial<Record<Provider, readonly [RegExp, example: string]>>>;

const REGISTRIES: Hosts = {
  AWS: [ECR, 'ACCOUNT.dkr.ecr.REGION.amazonaws.com'],
  Google: [/^(?:[a-z][a-z\d-]*-docker\.pkg\.dev|(?:[a-z]+\.)?gcr\.io)$/, 'LOCATION-docker.pkg.dev or gcr.io'],
  // The hyphen is of registries whose names are protected against reuse.
  Azure: [/^[a-z\d]+(?:-[a-z\d]+)?(?:\.[a-z\d]+\.geo)?\.azurecr\.io$/, 'NAME.azurecr.io'],
};

const API_SERVERS: Hosts = {
  AWS: [
    new RegExp(
      String.raw`^(?:(?:[a-z\d-]+\.)+eks\.amazonaws\.com|[a-f\d]{32}\.(?:[a-z\d]+\.)?${REGION}\.api\.aws)$`,
    ),
    '*.eks.amazonaws.com',
  ],
  Google: [/^(?:[a-z\d-]+\.)+gke\.goog$/, '*.gke.goog, the DNS endpoint'],
  Azure: [/^(?:[a-z\d-]+\.)+azmk8s\.io$/, '*.azmk8s.io'],
};

/** As it is written, with its port. */
export function registryHostOf(url: string): string | undefined {
  return /^oci:\/\/([^/]+)/.exec(url)?.[1]?.toLowerCase();
}

/** Why a source cannot have an identity; undefined if it can. */
export function problemOfRegistry(
  provider: Provider,
  { url, insecure }: { url: string; insecure?: boolean },
): string | undefined {
  const host = registryHostOf(url);
  if (host === undefined) return 'it is only for oci:// addresses: remove it, and use secretRef';
  if (insecure === true) return 'its login is only sent with HTTPS: remove insecure';
  const [pattern, example = ''] = REGISTRIES[provider] ?? [];
  return pattern?.test(host) === true
    ? undefined
    : `the login of ${provider} is only sent to ${example}: correct the provider or the address, or use secretRef`;
}

export function regionOfRegistry(host: string): string | undefined {
  const [, region, ofDualStack] = ECR.exec(host) ?? [];
  return region ?? ofDualStack;
}

export function regionOfKey(arn: string): string | undefined {
  return KMS_ARN.exec(arn)?.[1];
}

export function eksClusterOf(arn = ''): { region: string; name: string } | undefined {
  const [, region, name] = EKS_ARN.exec(arn) ?? [];
  return region === undefined || name === undefined ? undefined : { region, name };
}

/** What is wrong with the `server` and `identity` of a Cluster, beginning with the field; undefined if nothing is. */
export function problemOfServer({
  server = '',
  certificateAuthorityData: authority,
  identity,
}: Kubeconfig): string | undefined {
  if (identity === undefined) return undefined;
  const { provider, cluster } = identity;
  const url = URL.parse(server);
  if (url?.protocol !== 'https:' || /[@?#\\\s]/.test(server))
    return 'server: it must be an https address without user, password or query';
  const [pattern, example = ''] = API_SERVERS[provider] ?? [];
  if (pattern !== undefined && (!pattern.test(url.host) || url.pathname !== '/'))
    return `server: the token of ${provider} is only sent to ${example}: correct the address, or use the provider Kubernetes or a secretRef`;
  if (provider === 'AWS' && eksClusterOf(cluster) === undefined)
    return 'identity.cluster: AWS needs the ARN of the cluster, such as arn:aws:eks:eu-west-1:123456789012:cluster/prod';
  if (provider !== 'AWS' && cluster !== undefined) return 'identity.cluster: it is only for AWS: remove it';
  if (authority === undefined) return undefined;
  if (provider === 'Google')
    return 'certificateAuthorityData: the DNS endpoint of GKE has a public authority: remove it';
  return isCertificate(Buffer.from(authority, 'base64').toString())
    ? undefined
    : 'certificateAuthorityData: it must be the content of a PEM file with a certificate, encoded once with base64';
}

function isCertificate(pem: string): boolean {
  try {
    return new X509Certificate(pem).raw.length > 0 && !pem.includes('PRIVATE KEY');
  } catch {
    return false;
  }
}
