// Argo CD keeps the login of a repository in a Secret that the Application does not name. Over ssh, there always is one.
import type { KubeObject } from '../../api/object.ts';
import { isMap } from '../objects/value.ts';
import { parseGitUrl } from '../source/gitUrl.ts';
import { SHARED_LOGIN } from '../../api/annotations.ts';
import { below } from '../source/below.ts';
import { isLoginType, type LoginType, problemOfUrl, type SharedLogin } from '../source/sharedLogin.ts';
import { DEFAULT_INSTALL_NAMESPACE } from '../installation/installation.ts';
import { toolOf } from './contained.ts';
import { Fields, type Finding } from './fields.ts';
import { type Foreign, type Imported, type CommandWords, createNamespaceStep } from './imported.ts';

/** The logins that Argo CD has for prefixes of URLs, as they become shared ones, with those who use each. */
type Shared = Map<string, { found: Found; type: LoginType; isSsh: boolean; users: Set<Imported> }>;

/** Gives each source the login that it needs, and adds the steps that create it. Modifies the Releases and sets. */
export function addLogins(all: readonly Imported[], input: readonly Foreign[]): void {
  const shared: Shared = new Map();
  for (const one of all) if (toolOf(one.from.object) === 'ArgoCD') addLoginsOf(one, input, shared);
  for (const [name, { found, type, isSsh, users }] of shared) {
    const namespaces = [
      ...new Set([...users].map((one) => (one.release ?? one.made)?.metadata.namespace ?? '')),
    ];
    const login = { name, type, url: found.url };
    const steps = [
      createNamespaceStep(DEFAULT_INSTALL_NAMESPACE),
      ...copySteps(found.secret, { name, namespace: DEFAULT_INSTALL_NAMESPACE }, isSsh),
      shareStep(login, namespaces.sort()),
    ];
    const why = `a step makes the shared login ${name} in ${DEFAULT_INSTALL_NAMESPACE} from the Secret ${found.secret.metadata.name}: run that before --verify`;
    for (const one of users) {
      addSteps(one, steps, why);
      (one.sharedLogins ??= []).push(login);
    }
  }
}

function addLoginsOf(one: Imported, input: readonly Foreign[], shared: Shared): void {
  const object = one.release ?? one.made;
  if (object === undefined) return;
  for (const [kind, source] of sourcesIn(object['spec'])) {
    const { url, secretRef, insecure } = source;
    if (typeof url !== 'string' || (kind !== 'git' && secretRef !== undefined)) continue;
    const isSsh = parseGitUrl(url)?.protocol === 'ssh:';
    const type = url.startsWith('oci:') ? 'oci' : kind;
    const key = isSsh ? 'sshPrivateKey' : 'password';
    const secrets = secretsFor(url, kind === 'chart' && type === 'oci', input);
    const found = secrets.find(({ settings }) => settings.has(key));
    // Argo CD looks no further than the first login.
    for (const tried of secrets.slice(0, found && secrets.indexOf(found) + 1))
      one.findings.push(...lostIn(tried));
    if (found === undefined) {
      const mayBePrivate = (): boolean =>
        url.includes('<<') &&
        input.some(({ object: other }) =>
          settingsIn(other, 'repository', 'repo-creds')
            .keys()
            .some((its) => !HARMLESS.test(its)),
        );
      const why = isSsh
        ? `${url} needs a key: add the repository Secret of Argo CD with -f, or set secretRef`
        : `Argo CD may have a login for ${url}, which is computed: if it is private, set secretRef or create a shared login`;
      if (isSsh || mayBePrivate()) one.findings.push({ field: 'its source', fate: 'edit', why });
      continue;
    }
    const name = `${found.secret.metadata.name}-login`;
    // Argo CD also takes a prefix that ends within a segment, or has another case.
    if (
      found.isTemplate &&
      insecure !== true &&
      problemOfUrl(type, found.url) === undefined &&
      below(found.url, url) !== undefined
    ) {
      const id = type === 'git' ? name : `${name}-${type}`;
      shared.getOrInsertComputed(id, () => ({ found, type, isSsh, users: new Set() })).users.add(one);
    } else {
      source['secretRef'] = { name };
      const steps = copySteps(found.secret, { name, namespace: object.metadata.namespace ?? '' }, isSsh);
      addSteps(
        one,
        steps,
        `a step copies its ${isSsh ? 'key' : 'login'} from the Secret ${found.secret.metadata.name}: run that before --verify`,
      );
    }
  }
}

/** The keys of a repository Secret that are no part of a login. */
const HARMLESS =
  /^(?:url|name|type|project|enableOCI|forceHttpBasicAuth|noProxy|depth|inheritedCreds|webhookManifestCacheWarmDisabled)$/;

const COPIED = ['password', 'sshPrivateKey'];

function lostIn({ secret, settings }: Found): Finding[] {
  const isCopied = (key: string): boolean =>
    COPIED.includes(key) || (key === 'username' && COPIED.some((one) => settings.has(one)));
  const keys = [...settings.keys()].filter((key) => !HARMLESS.test(key) && !isCopied(key));
  const why =
    'the handover does not copy this: if the source needs it, create a Secret with the keys of Convoy, and name it in secretRef (docs/reference/sources.md)';
  return keys.length === 0
    ? []
    : [{ field: `Secret ${secret.metadata.name}: ${keys.join(', ')}`, fate: 'edit', why }];
}

/** What a Secret of Argo CD sets, if it has one of these types. */
export function settingsIn(secret: KubeObject, ...types: string[]): Map<string, string> {
  const type = secret.metadata.labels?.['argocd.argoproj.io/secret-type'] ?? '';
  if (secret.kind !== 'Secret' || !types.includes(type)) return new Map();
  const read = (field: string, encoding: BufferEncoding): [string, string][] =>
    Object.entries(Fields.of(secret, '', []).textMap(field) ?? {}).map(([key, text]) => [
      key,
      Buffer.from(text, encoding).toString().trim(),
    ]);
  const all = [...read('data', 'base64'), ...read('stringData', 'utf8')];
  return new Map(all.filter(([, text]) => text !== '' && text !== 'false'));
}

function addSteps(one: Imported, steps: readonly CommandWords[], why: string): void {
  one.steps.prepare = [...(one.steps.prepare ?? []), ...steps];
  if (!one.findings.some((finding) => finding.why === why))
    one.findings.push({ field: 'its source', fate: 'note', why });
}

function sourcesIn(value: unknown): [LoginType, Record<string, unknown>][] {
  if (Array.isArray(value)) return value.flatMap(sourcesIn);
  return Object.entries(isMap(value) ? value : {}).flatMap(([key, inner]) => {
    if (key === 'values' || key === 'list') return [];
    return isLoginType(key) && isMap(inner) ? [[key, inner]] : sourcesIn(inner);
  });
}

interface Found {
  secret: KubeObject;
  settings: ReadonlyMap<string, string>;
  url: string;
  /** It is for all URLs that begin with its own. */
  isTemplate: boolean;
}

/**
 * Those of the repository itself, and then the templates with the longest prefix.
 * @param hasFolders the URL ends with the folders in the name of a chart
 */
function secretsFor(url: string, hasFolders: boolean, input: readonly Foreign[]): Found[] {
  const plain = (address: string): string =>
    address
      .toLowerCase()
      .replace(/^(?:ssh|oci):\/\/|\.git$/g, '')
      .replace(/:(?!\d)/, '/');
  const matching = input.flatMap(({ object: secret }) => {
    const settings = settingsIn(secret, 'repository', 'repo-creds');
    const given = settings.get('url');
    if (given === undefined) return [];
    const isTemplate = secret.metadata.labels?.['argocd.argoproj.io/secret-type'] === 'repo-creds';
    const [own, wanted] = [plain(given).replace(/\/*$/, '/'), plain(url).replace(/\/*$/, '/')];
    const isFor = isTemplate
      ? wanted.startsWith(plain(given))
      : wanted === own || (hasFolders && wanted.startsWith(own));
    // Argo CD writes a registry without a scheme.
    const whole = url.startsWith('oci:') ? given.replace(/^(?:oci:\/\/)?/, 'oci://') : given;
    return isFor ? { secret, settings, url: whole, isTemplate, length: own.length } : [];
  });
  return matching.sort((a, b) => Number(a.isTemplate) - Number(b.isTemplate) || b.length - a.length);
}

/** It adds to the namespaces, since teams may move one after another. */
export function shareStep(
  { name, ...keys }: Pick<SharedLogin, 'name' | 'type' | 'url'>,
  namespaces: readonly string[],
): CommandWords {
  const listed = `{{printf "%q" (print (base64decode (or .data.namespaces "")) " ${namespaces.join(' ')}")}}`;
  const url = JSON.stringify(keys.url).replaceAll('{', String.raw`\u007b`);
  const patch = `{"metadata": {"labels": {"${SHARED_LOGIN}": "true"} }, "stringData": {"type": "${keys.type}", "url": ${url}, "namespaces": ${listed} } }`;
  const kubectl = ['kubectl', '-n', DEFAULT_INSTALL_NAMESPACE];
  return [
    ...[...kubectl, 'get', `secret/${name}`, '-o', `go-template=${patch}`],
    ...['|', ...kubectl, 'patch', 'secret', name, '--patch-file=/dev/stdin'],
  ];
}

function copySteps(
  { metadata }: KubeObject,
  { name, namespace }: Record<'name' | 'namespace', string>,
  isSsh: boolean,
): CommandWords[] {
  const get = (object: string, template: string): CommandWords => [
    'kubectl',
    '-n',
    metadata.namespace ?? '',
    'get',
    object,
    '-o',
    `go-template=${template}`,
  ];
  const own = `secret/${metadata.name}`;
  const into = ['|', 'kubectl', '-n', namespace];
  const [from, to] = isSsh ? ['sshPrivateKey', 'identity'] : ['password', 'password'];
  const rest = isSsh
    ? get(
        'configmap/argocd-ssh-known-hosts-cm',
        '{"stringData": {"known_hosts": {{printf "%q" .data.ssh_known_hosts}} } }',
      )
    : get(own, '{"data": {"username": "{{or .data.username "Z2l0"}}"} }');
  return [
    [
      ...get(own, `{{base64decode .data.${from}}}`),
      ...into,
      'create',
      'secret',
      'generic',
      name,
      `--from-file=${to}=/dev/stdin`,
    ],
    [...rest, ...into, 'patch', 'secret', name, '--patch-file=/dev/stdin'],
  ];
}
