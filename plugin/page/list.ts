import { getNamed } from '../../client/session/get.ts';
import type { ApiResource } from '../../kube/resource.ts';
import type { Command, Invocation } from '../cli/command.ts';
import { warnTo } from '../cli/io.ts';
import { textOf } from '../../client/lines/text.ts';
import { isDataOutput, objectsText, objectText } from '../cli/printObjects.ts';
import { usageProblem } from '../../client/base/problem.ts';
import type { ListTable } from './table.ts';
import type { Reconciled } from '../../client/state/liveness.ts';
import { asShown } from '../../client/session/controllers.ts';
import { withSession } from '../../client/session/session.ts';

/** Creates the command `get [NAME]` for a kind. It prints one object, or those of one or all namespaces. */
export function getObjects<T extends Reconciled>(resource: ApiResource, tableOf: ListTable<T>): Command {
  const { kind } = resource;
  return async (invocation) => {
    const { flags, name, io, width, paint } = invocation;
    rejectConflictingFlags(invocation, kind);
    const { output, allNamespaces, headers } = flags;
    const { items, shown, namespace } = await withSession(flags, io.env, async (session) => {
      const found =
        name === undefined
          ? (await session.client.listAll<T>(resource, scopeOf(invocation, session.namespace))).items
          : [await getNamed<T>(session, resource, name)];
      return { items: found, shown: await asShown(session, found, warnTo(io)), namespace: session.namespace };
    });
    const page = { now: io.now(), allNamespaces, headers, width, paint };
    const [named] = name === undefined ? [] : items;
    // As with kubectl, data is printed as it is stored.
    if (isDataOutput(output))
      io.stdout.write(await (named === undefined ? objectsText(items, output) : objectText(named, output)));
    else if (items.length > 0) io.stdout.write(textOf(tableOf(shown, { ...page, wide: output === 'wide' })));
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

function nothingFound(kind: string, namespace: string | undefined, selector: string | undefined): string {
  const where = namespace === undefined ? '' : ` in namespace ${namespace}`;
  return `No ${kind}s found${where}${selector === undefined ? '' : ` with labels ${selector}`}.\n`;
}
