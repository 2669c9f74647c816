import { join } from 'node:path';
import { createNamespace } from '../controlplane/fixture.ts';
import { type Contender, convoy, floor, helm, realHelm, type Workload } from './contenders.ts';
import { type Installation, say } from './installation.ts';
import { rounded } from './measure.ts';
import { type Cost, costOf, medianCost } from './meter.ts';
import { distantKubeconfig, ROUND_TRIP_MS } from './slowLink.ts';
import { KubeClient } from '../../kube/client.ts';
import { connect, loadConfig } from '../../kube/config/config.ts';

const CONTENDERS = { convoy, floor, helm: realHelm };
type Name = keyof typeof CONTENDERS;

const ROUNDS = Number(process.env['BENCH_ROUNDS'] ?? 3);
/** For profiling, such as `convoy,floor`. */
const NAMES = (process.env['BENCH_ONLY']?.split(',') ?? Object.keys(CONTENDERS)) as Name[];

/** An install, and then an upgrade to other values. */
export interface Course {
  chart: string;
  releases: number;
  /** Releases in each namespace. */
  together: number;
  install: Workload['values'];
  upgrade: Workload['values'];
}

export interface Costs {
  install: Cost;
  upgrade: Cost;
}

/** NaN if one of them was not measured. */
export function timesHelm(all: Partial<Record<Name, Costs>>, step: keyof Costs): number {
  return rounded((all.convoy?.[step].seconds ?? NaN) / (all.helm?.[step].seconds ?? NaN), 3);
}

/** The order changes in each round, so that no contender always finds a warm or a busy server. */
export async function sideBySide(
  installation: Installation,
  course: Course,
): Promise<Partial<Record<Name, Costs>>> {
  const rounds = new Map<Name, Costs[]>(NAMES.map((name) => [name, []]));
  for (let round = 0; round < ROUNDS; round++)
    for (const name of [...NAMES, ...NAMES].slice(round % NAMES.length).slice(0, NAMES.length)) {
      const costs = await runCourse(installation, CONTENDERS[name](installation), course);
      say(
        `round ${round + 1}, ${name}: ${JSON.stringify([costs.install, costs.upgrade].map((one) => medianCost([one])))}`,
      );
      rounds.get(name)?.push(costs);
    }
  const medians = [...rounds].map(([name, all]): [Name, Costs] => [
    name,
    {
      install: medianCost(all.map((one) => one.install)),
      upgrade: medianCost(all.map((one) => one.upgrade)),
    },
  ]);
  return Object.fromEntries(medians);
}

/** The same with a round trip between the API server and whoever ships the charts. The controller stays beside the server. */
export async function overSlowLink(
  installation: Installation,
  course: Course,
): Promise<Record<keyof Costs, number>> {
  const distant = join(installation.folder, 'distant.kubeconfig');
  const kubeconfigPath = await distantKubeconfig(installation.kubeconfigPath, distant);
  const transport = connect(await loadConfig({ kubeconfig: kubeconfigPath }), { userAgent: 'bench' });
  try {
    say(`over a round trip of ${ROUND_TRIP_MS} ms:`);
    const costs = await sideBySide(
      { ...installation, kubeconfigPath, client: new KubeClient(transport) },
      course,
    );
    return { install: timesHelm(costs, 'install'), upgrade: timesHelm(costs, 'upgrade') };
  } finally {
    await transport.close();
  }
}

/** Creates the namespaces for the install. */
export async function workloadOf({ cluster }: Installation, course: Course): Promise<Workload> {
  const releases: { namespace: string; name: string }[] = [];
  for (let index = 0; index < course.releases; index++) {
    const shared = index % course.together === 0 ? undefined : releases.at(-1)?.namespace;
    releases.push({
      namespace: shared ?? (await createNamespace(cluster.api, 'bench')),
      name: `app-${index}`,
    });
  }
  return { chart: course.chart, releases, values: course.install };
}

async function runCourse(installation: Installation, contender: Contender, course: Course): Promise<Costs> {
  const workload = await workloadOf(installation, course);
  const measured = (step: keyof Costs): Promise<Cost> =>
    costOf(
      installation.cluster,
      contender,
      () => contender[step]({ ...workload, values: course[step] }),
      ({ name = '', apiGroup = '', resource }) =>
        name.startsWith('app-') && !apiGroup.includes('convoy') && resource !== 'events',
    );
  await contender.prepare(workload);
  return { install: await measured('install'), upgrade: await measured('upgrade') };
}

/** Releases of the chart that `helm create` writes, without pods. The upgrade changes their Deployments. */
export async function smallCharts({ folder }: Installation, releases: number): Promise<Course> {
  await helm('create', join(folder, 'web'));
  await helm('package', join(folder, 'web'), '--destination', folder);
  return {
    ...{
      chart: join(folder, 'web-0.1.0.tgz'),
      releases,
      together: Number(process.env['BENCH_TOGETHER'] ?? 10),
    },
    install: { replicaCount: 0 },
    upgrade: { replicaCount: 0, podAnnotations: { round: 'two' } },
  };
}
