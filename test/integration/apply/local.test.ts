import { randomBytes } from 'node:crypto';
import { readFile, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { useControlPlane, useNamespace, createNamespace } from '../../controlplane/fixture.ts';
import { WriteCutter } from '../../faults/writeCutter.ts';
import { hookJob, ROUND, WITH_PASSWORD } from '../../sources/chart.ts';
import { ControllerProcess } from '../../support/controllerProcess.ts';
import { configMapYaml, releasesPath } from '../../support/releases.ts';
import { LONG_ONLY, someOf } from '../../support/size.ts';
import { useConvoy } from '../plugin/plugin.ts';
import { chartWith, ends, folderWith, objectsIn, version, versionsOf } from './fixture.ts';
import { deploymentIn, sourceOf, type Fate, configMapIn } from '../../support/wavedObjects.ts';
import { execFileSync } from 'node:child_process';

// A cluster without Convoy: the first test installs its CRDs.
const plane = useControlPlane();
const cluster = {
  get api() {
    return plane().api;
  },
  get kubeconfigPath() {
    return plane().kubeconfigPath;
  },
  kubectl: (...args: string[]) => plane().kubectl(...args),
};
const namespace = useNamespace(cluster);
const convoy = useConvoy(cluster);
const lineOf = (verb: string, ...args: string[]) => [verb, 'app', '--local', '-n', namespace(), ...args];
const apply = (...args: string[]) => convoy(lineOf('apply', ...args));
const objects = () => objectsIn(cluster, namespace());
const names = async (kind: string) =>
  Object.keys(await objects()).filter((name) => name.startsWith(`${kind}/`));
const HOOKED = `${WITH_PASSWORD}---\n${ROUND}---\n${hookJob('migrate', 'pre-install,pre-upgrade')}`;
const crds = () => cluster.kubectl('get', 'crds', '-o', 'name');

test('Bad input changes nothing, not even the CRDs, and the message says what to do', async () => {
  const good = await version(1);
  const stranger = await plane().kubeconfigFor('stranger');
  const missing = await ends(1, convoy(['apply', 'app', '-n', namespace(), '-f', good]));
  expect(missing).toMatch(/add --local\n.*kubectl convoy install/);
  expect(await ends(1, apply('-f', join(good, 'none')))).toContain('pass a file, a folder');
  expect(await ends(1, apply('-f', await folderWith({ 'a.yaml': 'kind: [' })))).toMatch(
    /nothing was changed\n.*a\.yaml/,
  );
  expect(await ends(1, convoy(lineOf('apply', '-f', good), { kubeconfig: stranger }))).toContain(
    'kubectl convoy install --local',
  );
  expect(await ends(2, convoy(['apply', 'My_App', '--local', '-f', good]))).toContain(
    'invalid name "My_App"',
  );
  expect(await crds()).toBe('');
});

test('A folder is rolled out, a broken version is taken back, and delete leaves nothing', async () => {
  const good = await version(1);
  expect(await ends(0, apply('-f', good))).toMatch(/Installed 10 CRDs[^]*is ready: 2 objects in 2 waves/);
  const before = await objects();
  expect(Object.values(before).flatMap(({ metadata }) => metadata['finalizers'] ?? [])).toEqual([]);
  expect(await ends(0, apply('-f', good))).not.toContain('Installed');
  expect(versionsOf(await objects())).toEqual(versionsOf(before));

  const said = await ends(1, apply('-f', await version(2, { fail: 'crash' }), '--deadline', '3s'));
  expect(said).toMatch(/CrashLoopBackOff/);
  expect(said).toContain('it was rolled back, and version 1 runs again');
  expect(await names('ConfigMap')).toEqual(['ConfigMap/only-1']);
  expect(JSON.stringify((await objects())['Deployment/store']?.['spec'])).not.toContain('test-fail');
  expect((await names('Secret')).filter((name) => name.includes('-source-'))).toHaveLength(1);

  await ends(0, convoy(lineOf('delete')));
  expect(await objects()).toEqual({});
});

test('Between commands, the health is that of now', LONG_ONLY, async () => {
  await ends(0, apply('-f', await version(1)));
  const get = ['release', 'get', '-n', namespace()];
  expect(await ends(0, convoy(get))).toMatch(/app +True [^]*--local last ran at 20/);
  const watching = convoy.start(['release', 'status', 'app', '--watch', '-n', namespace()]);
  await watching.says('ready:');
  await cluster.kubectl('delete', 'configmap', 'only-1', '-n', namespace());
  await watching.says('it does not exist');
  watching.interrupt();
  await watching.ended;
  expect(await ends(0, convoy(get))).toMatch(/app +False +Degraded/);
  expect(await ends(0, convoy(['release', 'why', 'app', '-n', namespace()]))).toContain('ConfigMap only-1');
});

test(
  'An emergency edit is allowed without a controller, and the next command keeps it',
  LONG_ONLY,
  async () => {
    const at = ['-n', namespace()];
    const folder = (value: string) => folderWith({ 'a.yaml': configMapYaml('web', { a: value, b: value }) });
    await ends(0, apply('-f', await folder('one')));
    const allow = [
      'release',
      'allow-drift',
      'app',
      'configmap/web',
      '--for=1h',
      '--reason=x',
      '--timeout=2s',
    ];
    await ends(0, convoy([...allow, ...at]));
    await cluster.kubectl('patch', 'configmap/web', ...at, '-p', '{"data":{"a":"edited"}}');
    await ends(0, apply('-f', await folder('two')));
    expect(await cluster.kubectl('get', 'configmap/web', ...at, '-o=jsonpath={.data.*}')).toMatch(
      /^(edited two|two edited)/,
    );
  },
);

test('Helm runs once, and only the namespace of the Release is listed', async () => {
  const helm = execFileSync('sh', ['-c', 'command -v helm'], { env: convoy.environment() }).toString().trim();
  const tools = await folderWith({});
  const runs = join(tools, 'runs');
  await writeFile(join(tools, 'helm'), `#!/bin/sh\necho "$1" >> ${runs}\nexec ${helm} "$@"\n`, {
    mode: 0o755,
  });
  const env = { PATH: `${tools}:${convoy.environment()['PATH']}` };
  await ends(0, convoy(lineOf('apply', '-f', await chartWith(configMapYaml('web'))), { env }));
  expect((await readFile(runs, 'utf8')).match(/^template$/gm)).toHaveLength(1);
  const lists = (await plane().audit.events()).filter(
    ({ verb, objectRef, userAgent }) =>
      verb === 'list' && objectRef?.resource === 'configmaps' && userAgent?.startsWith('convoy/'),
  );
  expect(new Set(lists.map(({ objectRef }) => objectRef?.namespace !== undefined))).toEqual(new Set([true]));
  // The API server rejects the dry run, and the message is that of Convoy.
  expect(await ends(1, apply('-f', await version(1), '--deadline', '0s'))).toMatch(
    /nothing was changed\n.*deadline: must be longer than 0s/,
  );
});

describe('With --local', LONG_ONLY, () => {
  test('a change lists its uploads once, reads the new one once, and creates its Lease without a read', async () => {
    await ends(0, apply('-f', await version(1)));
    const audit = await plane().audit.tail();
    await ends(0, apply('-f', await version(2)));
    const requests = (await audit.read())
      .filter(({ stage, userAgent }) => stage === 'RequestReceived' && userAgent?.includes('convoy'))
      .map(({ verb, requestURI }) => `${verb} ${requestURI}`);
    const times = (pattern: RegExp) => requests.filter((one) => pattern.test(one)).length;
    expect(
      [/^list .*source-of/, /^get .*secrets\/app-source-/, /^get .*convoy-release-app/].map(times),
    ).toEqual([1, 1, 0]);
  });

  test('objects in other namespaces are watched, too', async () => {
    const other = await createNamespace(cluster.api, 'other');
    const folder = (fate: Fate) => {
      const there = deploymentIn({ wave: 0 }, 'there', { hasProbe: true, ...fate });
      const here = deploymentIn({ wave: 0 }, 'here', { hasProbe: true });
      return folderWith({
        'app.yaml': sourceOf(here, { ...there, metadata: { name: 'there', namespace: other } }),
      });
    };
    await ends(0, apply('-f', await folder({ delay: '1s' })));
    const said = await ends(1, apply('-f', await folder({ fail: 'crash' }), '--deadline', '3s'));
    expect(said).toMatch(/why: [^]*there[^]*was rolled back/);
    expect(said).toContain('CrashLoopBackOff');
    expect(said).not.toContain('rollout: Succeeded');
    await ends(0, convoy(lineOf('delete')));
    expect(await objectsIn(cluster, other)).toEqual({});
  });

  test('rollback goes further back each time, and only a changed input ends its pin', async () => {
    const [, , third] = [
      await ends(0, apply('-f', await version(1))),
      await ends(0, apply('-f', await version(2))),
      await version(3),
    ];
    await ends(0, apply('-f', third));
    expect(await ends(0, convoy(lineOf('rollback', '--reason', 'INC-7')))).toMatch(/only-2[^]*release unpin/);
    expect(await names('ConfigMap')).toEqual(['ConfigMap/only-2']);
    await ends(0, convoy(lineOf('rollback')));
    expect(await names('ConfigMap')).toEqual(['ConfigMap/only-1']);
    expect(await ends(1, convoy(lineOf('rollback')))).toContain('no healthy version before');
    expect(await ends(1, apply('-f', third))).toContain('Pinned (INC-7)');
    await ends(0, apply('-f', await version(4)));
    expect(await names('ConfigMap')).toEqual(['ConfigMap/only-4']);

    // The pin of a user stays, also if it names the version that rollback has chosen.
    await ends(0, convoy(lineOf('rollback', '--to', '2', '--reason', 'mine')));
    await ends(0, convoy(['release', 'pin', 'app', '--to', '2', '--reason', 'mine', '-n', namespace()]));

    expect(await ends(1, apply('-f', await version(5)))).toContain('Pinned (mine)');
  });

  test.for([0, 1])(
    'rollback goes to a version that became healthy at its second try, in wave %i',
    async (wave) => {
      const slow = deploymentIn({ wave }, 'store', { hasProbe: true, delay: '7s' });
      const own = configMapIn({ wave: 1 - wave, strategy: 'waitForHealthy' }, 'only-2');
      const second = await folderWith({ 'app.yaml': sourceOf(slow, own) });
      await ends(0, apply('-f', await version(1)));
      await ends(1, apply('-f', second, '--deadline', '2s'));
      await ends(0, apply('-f', second, '--deadline', '2m', '--retry'));
      await ends(0, apply('-f', await version(3)));
      await ends(0, convoy(lineOf('rollback')));
      expect(await names('ConfigMap')).toEqual(['ConfigMap/only-2']);
    },
  );

  test('files above the size of a Secret are split, and a kustomization only needs kubectl', async () => {
    const blobs = ['a', 'b', 'c'].map(
      (name) => [`base/${name}.txt`, randomBytes(400_000).toString('base64')] as const,
    );
    const folder = await folderWith({
      ...Object.fromEntries(blobs),
      'base/kustomization.yaml': `configMapGenerator: [${['a', 'b', 'c'].map((name) => `{name: ${name}, files: [${name}.txt]}`).join()}]`,
      'prod/kustomization.yaml': 'resources: [../base]',
    });
    const tools = await folderWith({});
    await symlink(join(plane().binDir, 'kubectl'), join(tools, 'kubectl'));
    const env = { PATH: `${tools}:${dirname(process.execPath)}:/usr/bin` };
    await ends(0, convoy(lineOf('apply', '-f', join(folder, 'prod')), { env }));
    expect(await names('ConfigMap')).toHaveLength(3);
    expect((await names('Secret')).filter((name) => name.includes('-source-'))).toHaveLength(2);
    const chart = ['apply', 'other', '--local', '-n', namespace(), '-f', await chartWith(ROUND)];
    expect(await ends(1, convoy(chart, { env }))).toContain('https://helm.sh/docs/intro/install/');
  });

  test('a user of one namespace can follow the advice for an administrator', async () => {
    const kubeconfig = await plane().kubeconfigFor('ana');
    const line = lineOf('apply', '-f', await version(1));
    await cluster.kubectl(
      'create',
      'rolebinding',
      'ana',
      '--clusterrole=view',
      '--user=ana',
      '-n',
      namespace(),
    );
    const advice = await ends(1, convoy(line, { kubeconfig }));
    await ends(0, convoy(['install', '--local']));
    await cluster.kubectl(
      ...(/kubectl (-n .* create rolebinding .*)/.exec(advice)?.[1] ?? advice).split(' '),
    );
    expect(await ends(1, convoy(line, { kubeconfig }))).toContain(
      'you may not create, patch deployments.apps',
    );
    expect(await objects()).toEqual({});
    await cluster.kubectl(
      'create',
      'rolebinding',
      'edit',
      '--clusterrole=edit',
      '--user=ana',
      '-n',
      namespace(),
    );
    await ends(0, convoy(line, { kubeconfig }));
    expect(await ends(0, convoy(['release', 'get', '-n', namespace()], { kubeconfig }))).toMatch(/app +True/);
    await ends(0, convoy(lineOf('delete'), { kubeconfig }));
    expect(await objects()).toEqual({});
  });

  test('CRDs of a later version stay, and those of an earlier one are upgraded', async () => {
    const path = '/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties';
    const crd = ['crd', 'releases.core.convoy.kumodo.io'];
    const edit = (patch: object) =>
      cluster.kubectl('patch', ...crd, '--type=json', '-p', JSON.stringify([patch]));
    const schema = () => cluster.kubectl('get', ...crd, '-o', 'jsonpath={.spec}');
    await edit({ op: 'add', path: `${path}/ofLaterVersion`, value: { type: 'string' } });
    await edit({ op: 'remove', path: `${path}/suspendReason` });
    const folder = await version(1);
    await ends(0, apply('-f', folder));
    expect(await schema()).not.toContain('suspendReason');
    await edit({ op: 'remove', path: `${path}/ofLaterVersion` });
    expect(await ends(0, apply('-f', folder))).toContain('Updated 1 CRD');
    expect(await schema()).toContain('suspendReason');
  });

  test('CRDs are not replaced while a Release has a field that they would drop', async () => {
    const crd = ['crd', 'releases.core.convoy.kumodo.io'];
    const fields = '/spec/versions/0/schema/openAPIV3Schema/properties';
    const earlier = [
      {
        op: 'add',
        path: `${fields}/spec/properties/content/properties/helm/properties/deleteHooks`,
        value: { type: 'boolean' },
      },
      { op: 'remove', path: `${fields}/status/properties/format` },
    ];
    await cluster.kubectl('patch', ...crd, '--type=json', '-p', JSON.stringify(earlier));
    const spec = { source: { inline: configMapYaml('old') }, content: { helm: { deleteHooks: true } } };
    const old = {
      apiVersion: 'core.convoy.kumodo.io/v1alpha1',
      kind: 'Release',
      metadata: { name: 'old' },
      spec,
    };
    const path = releasesPath(namespace());
    await expect.poll(() => cluster.api.must('POST', `${path}?dryRun=All`, old)).toMatchObject({ spec });
    await cluster.api.must('POST', path, old);
    const folder = await version(1);
    expect(await ends(1, apply('-f', folder))).toMatch(
      /old[^]*move content.helm.deleteHooks to\s+content.deleteHooks/,
    );
    expect(Object.keys(await objects())).toEqual(['Release/old']);

    await cluster.api.must('PATCH', `${path}/old`, { spec: { content: { helm: null, deleteHooks: true } } });
    expect(await ends(0, apply('-f', folder))).toContain('Updated 1 CRD');
  });

  test('two commands take turns, and a Release of somebody else is not touched', async () => {
    const other = {
      apiVersion: 'core.convoy.kumodo.io/v1alpha1',
      kind: 'Release',
      metadata: { name: 'other' },
      spec: { source: { inline: configMapYaml('other') } },
    };
    const created = await cluster.api.must('POST', releasesPath(namespace()), other);
    const first = convoy.start(lineOf('apply', '-f', await version(1, { delay: '6s' })));
    await first.says('wave 0');
    const second = await ends(0, apply('-f', await version(2)));
    await ends(0, first.ended);
    expect(second).toContain('Waiting for another command on Release app');
    expect(await names('ConfigMap')).toEqual(['ConfigMap/only-2']);
    expect((await objects())['Release/other']?.metadata['resourceVersion']).toBe(
      created.metadata['resourceVersion'],
    );
  });

  test('Ctrl-C and the timeout stop it, and the same command continues', async () => {
    const line = lineOf('apply', '-f', await version(1, { delay: '8s' }));
    const first = convoy.start(line);
    await first.says('wave 0');
    first.interrupt();
    expect(await ends(130, first.ended)).toContain('repeat the command');
    expect(await names('Lease')).toEqual([]);
    expect(await ends(0, convoy(['release', 'get', '-n', namespace()]))).toMatch(/app +False/);
    await ends(124, convoy([...line, '--timeout', '1s']));
    await ends(0, convoy(line));
  });

  test('the time between two commands does not make a good version miss its deadline', async () => {
    await ends(0, apply('-f', await version(1)));
    const waves = [0, 1].map((wave) =>
      deploymentIn({ wave, strategy: 'waitForHealthy' }, `w${wave}`, { delay: '3s', hasProbe: true }),
    );
    const line = lineOf('apply', '-f', await folderWith({ 'app.yaml': sourceOf(...waves) }));
    const first = convoy.start(line);
    await first.says('WaitingForWaveHealth');
    first.interrupt();
    await first.ended;
    const status = { rollout: { startedAt: '2020-01-01T00:00:00Z' } };
    await cluster.api.must('PATCH', `${releasesPath(namespace())}/app/status`, { status });
    await ends(0, convoy(line));
  });

  test('a controller that comes later takes over: no pod restarts, no hook runs, and --local is refused', async () => {
    const line = lineOf('apply', '-f', await chartWith(HOOKED), '--set', 'round=1', '--stable-for=0s');
    await ends(0, convoy(line));
    const before = await objects();
    const flags = ['--act-as-controller', '--leader-elect', `--namespace=${namespace()}`];
    const controller = await ControllerProcess.start(cluster.kubeconfigPath, flags);
    await cluster.api.waitForNamed(
      releasesPath(namespace()),
      'app',
      ({ status }) => !('local' in (status as object)),
    );
    expect(await ends(1, convoy(line))).toContain('a controller manages the namespace');
    await ends(0, convoy(line.filter((word) => word !== '--local')));
    const after = await objects();
    const running = (all: typeof after) =>
      Object.entries(versionsOf(all)).filter(([name]) =>
        /^(?:Deployment|Job|ConfigMap|Secret\/db)/.test(name),
      );
    expect(running(after)).toEqual(running(before));
    const held = Object.entries(after).filter(
      ([name, one]) => name.startsWith('Release') || one['type'] === 'convoy.kumodo.io/render',
    );
    expect(held.map(([, { metadata }]) => metadata['finalizers'])).toEqual(
      Array(3).fill(['convoy.kumodo.io/finalizer']),
    );
    await ends(0, convoy(['delete', 'app', '-n', namespace()]));
    await controller.stop();
  });
});

/** More than any of the commands has. */
const WRITES = Array.from({ length: 24 }, (_, index) => index + 1);

test.for(someOf(WRITES, { short: 1, long: 4 }))(
  'Killed after write %i of an install, an upgrade and a deletion, the same command continues',
  LONG_ONLY,
  async (writes) => {
    const cutter = await WriteCutter.start(cluster.kubeconfigPath);
    onTestFinished(() => cutter.close());
    const kubeconfig = await cutter.kubeconfig(cluster.kubeconfigPath);
    const kill = async (line: string[]): Promise<void> => {
      const cut = cutter.cutAfter(writes, /^(?!.*reviews)/);
      const running = convoy.start(line, { kubeconfig });
      if ((await Promise.race([cut, running.ended])) === undefined) process.kill(running.pid, 'SIGKILL');
      await running.ended;
    };
    const chart = await chartWith(HOOKED);
    const passwords = new Set<string>();
    for (const round of ['1', '2']) {
      const line = lineOf('apply', '-f', chart, '--set', `round=${round}`, '--stable-for=0s');
      await kill(line);
      expect(Object.values(await objects()).flatMap(({ metadata }) => metadata['finalizers'] ?? [])).toEqual(
        [],
      );
      await ends(0, convoy(line));
      const found = await objects();
      expect(found['ConfigMap/web']?.['data']).toEqual({ round });
      expect(found['Deployment/db']?.metadata['generation']).toBe(1);
      passwords.add(JSON.stringify(found['Secret/db']?.['data']));
    }
    expect(passwords.size).toBe(1);
    const jobs = (await plane().audit.events()).filter(
      ({ verb, objectRef, responseStatus, requestURI }) =>
        ['create', 'patch'].includes(verb) &&
        objectRef?.resource === 'jobs' &&
        objectRef.namespace === namespace() &&
        responseStatus?.code === 201 &&
        !requestURI.includes('dryRun'),
    );
    expect(jobs).toHaveLength(2);
    await kill(lineOf('delete'));
    await convoy(lineOf('delete'));
    await expect
      .poll(async () => Object.keys(await objects()).filter((name) => !name.startsWith('Job/')))
      // The generated password is data.
      .toEqual(['Secret/db']);
  },
);

test(
  'A workload without a probe has to stay healthy, so one that crashes after its start fails',
  LONG_ONLY,
  async () => {
    const folder = await version(1, { hasProbe: false, fail: 'crash-later', delay: '1s' });
    const said = await ends(1, apply('-f', folder, '--deadline', '12s'));
    expect(said).toContain('CrashLoopBackOff');
    expect(await names('ConfigMap')).toEqual([]);
  },
);

describe('What would be lost', () => {
  test('A takeover that would remove a password is refused, also with --force, and its dry run shows the key', async () => {
    await cluster.kubectl(
      'create',
      'secret',
      'generic',
      'db',
      '--from-literal=password=only-copy',
      '-n',
      namespace(),
    );
    const folder = await folderWith({
      'a.yaml': '{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {user: shop}}',
    });
    expect(await ends(1, apply('-f', folder, '--dry-run'))).toMatch(/^- +password/m);
    expect(await ends(1, apply('-f', folder, '--force'))).toContain('its key password would be removed');
    await ends(0, apply('-f', folder, '--take-ownership'));
  });

  test('--timeout holds for hooks during one command, and rollback prints no value', LONG_ONLY, async () => {
    const chart = await chartWith(configMapYaml('settings', { key: '{{ .Values.key }}' }));
    const hookTimeout = () =>
      cluster.kubectl('get', 'release', 'app', '-n', namespace(), '-o', 'jsonpath={..hookTimeout}');
    await ends(0, apply('-f', chart, '--set', 'key=first-of-two', '--timeout', '20m'));
    expect(await hookTimeout()).toBe('20m0s');
    await ends(0, apply('-f', chart, '--set', 'key=second-of-two'));
    expect(await hookTimeout()).toBe('');
    for (const flags of [['--dry-run'], []]) {
      const said = await ends(0, convoy(lineOf('rollback', ...flags)));
      expect(said).toContain('change ConfigMap settings');
      expect(said).not.toContain('-of-two');
    }
  });

  test('A cancelled --atomic goes back, and the same command then runs again', LONG_ONLY, async () => {
    await ends(0, apply('-f', await version(1)));
    const line = lineOf('apply', '-f', await version(2, { delay: '15s' }), '--atomic');
    const running = convoy.start(line);
    await running.says('wave 0');
    running.interrupt();
    expect(await ends(130, running.ended)).toContain('It runs version 1');
    expect(await ends(0, convoy(lineOf('rollback')))).toContain('Nothing was changed');
    await ends(0, convoy(line));
    expect(await objectsIn(cluster, namespace())).toHaveProperty('ConfigMap/only-2');
  });

  test('A cancelled takeover goes back to version 0', LONG_ONLY, async () => {
    await cluster.kubectl('apply', '-n', namespace(), '-f', await version(1));
    const running = convoy.start(lineOf('apply', '-f', await version(2, { delay: '15s' }), '--atomic'));
    await running.says('wave 0');
    running.interrupt();
    expect(await ends(130, running.ended)).toMatch(/It runs version 0[^]*was not rolled out/);
  });
});
