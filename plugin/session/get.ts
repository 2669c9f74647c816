import { RESOURCES } from '../../api/group.ts';
import type { KubeObject } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import type { ApiResource } from '../../kube/resource.ts';
import { ApiError } from '../../kube/transport/errors.ts';
import type { Command, Invocation } from '../cli/command.ts';
import { textOf } from '../cli/io.ts';
import { isDataOutput, objectsText, objectText } from '../cli/printObjects.ts';
import { CliProblem, usageProblem } from '../cli/problem.ts';
import type { ListTable } from '../page/table.ts';
import type { Reconciled } from '../state/liveness.ts';
import { asShown } from './controllers.ts';
import { type Session, withSession } from './session.ts';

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
    const get = `kubectl convoy ${kind.toLowerCase()} get`;
    throw new CliProblem(`${kind} ${name} not found in namespace ${namespace}`, {
      why: [error.serverMessage],
      hints: [`to list all ${kind}s: ${get} -n ${namespace}`, `to search all namespaces: ${get} -A`],
      cause: error,
    });
  }
}

/** Creates the command `get [NAME]` for a kind. It prints one object, or those of one or all namespaces. */
export function getObjects<T extends Reconciled>(resource: ApiResource, tableOf: ListTable<T>): Command {
  const { kind } = resource;
  return async (invocation) => {
    const { flags, name, io } = invocation;
    rejectConflictingFlags(invocation, kind);
    const { output } = flags;
    const { items, shown, namespace } = await withSession(flags, io.env, async (session) => {
      const found =
        name === undefined
          ? (await session.client.listAll<T>(resource, scopeOf(invocation, session.namespace))).items
          : [await getNamed<T>(session, resource, name)];
      return { items: found, shown: await asShown(session, found, io.stderr), namespace: session.namespace };
    });
    const [named] = name === undefined ? [] : items;
    // As with kubectl, data is printed as it is stored.
    if (isDataOutput(output))
      io.stdout.write(await (named === undefined ? objectsText(items, output) : objectText(named, output)));
    else if (items.length > 0) io.stdout.write(tableText(tableOf, shown, invocation));
    else io.stderr.write(nothingFound(kind, flags.allNamespaces ? undefined : namespace, flags.selector));
    return 0;
  };
}

export function rejectConflictingFlags({ name, flags }: Invocation, kind: string): void {
  if (name === undefined) return;
  if (flags.allNamespaces)
    throw usageProblem(
      `the name of a ${kind} and --all-namespaces cannot be used together`,
      'remove the name or -A',
    );
  if (flags.selector !== undefined)
    throw usageProblem(
      `the name of a ${kind} and --selector cannot be used together`,
      'remove the name or -l',
    );
}

export function scopeOf(
  { flags }: Invocation,
  namespace: string,
): { namespace?: string; labelSelector?: string } {
  return {
    ...(flags.allNamespaces ? {} : { namespace }),
    ...(flags.selector === undefined ? {} : { labelSelector: flags.selector }),
  };
}

function tableText<T>(
  tableOf: ListTable<T>,
  items: readonly T[],
  { flags, io, paint, width }: Invocation,
): string {
  const { output, allNamespaces, headers } = flags;
  return textOf(
    tableOf(items, { now: io.now(), wide: output === 'wide', allNamespaces, headers, width, paint }),
  );
}

function nothingFound(kind: string, namespace: string | undefined, selector: string | undefined): string {
  const where = namespace === undefined ? '' : ` in namespace ${namespace}`;
  return `No ${kind}s found${where}${selector === undefined ? '' : ` with labels ${selector}`}.\n`;
}

/**
 * Reads a Release by its name.
 * @throws the same errors as `getNamed`
 */
export async function getRelease(session: Session, name: string): Promise<Release> {
  return await getNamed<Release>(session, RESOURCES.Release, name);
}
