import type { Release } from '../../api/release.ts';
import { SourceError } from '../../engine/source/fetched.ts';
import { Redaction } from '../../engine/source/redaction.ts';
import type { Session } from '../session/session.ts';
import type { KubeClient } from '../../kube/client.ts';
import { storedValues } from '../../apply/stored/storedValues.ts';
import type { ObjectKey } from '../../api/object.ts';
import { objectsNamedBy } from '../../engine/plan/successors.ts';
import { secretValuesOf } from '../../engine/source/secretValues.ts';
import { findLive } from '../../kube/find.ts';
import { PODS, SECRETS } from '../../kube/resource.ts';
import { isForbidden, unless } from '../../kube/transport/errors.ts';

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

/**
 * The same for the Secrets that a pod reads, whoever has made them.
 * @returns undefined if the pod is gone, so that they are not known
 */
export async function hidingForPod(
  { client }: Session,
  at: { namespace: string; name: string },
): Promise<Hide | undefined> {
  const pod = await findLive(client, PODS, at).catch(unless(isForbidden));
  if (pod === undefined) return undefined;
  const named = objectsNamedBy(pod).filter(({ kind }) => kind === 'Secret');
  const read = (key: ObjectKey) => findLive(client, SECRETS, key).catch(unless(isForbidden));
  const secrets = (await Promise.all(named.map(read))).flatMap((one) => one ?? []);
  const redaction = new Redaction(secretValuesOf({ text: JSON.stringify(secrets), hidden: [] }));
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

function noneIfUnreadable(error: unknown): string[] {
  if (error instanceof SourceError) return [];
  throw error;
}
