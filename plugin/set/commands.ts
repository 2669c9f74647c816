import { RESOURCES } from '../../api/group.ts';
import type { ReleaseSet } from '../../api/set.ts';
import { count } from '../../api/text.ts';
import { type Session, withSession } from '../../client/session/session.ts';
import { approvePrune, readSet, type SetState } from '../../client/sets/read.ts';
import type { Command, Invocation } from '../cli/command.ts';
import { warnTo } from '../cli/io.ts';
import { textOf } from '../../client/lines/text.ts';
import { objectText, outputOf } from '../cli/printObjects.ts';
import { getObjects } from '../page/list.ts';
import type { Page } from '../../client/lines/page.ts';
import { setPage, setTable } from './pages.ts';

export const setGet = getObjects<ReleaseSet>(RESOURCES.ReleaseSet, setTable);
export const setStatus = showing((state, page) => Promise.resolve(setPage(state, page)));
export const setWhy = showing(async (state, page, session, call) => {
  const [{ setWhyPage, withCauses }, { whyRequest }] = await Promise.all([
    import('./why.ts'),
    import('../release/why.ts'),
  ]);
  return setWhyPage(await withCauses(session, state, whyRequest(call)), page);
});

function showing(
  pageOf: (state: SetState, page: Page, session: Session, call: Invocation) => Promise<string[]>,
): Command {
  return async (call) => {
    const { flags, name = '', io, paint, width } = call;
    const output = outputOf(flags, 'table', 'json', 'yaml');
    const text = await withSession(flags, io.env, async (session) => {
      const state = await readSet(session, name, warnTo(io));
      return output === 'table'
        ? textOf(await pageOf(state, { now: io.now(), width, paint }, session, call))
        : await objectText(state.set, output);
    });
    io.stdout.write(text);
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
