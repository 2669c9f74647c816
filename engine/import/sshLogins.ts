// Git over ssh always needs a key. Argo CD keeps it in a Secret that the Application does not name.
import type { KubeObject } from '../../api/object.ts';
import { isMap } from '../objects/value.ts';
import { parseGitUrl } from '../source/gitUrl.ts';
import { toolOf } from './contained.ts';
import { Fields } from './fields.ts';
import type { Foreign, Imported, Step } from './imported.ts';

/** Names a Secret in each source that needs one, and adds the steps that create it. Modifies the Release or set. */
export function addSshLogins(one: Imported, input: readonly Foreign[]): void {
  const object = one.release ?? one.made;
  if (object === undefined || toolOf(one.from.object) !== 'ArgoCD') return;
  for (const git of gitSourcesIn(object['spec'])) {
    const { url } = git;
    if (typeof url !== 'string' || parseGitUrl(url)?.protocol !== 'ssh:') continue;
    const secret = secretFor(url, input);
    if (secret === undefined) {
      const why = `${url} needs a key: add the repository Secret of Argo CD with -f, or set secretRef`;
      one.findings.push({ field: 'its source', fate: 'edit', why });
      continue;
    }
    const copy = { name: `${secret.metadata.name}-login`, namespace: object.metadata.namespace ?? '' };
    git['secretRef'] = { name: copy.name };
    one.steps.prepare = [...(one.steps.prepare ?? []), ...copySteps(secret, copy)];
    const why = `a step copies its key from the Secret ${secret.metadata.name}: run that before --verify`;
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
function secretFor(url: string, input: readonly Foreign[]): KubeObject | undefined {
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
    return isFor && (texts.has('sshPrivateKey') || data.has('sshPrivateKey'))
      ? { object, length: own.length }
      : [];
  });
  return matching.sort((a, b) => b.length - a.length)[0]?.object;
}

function copySteps(
  { metadata }: KubeObject,
  { name, namespace }: Record<'name' | 'namespace', string>,
): Step[] {
  const get = (object: string, template: string): Step => [
    'kubectl',
    '-n',
    metadata.namespace ?? '',
    'get',
    object,
    '-o',
    `go-template=${template}`,
  ];
  const into = ['|', 'kubectl', '-n', namespace];
  return [
    [
      ...get(`secret/${metadata.name}`, '{{base64decode .data.sshPrivateKey}}'),
      ...into,
      'create',
      'secret',
      'generic',
      name,
      '--from-file=identity=/dev/stdin',
    ],
    [
      ...get(
        'configmap/argocd-ssh-known-hosts-cm',
        '{"stringData": {"known_hosts": {{printf "%q" .data.ssh_known_hosts}} } }',
      ),
      ...into,
      'patch',
      'secret',
      name,
      '--patch-file=/dev/stdin',
    ],
  ];
}
