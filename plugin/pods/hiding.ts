import type { Release } from '../../api/release.ts';
import { SourceError } from '../../engine/source/fetched.ts';
import { Redaction } from '../../engine/source/redaction.ts';
import type { Session } from '../session/session.ts';

/** Hides values of Secrets in a text. */
export type Hide = (text: string) => string;

/**
 * Pods and their images are read from the cluster, where they can quote values of the Secrets that a Release takes variables or
 * values from. A user who may not read those Secrets sees what kubectl would show.
 */
export async function hidingFor({ client }: Session, release: Release): Promise<Hide> {
  const { variablesFrom = [], helm } = release.spec.content ?? {};
  const redaction = new Redaction();
  if ([...variablesFrom, ...(helm?.valuesFrom ?? [])].some(({ kind }) => kind === 'Secret')) {
    const { fetchValues, fetchVariables } = await import('../../source/read/read.ts');
    const { secretValues } = await import('../../engine/source/variables.ts');
    const found = await Promise.all([
      fetchVariables(client, release).then(secretValues).catch(noneIfUnreadable),
      fetchValues(client, release)
        .then(({ hidden }) => hidden)
        .catch(noneIfUnreadable),
    ]);
    redaction.hide(found.flat());
  }
  return (text) => redaction.apply(text);
}

function noneIfUnreadable(error: unknown): string[] {
  if (error instanceof SourceError) return [];
  throw error;
}
