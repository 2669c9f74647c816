import { execFile } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { Cluster } from '../../../../api/cluster.ts';
import { API_VERSION } from '../../../../api/group.ts';
import { useControlPlane } from '../../../controlplane/fixture.ts';
import { ISSUER, PROVIDERS } from '../../../identity/clouds.ts';
import { useClouds } from '../../../identity/fixture.ts';
import { FLUX_LAYER, pushArtifact } from '../../../sources/artifact.ts';
import { tarGzOf } from '../../../support/archive.ts';
import { ROOT } from '../../../support/pages.ts';
import { configMapYaml } from '../../../support/releases.ts';
import { LONG_ONLY } from '../../../support/size.ts';
import { useConvoy } from '../../plugin/plugin.ts';

const { clouds, home, registry, team } = useClouds();
const convoy = useConvoy(home);
const CLOUDS = ['AWS', 'Google', 'Azure'] as const;
const sourceAt = (provider: (typeof CLOUDS)[number]) => ({
  oci: { url: `oci://${PROVIDERS[provider].registry}/apps/shop`, tag: '1', identity: { provider } },
});

let folder = '';
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'convoy-identity-'));
  const content = tarGzOf([{ path: 'a.yaml', content: configMapYaml('private') }]);
  await pushArtifact(`oci://${registry().host}/apps/shop`, '1', [{ mediaType: FLUX_LAYER, content }]);
});
afterAll(() => rm(folder, { recursive: true, force: true }));

describe('A registry', () => {
  test.each(CLOUDS)(
    'of %s gives its content only to the namespace that it trusts, also from the cache',
    async (provider) => {
      const { annotations, audience, code } = PROVIDERS[provider];
      const [shop, other] = await Promise.all([team(annotations), team(annotations, { isTrusted: false })]);
      await shop.create({ source: sourceAt(provider) });
      await shop.is('Applied');
      await other.create({ source: sourceAt(provider) });
      expect(await other.is('SourceFailed')).toContain(
        `${code}): it must trust the issuer ${ISSUER}, the subject ${other.subject} and the audience ${audience}`,
      );
      expect([await shop.has('configmaps/private'), await other.has('configmaps/private')]).toEqual([
        true,
        false,
      ]);
    },
  );

  test('says what the ServiceAccount lacks, and the running version stays', async () => {
    const shop = await team();
    const change = (...words: string[]) => home.kubectl('-n', shop.namespace, ...words);
    await shop.create({
      source: {
        oci: { ...sourceAt('AWS').oci, identity: { provider: 'AWS', serviceAccountName: 'puller' } },
      },
    });
    expect(await shop.is('SourceFailed')).toContain('puller in');
    clouds.trusted.add(shop.subject.replace('deployer', 'puller'));
    await shop.post('serviceaccounts', {
      metadata: { name: 'puller', annotations: PROVIDERS.AWS.annotations },
    });
    await shop.is('Applied');
    await change(
      'annotate',
      'serviceaccount',
      'puller',
      '--overwrite',
      'eks.amazonaws.com/role-arn=https://evil.example/',
    );
    expect(await shop.is('SourceFailed')).toContain('its annotation eks.amazonaws.com/role-arn is not valid');
    await shop.post('secrets', { metadata: { name: 'login' }, stringData: { password: 'stored' } });
    await shop.patch({ source: { oci: { secretRef: { name: 'login' } } } });
    expect(await shop.is('SourceFailed')).toContain('has an identity too');
    expect(await shop.has('configmaps/private')).toBe(true);
  });

  test('gets no token that the Release may not request, until the advice is followed', async () => {
    const shop = await team({}, { role: 'system:aggregate-to-view' });
    await shop.create({ source: sourceAt('Google') });
    const commands = (await shop.is('SourceFailed')).split('may not request one: ')[1]?.split('; ') ?? [];
    for (const command of commands) await home.kubectl(...command.split(' ').slice(1));
    expect(await shop.is('AccessDenied')).toContain('ConfigMap private');
  });

  test('sends a login to no other host: not by its address, and not by a realm', async () => {
    const shop = await team(PROVIDERS.Azure.annotations);
    await shop.create({
      source: { oci: { ...sourceAt('Azure').oci, url: 'oci://acme.azurecr.io.evil.example/apps/shop' } },
    });
    expect(await shop.is('SourceFailed')).toContain('only sent to NAME.azurecr.io');
    clouds.realm = 'https://tokens.evil.example';
    await shop.patch({ source: sourceAt('Azure') });
    expect(await shop.is('SourceFailed')).toContain('a token service on another host');
    clouds.realm = undefined;
  });

  test('gets the fields that the libraries of Google and Microsoft send', LONG_ONLY, async () => {
    const shop = await team({ ...PROVIDERS.Google.annotations, ...PROVIDERS.Azure.annotations });
    const { calls } = clouds.internet;
    const sentSince = (start: number) =>
      calls
        .slice(start)
        .flatMap(({ url, method, fields }) =>
          method === 'POST' && /googleapis|microsoftonline/.test(url.host)
            ? { at: url.origin + url.pathname, ...fields }
            : [],
        );
    const tokens = await Promise.all(
      [PROVIDERS.Google, PROVIDERS.Azure].map(async ({ audience }) =>
        (
          await home.kubectl('create', 'token', 'deployer', '-n', shop.namespace, '--audience', audience)
        ).trim(),
      ),
    );
    const before = calls.length;
    const env = {
      ...clouds.internet.env,
      NODE_USE_ENV_PROXY: '1',
      GOOGLE_TOKEN: tokens[0],
      AZURE_TOKEN: tokens[1],
    };
    await promisify(execFile)(process.execPath, [join(ROOT, 'test/identity/sdkLogins.ts')], { env });
    const [theirs, between] = [sentSince(before), calls.length];
    await shop.create({ source: sourceAt('Google') });
    await shop.is('Applied');
    await shop.patch({ source: sourceAt('Azure') });
    await shop.is('Applied');
    // The tokens differ. Microsoft's library adds fields about itself.
    const comparable = (sent: object[]) =>
      new Set(
        sent.map((one) =>
          JSON.stringify(
            Object.entries(one)
              .filter(
                ([key]) =>
                  !/^(?:subject_token$|client_assertion$|x-|client-request-id|client_info|claims)/.test(key),
              )
              .sort(([a], [b]) => a.localeCompare(b)),
          ),
        ),
      );
    expect(theirs).toHaveLength(3);
    expect(comparable(sentSince(between))).toEqual(comparable(theirs));
  });
});

describe('A Cluster', LONG_ONLY, () => {
  const target = useControlPlane({
    kwok: false,
    moreFlags: async (port) => {
      const [jwt, hook] = [join(folder, 'authentication.json'), join(folder, 'webhook.json')];
      const issuer = {
        ...{ url: ISSUER, discoveryURL: `${home.plane.url}/.well-known/openid-configuration` },
        ...{ certificateAuthority: home.plane.caPem, audiences: [`convoy:https://127.0.0.1:${port}`] },
      };
      const claimMappings = { username: { claim: 'sub', prefix: 'home:' } };
      await writeFile(
        jwt,
        JSON.stringify({
          apiVersion: 'apiserver.config.k8s.io/v1',
          kind: 'AuthenticationConfiguration',
          jwt: [{ issuer, claimMappings }],
        }),
      );
      const clusters = [{ name: 'a', cluster: { server: clouds.internet.url } }];
      await writeFile(
        hook,
        JSON.stringify({
          clusters,
          contexts: [{ name: 'a', context: { cluster: 'a' } }],
          'current-context': 'a',
        }),
      );
      return [
        `--authentication-config=${jwt}`,
        `--authentication-token-webhook-config-file=${hook}`,
        '--authentication-token-webhook-cache-ttl=0s',
      ];
    },
  });
  beforeAll(() => (clouds.behind.cluster = target()));

  async function add(namespace: string, line: string, authority = target().caPem) {
    const config = JSON.stringify(
      JSON.parse(await target().kubectl('config', 'view', '--raw', '-o', 'json')),
      (key, value: unknown) => {
        if (key === 'certificate-authority-data') return btoa(authority);
        return typeof value === 'string' && ['name', 'cluster', 'user'].includes(key) ? 'prod' : value;
      },
    );
    await writeFile(join(folder, 'target'), config);
    const kubeconfig = `${home.kubeconfigPath}:${join(folder, 'target')}`;
    return await convoy(
      `cluster add prod -n ${namespace} --target-context prod --grant edit ${line}`.trim().split(' '),
      { kubeconfig },
    );
  }

  const ship = async (shop: Awaited<ReturnType<typeof team>>) => {
    await shop.create({ source: { inline: configMapYaml('web') }, clusterRef: { name: 'prod' } });
    await shop.is('Applied');
    await target().api.must('GET', `/api/v1/namespaces/${shop.namespace}/configmaps/web`);
  };

  test('gives up its token for the JWT authentication of Kubernetes, and disconnects without its ServiceAccount', async () => {
    const shop = await team();
    const { namespace } = shop;
    const subject = `system:serviceaccount:${namespace}:prod-login`;
    expect((await add(namespace, '')).code).toBe(0);
    const mistaken = await add(namespace, `--identity Kubernetes --target-user ${subject}`);
    expect([mistaken.code, mistaken.stderr]).toEqual([
      1,
      expect.stringContaining(`knows this login as home:${subject}`),
    ]);
    expect(await shop.has('secrets/prod-kubeconfig')).toBe(true);
    const added = await add(namespace, `--identity Kubernetes --target-user home:${subject}`);
    expect(added.code, added.stderr).toBe(0);
    expect(added.stdout).toContain(
      `issuer    ${ISSUER}\n  subject   ${subject}\n  audience  convoy:${target().url}\n`,
    );
    await home.api.waitForGone(`/api/v1/namespaces/${namespace}/secrets`, 'prod-kubeconfig');
    expect(await target().kubectl('get', 'secrets', '-n', 'kube-system')).not.toContain(namespace);
    expect((await add(namespace, '--target-user nobody')).code).toBe(1);
    await ship(shop);
    expect((await add(namespace, '--label tier=1')).stdout).toContain(subject);
    expect((await convoy(['release', 'diff', 'app', '-n', namespace])).stderr).toContain(
      '--target-context NAME',
    );

    const token = await home.kubectl(
      'create',
      'token',
      'prod-login',
      '-n',
      namespace,
      '--audience',
      `convoy:${target().url}`,
    );
    const bare = [
      '--kubeconfig=/dev/null',
      `--server=${home.plane.url}`,
      '--insecure-skip-tls-verify',
      `--token=${token.trim()}`,
    ];
    await expect(home.kubectl(...bare, 'auth', 'whoami')).rejects.toThrow('Unauthorized');
    await home.kubectl('delete', 'serviceaccount', 'prod-login', '-n', namespace);
    expect(await shop.is('ClusterUnavailable')).toContain('prod-login does not exist');
    expect((await add(namespace, '--force')).stdout).toContain(subject);
    expect(await shop.has('secrets/prod-kubeconfig'), 'it keeps its identity').toBe(false);
  });

  async function inCloud(provider: (typeof CLOUDS)[number]) {
    const { annotations, cluster } = PROVIDERS[provider];
    const shop = await team();
    clouds.trusted.add(shop.subject.replace('deployer', 'prod-login'));
    await shop.post('serviceaccounts', { metadata: { name: 'prod-login', annotations } });
    const arn = provider === 'AWS' ? '--eks-cluster arn:aws:eks:eu-west-1:123456789012:cluster/prod' : '';
    const added = await add(
      shop.namespace,
      `--identity ${provider} --target-user cloud-user --server https://${cluster} ${arn}`,
      `${clouds.internet.ca}\n${target().caPem}`,
    );
    expect(added.code, added.stderr).toBe(0);
    await ship(shop);
    return shop;
  }

  test.each(CLOUDS)(
    'of %s gets the token of that cloud, until the account names nobody whom it trusts',
    async (provider) => {
      const shop = await inCloud(provider);
      clouds.trusted.delete(shop.subject.replace('deployer', 'prod-login'));
      await home.kubectl('delete', 'serviceaccount', 'prod-login', '-n', shop.namespace);
      await shop.post('serviceaccounts', {
        metadata: { name: 'prod-login', annotations: PROVIDERS[provider].annotations },
      });
      await home.api.waitForNamed(
        `/apis/${API_VERSION}/namespaces/${shop.namespace}/clusters`,
        'prod',
        (cluster) =>
          (cluster as unknown as Cluster).status?.conditions?.some(
            ({ reason, message }) =>
              reason === 'AccessDenied' && message.includes(PROVIDERS[provider].audience),
          ) === true,
      );
    },
  );

  test('and a registry get new logins without another connection, fetch or write', async () => {
    clouds.lifeSeconds = 1;
    const shop = await inCloud('Google');
    const puller = await team(PROVIDERS.AWS.annotations);
    await puller.create({ source: sourceAt('AWS'), interval: '2s' });
    await puller.is('Applied');
    await shop.patch({ healthAssessment: {} });
    await shop.is('Applied');
    const before = clouds.internet.calls.length;
    const since = (pattern: RegExp) =>
      clouds.internet.calls.slice(before).filter(({ method, url }) => pattern.test(`${method} ${url.href}`));
    await expect
      .poll(() => Math.min(since(/api\.ecr/).length, since(/iamcredentials/).length), { timeout: 60_000 })
      .toBeGreaterThan(0);
    // A new connection would list again.
    expect(since(/\/blobs\/|^PATCH /)).toEqual([]);
    expect(
      since(/gke\.goog/)
        .filter(
          ({ url }) => !url.searchParams.has('watch') && !/version|selfsubjectreviews/.test(url.pathname),
        )
        .map(({ url }) => url.href),
    ).toEqual([]);
    await Promise.all([shop.is('Applied'), puller.is('Applied')]);
  });
});
