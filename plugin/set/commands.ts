import { RESOURCES } from '../../api/group.ts';
import type { ReleaseSet } from '../../api/set.ts';
import { count } from '../../api/text.ts';
import { withSession } from '../../client/session/session.ts';
import { approvePrune, readSet, type SetState } from '../../client/sets/read.ts';
import type { Command } from '../cli/command.ts';
import { textOf, warnTo } from '../cli/io.ts';
import { objectText, outputOf } from '../cli/printObjects.ts';
import { getObjects } from '../page/list.ts';
import type { Page } from '../page/page.ts';
import { setPage, setTable, setWhyPage } from './pages.ts';

export const setGet = getObjects<ReleaseSet>(RESOURCES.ReleaseSet, setTable);
export const setStatus = showing(setPage);
export const setWhy = showing(setWhyPage);

function showing(pageOf: (state: SetState, page: Page) => string[]): Command {
  return async ({ flags, name = '', io, paint, width }) => {
    const output = outputOf(flags, 'table', 'json', 'yaml');
    const state = await withSession(flags, io.env, (session) => readSet(session, name, warnTo(io)));
    io.stdout.write(
      output === 'table'
        ? textOf(pageOf(state, { now: io.now(), width, paint }))
        : await objectText(state.set, output),
    );
    return 0;
  };
}

/** `set approve-prune NAME [ID]` */
export const setApprovePrune: Command = async ({ flags, name = '', words: [approval], io }) => {
  const { status = {} } = await withSession(flags, io.env, (session) =>
    approvePrune(session, name, approval),
  );
  const { orphaned = [], releases } = status;
  const heading = `Approved: ReleaseSet ${name} deletes ${count(releases?.orphaned ?? 0, 'Release')}, except pinned and suspended ones.`;
  io.stdout.write(textOf([heading, ...orphaned.map((one) => `  ${one}`)]));
  return 0;
};
