import { RESOURCES } from '../../api/group.ts';
import type { KubeObject } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import type { ApiResource } from '../../kube/resource.ts';
import { ApiError } from '../../kube/transport/errors.ts';
import { CliProblem, usageProblem } from '../base/problem.ts';
import type { Session } from './session.ts';

/**
 * Reads an object by its name.
 * @param resource a kind of Convoy that has a `get` command
 * @throws CliProblem if the object does not exist, and the errors of KubeClient
 */
export async function getNamed<T extends KubeObject>(
  { client, namespace }: Session,
  resource: ApiResource,
  name: string,
): Promise<T> {
  const { kind } = resource;
  try {
    return await client.get<T>(resource, { namespace, name });
  } catch (error) {
    if (error instanceof TypeError) throw usageProblem(error.message, `pass the name of a ${kind}`);
    if (!(error instanceof ApiError && error.status === 404 && error.details?.name !== undefined))
      throw error;
    const get = `kubectl convoy ${kind === 'ReleaseSet' ? 'set' : kind.toLowerCase()} get`;
    throw new CliProblem(`${kind} ${name} not found in namespace ${namespace}`, {
      why: [error.serverMessage],
      hints: [`to list all ${kind}s: ${get} -n ${namespace}`, `to search all namespaces: ${get} -A`],
      cause: error,
    });
  }
}

/**
 * Reads a Release by its name.
 * @throws the same errors as `getNamed`
 */
export async function getRelease(session: Session, name: string): Promise<Release> {
  return await getNamed<Release>(session, RESOURCES.Release, name);
}
