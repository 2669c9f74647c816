import { DEFAULTS } from '../../api/limits.ts';
import { type KubeObject, versionOf } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { type FetchedValues, fetchInCluster, fetchValues, fetchVariables } from '../../source/read/read.ts';
import { RenderError } from '../../engine/objects/errors.ts';
import { maskedValues } from '../../engine/render/chartValues.ts';
import {
  masked,
  type RenderJob,
  type RenderOutcome,
  type RenderResult,
  runRender,
  withoutSecrets,
} from '../../engine/render/job.ts';
import {
  type ReleaseRender,
  releaseRenderOf,
  renderJobOf,
  scopesOf,
  unknownKindsProblem,
} from '../../engine/render/releaseRender.ts';
import { filesOf } from '../../source/read/unpack.ts';
import { SourceError } from '../../engine/source/fetched.ts';
import type { SourceFile, TextFile } from '../../engine/source/files.ts';
import { withoutSecretValues } from '../../engine/source/secretObject.ts';
import { type FetchedVariables, secretValues } from '../../engine/source/variables.ts';
import { serverVersion } from '../../kube/serverVersion.ts';
import type { Discovery } from '../../kube/discovery/discovery.ts';
import { CliProblem } from '../cli/problem.ts';
import { missingRight, rightText } from '../session/inventory.ts';
import type { Session } from '../session/session.ts';

/** A render, and which parts of it come from Secrets. */
export interface LiveRender {
  render: ReleaseRender;
  /** The same render with other values in place of those from Secrets; undefined if that cannot be rendered. */
  blind: ReleaseRender | undefined;
  /** Values that no output may contain. */
  secrets: string[];
  /** The objects that `blind` corresponds to, if these are not those of `render`. */
  source?: readonly KubeObject[];
  /** What the user should know about hidden values. */
  notes?: string[];
}

/**
 * Renders a Release as the controller does: its source, variables and mutations, with the kinds that the cluster serves.
 * @param texts manifests to use instead of its source
 * @throws CliProblem if a sync could not read or render it; the errors of KubeClient
 */
export async function renderRelease(
  session: Session,
  discovery: Discovery,
  release: Release,
  texts?: readonly TextFile[],
): Promise<LiveRender> {
  const [source, variables, values, served] = await Promise.all([
    texts === undefined ? explained(release, readSource(session, release)) : { texts },
    explained(release, fetchVariables(session.client, release)),
    explained(release, fetchValues(session.client, release)),
    discovery.all(),
  ]);
  const jobOf = async (isBlind: boolean): Promise<RenderJob> => {
    const made =
      'texts' in source
        ? source
        : await built(session, release, source, { variables, values, served, isBlind });
    return renderJobOf(release, { source: made, variables }, scopesOf(served.resources));
  };
  const secrets = [...secretValues(variables), ...values.hidden];
  const result = await withoutValues(secrets, async () => {
    const made = rendered(await jobOf(false));
    await refuseUnknown(discovery, made);
    return made;
  });
  const blind = secrets.length === 0 ? result : await blindRender(() => jobOf(true));
  return {
    render: releaseRenderOf(result),
    blind: 'refused' in blind ? undefined : releaseRenderOf(blind),
    secrets,
  };
}

/** helm and kustomize quote the values that they reject. */
async function withoutValues<T>(secrets: readonly string[], work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof CliProblem)) throw error;
    const why = withoutSecretValues(error.why.join('\n'), [], secrets).split('\n');
    throw new CliProblem(error.message, { why, hints: error.hints });
  }
}

/** A chart may reject the values that stand for those of Secrets. */
async function blindRender(jobOf: () => Promise<RenderJob>): Promise<RenderOutcome> {
  try {
    return runRender(withoutSecrets(await jobOf()));
  } catch (error) {
    if (error instanceof CliProblem) return { refused: error.message };
    throw error;
  }
}

interface BuildInput {
  variables: FetchedVariables;
  values: FetchedValues;
  served: Awaited<ReturnType<Discovery['all']>>;
  /** Whether the values of Secrets are replaced. */
  isBlind: boolean;
}

/** The manifests of a source: its files, or what a program makes of them. @throws CliProblem */
async function built(
  { transport }: Session,
  release: Release,
  source: { files: SourceFile[] },
  { variables, values, served, isBlind }: BuildInput,
): Promise<{ files: SourceFile[] } | { texts: readonly TextFile[] }> {
  if ((release.spec.content?.type ?? DEFAULTS.contentType) === 'yaml') return source;
  const { programWorkOf, runWork } = await import('../../source/programs/work.ts');
  const texts = values.texts.map((text) => (isBlind && values.secret.has(text) ? maskedValues(text) : text));
  const given = [...(variables.values ?? [])].map(([name, value]): [string, string] => [
    name,
    isBlind && variables.secret.has(name) ? masked(value) : value,
  ]);
  try {
    const cluster = { version: await serverVersion(transport), served: served.resources };
    const work = await programWorkOf(release, texts, cluster);
    if (work === undefined) return source;
    const isGiven = variables.values !== undefined;
    const { signal } = new AbortController();
    return { texts: await runWork(source.files, work, isGiven ? new Map(given) : undefined, signal) };
  } catch (error) {
    if (!(error instanceof RenderError)) throw error;
    throw cannotRender(error.message);
  }
}

async function readSource({ client }: Session, release: Release): Promise<{ files: SourceFile[] }> {
  const { inline, configMap } = release.spec.source;
  if (inline !== undefined || configMap !== undefined)
    return { files: await filesOf(await fetchInCluster(client, release)) };
  const { fetchRemote } = await import('./fetchRemote.ts');
  return { files: await fetchRemote(client, release) };
}

function rendered(job: RenderJob): RenderResult {
  const outcome = runRender(job);
  if (!('refused' in outcome)) return outcome;
  throw cannotRender(outcome.refused);
}

function cannotRender(message: string): CliProblem {
  return new CliProblem('the source cannot be rendered', {
    why: message.split('\n'),
    hints: ['correct the source: a sync would fail with RenderFailed and leave everything as it is'],
  });
}

/** @throws DiscoveryIncomplete if an API group that does not answer may have the kinds */
async function refuseUnknown(discovery: Discovery, result: RenderResult): Promise<void> {
  for (const { key, apiVersion } of result.unknown)
    await discovery.resourceFor(key.group, key.kind, versionOf(apiVersion));
  const problem = unknownKindsProblem(result);
  if (problem === undefined) return;
  throw new CliProblem('the source has kinds that the cluster does not know', { why: problem.split('\n') });
}

/** The same error that the status of the Release would report, and the right that you lack, if that is the reason. */
async function explained<T>({ metadata }: Release, reading: Promise<T>): Promise<T> {
  try {
    return await reading;
  } catch (error) {
    if (!(error instanceof SourceError)) throw error;
    const right = missingRight(error.cause);
    throw new CliProblem(`the source of ${metadata.name} in ${metadata.namespace ?? ''} cannot be read`, {
      why: [error.message],
      hints: [
        right === undefined
          ? 'a sync would fail with SourceFailed and leave everything as it is'
          : `ask for the right to ${rightText(right)}: the render is made from it`,
      ],
      cause: error,
    });
  }
}
