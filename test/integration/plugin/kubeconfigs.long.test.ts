// kubectl is the judge: with each kubeconfig, the server has to see the same from both programs.
import { execFile } from 'node:child_process';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { createServer as createPlainServer, type RequestListener } from 'node:http';
import { createServer } from 'node:https';
import { dirname, join } from 'node:path';
import { text as bodyOf } from 'node:stream/consumers';
import type { TLSSocket } from 'node:tls';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { PLUGIN_FILE } from '../../../tools/plugin/build.ts';
import { ensureKubectl } from '../../controlplane/build.ts';
import { testAuthority, testFolder } from '../../sources/standIn.ts';
import { listening, loginProxy, PROXIED_HOST, socksProxy } from '../../support/loginProxy.ts';

const binDir = await ensureKubectl(console.log);

const LOGIN = `#!/bin/sh
echo 'To sign in, enter the code 1234' >&2
[ -z "$ASK" ] || read -r WORD
case "$KUBERNETES_EXEC_INFO" in *'"audience":"shop"'*) WORD=for-the-shop ;; esac
[ -z "$CERTIFICATE" ] || exec cat "$CERTIFICATE"
echo '{"apiVersion":"client.authentication.k8s.io/'"\${1:-v1}"'","kind":"ExecCredential","status":{"token":"login-'"$WORD"'"}}'
`;

const jwt = (year: number): string =>
  `e30.${Buffer.from(JSON.stringify({ exp: Date.UTC(year) / 1000 })).toString('base64url')}.x`;

const identityProvider: RequestListener = (request, response) => {
  response.setHeader('content-type', 'application/json');
  const answer = { token_endpoint: `https://${request.headers.host ?? ''}/token` };
  const tokens = { access_token: 'unused', id_token: jwt(2099), refresh_token: 'second' };
  void bodyOf(request).then((form) =>
    form.includes('revoked')
      ? response.writeHead(400).end('{"error":"invalid_grant"}')
      : response.end(JSON.stringify(form === '' ? answer : tokens)),
  );
};

async function surroundings() {
  const [ca, folder, proxy, socks] = await Promise.all([
    testAuthority(),
    testFolder(),
    loginProxy(),
    socksProxy(),
  ]);
  const seen: object[] = [];
  const listener: RequestListener = (request, response) => {
    const { url = '', headers, socket } = request;
    if (/^\/(?:token|\.well-known)/.test(url)) {
      identityProvider(request, response);
      return;
    }
    const { subject } = (socket as Partial<TLSSocket>).getPeerCertificate?.() ?? {};
    const { authorization, 'impersonate-user': as, 'impersonate-group': groups } = headers;
    if (url.includes('/version'))
      seen.push({ path: url.split('?')[0], authorization, as, groups, client: subject?.CN });
    response
      .setHeader('content-type', 'application/json')
      .end('{"major":"1","minor":"37","gitVersion":"v1.37.0","metadata":{},"items":[]}');
  };
  const tls = {
    ...(await ca.issueServer(['api.test'], ['127.0.0.1', PROXIED_HOST, '10.96.0.1'])),
    requestCert: true,
    rejectUnauthorized: false,
  };
  const [port, plain] = [
    await listening(createServer(tls, listener)),
    await listening(createPlainServer(listener)),
  ];
  const { cert, key } = await ca.issueClient('ana', []);
  const credential = {
    apiVersion: 'client.authentication.k8s.io/v1',
    kind: 'ExecCredential',
    status: { clientCertificateData: cert, clientKeyData: key },
  };
  const files = {
    'ca.crt': ca.pem,
    'server.crt': tls.cert,
    'ana.crt': cert,
    'ana.key': key,
    token: 'from-file\n',
    'bin/login': LOGIN,
    empty: '',
    'credential.json': JSON.stringify(credential),
  };
  await mkdir(join(folder, 'bin'));
  for (const [name, content] of Object.entries(files))
    await writeFile(join(folder, name), content, { mode: 0o700 });
  return { folder, port, plain, proxy, socks, seen, files };
}

type Around = Awaited<ReturnType<typeof surroundings>>;

interface Case {
  cluster?: object;
  user?: object;
  context?: object;
  /** Changes the text of the file. */
  text?: (yaml: string, config: object) => string | Buffer;
  env?: Record<string, string>;
  flags?: string[];
  /** Types this into a terminal. */
  typed?: string;
  fails?: true;
  /** Both programs print it. */
  says?: string;
  /** Both programs write it into the file. */
  stores?: string;
}

const exec = (more: object = {}) => ({
  token: undefined,
  exec: {
    apiVersion: 'client.authentication.k8s.io/v1',
    command: './bin/login',
    interactiveMode: 'IfAvailable',
    ...more,
  },
});
const oidc = (port: number, token: string | undefined, refreshToken = 'first') => ({
  token: undefined,
  'auth-provider': {
    name: 'oidc',
    config: {
      'idp-issuer-url': `https://127.0.0.1:${port}`,
      'idp-certificate-authority': '$FOLDER/ca.crt',
      'client-id': 'kubectl',
      'id-token': token,
      'refresh-token': refreshToken,
    },
  },
});
const NO_CA = { 'certificate-authority': undefined };
const far = (port: number) => ({ server: `https://${PROXIED_HOST}:${port}` });

const CASES: Record<string, (around: Around) => Case> = {
  'a token and a relative CA': () => ({}),
  'certificates as data': ({ files }) => ({
    cluster: { ...NO_CA, 'certificate-authority-data': btoa(files['ca.crt']) },
    user: {
      token: undefined,
      'client-certificate-data': btoa(files['ana.crt']),
      'client-key-data': btoa(files['ana.key']),
    },
  }),
  'a client certificate in files, and a CA of the system': ({ folder }) => ({
    cluster: NO_CA,
    user: { 'client-certificate': 'ana.crt', 'client-key': 'ana.key' },
    env: { SSL_CERT_FILE: join(folder, 'ca.crt') },
  }),
  'a CA in SSL_CERT_DIR': ({ folder }) => ({ cluster: NO_CA, env: { SSL_CERT_DIR: folder } }),
  'an unknown CA': () => ({ cluster: NO_CA, fails: true }),
  'insecure-skip-tls-verify: yes': () => ({
    cluster: { ...NO_CA, 'insecure-skip-tls-verify': true },
    text: (yaml) => yaml.replace('true', 'yes'),
  }),
  'another name for TLS': () => ({ cluster: { 'tls-server-name': 'api.test' } }),
  'a wrong name for TLS': () => ({ cluster: { 'tls-server-name': 'other.test' }, fails: true }),
  'an address as the name for TLS': () => ({ cluster: { 'tls-server-name': '10.96.0.1' } }),
  'an address as the name for TLS, and a proxy': ({ proxy }) => ({
    cluster: { 'tls-server-name': '10.96.0.1', 'proxy-url': proxy.url },
  }),
  'a wrong address as the name for TLS': () => ({ cluster: { 'tls-server-name': '10.96.0.2' }, fails: true }),
  'a trusted certificate that is no root': () => ({ cluster: { 'certificate-authority': 'server.crt' } }),
  'a server without TLS, and a token': ({ plain }) => ({
    cluster: { ...NO_CA, server: `http://127.0.0.1:${plain}` },
    user: { as: 'bo' },
  }),
  'a server without TLS, and a login plugin': ({ plain }) => ({
    cluster: { ...NO_CA, server: `http://127.0.0.1:${plain}` },
    user: exec(),
  }),
  'a server without a scheme': ({ plain }) => ({ cluster: { server: `127.0.0.1:${plain}` } }),
  'a server with a path': ({ port }) => ({
    cluster: { server: `https://127.0.0.1:${port}/k8s/clusters/c-1/` },
  }),
  'kubectl proxy, and a user that does not exist': ({ plain }) => ({
    cluster: { ...NO_CA, server: `http://127.0.0.1:${plain}` },
    context: { user: 'gone' },
  }),
  'an empty user name': ({ plain }) => ({
    cluster: { ...NO_CA, server: `127.0.0.1:${plain}` },
    context: { user: '' },
  }),
  'a token file before a token': () => ({ user: { tokenFile: 'token' } }),
  'a token file that is missing, and a token': () => ({ user: { tokenFile: 'gone' } }),
  'a token file that is empty, and a token': () => ({ user: { tokenFile: 'empty' } }),
  'a password': () => ({ user: { token: undefined, username: 'ana', password: 'p:ss' } }),
  impersonation: () => ({ user: { as: 'bo', 'as-groups': ['a', 'b'] } }),
  'names that are not ASCII': () => ({ flags: ['--as=jürgen', '--as-group=Разработка'] }),
  'names that are not ASCII, and a proxy': ({ proxy }) => ({
    cluster: { 'proxy-url': proxy.url },
    flags: ['--as=jürgen', '--as-group=Разработка'],
  }),
  '--as, and groups in the file': () => ({ user: { as: 'bo', 'as-groups': ['a'] }, flags: ['--as=cy'] }),
  '--as-group, and a user in the file': () => ({
    user: { as: 'bo', 'as-groups': ['a'] },
    flags: ['--as-group=b'],
  }),
  'flags with empty values': () => ({
    flags: ['--context=', '--kubeconfig=', '--user=', '--cluster=', '--as=', '--server=', '--token='],
  }),
  '--token': () => ({ flags: ['--token=given'] }),
  '--token, and a token file': () => ({ user: { tokenFile: 'token' }, flags: ['--token=given'] }),
  '--token, and a login plugin': () => ({ user: exec(), flags: ['--token=given'] }),
  '--token, and OIDC': ({ port }) => ({ user: oidc(port, jwt(2000), 'revoked'), flags: ['--token=given'] }),
  '--token, and a certificate': () => ({
    user: { 'client-certificate': 'ana.crt', 'client-key': 'ana.key' },
    flags: ['--token=given'],
  }),
  '--token, and a server without TLS': ({ plain }) => ({
    flags: ['--token=given', `--server=http://127.0.0.1:${plain}`],
  }),
  '--server, and a name for TLS in the file': ({ port, plain }) => ({
    cluster: { server: `https://127.0.0.1:${plain}`, 'tls-server-name': 'other.test' },
    flags: ['--server', `https://127.0.0.1:${port}`],
  }),
  'a wrong --tls-server-name': () => ({ flags: ['--tls-server-name=other.test'], fails: true }),
  '--certificate-authority, and another one as data': ({ folder, files }) => ({
    cluster: { ...NO_CA, 'certificate-authority-data': btoa(files['ana.crt']) },
    flags: [`--certificate-authority=${folder}/ca.crt`],
  }),
  'a wrong --certificate-authority, and a file that skips the check': ({ folder }) => ({
    cluster: { ...NO_CA, 'insecure-skip-tls-verify': true },
    flags: [`--certificate-authority=${folder}/ana.crt`],
    fails: true,
  }),
  '--insecure-skip-tls-verify, and a wrong CA': () => ({
    cluster: { 'certificate-authority': 'ana.crt' },
    flags: ['--insecure-skip-tls-verify'],
  }),
  '--insecure-skip-tls-verify and --certificate-authority': ({ folder }) => ({
    flags: ['--insecure-skip-tls-verify', `--certificate-authority=${folder}/ca.crt`],
    fails: true,
  }),
  '--client-certificate and --client-key': ({ folder }) => ({
    flags: [`--client-certificate=${folder}/ana.crt`, `--client-key=${folder}/ana.key`],
  }),
  ...Object.fromEntries(
    ['', '/dev/null', '/no/such/file'].map((KUBECONFIG) => [
      `only flags, and KUBECONFIG=${KUBECONFIG}`,
      ({ folder, port }: Around) => ({
        env: { KUBECONFIG },
        flags: [
          `--server=https://127.0.0.1:${port}`,
          '--token=given',
          `--certificate-authority=${folder}/ca.crt`,
        ],
      }),
    ]),
  ),
  'a valid token of OIDC': ({ port }) => ({ user: oidc(port, jwt(2100)) }),
  'an expired token of OIDC': ({ port }) => ({
    user: oidc(port, jwt(2000)),
    stores: 'refresh-token: second',
  }),
  'only a refresh token of OIDC': ({ port }) => ({
    user: oidc(port, undefined),
    stores: 'refresh-token: second',
  }),
  'a refresh token of OIDC that is revoked': ({ port }) => ({
    user: oidc(port, jwt(2000), 'revoked'),
    fails: true,
    says: 'invalid_grant',
  }),
  'an empty and a missing file in KUBECONFIG': ({ folder }) => ({
    env: { KUBECONFIG: ['empty', 'gone', 'config'].map((name) => join(folder, name)).join(':') },
  }),
  'JSON with tabs': () => ({ text: (_, config) => JSON.stringify(config, null, '\t') }),
  'Windows line ends and a byte order mark': () => ({
    text: (yaml) => `\uFEFF${yaml.replaceAll('\n', '\r\n')}`,
  }),
  'UTF-16 from PowerShell': () => ({ text: (yaml) => Buffer.from(`\uFEFF${yaml}`, 'utf16le') }),
  'anchors and merge keys': () => ({
    text: (yaml) => `x-login: &login {token: merged}\n${yaml.replace('token: plain', '<<: *login')}`,
  }),
  'a repeated key and a second document': () => ({
    text: (yaml) => `current-context: old\n${yaml}---\ncurrent-context: other\n`,
  }),
  'no current context, and --context': () => ({
    text: (yaml) => yaml.replace('current-context: one', ''),
    flags: ['--context=one'],
  }),
  'a context that does not exist': () => ({ flags: ['--context=gone'], fails: true }),
  'a login plugin with a relative command and a prompt': () => ({
    user: exec(),
    says: 'enter the code 1234',
  }),
  'a login plugin of v1beta1 with variables': () => ({
    user: exec({
      apiVersion: 'client.authentication.k8s.io/v1beta1',
      interactiveMode: undefined,
      args: ['v1beta1'],
      env: [{ name: 'WORD', value: 'set' }],
    }),
  }),
  'a login plugin that reads the terminal': () => ({
    user: exec({ env: [{ name: 'ASK', value: '1' }] }),
    typed: 'typed\n',
  }),
  'a login plugin that needs a terminal and has none': () => ({
    user: exec({ interactiveMode: 'Always' }),
    fails: true,
  }),
  'a login plugin that gets the cluster': () => ({
    user: exec({ provideClusterInfo: true }),
    cluster: { extensions: [{ name: 'client.authentication.k8s.io/exec', extension: { audience: 'shop' } }] },
  }),
  'a login plugin with a certificate': ({ folder }) => ({
    user: exec({ env: [{ name: 'CERTIFICATE', value: join(folder, 'credential.json') }] }),
  }),
  'a login plugin that is not installed': () => ({
    user: exec({ command: 'no-such-login', installHint: 'brew install it' }),
    fails: true,
    says: 'brew install it',
  }),
  'a login plugin and a token': () => ({ user: { ...exec(), token: 'first' } }),
  'proxy-url with a login': ({ proxy }) => ({ cluster: { 'proxy-url': proxy.url } }),
  'proxy-url with SOCKS': ({ socks }) => ({ cluster: { 'proxy-url': socks.url } }),
  HTTPS_PROXY: ({ proxy, port }) => ({ cluster: far(port), env: { HTTPS_PROXY: proxy.url } }),
  'HTTPS_PROXY with a wrong login': ({ proxy, port }) => ({
    cluster: far(port),
    env: { HTTPS_PROXY: proxy.url.replace('ana', 'bo') },
    fails: true,
  }),
  'HTTPS_PROXY and NO_PROXY': ({ proxy, port }) => ({
    cluster: far(port),
    env: { https_proxy: proxy.url, NO_PROXY: '0.0.0.0/8' },
  }),
  'HTTPS_PROXY and a server on loopback': ({ proxy }) => ({ env: { HTTPS_PROXY: proxy.url } }),
};

test.each(Object.entries(CASES))('The plugin connects as kubectl does with %s', async (_, caseOf) => {
  const around = await surroundings();
  const { folder, port, seen, proxy, socks } = around;
  const {
    cluster,
    user,
    context,
    text = (yaml: string) => yaml,
    env,
    flags = [],
    typed,
    fails = false,
    says = '',
    stores,
  } = caseOf(around);
  const config = {
    ...{ apiVersion: 'v1', kind: 'Config', 'current-context': 'one' },
    clusters: [
      {
        name: 'one',
        cluster: { server: `https://127.0.0.1:${port}`, 'certificate-authority': 'ca.crt', ...cluster },
      },
    ],
    users: [{ name: 'one', user: { token: 'plain', ...user } }],
    contexts: [{ name: 'one', context: { cluster: 'one', user: 'one', ...context } }],
  };
  const variables = {
    PATH: `${dirname(process.execPath)}:${binDir}:/usr/bin:/bin`,
    HOME: folder,
    KUBECONFIG: join(folder, 'config'),
    ...env,
  };
  const outcomeOf = async (program: string) => {
    await writeFile(join(folder, 'config'), text(stringify(config).replace('$FOLDER', folder), config));
    const command = [program, 'version', ...flags];
    const [file = '', ...args] =
      typed === undefined ? command : ['script', '-qec', command.join(' '), '/dev/null'];
    const output = await new Promise<string>((resolve) => {
      const { stdin } = execFile(file, args, { env: variables }, (__, stdout, stderr) =>
        resolve(stdout + stderr),
      );
      if (typed !== undefined) stdin?.write(typed);
    });
    expect(output).toContain(says);
    expect(await readFile(join(folder, 'config'), 'utf8')).toContain(stores ?? '');
    return {
      request: seen.splice(0).at(0),
      isProxied: [...proxy.asked.splice(0), ...socks.asked.splice(0)].length > 0,
    };
  };
  const judged = await outcomeOf(join(binDir, 'kubectl'));
  expect(judged.request === undefined).toBe(fails);
  expect(await outcomeOf(PLUGIN_FILE)).toEqual(judged);
});
