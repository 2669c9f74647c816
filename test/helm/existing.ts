// Gives helm and `apply --local` drawn charts with objects that exist already. Convoy must refuse when helm does.
import { execFile } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Cluster } from '../controlplane/cluster.ts';
import { createNamespace } from '../controlplane/fixture.ts';
import { chartWith, objectsIn, versionsOf } from '../integration/apply/fixture.ts';
import { type Answer, useConvoy } from '../integration/plugin/plugin.ts';
import { sourceOf } from '../support/wavedObjects.ts';
import { type Chance, chanceOf } from './chance.ts';

/** By kind: the apiVersion, and the path of its objects, in which `*` is a namespace. */
const KINDS = {
  Secret: ['v1', '/api/v1/namespaces/*/secrets'],
  ConfigMap: ['v1', '/api/v1/namespaces/*/configmaps'],
  ServiceAccount: ['v1', '/api/v1/namespaces/*/serviceaccounts'],
  ClusterRole: ['rbac.authorization.k8s.io/v1', '/apis/rbac.authorization.k8s.io/v1/clusterroles'],
  Namespace: ['v1', '/api/v1/namespaces'],
} as const;

interface Piece {
  kind: keyof typeof KINDS;
  number: number;
  isElsewhere: boolean;
  isKept: boolean;
}

const MARKS = ['none', 'other name', 'other namespace', 'own', 'own without label', 'only label'] as const;
type Marks = (typeof MARKS)[number];

interface Step {
  pieces: Piece[];
  /** Somebody makes these objects before the command, in place of those that exist. */
  planted: [Piece, Marks][];
  takes: boolean;
  /** The release is uninstalled before the step. */
  isAfresh: boolean;
  /** helm runs it on both sides, so that a later step takes its release over. */
  isOfHelm: boolean;
}

function drawSteps({ is, one }: Chance): Step[] {
  const pool = Array.from({ length: 5 }, (_, number): Piece => {
    const kind = one(Object.keys(KINDS) as Piece['kind'][]);
    // The deletion of a Namespace takes seconds.
    return { kind, number, isElsewhere: is(0.25), isKept: kind === 'Namespace' || is(0.25) };
  });
  const beginsWithHelm = is(0.3);
  const steps: Step[] = [];
  for (let index = 0; index < 3; index++) {
    const last = steps.at(-1);
    // An intended difference: a takeover deletes nothing.
    const pieces = pool.filter(
      (piece) => is(0.55) || (last?.isOfHelm === true && last.pieces.includes(piece)),
    );
    const isNew = (piece: Piece): boolean => steps.every((step) => !step.pieces.includes(piece));
    const planted = pieces.filter((piece) =>
      isNew(piece) ? is(0.45) : piece.kind !== 'Namespace' && is(0.2),
    );
    steps.push({
      pieces,
      planted: planted.map((piece) => [piece, one(MARKS)]),
      takes: is(0.15),
      isAfresh: index > 0 && !beginsWithHelm && is(0.25),
      isOfHelm: index === 0 && beginsWithHelm,
    });
  }
  return steps;
}

class Side {
  readonly #cluster: Cluster;
  readonly #place: { namespace: string; other: string; chart: string };
  readonly #isConvoy: boolean;

  static async open(cluster: Cluster, tool: 'helm' | 'convoy'): Promise<Side> {
    const [namespace, other] = [
      await createNamespace(cluster.api, tool),
      await createNamespace(cluster.api, tool),
    ];
    return new Side(cluster, { namespace, other, chart: await chartWith('') }, tool === 'convoy');
  }

  private constructor(
    cluster: Cluster,
    place: { namespace: string; other: string; chart: string },
    isConvoy: boolean,
  ) {
    this.#cluster = cluster;
    this.#place = place;
    this.#isConvoy = isConvoy;
  }

  async prepare({ pieces, planted, isAfresh }: Step): Promise<void> {
    const { api } = this.#cluster;
    const { namespace, chart } = this.#place;
    if (isAfresh) {
      const { code, stderr } = await (this.#isConvoy
        ? this.#convoy('delete', 'app')
        : this.#helm('uninstall', 'app'));
      if (code !== 0) throw new Error(stderr);
    }
    const objects = pieces.map((piece) =>
      this.#objectOf(piece, { by: 'chart', ...(piece.isKept && { 'helm.sh/resource-policy': 'keep' }) }),
    );
    const base = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'base' } };
    await writeFile(join(chart, 'templates/all.yaml'), sourceOf(base, ...objects));
    for (const [piece, marks] of planted) {
      const annotations = marks !== 'none' &&
        marks !== 'only label' && {
          'meta.helm.sh/release-name': marks === 'other name' ? 'other' : 'app',
          'meta.helm.sh/release-namespace': marks === 'other namespace' ? 'production' : namespace,
        };
      const hasLabel = marks !== 'none' && marks !== 'own without label';
      const labels = hasLabel ? { 'app.kubernetes.io/managed-by': 'Helm' } : {};
      await api.request('DELETE', this.#pathOf(piece));
      await api.must(
        'POST',
        this.#collectionOf(piece),
        this.#objectOf(piece, { by: 'hand', ...annotations }, labels),
      );
    }
  }

  upgrade({ isOfHelm }: Step, takes: boolean): Promise<Answer> {
    const flags = [
      '--force-conflicts',
      '--disable-openapi-validation',
      ...(takes ? ['--take-ownership'] : []),
    ];
    return this.#isConvoy && !isOfHelm
      ? this.#convoy('apply', 'app', '-f', this.#place.chart, ...flags)
      : this.#helm('upgrade', '--install', 'app', this.#place.chart, ...flags);
  }

  /** Who has written each object last. */
  async writers(pieces: readonly Piece[]): Promise<string> {
    const writerOf = async (piece: Piece): Promise<string> => {
      const { metadata } = (await this.#cluster.api.request('GET', this.#pathOf(piece))).body;
      return (metadata['annotations'] as { by?: string } | undefined)?.by ?? 'nobody';
    };
    return (await Promise.all(pieces.map(writerOf))).join(' ');
  }

  /** All that a command which refuses must leave as it is. */
  async state(pieces: readonly Piece[]): Promise<string> {
    const objects = await objectsIn(this.#cluster, this.#place.namespace);
    // Most pieces are of other kinds than these objects, or in another place.
    const versionOf = async (piece: Piece) =>
      (await this.#cluster.api.request('GET', this.#pathOf(piece))).body.metadata.resourceVersion;
    return JSON.stringify([
      versionsOf(objects),
      objects['Release/app']?.metadata['generation'],
      await Promise.all(pieces.map(versionOf)),
    ]);
  }

  #objectOf(piece: Piece, annotations: object, labels: object = {}): object {
    const [apiVersion, path] = KINDS[piece.kind];
    const namespace = path.includes('*') && { namespace: this.#namespaceOf(piece) };
    return {
      apiVersion,
      kind: piece.kind,
      metadata: { name: this.#nameOf(piece), ...namespace, annotations, labels },
    };
  }

  #nameOf({ number }: Piece): string {
    return `${this.#place.namespace}-${number}`;
  }

  #namespaceOf({ isElsewhere }: Piece): string {
    return isElsewhere ? this.#place.other : this.#place.namespace;
  }

  #collectionOf(piece: Piece): string {
    return KINDS[piece.kind][1].replace('*', this.#namespaceOf(piece));
  }

  #pathOf(piece: Piece): string {
    return `${this.#collectionOf(piece)}/${this.#nameOf(piece)}`;
  }

  #convoy(...words: string[]): Promise<Answer> {
    return useConvoy(this.#cluster)([...words, '--local', '-n', this.#place.namespace]);
  }

  #helm(...words: string[]): Promise<Answer> {
    const env = {
      ...process.env,
      HOME: `${this.#place.chart}-home`,
      KUBECONFIG: this.#cluster.kubeconfigPath,
    };
    return new Promise((resolve) => {
      execFile('helm', [...words, '-n', this.#place.namespace], { env }, (error, stdout, stderr) =>
        resolve({ code: Number(error?.code ?? 0), stdout, stderr }),
      );
    });
  }
}

/** A user who is refused repeats the command with `--take-ownership`. @returns what differs after the first step with a difference */
export async function differencesWithExisting(cluster: Cluster, seed: number): Promise<string[]> {
  const [judge, judged] = await Promise.all([Side.open(cluster, 'helm'), Side.open(cluster, 'convoy')]);
  const story: string[] = [];
  const steps = drawSteps(chanceOf(seed));
  const all = [...new Set(steps.flatMap(({ pieces }) => pieces))];
  for (const step of steps) {
    story.push(JSON.stringify(step));
    await Promise.all([judge.prepare(step), judged.prepare(step)]);
    for (const takes of new Set([step.takes, true])) {
      const before = await judged.state(all);
      const [helm, convoy] = await Promise.all([judge.upgrade(step, takes), judged.upgrade(step, takes)]);
      if (helm.code !== 0 && !helm.stderr.includes('invalid ownership metadata'))
        throw new Error(helm.stderr);
      const [expected, found] = [await judge.writers(step.pieces), await judged.writers(step.pieces)];
      const differences = [
        helm.code !== convoy.code && `exit codes: helm ${helm.code}, Convoy ${convoy.code}`,
        expected !== found && `written by: helm ${expected}, Convoy ${found}`,
        helm.code !== 0 && before !== (await judged.state(all)) && 'the refusal has changed something',
      ].filter((one) => one !== false);
      if (differences.length > 0)
        return [...differences, ...story, helm.stderr, convoy.stdout + convoy.stderr];
      if (helm.code === 0) break;
    }
  }
  return [];
}
