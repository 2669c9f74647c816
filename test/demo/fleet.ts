import { readFile } from 'node:fs/promises';
import { parse } from 'yaml';
import colors from 'picocolors';
import type { Fleet } from '../../api/fleet/fleet.ts';
import { API_VERSION } from '../../api/group.ts';
import { ApiAccess } from '../controlplane/apiAccess.ts';
import { ReportingMembers } from '../support/reportingMembers.ts';
import type { Kubectl } from './programs.ts';
import { runDemo, showCommand, type Stage } from './run.ts';

// `make demo-fleet`: a ReleaseSet makes 40 Releases for 20 accounts. A good version goes out in waves. The next one stays
// Ready while its outbox grows: it is stopped in wave 0, one command shows why, and another one goes back.

const NAMESPACE = 'fleets';
const FLEET = 'manifests/examples/fleet.yaml';
const MEMBERS = 40;
const ACCOUNTS = 20;
const LIMIT = '--timeout=120s';

async function show(stage: Stage): Promise<void> {
  const { screen, kubectl, info } = stage;
  await kubectl.output('create', 'namespace', NAMESPACE);
  await showCommand(stage, 'convoy', 'install', '--grant', 'edit', '--team', NAMESPACE);
  screen.line(colors.bold(`\n${MEMBERS} Releases run version 1.0.0, from one ReleaseSet\n`));
  await screen.step('reports of simulated pods', () => allowReports(kubectl));
  const api = await ApiAccess.fromKubeconfig(info.kubeconfig);
  const members = await ReportingMembers.start(api, NAMESPACE);
  members.behaviour = (version) =>
    version === '1.2.0' ? { outbox_messages: 4_000 } : { outbox_messages: 12 };
  const until = async (state: string): Promise<void> => {
    const reason = `jsonpath={.status.conditions[?(@.type=="Converged")].reason}=${state}`;
    await kubectl.output('wait', '-n', NAMESPACE, 'fleet/kura', `--for=${reason}`, LIMIT);
  };
  const command = (...words: string[]): Promise<void> =>
    showCommand(stage, 'convoy', ...words, '-n', NAMESPACE);
  const change = async (version: string): Promise<string> => {
    const patch = JSON.stringify({ spec: { values: { version } } });
    await kubectl.output('patch', '-n', NAMESPACE, 'releaseset', 'kura', '--type=merge', '-p', patch);
    return `kubectl patch -n ${NAMESPACE} releaseset kura --type=merge -p '${patch}'`;
  };
  try {
    await screen.step(`${MEMBERS} Releases of ${ACCOUNTS} accounts`, async () => {
      await api.must(
        'POST',
        `/apis/${API_VERSION}/namespaces/${NAMESPACE}/releasesets`,
        await setOf(members),
      );
      await kubectl.output('wait', '-n', NAMESPACE, '--for=condition=Ready', 'releaseset/kura', LIMIT);
      return 'each with a Deployment whose pods report their state';
    });

    screen.line(colors.bold('\nVersion 1.1.0 goes out in waves\n'));
    await screen.step('1.1.0', async () => {
      const asked = await change('1.1.0');
      await until('Running');
      await until('Completed');
      return asked;
    });
    await command('fleet', 'status', 'kura');
    const good = await kubectl.output(
      'get',
      '-n',
      NAMESPACE,
      'releaseset/kura',
      '-o',
      'jsonpath={.status.revision}',
    );

    screen.line(colors.bold('\nVersion 1.2.0 stays Ready, but its outbox grows\n'));
    await screen.step('1.2.0 is stopped', async () => {
      const asked = await change('1.2.0');
      await until('Paused');
      return asked;
    });
    await command('fleet', 'why', 'kura');
    await command('fleet', 'set-version', 'kura', good.trim(), '--expedite', '--reason', 'the outbox grows');
    screen.line();
    await screen.step('back to 1.1.0', async () => {
      await until('Completed');
      return 'all members at once, because this Fleet has completed that revision before';
    });
    await command('fleet', 'status', 'kura');
    screen.line(`\n${colors.green('✔')} ${colors.bold('all members run 1.1.0')} after ${screen.elapsed}`);
  } finally {
    members.close();
    await api.close();
  }
}

/** The simulated pods report from addresses of this machine, which the controller does not trust otherwise. */
async function allowReports(kubectl: Kubectl): Promise<string> {
  const flag = '--allow-loopback-clusters';
  const controller = ['-n', 'convoy-system', 'deployment/convoy-controller'];
  const patch = [{ op: 'add', path: '/spec/template/spec/containers/0/args/-', value: flag }];
  await kubectl.output('patch', ...controller, '--type=json', '-p', JSON.stringify(patch));
  await kubectl.output('rollout', 'status', ...controller, LIMIT);
  return `they come from this machine: the controller needs ${flag}`;
}

/** Its waves are those of the example for Fleets. */
async function setOf(members: ReportingMembers): Promise<object> {
  const { version, members: _, ...fleet } = (parse(await readFile(FLEET, 'utf8')) as Fleet).spec;
  const number = (index: number): string => String(index + 1).padStart(2, '0');
  const list = Array.from({ length: MEMBERS }, (_unused, index) => ({
    name: `kura-${number(index)}`,
    account: `account-${number(index % ACCOUNTS)}`,
    ip: members.nextAddress(),
  }));
  const template = {
    metadata: { name: '<< member.name >>', labels: { 'convoy.kumodo.io/account': '<< member.account >>' } },
    spec: members.spec('<< member.name >>', '<< values.version >>', '<< member.ip >>'),
  };
  const spec = { generators: [{ as: 'member', list }], values: { version }, template, fleet };
  return { apiVersion: API_VERSION, kind: 'ReleaseSet', metadata: { name: 'kura' }, spec };
}

process.exit(
  await runDemo({
    title: `Convoy: ${MEMBERS} Releases from one template, on a real Kubernetes`,
    show,
    commands: [
      `kubectl convoy fleet status kura -n ${NAMESPACE}`,
      `kubectl convoy set status kura -n ${NAMESPACE}`,
    ],
  }),
);
