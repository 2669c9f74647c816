import { chmod, mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { stringify } from 'yaml';
import { explain } from '../../../../client/base/explain.ts';
import { connect, loadConfig } from '../../../../kube/config/config.ts';
import { inClusterConnection } from '../../../../kube/config/inCluster.ts';
import { untrustedConnection } from '../../../../kube/config/contextConnection.ts';
import { ConfigError } from '../../../../kube/config/kubeconfig.ts';
import { HttpServer, sendJson, status } from '../httpServer.ts';
import { errorOf, transportTo } from '../transport/transportFixture.ts';

const base64 = (text: string): string => Buffer.from(text).toString('base64');

interface Parts {
  name?: string;
  cluster?: Record<string, unknown>;
  user?: Record<string, unknown>;
  context?: Record<string, unknown>;
}

/** Creates a kubeconfig with one cluster, user and context of the same name. */
function kubeconfig({ name = 'main', cluster = {}, user = {}, context = {} }: Parts = {}): string {
  return stringify({
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': name,
    clusters: [{ name, cluster: { server: `https://${name}.example.org:6443`, ...cluster } }],
    users: [{ name, user }],
    contexts: [{ name, context: { cluster: name, user: name, ...context } }],
  });
}

async function folderWith(files: Record<string, string>): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'convoy-config-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  for (const [name, content] of Object.entries(files)) {
    await mkdir(join(folder, name, '..'), { recursive: true });
    await writeFile(join(folder, name), content);
  }
  return folder;
}

describe('a kubeconfig', () => {
  it('provides all settings as plain data', async () => {
    const text = kubeconfig({
      cluster: {
        'certificate-authority-data': base64('CA'),
        'tls-server-name': 'api',
        'proxy-url': 'http://proxy.example.org:3128',
        'insecure-skip-tls-verify': true,
      },
      user: {
        'client-certificate-data': base64('CERT'),
        'client-key-data': base64('KEY'),
        token: 'abc',
        as: 'jane',
        'as-uid': 'u1',
        'as-groups': ['dev', 'ops'],
        'as-user-extra': { scopes: ['view'] },
      },
      context: { namespace: 'shop' },
    });
    expect(await untrustedConnection(text)).toEqual({
      server: 'https://main.example.org:6443',
      caPem: 'CA',
      serverName: 'api',
      proxyUrl: 'http://proxy.example.org:3128',
      insecure: true,
      certPem: 'CERT',
      keyPem: 'KEY',
      token: 'abc',
      impersonate: { user: 'jane', uid: 'u1', groups: ['dev', 'ops'], extra: { scopes: ['view'] } },
      namespace: 'shop',
    });
  });

  it('can name files relative to its own folder', async () => {
    const user = { 'client-certificate': 'pki/cert.pem', 'client-key': 'pki/key.pem', tokenFile: 'token' };
    const config = kubeconfig({ cluster: { 'certificate-authority': 'pki/ca.pem' }, user });
    const files = { config, 'pki/ca.pem': 'CA', 'pki/cert.pem': 'CERT', 'pki/key.pem': 'KEY' };
    const folder = await folderWith(files);
    expect(await loadConfig({ kubeconfig: join(folder, 'config') })).toMatchObject({
      caPem: 'CA',
      certPem: 'CERT',
      keyPem: 'KEY',
      tokenFile: join(folder, 'token'),
    });
  });

  it('can be spread over several files in $KUBECONFIG, where the first entry of a name wins and missing files are ignored', async () => {
    const folder = await folderWith({
      a: kubeconfig({ name: 'a', user: { token: 'of a' } }),
      b: kubeconfig({ name: 'b', user: { token: 'of b' } }),
      c: kubeconfig({ name: 'a', user: { token: 'of c' } }),
    });
    const env = { KUBECONFIG: ['none', 'a', 'b', 'c'].map((name) => join(folder, name)).join(':') };
    expect(await loadConfig({ env })).toEqual({ server: 'https://a.example.org:6443', token: 'of a' });
    expect(await loadConfig({ env, context: 'b' })).toEqual({
      server: 'https://b.example.org:6443',
      token: 'of b',
    });
    expect(await errorOf(loadConfig({ env, context: 'other' }))).toHaveProperty(
      'message',
      'the kubeconfig has no context "other"',
    );
  });

  it('is read from the home directory by default', async () => {
    const home = await folderWith({ '.kube/config': kubeconfig() });
    expect(await loadConfig({ env: { HOME: home } })).toEqual({ server: 'https://main.example.org:6443' });
  });

  it.each([
    [
      'no current context',
      'clusters: []',
      'no context: set current-context in the kubeconfig or choose a context',
    ],
    [
      'an unknown cluster',
      kubeconfig({ context: { cluster: 'x' } }),
      'context "main": the kubeconfig has no cluster "x"',
    ],
    [
      'an unknown user',
      kubeconfig({ context: { user: 'x' } }),
      'context "main": the kubeconfig has no user "x"',
    ],
    [
      'an invalid server URL',
      kubeconfig({ cluster: { server: 'file:///etc' } }),
      'server "file:///etc" is not an http or https URL',
    ],
    [
      'an invalid server URL with a password',
      kubeconfig({ cluster: { server: 'https://admin:a/b@c' } }),
      'server "…@c" is not an http or https URL',
    ],
    [
      'a key without a certificate',
      kubeconfig({ user: { 'client-key-data': base64('K') } }),
      'the user needs both client-certificate and client-key, but has only one of them',
    ],
    [
      'impersonated groups without a user',
      kubeconfig({ user: { 'as-groups': ['a'] } }),
      'as-uid, as-groups and as-user-extra need "as"',
    ],
    [
      'an FTP proxy',
      kubeconfig({ cluster: { 'proxy-url': 'ftp://x' } }),
      'proxy-url is not the URL of a proxy: use http://, https:// or socks5://HOST:PORT',
    ],
    ['a scalar', 'text', 'not a kubeconfig: the top level is not a mapping'],
    ['broken YAML, without quoting it', 'a: b\ntoken: "secret', 'not a kubeconfig: invalid YAML (line 2)'],
  ])('is rejected with %s', async (_, text, message) => {
    const error = await errorOf(untrustedConnection(text));
    expect(error).toBeInstanceOf(ConfigError);
    expect(error).toHaveProperty('message', message);
  });

  it('is named in the error if it does not exist', async () => {
    expect(await errorOf(loadConfig({ kubeconfig: '/none/config' }))).toHaveProperty(
      'message',
      expect.stringContaining('kubeconfig /none/config: ENOENT'),
    );
    expect(await errorOf(loadConfig({ env: { KUBECONFIG: '/none/a:/none/b' } }))).toHaveProperty(
      'message',
      'none of the files in $KUBECONFIG exists: /none/a, /none/b',
    );
    const home = await folderWith({});
    expect(await errorOf(loadConfig({ env: { HOME: home } }))).toBeInstanceOf(ConfigError);
  });
});

describe('a kubeconfig from an untrusted source', () => {
  it.each([
    ['certificate-authority', { cluster: { 'certificate-authority': '/etc/passwd' } }],
    ['client-certificate', { user: { 'client-certificate': '/etc/passwd', 'client-key': '/etc/passwd' } }],
    ['tokenFile', { user: { tokenFile: '/var/run/secrets/kubernetes.io/serviceaccount/token' } }],
  ])('cannot send a local file to its server: %s', async (field, parts) => {
    const error = await errorOf(untrustedConnection(kubeconfig(parts)));
    expect(error).toHaveProperty(
      'message',
      `${field} names a file, which is not allowed here: put its content into the kubeconfig`,
    );
  });

  it.each(['exec', 'auth-provider'])('cannot run a program: %s', async (field) => {
    const text = kubeconfig({ user: { [field]: { command: 'touch', args: ['/tmp/owned'] } } });
    expect(await errorOf(untrustedConnection(text))).toBeInstanceOf(ConfigError);
  });
});

describe('a credential plugin', () => {
  it('that kubectl has dropped is refused with its successor', async () => {
    const folder = await folderWith({ config: kubeconfig({ user: { 'auth-provider': { name: 'gcp' } } }) });
    await expect(loadConfig({ kubeconfig: join(folder, 'config'), allowExec: true })).rejects.toThrow(
      'again with gcloud',
    );
  });

  /** Returns a new token on each run and records the KUBERNETES_EXEC_INFO that it received. */
  const PLUGIN = `#!/bin/sh
echo "$KUBERNETES_EXEC_INFO" > "$(dirname "$0")/info"
echo x >> "$(dirname "$0")/runs"
n=$(grep -c x "$(dirname "$0")/runs")
echo '{"apiVersion":"client.authentication.k8s.io/v1","kind":"ExecCredential","status":{"token":"token-'$n'"}}'
`;

  async function pluginConfig(script: string): Promise<string> {
    const folder = await folderWith({ plugin: script });
    await chmod(join(folder, 'plugin'), 0o700);
    const exec = { apiVersion: 'client.authentication.k8s.io/v1', command: join(folder, 'plugin'), args: [] };
    await writeFile(join(folder, 'config'), kubeconfig({ user: { exec } }));
    return join(folder, 'config');
  }

  it('does not run unless it is allowed', async () => {
    const error = await errorOf(loadConfig({ kubeconfig: await pluginConfig(PLUGIN) }));
    expect(error).toHaveProperty(
      'message',
      expect.stringContaining('a credential plugin (exec or auth-provider), which is not allowed here'),
    );
  });

  it('runs again if the server rejects its token', async () => {
    const { credentials } = await loadConfig({ kubeconfig: await pluginConfig(PLUGIN), allowExec: true });
    if (credentials === undefined) throw new Error('no credentials');
    const server = await HttpServer.start(({ headers }, response) => {
      if (headers.authorization === 'Bearer token-1')
        sendJson(response, 401, status(401, 'Unauthorized', 'expired'));
      else sendJson(response, 200, {});
    });
    const transport = transportTo(server.url, { credentials });
    await transport.request({ method: 'GET', path: '/version' });
    await transport.request({ method: 'GET', path: '/version' });
    const sent = server.received.map(({ headers }) => headers.authorization);
    expect(sent).toEqual(['Bearer token-1', 'Bearer token-2', 'Bearer token-2']);
  });

  it('may print YAML', async () => {
    const output =
      'apiVersion: client.authentication.k8s.io/v1\nkind: ExecCredential\nstatus:\n  token: abc\n  expirationTimestamp: 2999-01-01T00:00:00Z';
    const path = await pluginConfig(`#!/bin/sh\necho '${output}'`);
    const { credentials } = await loadConfig({ kubeconfig: path, allowExec: true });
    expect(await credentials?.authorization()).toBe('Bearer abc');
  });

  it.each(['status: {token: s3cret', 'status: *s3cret', 's3cret'])(
    'is not quoted if it prints %j',
    async (output) => {
      const path = await pluginConfig(`#!/bin/sh\necho '${output}'`);
      await expect(loadConfig({ kubeconfig: path, allowExec: true })).rejects.toThrow(
        /^(?!.*s3cret).*printed no ExecCredential/s,
      );
    },
  );

  it('is named in the error if it fails', async () => {
    const error = await errorOf(
      loadConfig({
        kubeconfig: await pluginConfig('#!/bin/sh\nexit 3\n'),
        allowExec: true,
      }),
    );
    expect(error).toHaveProperty(
      'message',
      expect.stringMatching(/^the credential plugin .*plugin failed: it ended with exit code 3/),
    );
  });
});

describe('the configuration in a pod', () => {
  it('uses the service account of the pod', async () => {
    const folder = await folderWith({ 'ca.crt': 'CA', namespace: 'convoy-system\n', token: 'abc' });
    const env = { KUBERNETES_SERVICE_HOST: 'fd00::1', KUBERNETES_SERVICE_PORT: '443' };
    expect(await inClusterConnection(env, folder)).toEqual({
      server: 'https://[fd00::1]:443',
      caPem: 'CA',
      isDirect: true,
      tokenFile: join(folder, 'token'),
      namespace: 'convoy-system',
    });
  });

  it.each([
    ['shop', 'shop'],
    ['', 'convoy-system'],
  ])('with POD_NAMESPACE=%s has the namespace %s', async (given, namespace) => {
    const folder = await folderWith({ 'ca.crt': 'CA', namespace: 'convoy-system' });
    const env = { KUBERNETES_SERVICE_HOST: 'api.test', KUBERNETES_SERVICE_PORT: '443', POD_NAMESPACE: given };
    expect(await inClusterConnection(env, folder)).toMatchObject({ namespace });
  });

  it('is used if the kubeconfig is empty, unless a context is named', async () => {
    const folder = await folderWith({ empty: '', full: kubeconfig() });
    // Without a port, the attempt ends before it reads the files of a real pod.
    const load = (file: string, context?: string) =>
      loadConfig({ env: { KUBECONFIG: join(folder, file), KUBERNETES_SERVICE_HOST: 'api.test' }, context });
    await expect(load('empty')).rejects.toThrow('KUBERNETES_SERVICE_PORT');
    await expect(load('empty', 'prod')).rejects.toThrow('no context "prod"');
    expect(await load('full')).toMatchObject({ server: 'https://main.example.org:6443' });
  });

  it('says what is missing', async () => {
    expect(await errorOf(inClusterConnection({}))).toHaveProperty(
      'message',
      expect.stringContaining('not in a pod'),
    );
    const env = { KUBERNETES_SERVICE_HOST: '10.0.0.1', KUBERNETES_SERVICE_PORT: '443' };
    expect(await errorOf(inClusterConnection(env, '/none'))).toHaveProperty(
      'message',
      expect.stringContaining('/none/'),
    );
  });
});

describe('a server without TLS', () => {
  async function load(server: string, user: Record<string, unknown>) {
    const folder = await folderWith({ config: kubeconfig({ cluster: { server }, user }), token: 'abc' });
    return await loadConfig({ kubeconfig: join(folder, 'config'), allowExec: true });
  }

  it.each([
    { token: 'abc' },
    { tokenFile: 'token' },
    { username: 'jane', password: 'abc' },
    { exec: { command: './not-run' } },
    { 'auth-provider': { name: 'oidc', config: { 'id-token': 'abc' } } },
  ])('gets nothing of %j, but is still asked to impersonate', async (user) => {
    for (const server of ['http://api.test', 'HTTP://api.test', 'api.test'])
      expect(await load(server, { ...user, as: 'bo' })).toEqual({
        server: expect.stringMatching(/^http:\/\/api.test$/i) as string,
        impersonate: { user: 'bo' },
        withholdsCredentials: true,
      });
  });

  it('gets no token of a Cluster either', async () => {
    const text = kubeconfig({ cluster: { server: 'http://api.test' }, user: { token: 'abc' } });
    expect(await untrustedConnection(text)).not.toHaveProperty('token');
  });

  it.each([
    [401, { token: 'abc' }, true],
    [403, { token: 'abc' }, true],
    [404, { token: 'abc' }, false],
    [403, {}, false],
  ])('that answers %i to the user %j is named as the cause: %s', async (code, user, isNamed) => {
    const server = await HttpServer.start((_, response) => sendJson(response, code, status(code, '', 'no')));
    const transport = connect(await load(server.url, user), { userAgent: 'test' });
    onTestFinished(() => transport.close());
    const error = await errorOf(transport.request({ method: 'GET', path: '/version' }));
    expect(server.received.map(({ headers }) => headers.authorization)).toEqual([undefined]);
    expect(String(error).includes('without TLS')).toBe(isNamed);
    expect(explain(error).why.join().includes('without TLS')).toBe(isNamed);
  });
});

describe('the policy for credential plugins in kuberc', () => {
  const plugin = (token: string) => `#!/bin/sh\necho '{"status":{"token":"${token}"}}'`;
  const preference = (policy?: string, allowlist?: object[]) =>
    stringify({
      apiVersion: 'kubectl.config.k8s.io/v1beta1',
      kind: 'Preference',
      credentialPluginPolicy: policy,
      credentialPluginAllowlist: allowlist,
    });
  const ONLY_LOGIN = preference('Allowlist', [{ command: 'login' }]);

  /** @param kuberc HOME stands for the home folder in it, and in `env` */
  async function login(kuberc: string, command = 'login', env: Record<string, string> = {}) {
    const home = await folderWith({
      'bin/login': plugin('listed'),
      'other/login': plugin('other'),
      '.kube/config': '',
    });
    for (const folder of ['bin', 'other']) await chmod(join(home, folder, 'login'), 0o700);
    const exec = { command, env: [{ name: 'PATH', value: join(home, 'other') }] };
    await writeFile(join(home, '.kube/config'), kubeconfig({ user: { exec } }));
    await writeFile(join(home, '.kube/kuberc'), kuberc.replace('HOME', home));
    const { credentials } = await loadConfig({
      allowExec: true,
      env: { HOME: home, PATH: join(home, 'bin'), ...env },
    });
    return await credentials?.authorization();
  }

  it.each<[string, Parameters<typeof login>]>([
    ['the file is empty', ['', '../bin/login']],
    ['there is no policy', [preference(), '../bin/login']],
    ['all are allowed', [preference('AllowAll'), '../bin/login']],
    ['its name is listed, whatever PATH the kubeconfig sets', [ONLY_LOGIN]],
    ['its path is listed', [preference('Allowlist', [{ command: 'HOME/bin/login' }])]],
    ['a listed name leads to its path', [ONLY_LOGIN, '../bin/login']],
    ['it is listed in the field name', [preference('Allowlist', [{ name: 'login' }])]],
    ['kuberc is turned off', [preference('DenyAll'), '../bin/login', { KUBERC: 'off' }]],
  ])('runs a plugin if %s', async (_, given) => {
    expect(await login(...given)).toBe('Bearer listed');
  });

  it.each<[string, Parameters<typeof login>, string]>([
    ['all are denied', [preference('DenyAll')], 'DenyAll'],
    ['a later document denies all', [`kind: Other\n---\n${preference('DenyAll')}`], 'DenyAll'],
    ['it only has a listed name', [ONLY_LOGIN, '../other/login'], 'add it to credentialPluginAllowlist'],
    ['it is not in the PATH', [ONLY_LOGIN, 'login', { PATH: '' }], 'not installed'],
    ['the list is missing', [preference('Allowlist')], 'add it to credentialPluginAllowlist'],
    [
      'the policy is missing',
      [preference(undefined, [{ command: 'login' }])],
      'needs credentialPluginPolicy',
    ],
    ['the policy is misspelled', [preference('denyall')], 'must be AllowAll'],
    ['the file is invalid', ['a: ['], 'not valid YAML'],
    ['$KUBERC does not exist', ['', 'login', { KUBERC: '/none/kuberc' }], '/none/kuberc'],
  ])('runs no plugin if %s', async (_, given, message) => {
    await expect(login(...given)).rejects.toThrow(message);
  });
});
