// What the tests of the guides for Flux and Argo CD share.
import { execFile } from 'node:child_process';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { onTestFinished } from 'vitest';
import { stringify } from 'yaml';
import { IMAGE_FOLDER } from '../../../tools/image/build.ts';
import { ensurePrograms } from '../../../tools/programs/go.ts';
import { CertificateAuthority } from '../../controlplane/certificates.ts';
import { startControlPlane } from '../../controlplane/controlPlane.ts';
import { Kubelet } from '../../kubelet/kubelet.ts';
import { Processes } from '../../kubelet/processes.ts';
import { GitServer } from '../../sources/gitServer.ts';
import { Repository } from '../../sources/repository.ts';
import { testFolder } from '../../sources/standIn.ts';
import { blocksIn, readPage } from '../../support/pages.ts';
import { useConvoy } from '../plugin/plugin.ts';

export const TOKEN = 'token-of-the-repository';
export const yaml = (...objects: object[]) => objects.map((one) => `---\n${stringify(one)}`).join('');
export const objectOf = (apiVersion: string, kind: string, at: string, rest: object) => {
  const [namespace, name] = at.split('/');
  return { apiVersion, kind, metadata: { name, namespace }, ...rest };
};

function definitionOf({ apiVersion, kind }: { apiVersion: string; kind: string }) {
  const [group = '', name] = apiVersion.split('/');
  const plural = `${kind.toLowerCase().replace(/y$/, 'ie')}s`;
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
  const versions = [{ name, served: true, storage: true, schema }];
  return {
    ...{
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'CustomResourceDefinition',
      metadata: { name: `${plural}.${group}` },
    },
    spec: { group, scope: 'Namespaced', names: { kind, plural }, versions },
  };
}

/** A cluster with Convoy, and a clone of a private repository. */
export async function setting(namespaces: string[]) {
  const [folder, origin] = [await testFolder(), await Repository.create('--initial-branch=main')];
  await origin.commit({ 'README.md': 'platform' });
  await origin.git('config', 'receive.denyCurrentBranch', 'updateInstead');
  const ca = await CertificateAuthority.create(folder);
  const server = await GitServer.start(origin.root, { ca, login: `git:${TOKEN}` });
  const url = `${server.url}/${origin.name}/.git`;
  const trust = { NODE_EXTRA_CA_CERTS: join(folder, 'ca.crt') };
  const tools = await ensurePrograms('render', (line) => console.log(line));
  const plane = await startControlPlane({ podsOf: 'convoy-system' });
  const kubelet = await Kubelet.start(
    plane,
    new Processes(plane, { bundles: IMAGE_FOLDER, tools: [tools], env: trust }),
  );
  onTestFinished(async () => {
    await kubelet.stop();
    await plane.stop();
  });
  const env = useConvoy(plane).environment();
  const clone = join(folder, 'platform');
  const shell = async (command: string, cwd = clone) => {
    const options = { cwd, env: { ...env, ...trust, PATH: `${plane.binDir}:${tools}:${env['PATH'] ?? ''}` } };
    const failed = (error: Error & { stdout: string }) =>
      Promise.reject(new Error(`${error.message}\n${error.stdout}`));
    return (await promisify(execFile)('bash', ['-eo', 'pipefail', '-c', command], options).catch(failed))
      .stdout;
  };
  await shell('kubectl convoy install --grant none --controller-arg=--allow-loopback-sources', folder);
  for (const name of namespaces) await plane.kubectl('create', 'namespace', name);
  const apply = async (objects: object[], flags = '') => {
    await writeFile(join(folder, 'objects.yaml'), yaml(...objects));
    await shell(`kubectl apply -f objects.yaml ${flags}`, folder);
  };
  const define = async (objects: { apiVersion: string; kind: string }[]) => {
    await apply(objects.map(definitionOf));
    await plane.kubectl('wait', '--for=condition=Established', 'crd', '--all');
  };
  const checkOut = async (files: Record<string, string>) => {
    await origin.commit(files);
    await shell(`git clone -q ${origin.folder} platform`, folder);
    await shell(`git remote set-url origin ${url}; git remote set-url --push origin ${origin.folder}`);
    await shell('git config user.name test; git config user.email test@example.com');
  };
  return { url, clone, plane, ca, origin, shell, apply, define, checkOut };
}

export type Setting = Awaited<ReturnType<typeof setting>>;

/** The commands below a heading of a page, one for each line. */
export function commandsIn(page: string, heading: string): string[] {
  const [section = ''] = readPage(page).split(`# ${heading}\n`)[1]?.split('\n#') ?? [];
  return blocksIn(section)
    .filter(({ lang }) => lang === 'sh')
    .flatMap(({ text }) => text.trim().split(/\n\s*/));
}

/** The commands of the script that `import` has written. */
export async function printedCommands({ clone }: Setting): Promise<string[]> {
  const text = await readFile(join(clone, 'handover.sh'), 'utf8');
  const lines = text.matchAll(/^skip \d+ \|\| (?!pause )(.*?)(?: >\/dev\/null)?(?: \|\| \[ \$\? = 1 \])?$/gm);
  return [...lines].map(([, command = '']) => command);
}

/** `diff` exits with 1 if it finds a difference. */
export async function runAll({ shell }: Pick<Setting, 'shell'>, commands: readonly string[]): Promise<void> {
  for (const command of commands)
    await shell(command.includes(' diff ') ? `${command} || [ $? = 1 ]` : command);
}
