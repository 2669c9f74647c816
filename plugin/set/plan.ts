import { RESOURCES } from '../../api/group.ts';
import type { ReleaseSet } from '../../api/set.ts';
import { usageProblem } from '../../client/base/problem.ts';
import { getNamed } from '../../client/session/get.ts';
import { type Session, withSession } from '../../client/session/session.ts';
import { planSet } from '../../client/sets/plan.ts';
import type { Command, Invocation } from '../cli/command.ts';
import { outputOf } from '../cli/printObjects.ts';
import { readObjects } from '../offline/readFiles.ts';
import { setsAmong } from '../offline/setFiles.ts';
import { printResult } from '../page/print.ts';
import { setPlanPage } from './pages.ts';

/** `set plan NAME | -f FILE`: what the set would create, change and delete. Exits with 1 after a conflict. */
export const setPlan: Command = async (call) => {
  const { flags, name, io } = call;
  outputOf(flags, 'table', 'json', 'yaml');
  if ((name === undefined) === (flags.filenames.length === 0))
    throw usageProblem(
      'set plan needs either a name or -f',
      'for example: kubectl convoy set plan -f addons.yaml',
    );
  const plan = await withSession(flags, io.env, async (session) =>
    planSet(
      session,
      await (name === undefined
        ? inFiles(call, session)
        : getNamed<ReleaseSet>(session, RESOURCES.ReleaseSet, name)),
    ),
  );
  await printResult(call, plan, (page) => setPlanPage(plan, page));
  return plan.conflicts.length > 0 ? 1 : 0;
};

async function inFiles(call: Invocation, { namespace }: Session): Promise<ReleaseSet> {
  const { sets } = await setsAmong(await readObjects(call), namespace);
  const [set] = sets;
  if (set === undefined || sets.length > 1)
    throw usageProblem(`the files have ${sets.length} ReleaseSets`, 'pass a file with one');
  return set;
}
