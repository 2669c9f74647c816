// Gives helm and `apply --local` the same drawn command lines, as a pipeline would.
import { execFile } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { stringify } from 'yaml';
import type { Release } from '../../api/release.ts';
import type { Cluster } from '../controlplane/cluster.ts';
import { createNamespace } from '../controlplane/fixture.ts';
import { chartWith, folderWith } from '../integration/apply/fixture.ts';
import { type Answer, useConvoy } from '../integration/plugin/plugin.ts';
import { FileServer } from '../sources/fileServer.ts';
import { tarGzOf } from '../support/archive.ts';
import { configMapYaml, releasesPath } from '../support/releases.ts';
import { type Chance, chanceOf } from './chance.ts';

/** The Secret has the type of each secret value too. */
const TEMPLATE = `apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data: {values: {{ omit .Values "db" "license" | toJson | quote }} }
---
apiVersion: v1
kind: Secret
metadata: {name: db}
stringData: {values: {{ pick .Values "db" "license" | toJson | quote }} }
{{ if hasPrefix "bad" (toString .Values.tag) }}
---
apiVersion: v1
kind: Pod
metadata: {name: {{ .Values.tag }}, annotations: {convoy.kumodo.io/test-fail: crash}}
spec: {containers: [{name: a, image: a}]}
{{ else if hasPrefix "slow" (toString .Values.tag) }}
---
apiVersion: v1
kind: Pod
metadata: {name: {{ .Values.tag }}, annotations: {helm.sh/hook: pre-upgrade, convoy.kumodo.io/test-delay: 1h}}
spec: {restartPolicy: Never, containers: [{name: a, image: a}]}
{{ end }}
`;
/** Flags of helm that change nothing about the result. */
const IDLE = ['--wait-for-jobs', '--debug', '--force-conflicts', '--qps=50'];
const STEPS = 6;
/** Each drawn password has these digits. */
const SECRET = '90817263';

interface Upgrade {
  flags: string[];
  file?: object | undefined;
  isBad: boolean;
  /** The job is cancelled as soon as this Pod exists. */
  cancelledAt?: string | undefined;
  /** A flag that only Convoy has, and that the Release remembers. */
  setting?: string | undefined;
}

type Command = Upgrade | { backTo: number };

function drawUpgrade({ is, one }: Chance, step: number): Upgrade {
  const isBad = step > 0 && is(0.35);
  // Without --wait, the command gives up before the hook does, and the next one would wait for that hook.
  const isSlow = isBad && step === STEPS - 1 && is(0.7);
  const tag = `${isSlow ? 'slow' : isBad ? 'bad' : 'v'}${step}`;
  const [namesTag, hasFile] = [isBad || is(0.5), is(0.4)];
  const more = [
    `--set=db.password=pw${SECRET}-${step}`,
    `--set=db.password=${SECRET}${step},db.pool=${step}`,
    `--set-string=license=${SECRET}${step}`,
    `--set-json=db={"users":[{"name":"a","password":"j${SECRET}${step}"}]}`,
    `--set=hosts={a,b${step}}`,
  ].filter(() => is(0.25));
  const waits = one(isBad && !isSlow ? ['--wait', '--atomic'] : ['', '--wait', '--atomic']);
  const isCancelled = isBad && !isSlow && waits === '--atomic' && is(0.5);
  const flags = [
    ...IDLE.filter(() => is(0.15)),
    `--set=replicas=${step}`,
    ...(namesTag && !hasFile ? [`--set=tag=${tag}`] : []),
    ...more,
    ...(step > 0 && is(0.55) ? ['--reuse-values'] : []),
    ...(waits === '' ? [] : [waits]),
    ...(isBad && !isCancelled ? ['--timeout=3s'] : is(0.3) ? ['--timeout=2m'] : []),
  ];
  const file = hasFile ? { ...(namesTag && { tag }), sizes: { [`s${step % 2}`]: step } } : undefined;
  return {
    flags,
    file,
    isBad,
    cancelledAt: isCancelled ? tag : undefined,
    setting: waits === '' && !isSlow && is(0.5) ? one(['--health=false', '--rollback=false']) : undefined,
  };
}

function drawCommands(seed: number): Command[] {
  const chance = chanceOf(seed);
  const commands: Command[] = [];
  for (let step = 0; step < STEPS; step++) {
    const last = commands.at(-1);
    const good = commands.flatMap((one, at) => ('flags' in one && !one.isBad ? at : []));
    // After `rollback`, the same input leaves the pin, which is an intended difference.
    if (last !== undefined && 'flags' in last && chance.is(0.2)) commands.push(last);
    else
      commands.push(step > 1 && chance.is(0.25) ? { backTo: chance.one(good) } : drawUpgrade(chance, step));
  }
  return commands;
}

/** @returns what differs after the first command with a difference */
export async function differencesOfCommands(cluster: Cluster, seed: number): Promise<string[]> {
  const [hasDependency, home] = [chanceOf(seed + 1).is(0.3), await folderWith({})];
  const files = hasDependency ? await withDependency() : {};
  // helm writes the dependency into its folder.
  const [chart, ownChart] = [await chartWith(TEMPLATE, files), await chartWith(TEMPLATE, files)];
  const [ofHelm, own] = [
    await createNamespace(cluster.api, 'helm'),
    await createNamespace(cluster.api, 'convoy'),
  ];
  const cancel = async (namespace: string, { cancelledAt }: Partial<Upgrade>, pid: number | undefined) => {
    if (cancelledAt === undefined || pid === undefined) return;
    await cluster.api.waitForNamed(`/api/v1/namespaces/${namespace}/pods`, cancelledAt, () => true);
    process.kill(pid, 'SIGTERM');
  };
  const helm = (words: string[], command: Partial<Upgrade>): Promise<Answer> =>
    new Promise((resolve, reject) => {
      const env = { ...process.env, HOME: home, KUBECONFIG: cluster.kubeconfigPath };
      const { pid } = execFile('helm', [...words, '-n', ofHelm], { env }, (error, stdout, stderr) =>
        resolve({ code: Number(error?.code ?? 0), stdout, stderr }),
      );
      cancel(ofHelm, command, pid).catch(reject);
    });
  const convoy = async (words: string[], command: Partial<Upgrade>): Promise<Answer> => {
    const { pid, ended } = useConvoy(cluster).start([...words, '--local', '-n', own]);
    await cancel(own, command, pid);
    const answer = await ended;
    // An intended difference: a signal and a timeout have exit codes of their own.
    const special = command.cancelledAt === undefined ? 124 : 143;
    return answer.code === special ? { ...answer, code: 1 } : answer;
  };
  const story: string[] = [];
  const versions: { helm: string; convoy: string }[] = [];
  // An intended difference: a Release rolls back by default, and remembers whether it does.
  let rollsBack = true;
  const linesOf = async (command: Command): Promise<[helm: string[], convoy: string[]]> => {
    if ('backTo' in command) {
      const { helm: revision = '', convoy: number = '' } = versions[command.backTo] ?? {};
      return [
        ['rollback', 'app', revision],
        ['rollback', 'app', '--to', number],
      ];
    }
    const { file, setting, isBad } = command;
    await writeFile(join(home, 'values.json'), JSON.stringify(file ?? {}));
    const flags = [
      ...command.flags,
      ...(file ? ['--values', join(home, 'values.json')] : []),
      ...(hasDependency ? ['--dependency-update'] : []),
    ];
    rollsBack = setting === undefined && (rollsBack || flags.includes('--atomic'));
    return [
      [
        'upgrade',
        '--install',
        'app',
        chart,
        '--disable-openapi-validation',
        ...flags,
        ...(isBad && rollsBack ? ['--atomic'] : []),
      ],
      ['apply', 'app', '-f', ownChart, '--install', ...flags, ...(setting ? [setting] : [])],
    ];
  };
  for (const command of drawCommands(seed)) {
    const lines = await linesOf(command);
    story.push(JSON.stringify(command));
    const [judge, judged] = await Promise.all([
      helm(lines[0], 'flags' in command ? command : {}),
      convoy(lines[1], 'flags' in command ? command : {}),
    ]);
    const release = (await cluster.api.must('GET', `${releasesPath(own)}/app`)) as unknown as Release;
    versions.push({
      helm: /REVISION: (\d+)/.exec(judge.stdout)?.[1] ?? '',
      convoy: String(release.status?.history?.[0]?.number),
    });
    const [expected, found] = [await valuesIn(cluster, ofHelm), await valuesIn(cluster, own)];
    const differences = [
      judge.code !== judged.code && `exit codes: helm ${judge.code}, Convoy ${judged.code}`,
      expected !== found && `values: helm ${expected}, Convoy ${found}`,
      JSON.stringify([release, judged]).includes(SECRET) && 'a password is readable',
    ].filter((one) => one !== false);
    if (differences.length > 0) return [...differences, ...story, judge.stderr, judged.stderr];
  }
  return [];
}

/** The Chart.yaml of a chart whose dependency is in a repository, and not in its folder. */
async function withDependency(): Promise<Record<string, string>> {
  const server = await FileServer.start();
  onTestFinished(() => server.stop());
  const about = { apiVersion: 'v2', name: 'cache', version: '1.0.0' };
  const archive = tarGzOf([
    { path: 'cache/Chart.yaml', content: JSON.stringify(about) },
    { path: 'cache/templates/a.yaml', content: configMapYaml('cache') },
  ]);
  server.files.set('/cache.tgz', archive);
  server.files.set(
    '/index.yaml',
    stringify({ apiVersion: 'v1', entries: { cache: [{ ...about, urls: ['cache.tgz'] }] } }),
  );
  const dependencies = [{ name: 'cache', version: '1.0.0', repository: server.url }];
  return { 'Chart.yaml': JSON.stringify({ ...about, name: 'shop', dependencies }) };
}

async function valuesIn({ api }: Cluster, namespace: string): Promise<string> {
  const read = async (path: string) =>
    ((await api.must('GET', `/api/v1/namespaces/${namespace}/${path}`))['data'] as { values: string }).values;
  const { status } = await api.request('GET', `/api/v1/namespaces/${namespace}/configmaps/cache`);
  return `${await read('configmaps/settings')} ${atob(await read('secrets/db'))}, dependency ${status}`;
}
