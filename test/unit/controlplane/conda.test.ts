import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { BINARY_NAMES, STOCK_STAGES } from '../../controlplane/binaries.ts';
import { type Binaries, ensureBinaries, ensureKubectl } from '../../controlplane/build.ts';
import { ensureBinariesWithConda } from '../../controlplane/conda.ts';

/** Writes programs that contain the word `built`. */
const GO = `case $1 in
  env) echo go1.27.0 ;;
  mod) echo '{"Dir": "'$FOLDER'"}' ;;
  build)
    while [ "$1" != -o ]; do shift; done
    output=$2; shift 2
    for package; do
      case $output in */) echo built > $output\${package##*/} ;; *) echo built > $output ;; esac
    done ;;
esac`;

/** Writes programs that contain the word `downloaded`. */
const INSTALLER = `echo "\${0##*/} $*" >> $FOLDER/calls
while [ "$1" != --prefix ]; do shift; done
/bin/mkdir -p $2/bin
for name in etcd kube-apiserver kube-controller-manager kube-scheduler kubectl; do
  printf '#!/bin/sh\\n# downloaded' > $2/bin/$name
  /bin/chmod +x $2/bin/$name
done`;

let folder = '';
let printed: string[] = [];

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'convoy-conda-'));
  printed = [];
  for (const stage of STOCK_STAGES) {
    const path = join(folder, 'kustomize', 'stage', stage);
    await mkdir(dirname(path), { recursive: true });
    await writeFile(path, '');
  }
  await writeFile(join(folder, 'calls'), '');
  await putOnPath('go', GO);
  for (const name of ['PATH', 'FOLDER', 'XDG_CACHE_HOME']) vi.stubEnv(name, folder);
  vi.stubEnv('KUBEBUILDER_ASSETS', undefined);
});
afterEach(async () => {
  vi.unstubAllEnvs();
  await rm(folder, { recursive: true, force: true });
});

async function putOnPath(name: string, script: string): Promise<void> {
  await writeFile(join(folder, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
}

async function forDemo(): Promise<Binaries> {
  return await ensureBinariesWithConda({ say: () => undefined, print: (line) => printed.push(line) });
}

async function forSuite(): Promise<Binaries> {
  return await ensureBinaries(() => undefined);
}

async function builtByGo({ binDir }: Binaries): Promise<string[]> {
  const texts = await Promise.all(BINARY_NAMES.map((name) => readFile(join(binDir, name), 'utf8')));
  return BINARY_NAMES.filter((_, index) => texts[index] === 'built\n');
}

async function calls(): Promise<string[]> {
  return (await readFile(join(folder, 'calls'), 'utf8')).split('\n').filter((line) => line !== '');
}

test.each(['micromamba', 'mamba', 'conda'])(
  'with %s, the demo installs from conda-forge alone, once, and needs neither Go nor kwok',
  async (installer) => {
    await putOnPath(installer, INSTALLER);
    await rm(join(folder, 'go'));
    const { binDir, stockStages } = await forDemo();
    expect(await readFile(join(binDir, 'etcd'), 'utf8')).toContain('downloaded');
    expect(stockStages).toBeUndefined();
    expect((await forDemo()).apiServerFlags).toContain('--feature-gates=MutatingAdmissionPolicy=true');
    expect(await calls()).toEqual([
      expect.stringContaining('--override-channels -c conda-forge kubernetes-server='),
    ]);
  },
);

test('a Go that is too old does not keep the demo from conda-forge', async () => {
  await forSuite();
  await putOnPath('micromamba', INSTALLER);
  await putOnPath('go', 'echo "go.mod requires go >= 1.26" >&2; exit 1');
  expect((await forDemo()).stockStages).toBeUndefined();
});

test('without an installer, the demo builds everything and says what would be faster', async () => {
  expect(await builtByGo(await forDemo())).toEqual(BINARY_NAMES);
  expect(printed).toEqual([expect.stringContaining('with micromamba, mamba or conda on the PATH')]);
});

test.each([
  ['fails', `${INSTALLER}\necho 'nothing provides\n  etcd' >&2; exit 1`, 'nothing provides etcd'],
  ['leaves a program out', `${INSTALLER}\n/bin/rm $2/bin/etcd`, 'etcd ENOENT'],
])('if the installer %s, the demo says so in one line and builds everything', async (_, script, reason) => {
  await putOnPath('micromamba', script);
  const binaries = await forDemo();
  expect(await builtByGo(binaries)).toEqual(BINARY_NAMES);
  expect(binaries.apiServerFlags).toBeUndefined();
  expect(printed.at(-1)).toMatch(new RegExp(`^micromamba could not install .* Go builds .*${reason}$`));
});

test('what is cached does not choose between the pinned programs and those of conda-forge', async () => {
  await putOnPath('micromamba', INSTALLER);
  const downloaded = await forDemo();
  const pinned = await forSuite();
  expect(await builtByGo(pinned)).toEqual(BINARY_NAMES);
  expect(await forDemo()).toEqual(downloaded);
  expect(await calls()).toHaveLength(1);
});

test('kubectl can be built alone, and the rest later', async () => {
  const binDir = await ensureKubectl(() => undefined);
  await expect(readFile(join(binDir, 'etcd'))).rejects.toThrow('ENOENT');
  expect((await forSuite()).binDir).toBe(binDir);
  expect(await builtByGo(await forSuite())).toEqual(BINARY_NAMES);
});
