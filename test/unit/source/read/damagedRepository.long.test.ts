// The judge is helm or kustomize on the working tree, which has everything: submodules are checked out, and files of LFS have their content.
import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { cp, mkdir, readFile, rename, rm, symlink, writeFile } from 'node:fs/promises';
import { join, posix } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import type { Content, Release } from '../../../../api/release.ts';
import { RenderError } from '../../../../engine/objects/errors.ts';
import { renderTexts } from '../../../../engine/render/render.ts';
import { SourceError } from '../../../../engine/source/fetched.ts';
import { fetchContent } from '../../../../client/render/fetchContent.ts';
import { runPipeline } from '../../../../client/render/pipeline.ts';
import type { Session } from '../../../../client/session/session.ts';
import { GitServer } from '../../../sources/gitServer.ts';
import { Repository } from '../../../sources/repository.ts';
import { testAuthority, testFolder } from '../../../sources/standIn.ts';
import { randomFrom } from '../../../support/random.ts';
import { repeats, SEED } from '../../../support/size.ts';

const run = promisify(execFile);
const map = (name: string, data = 'a: b'): string =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\ndata:\n  ${data}\n`;
const chart = (name: string): string => `apiVersion: v2\nname: ${name}\nversion: 1.0.0\n`;

interface Project {
  content: Content;
  files: Record<string, string>;
  /** The program and its arguments. */
  judge: (checkout: string) => Promise<[string, ...string[]]> | [string, ...string[]];
}

const OTHERS = { 'docs/site/index.yaml': 'title: shop\n', 'docs/logo.png': 'a picture' };
const PROJECTS: readonly Project[] = [
  {
    content: { path: 'app' },
    files: {
      'app/a.yaml': map('a'),
      'app/db/b.yaml': `${map('b')}---\n${map('c')}`,
      'app/db/more/d.yaml': map('d'),
    },
    judge: async (checkout) => {
      // `find` fails at a link that leads nowhere only with these options.
      const { stdout } = await run('find', ['-L', 'app', '-name', '*.yaml', '-o', '-type', 'l'], {
        cwd: checkout,
      });
      await writeFile(
        join(checkout, 'kustomization.yaml'),
        JSON.stringify({ resources: stdout.trim().split('\n') }),
      );
      return ['kustomize', 'build', '--load-restrictor=LoadRestrictionsNone', '.'];
    },
  },
  {
    content: { path: 'app', type: 'kustomize' },
    files: {
      'app/kustomization.yaml':
        'resources: [../base, db/b.yaml]\nconfigMapGenerator:\n- name: geo\n  files: [data/geo.txt]\n',
      'app/db/b.yaml': `${map('b')}---\n${map('c')}`,
      'app/data/geo.txt': 'the real content\n',
      'base/kustomization.yaml': 'resources:\n- a.yaml\n- more/d.yaml\n',
      'base/a.yaml': map('a'),
      'base/more/d.yaml': map('d'),
    },
    judge: () => ['kustomize', 'build', '--load-restrictor=LoadRestrictionsNone', 'app'],
  },
  {
    content: {
      path: 'app',
      type: 'helm',
      helm: { valuesFiles: [{ path: 'env/values.yaml', optional: true }] },
    },
    files: {
      'app/Chart.yaml': chart('app'),
      'app/values.yaml': 'size: small\nextra: false\n',
      'app/templates/a.yaml': map('a', 'size: {{ .Values.size | quote }}'),
      'app/templates/db/b.yaml': `{{ if .Values.extra }}\n${map('b')}{{ end }}`,
      'app/templates/geo.yaml': `{{ range $path, $_ := .Files.Glob "data/*" }}---\n${map('{{ base $path }}', 'geo: {{ $.Files.Get $path | quote }}')}{{ end }}`,
      'app/data/geo.txt': 'the real content\n',
      'app/charts/cache/Chart.yaml': chart('cache'),
      'app/charts/cache/templates/c.yaml': map('c'),
      'env/values.yaml': 'size: large\nextra: true\n',
    },
    judge: (checkout) => [
      'helm',
      ...['template', 'shop', './app'],
      ...(existsSync(join(checkout, 'env/values.yaml')) ? ['--values=env/values.yaml'] : []),
    ],
  },
];

interface Victim {
  repository: Repository;
  file: string;
  folder: string;
  random: () => number;
  /** The content of the files that are in LFS. */
  stored: Map<string, string>;
}

/** Moves a file or folder away, and leaves a link to it. @returns where it is now */
async function linked({ repository }: Victim, path: string): Promise<string> {
  const moved = `shared/${path.replaceAll('/', '-')}`;
  await mkdir(join(repository.folder, 'shared'), { recursive: true });
  await rename(join(repository.folder, path), join(repository.folder, moved));
  await symlink(posix.relative(posix.dirname(path), moved), join(repository.folder, path));
  return join(repository.folder, moved);
}

/** Each damage, and whether everything is still there afterwards. */
const DAMAGES: Readonly<Record<string, [isWhole: boolean, (victim: Victim) => Promise<unknown>]>> = {
  submodule: [true, ({ repository, folder }) => repository.moveToSubmodule(folder, 'part.git')],
  'link into a submodule': [
    true,
    async (victim) => {
      await linked(victim, victim.file);
      await victim.repository.commit({});
      await victim.repository.moveToSubmodule('shared', 'part.git');
    },
  ],
  'link to a file': [true, (victim) => linked(victim, victim.file)],
  'broken link to a file': [false, async (victim) => rm(await linked(victim, victim.file))],
  'broken link to a folder': [
    false,
    async (victim) => rm(await linked(victim, victim.folder), { recursive: true }),
  ],
  'broken link behind a link': [
    false,
    async (victim) => {
      await rm(await linked(victim, victim.file));
      await linked(victim, posix.dirname(victim.file));
    },
  ],
  pointer: [
    false,
    async ({ repository, file, stored }) => {
      const text = await readFile(join(repository.folder, file), 'utf8');
      stored.set(file, text);
      const oid = createHash('sha256').update(text).digest('hex');
      const pointer = `version https://git-lfs.github.com/spec/v1\noid sha256:${oid}\nsize ${text.length}\n`;
      await writeFile(join(repository.folder, file), pointer);
    },
  ],
  'file cut off': [
    false,
    async ({ repository, file, random }) => {
      const text = await readFile(join(repository.folder, file), 'utf8');
      await writeFile(join(repository.folder, file), text.slice(0, Math.floor(random() * text.length)));
    },
  ],
  'folder renamed': [
    false,
    ({ repository, folder }) =>
      rename(join(repository.folder, folder), join(repository.folder, `${folder}-new`)),
  ],
};

/** Names and data of the objects; an empty value is none. */
function summaryOf(objects: readonly unknown[]): string[] {
  return (objects as ({ metadata?: { name?: string }; data?: object | null } | null)[])
    .flatMap((object) => (object?.metadata === undefined ? [] : [object]))
    .map(({ metadata, data }) =>
      JSON.stringify([metadata?.name, Object.entries(data ?? {}).filter(([, value]) => value)]),
    )
    .sort();
}

async function judged({ judge }: Project, { repository, stored }: Victim): Promise<string[] | 'refused'> {
  const checkout = await testFolder();
  const filter = (path: string): boolean => posix.basename(path) !== '.git';
  await cp(repository.folder, checkout, { recursive: true, verbatimSymlinks: true, filter });
  for (const [path, text] of stored) await writeFile(join(checkout, path), text);
  try {
    const [program, ...args] = await judge(checkout);
    const { stdout } = await run(program, args, { cwd: checkout });
    return summaryOf(parseAllDocuments(stdout).map((document) => document.toJS() as unknown));
  } catch (error) {
    if (typeof (error as { code?: unknown }).code !== 'number') throw error;
    return 'refused';
  }
}

/** @returns the objects that a sync would apply, or why it would apply and prune nothing */
async function rendered(release: Release, ca: string): Promise<string[] | string> {
  const secret = { metadata: { name: 'git' }, data: { 'ca.crt': btoa(ca) } };
  const session = { client: { get: () => Promise.resolve(secret) } } as unknown as Session;
  try {
    const { texts } = await runPipeline(
      release,
      { ...(await fetchContent(session, release)), variables: undefined },
      {},
    );
    return summaryOf(renderTexts(texts, { targetNamespace: 'shop', scopeOf: () => 'Namespaced' }).objects);
  } catch (error) {
    if (!(error instanceof RenderError || error instanceof SourceError)) throw error;
    return error.message;
  }
}

const CASES = Array.from({ length: repeats({ short: 9, long: 36 }) }, (_, index) => {
  const names = Object.keys(DAMAGES);
  return { damage: names[index % names.length] ?? '', seed: SEED + index };
});

test.each(CASES)(
  'After a damage ($damage), Convoy applies what a full checkout gives, or nothing (seed $seed)',
  async ({ damage, seed }) => {
    const random = randomFrom(seed);
    const pick = <Item>(items: readonly Item[]): Item => items[Math.floor(random() * items.length)] as Item;
    const project = pick(PROJECTS);
    const repository = await Repository.create();
    const files = { ...project.files, ...OTHERS };
    await repository.commit(files);
    const file = pick(Object.keys(files));
    const depth = 1 + Math.floor(random() * (file.split('/').length - 1));
    const victim = {
      repository,
      file,
      folder: file.split('/').slice(0, depth).join('/'),
      random,
      stored: new Map(),
    };
    const [isWhole, act] = DAMAGES[damage] ?? [];
    await act?.(victim);
    await repository.commit({});

    const ca = await testAuthority();
    const { url } = await GitServer.start(repository.root, { ca });
    const secretRef = { name: 'git' };
    const isPermitted = random() < 0.5;
    const content = { ...project.content, ...(isPermitted && { remotes: [{ url, secretRef }] }) };
    const spec = { source: { git: { url: `${url}/shop.git/.git`, secretRef } }, content };
    const made = await rendered({ metadata: { name: 'shop', namespace: 'shop' }, spec } as Release, ca.pem);
    const what = `${project.content.type ?? 'yaml'}, ${file}, ${victim.folder}: ${String(made)}`;
    const mustWork = file in OTHERS || (isWhole === true && (isPermitted || !damage.includes('submodule')));
    if (typeof made !== 'string' || mustWork) expect(made, what).toEqual(await judged(project, victim));
    else if (damage !== 'file cut off' && damage !== 'folder renamed')
      expect(made, what).toMatch(
        /^(?:app|base|env|shared)\b[\w./-]*: it is a (?:link|Git submodule|pointer)\b|leads out of/,
      );
  },
);
