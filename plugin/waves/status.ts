import { RESOURCES } from '../../api/group.ts';
import type { Release } from '../../api/release.ts';
import type { Command } from '../cli/command.ts';
import { warnTo } from '../cli/io.ts';
import { textOf } from '../../client/lines/text.ts';
import { outputOf } from '../cli/printObjects.ts';
import { dataText } from '../../client/lines/data.ts';
import { usageProblem } from '../../client/base/problem.ts';
import { asShown } from '../../client/session/controllers.ts';
import { getRelease } from '../../client/session/get.ts';
import { type InventoryView, listInventories, readInventory } from '../../client/session/inventory.ts';
import { type Session, withSession } from '../../client/session/session.ts';
import { rejectConflictingFlags } from '../page/list.ts';
import { wavesData, wavesPage } from './page.ts';

/** `waves status [NAME]`: the waves of one Release, or of all Releases in one or all namespaces. */
export const wavesStatus: Command = async (invocation) => {
  const { flags, name, io, width, paint } = invocation;
  rejectConflictingFlags(invocation, 'Release');
  const output = outputOf(flags, 'table', 'wide', 'json', 'yaml');
  if (flags.watch && output !== 'table' && output !== 'wide')
    throw usageProblem(`--watch does not support -o ${output}`, 'remove -o or --watch');
  if (flags.watch) return await (await import('./watch.ts')).watchWaves(invocation);
  const { releases, inventoryOf, namespace } = await withSession(flags, io.env, async (session) => {
    const read = await (name === undefined ? readAll(session, flags.allNamespaces) : readOne(session, name));
    return { ...read, releases: await asShown(session, read.releases, warnTo(io)) };
  });
  if (output === 'json' || output === 'yaml') {
    const items = releases.map((release) => wavesData(release, inventoryOf(release), io.now()));
    io.stdout.write(await dataText(name === undefined ? { items } : items[0], output));
  } else if (releases.length > 0) {
    const page = { now: io.now(), width, paint, headers: flags.headers, wide: output === 'wide' };
    io.stdout.write(textOf(wavesPage(releases, inventoryOf, page)));
  } else {
    io.stderr.write(`No Releases found${flags.allNamespaces ? '' : ` in namespace ${namespace}`}.\n`);
  }
  return 0;
};

interface Read {
  releases: readonly Release[];
  inventoryOf: (release: Release) => InventoryView;
  namespace: string;
}

async function readOne(session: Session, name: string): Promise<Read> {
  const release = await getRelease(session, name);
  const inventory = await readInventory(session, release);
  return { releases: [release], inventoryOf: () => inventory, namespace: session.namespace };
}

async function readAll(session: Session, allNamespaces: boolean): Promise<Read> {
  const namespace = allNamespaces ? undefined : session.namespace;
  const [{ items }, inventoryOf] = await Promise.all([
    session.client.listAll<Release>(RESOURCES.Release, namespace === undefined ? {} : { namespace }),
    listInventories(session, namespace),
  ]);
  return { releases: items, inventoryOf, namespace: session.namespace };
}
