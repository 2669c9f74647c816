import type { Release } from '../../api/release.ts';
import { SourceError } from '../../engine/source/fetched.ts';
import { Redaction } from '../../engine/source/redaction.ts';
import type { Session } from '../session/session.ts';
import type { KubeClient } from '../../kube/client.ts';
import { storedValues } from '../../apply/stored/storedValues.ts';

/** Hides values of Secrets in a text. */
export type Hide = (text: string) => string;

/**
 * Pods, their images and their logs are read from the cluster, where they can quote the secret values of any version that may still run.
 * A user who may not read Secrets sees what kubectl would show.
 */
export async function hidingFor(session: Session, release: Release): Promise<Hide> {
  const redaction = await redactionFor(session, release);
  return (text) => redaction.apply(text);
}

export async function redactionFor({ client }: Session, release: Release): Promise<Redaction> {
  const found = await Promise.all([currentValues(client, release), storedValues(client, release)]);
  return new Redaction(found.flat());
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

function noneIfUnreadable(error: unknown): string[] {
  if (error instanceof SourceError) return [];
  throw error;
}
