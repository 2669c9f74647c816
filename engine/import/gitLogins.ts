// Argo CD keeps the login of a repository in a Secret that the Application does not name. Over ssh, there always is one.
import type { KubeObject } from '../../api/object.ts';
import { isMap } from '../objects/value.ts';
import { parseGitUrl } from '../source/gitUrl.ts';
import { toolOf } from './contained.ts';
import { Fields } from './fields.ts';
import type { Foreign, Imported, CommandWords } from './imported.ts';

/** Names a Secret in each source that needs one, and adds the steps that create it. Modifies the Release or set. */
export function addGitLogins(one: Imported, input: readonly Foreign[]): void {
  const object = one.release ?? one.made;
  if (object === undefined || toolOf(one.from.object) !== 'ArgoCD') return;
  for (const git of gitSourcesIn(object['spec'])) {
    const { url } = git;
    if (typeof url !== 'string') continue;
    const isSsh = parseGitUrl(url)?.protocol === 'ssh:';
    const secret = secretFor(url, isSsh ? 'sshPrivateKey' : 'password', input);
    if (secret === undefined) {
      if (!isSsh) continue;
      const why = `${url} needs a key: add the repository Secret of Argo CD with -f, or set secretRef`;
      one.findings.push({ field: 'its source', fate: 'edit', why });
      continue;
    }
    const copy = { name: `${secret.metadata.name}-login`, namespace: object.metadata.namespace ?? '' };
    git['secretRef'] = { name: copy.name };
    one.steps.prepare = [...(one.steps.prepare ?? []), ...copySteps(secret, copy, isSsh)];
    const why = `a step copies its ${isSsh ? 'key' : 'login'} from the Secret ${secret.metadata.name}: run that before --verify`;
    if (!one.findings.some((finding) => finding.why === why))
      one.findings.push({ field: 'its source', fate: 'note', why });
  }
}

function gitSourcesIn(value: unknown): Record<string, unknown>[] {
  if (Array.isArray(value)) return value.flatMap(gitSourcesIn);
  return Object.entries(isMap(value) ? value : {}).flatMap(([key, inner]) => {
    if (key === 'values' || key === 'list') return [];
    return key === 'git' && isMap(inner) ? [inner] : gitSourcesIn(inner);
  });
}

/** That of the repository itself, or else the template with the longest prefix. */
function secretFor(url: string, key: string, input: readonly Foreign[]): KubeObject | undefined {
  const plain = (address: string): string =>
    address
      .toLowerCase()
      .replace(/^ssh:\/\/|\.git$/g, '')
      .replace(/:(?!\d)/, '/');
  const matching = input.flatMap(({ object }) => {
    const type = object.metadata.labels?.['argocd.argoproj.io/secret-type'];
    if (object.kind !== 'Secret' || type === undefined) return [];
    const [texts, data] = [Fields.of(object['stringData'], '', []), Fields.of(object['data'], '', [])];
    const own = plain(texts.text('url') ?? Buffer.from(data.text('url') ?? '', 'base64').toString());
    const isFor = type === 'repo-creds' ? own !== '' && plain(url).startsWith(own) : plain(url) === own;
    return isFor && (texts.has(key) || data.has(key)) ? { object, length: own.length } : [];
  });
  return matching.sort((a, b) => b.length - a.length)[0]?.object;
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
