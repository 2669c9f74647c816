import { createHash } from 'node:crypto';
import { LRUCache } from 'lru-cache';
import { DEFAULTS } from '../../api/limits.ts';
import { versionOf } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import type { PackedRender } from '../../api/storedRender.ts';
import type { TargetCluster } from '../../apply/cluster.ts';
import type { ProgramWork } from '../../source/programs/work.ts';
import type { RenderOwner } from '../../apply/renderSecrets.ts';
import type { RenderJob, RenderResult } from '../../engine/render/job.ts';
import {
  labelsFor,
  releaseRenderOf,
  renderJobOf,
  scopesOf,
  unknownKindsProblem,
} from '../../engine/render/releaseRender.ts';
import type { Fetched } from '../../engine/source/fetched.ts';
import type { SourceFile } from '../../engine/source/files.ts';
import type { FetchedVariables } from '../../engine/source/variables.ts';
import type { WorkOf } from '../../runtime/queue/fairTurns.ts';
import { Halt } from '../base/halt.ts';
import type { PreparedRender } from './rendered.ts';
import { RenderSandboxes } from './sandboxes.ts';
import { SmallSources } from './smallSources.ts';
import type { PackedResult } from './work.ts';

const CACHE_CHARACTERS = 32 * 1024 * 1024;

/** A stored render, and the values of Secrets that messages about it must not contain. */
export interface RestoredRender {
  rendered: PreparedRender;
  hidden: readonly string[];
}

export interface RendererInput {
  source: Fetched;
  variables: FetchedVariables;
  /** Undefined for plain YAML. */
  program: ProgramWork | undefined;
  /** Values from Secrets that the program gets. */
  hidden: readonly string[];
}

/** Renders sources and reads stored renders, and caches the latest results of sources. */
export class Renderer {
  readonly #onRendered: (ms: number) => void;
  readonly #sandboxes = new RenderSandboxes();
  readonly #small = new SmallSources();
  readonly #cache = new LRUCache<string, PreparedRender>({
    maxSize: CACHE_CHARACTERS,
    sizeCalculation: (rendered) =>
      1 +
      (rendered.packed?.length ?? 0) +
      Array.from(rendered.bodies.values()).reduce((sum, { text }) => sum + text.length, 0),
  });

  /** @param onRendered called with the duration of each render that was not cached, including its time in the queue */
  constructor(onRendered: (ms: number) => void = () => undefined) {
    this.#onRendered = onRendered;
  }

  /**
   * @throws Halt `RenderFailed` with each problem: where it is, what is wrong, and what to do
   * @throws SourceError if an archive is invalid
   * @throws DiscoveryIncomplete if it is unknown whether a kind exists
   */
  async render(
    cluster: TargetCluster,
    release: Release,
    { source, variables, program, hidden }: RendererInput,
    signal: AbortSignal,
  ): Promise<PreparedRender> {
    const plain = renderJobOf(release, { source, variables }, await servedScopes(cluster));
    const job = { ...plain, hidden };
    const id = digestOf(release, source, job, program);
    const kept = this.#cache.get(id);
    if (kept !== undefined) return kept;
    const startedMs = performance.now();
    const { content = {} } = release.spec;
    const path = program === undefined ? (content.path ?? DEFAULTS.contentPath) : undefined;
    const { files, archives } = await this.#small.unpack(source, path);
    const run = async (render: RenderJob): Promise<PackedResult> =>
      await this.#sandboxes.render(
        { render: withFiles(render, files), archives, program },
        workOf(release, signal),
      );
    let result = await run(job);
    if (await servesAny(cluster, result.unknown))
      result = await run({ ...job, scopes: await servedScopes(cluster) });
    this.#onRendered(performance.now() - startedMs);
    refuseUnknown(result);
    const rendered = { ...releaseRenderOf(result), packed: result.packed };
    // A render with unknown kinds is not cached: their CRDs may be installed soon.
    if (rendered.unknown.size === 0) this.#cache.set(id, rendered);
    return rendered;
  }

  /**
   * Prepares a stored render so that it can be applied to a cluster.
   * @throws RenderUnreadable
   * @throws DiscoveryIncomplete if it is unknown whether a kind exists
   */
  async restore(cluster: TargetCluster, release: Release, stored: PackedRender): Promise<RestoredRender> {
    const objects = { labels: labelsFor(release), scopes: await servedScopes(cluster) };
    const { objects: result, hidden } = await this.#sandboxes.read({ stored, objects }, workOf(release));
    if (result === undefined) throw new Error('a stored render was read without its objects');
    return { rendered: releaseRenderOf(result), hidden };
  }

  /** The values of Secrets in a stored render. @throws RenderUnreadable */
  async hiddenIn(release: RenderOwner, stored: PackedRender): Promise<readonly string[]> {
    return (await this.#sandboxes.read({ stored }, workOf(release))).hidden;
  }

  close(): void {
    this.#sandboxes.close();
  }
}

function withFiles(job: RenderJob, files: SourceFile[]): RenderJob {
  return 'files' in job.source ? { ...job, source: { ...job.source, files } } : job;
}

function workOf({ metadata }: RenderOwner, signal?: AbortSignal): WorkOf {
  return { group: metadata.namespace ?? '', ...(signal === undefined ? {} : { signal }) };
}

/** The scope of each served type. If an API group does not answer, its types are missing here, and so unknown. */
async function servedScopes(cluster: TargetCluster): Promise<RenderJob['scopes']> {
  return scopesOf((await cluster.discovery.all()).resources);
}

/** Repeats discovery for the unknown kinds, since they may have been installed in the meantime. */
async function servesAny(cluster: TargetCluster, unknown: RenderResult['unknown']): Promise<boolean> {
  for (const { key, apiVersion } of unknown) {
    if ((await cluster.discovery.resourceFor(key.group, key.kind, versionOf(apiVersion))) !== undefined)
      return true;
  }
  return false;
}

/** Retried, since a CRD or an upgrade of the API server may add the kind. */
function refuseUnknown(result: Pick<RenderResult, 'unknown'>): void {
  const problem = unknownKindsProblem(result);
  if (problem === undefined) return;
  throw new Halt(problem, { reason: 'RenderFailed', stage: 'Render', resume: 'retry' });
}

/** Cache key of a render: a digest of all its input except the scopes of kinds, which do not change. */
function digestOf(
  release: Release,
  source: Fetched,
  job: RenderJob,
  program: ProgramWork | undefined,
): string {
  const { targetNamespace, mutations, allowEmpty, labels, variables } = job;
  const parts = [
    source.digest ?? source.revision,
    release.spec.content,
    targetNamespace,
    mutations,
    allowEmpty,
    labels,
    variables === undefined ? null : [...variables].sort(([a], [b]) => (a < b ? -1 : 1)),
    release.metadata.uid,
    program,
  ];
  return createHash('sha256').update(JSON.stringify(parts)).digest('hex');
}
