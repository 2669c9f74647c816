import { join } from 'node:path';
import { API_VERSION } from '../../../api/group.ts';
import { dataRoutes } from '../../../client/dashboard/routes.ts';
import { VERBS } from '../../../plugin/verbs.ts';
import { NAME, type Releases } from '../../integration/controller/fixture.ts';
import { dashboardOf } from '../../integration/dashboard/address.ts';
import type { Convoy } from '../../integration/plugin/plugin.ts';
import { Repository } from '../../sources/repository.ts';
import type { Receiver } from '../../support/receiver.ts';
import type { Version } from './waysIn.ts';
import { someOf } from '../../support/size.ts';
import type { Verb } from '../../../plugin/verbs/verb.ts';

/** Texts by where they are from. */
export type Outputs = Record<string, string>;

/** What the controller has written: statuses, events, inventories, log, metrics and notifications. */
export async function ofController(releases: Releases, receiver: Receiver): Promise<Outputs> {
  const { cluster, namespace, controller } = releases;
  const list = async (api: string, plural: string): Promise<Record<string, unknown>[]> =>
    (await cluster.api.must('GET', `/apis/${api}/namespaces/${namespace}/${plural}`))['items'] as Record<
      string,
      unknown
    >[];
  const statuses = async (plural: string): Promise<string> =>
    JSON.stringify((await list(API_VERSION, plural)).map(({ status }) => status));
  return {
    status: await statuses('releases'),
    fleets: await statuses('fleets'),
    events: JSON.stringify(await list('events.k8s.io/v1', 'events')),
    inventories: JSON.stringify(await list(API_VERSION, 'releaseinventories')),
    log: JSON.stringify(controller.log),
    metrics: await controller.metrics(),
    notifications: JSON.stringify(receiver.messages),
  };
}

/** Further command lines of the commands that have more than one form. */
const FORMS: Readonly<Record<string, readonly string[]>> = {
  'release history': ['', 'show 1', 'show 1 -o json', 'diff 1 2', 'diff 2 1 -o json'],
  'release diff': ['', '-o json', '--to 1', '--to 1 -o json'],
  'release why': ['', '-o json'],
  'release changes': ['', '-o json'],
  'release pin': ['--to 1'],
  'release allow-drift': ['deployment/web --for 1m'],
  'fleet set-version': ['2'],
};
/** `dashboard` is searched by its routes, `diff` by ofPullRequest, and `import` reads no Release. */
const ELSEWHERE = new Set(['dashboard', 'diff', 'import']);

/** The command lines of a command, made of its entry in the table of commands. */
function linesOf(
  { path, positional, flags, isOffline }: Verb,
  namespace: string,
  folder: string,
): string[][] {
  const forms = FORMS[path.join(' ')] ?? [''];
  const has = (flag: Verb['flags'][number]): boolean => flags.includes(flag);
  const isNamed = positional !== undefined && isOffline !== true && path[0] !== 'cluster';
  return someOf(forms, { short: 2, long: forms.length }).map((form) => [
    ...path,
    ...(isNamed || positional === '<NAME>' ? [NAME] : []),
    ...form.split(' ').filter((word) => word !== ''),
    ...(has('namespace') && path[0] !== 'install' ? ['-n', namespace] : []),
    ...(isOffline === true && has('filename') ? ['-f', folder] : []),
    ...(has('reason') ? ['--reason', 'test'] : []),
    ...(has('timeout') ? ['--timeout', '1s'] : []),
    ...(has('dry-run') ? ['--dry-run'] : []),
  ]);
}

/** @param which a pattern for the commands; by default all, also those that change the Release */
export async function ofCommands(
  convoy: Convoy,
  { namespace, folder }: { namespace: string; folder: string },
  which = /./,
): Promise<Outputs> {
  const verbs = VERBS.filter(({ path }) => which.test(path.join(' ')) && !ELSEWHERE.has(path.join(' ')));
  // The pin of a rollback would keep the others from reading the source.
  const isLast = ({ path }: Verb): number => Number(path[0] === 'rollback');
  const lines = verbs
    .toSorted((a, b) => isLast(a) - isLast(b))
    .flatMap((verb) => linesOf(verb, namespace, folder));
  const outputs: Outputs = {};
  for (const line of lines) {
    const { code, stdout, stderr } = await convoy(line);
    if (/^error: (?:unknown|missing|invalid) /im.test(stderr) && code === 2)
      throw new Error(`${line.join(' ')}: ${stderr}`);
    outputs[line.join(' ')] = stdout + stderr;
  }
  return outputs;
}

/** The answer of each route of the dashboard. Of a stream, that is everything up to its page. */
export async function ofDashboard(convoy: Convoy, releases: Releases): Promise<Outputs> {
  const { namespace } = releases;
  const running = convoy.start(['dashboard', '-n', namespace]);
  const { origin, token } = await dashboardOf(running);
  const query = {
    namespace,
    name: NAME,
    from: '1',
    to: '2',
    version: '1',
    object: `apps|Deployment|${namespace}|web`,
  };
  const wish = { verb: 'release sync', namespace, name: NAME };
  const outputs: Outputs = {};
  for (const route of Object.keys(dataRoutes(...([] as unknown as Parameters<typeof dataRoutes>)))) {
    const [method = '', path = ''] = route.split(' ');
    const generation = String((await releases.get()).metadata.generation);
    const body = method === 'GET' ? null : JSON.stringify({ wish, generation });
    for (const page of path === '/api/stream' ? ['overview', 'release', 'fleet'] : ['']) {
      const url = `${origin}${path}?${new URLSearchParams({ ...query, page }).toString()}`;
      const response = await fetch(url, { method, body, headers: { 'x-convoy-token': token } });
      let text = '';
      for await (const part of response.body?.pipeThrough(new TextDecoderStream()) ?? []) {
        text += part;
        if (page !== '' && new RegExp(`"type":"(?:${page}|gone)".*\\n`).test(text)) break;
      }
      outputs[`${route} ${page}`] = `${response.status} ${text}`;
    }
  }
  running.interrupt();
  await running.ended;
  return outputs;
}

/** `diff --base` for a commit that adds these files, in each format. */
export async function ofPullRequest(convoy: Convoy, { files, content }: Version): Promise<Outputs> {
  const repository = await Repository.create('--initial-branch=main');
  await repository.commit({});
  const spec = { source: { git: { url: 'https://git.example/a' } }, content };
  const release = { apiVersion: API_VERSION, kind: 'Release', metadata: { name: NAME }, spec };
  await repository.commit(files);
  const options = { env: { GIT_DIR: join(repository.folder, '.git') }, stdin: JSON.stringify(release) };
  const outputs: Outputs = {};
  for (const format of someOf(['table', 'markdown', 'json'], { short: 1, long: 3 })) {
    const line = `diff --base HEAD~1 --repo ${spec.source.git.url} -f - -o ${format}`;
    const { stdout, stderr } = await convoy(line.split(' '), options);
    if (!stdout.includes(`default/${NAME}`)) throw new Error(`${line}: ${stdout}${stderr}`);
    outputs[line] = stdout + stderr;
  }
  return outputs;
}
