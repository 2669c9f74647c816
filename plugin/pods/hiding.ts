import type { Release } from '../../api/release.ts';
import { SourceError } from '../../engine/source/fetched.ts';
import { Redaction } from '../../engine/source/redaction.ts';
import type { Session } from '../session/session.ts';
import { LRUCache } from 'lru-cache';
import { RenderUnreadable, unpackRender } from '../../api/storedRender.ts';
import { type FoundChunk, listChunks, readRender } from '../../apply/renderSecrets.ts';
import { secretValuesOf } from '../../engine/source/secretValues.ts';
import type { KubeClient } from '../../kube/client.ts';
import { isForbidden } from '../../kube/transport/errors.ts';

/** Hides values of Secrets in a text. */
export type Hide = (text: string) => string;

/**
 * Pods, their images and their logs are read from the cluster, where they can quote the secret values of any version that may still run.
 * A user who may not read Secrets sees what kubectl would show.
 */
export async function hidingFor({ client }: Session, release: Release): Promise<Hide> {
  const found = await Promise.all([currentValues(client, release), storedValues(client, release)]);
  const redaction = new Redaction(found.flat());
  return (text) => redaction.apply(text);
}

/** The store may be a registry, which the plugin does not read. */
async function currentValues(client: KubeClient, release: Release): Promise<string[]> {
  const { variablesFrom = [], helm } = release.spec.content ?? {};
  if (![...variablesFrom, ...(helm?.valuesFrom ?? [])].some(({ kind }) => kind === 'Secret')) return [];
  const { fetchValues, fetchVariables } = await import('../../source/read/read.ts');
  const { secretValues } = await import('../../engine/source/variables.ts');
  const found = await Promise.all([
    fetchVariables(client, release).then(secretValues).catch(noneIfUnreadable),
    fetchValues(client, release)
      .then(({ hidden }) => hidden)
      .catch(noneIfUnreadable),
  ]);
  return found.flat();
}

/** A stored render never changes, and a page of the dashboard asks with each of its updates. */
const lists = new WeakMap<KubeClient, LRUCache<string, string[]>>();

async function storedValues(client: KubeClient, release: Release): Promise<string[]> {
  const { lastAttempted, lastSuccessful, lastHealthy, rollout, history = [] } = release.status ?? {};
  const versions = [lastAttempted, lastSuccessful, lastHealthy, rollout, ...history.slice(0, 2)];
  const known = lists.get(client) ?? new LRUCache<string, string[]>({ max: 1_000 });
  lists.set(client, known);
  let listing: Promise<FoundChunk[]> | undefined;
  const valuesOf = async (renderRef: string): Promise<string[]> => {
    const id = `${release.metadata.uid ?? ''} ${renderRef}`;
    if (!known.has(id)) {
      const chunks = await (listing ??= listChunks(client, release));
      known.set(id, secretValuesOf(await readRender(client, release, { renderRef, chunks }, unpackRender)));
    }
    return known.get(id) ?? [];
  };
  const renderRefs = [...new Set(versions.flatMap((version) => version?.renderRef ?? []))];
  return (
    await Promise.all(renderRefs.map((renderRef) => valuesOf(renderRef).catch(noneIfUnreadable)))
  ).flat();
}

function noneIfUnreadable(error: unknown): string[] {
  if (error instanceof SourceError || error instanceof RenderUnreadable || isForbidden(error)) return [];
  throw error;
}
