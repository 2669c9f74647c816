import pMap from 'p-map';
import { limitText } from '../../api/duration.ts';
import { RESOURCES } from '../../api/group.ts';
import { describe } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { firstLines } from '../../api/text.ts';
import type { Command, Invocation } from '../cli/command.ts';
import { textOf } from '../../client/lines/text.ts';
import { outputOf } from '../cli/printObjects.ts';
import { dataText } from '../../client/lines/data.ts';
import { rejectConflictingFlags, scopeOf } from '../page/list.ts';
import { headline, joinSections, type Page, paragraph } from '../../client/lines/page.ts';
import { getRelease } from '../../client/session/get.ts';
import { serverTime } from '../../client/session/serverTime.ts';
import { withSession } from '../../client/session/session.ts';
import { ago, printable, shortDigest } from '../../client/text/text.ts';
import { imageChangeText, OUTCOMES, versionName } from '../../client/text/versions.ts';
import { type Change, type ChangedObject, changesOf } from '../../client/history/changeReport.ts';
import { restartText } from '../../engine/plan/restarts.ts';
import { commitText } from '../../engine/source/revisions.ts';

const BY_DEFAULT_MS = 3_600_000;
const AT_ONCE = 4;
const SHOWN_OBJECTS = 10;
const SHOWN_CAUSES = 4;

/** `release changes [NAME]`: lists the versions that were applied lately, with what they changed. */
export const releaseChanges: Command = async (invocation) => {
  const { flags, io, name, paint, width } = invocation;
  const { sinceMs = name === undefined ? BY_DEFAULT_MS : Infinity } = flags;
  const output = outputOf(flags, 'table', 'wide', 'json', 'yaml');
  rejectConflictingFlags(invocation, 'Release');
  const { items, now, namespace } = await withSession(flags, io.env, async (session) => {
    const [time, releases] = await Promise.all([
      serverTime(session),
      name === undefined
        ? session.client
            .listAll<Release>(RESOURCES.Release, scopeOf(invocation, session.namespace))
            .then((list) => list.items)
        : getRelease(session, name).then((release) => [release]),
    ]);
    const since = time.getTime() - sinceMs;
    const changes = await pMap(releases, (release) => changesOf(session, release, since), {
      concurrency: AT_ONCE,
    });
    return { items: newestFirst(changes), now: time, namespace: session.namespace };
  });
  if (output === 'json' || output === 'yaml') io.stdout.write(await dataText({ items }, output));
  else if (items.length === 0) io.stderr.write(nothingFound(invocation, namespace, sinceMs));
  else {
    const most = output === 'wide' ? Infinity : SHOWN_OBJECTS;
    io.stdout.write(
      textOf(joinSections(items.map((change) => changeLines(change, most, { now, width, paint })))),
    );
  }
  return 0;
};

/** Some times are only exact to the second, so those of one Release keep their order. */
function newestFirst(byRelease: readonly Change[][]): Change[] {
  const timed = byRelease.flatMap((changes) => {
    let time = Infinity;
    return changes.map((change) => ({ change, time: (time = Math.min(time, Date.parse(change.at))) }));
  });
  return timed.sort((a, b) => b.time - a.time).map(({ change }) => change);
}

function nothingFound({ name, flags }: Invocation, namespace: string, sinceMs: number): string {
  const where =
    name === undefined ? (flags.allNamespaces ? '' : ` in namespace ${namespace}`) : ` of ${name}`;
  return `No version${where} was applied${sinceMs === Infinity ? ' yet' : ` in the last ${limitText(sinceMs)}`}.\n`;
}

function changeLines(change: Change, most: number, page: Page): string[] {
  const { namespace, name, at, outcome, revision, by, message = '', objects = [], problem, goBack } = change;
  const { word, tone } = OUTCOMES[outcome];
  const commit = commitText(change);
  const lines = [
    `revision ${shortDigest(revision)}${by === undefined ? '' : `, requested by ${by}`}`,
    ...(commit === undefined ? [] : [`commit ${printable(commit)}`]),
    ...firstLines(message === '' ? [] : message.split('\n'), SHOWN_CAUSES),
    ...(problem === undefined ? [] : [`what differs is not known: ${shortDigest(problem)}`]),
    ...objects.slice(0, most).map(objectLine),
    ...(objects.length > most ? [`and ${objects.length - most} more: use -o wide to list all objects`] : []),
  ];
  return [
    ...headline(page, `${namespace}/${name} ${versionName(change)}`, `: ${word}, ${ago(at, page.now)}`, tone),
    ...lines.flatMap((line) => paragraph(page, line)),
    ...(goBack === undefined ? [] : [`  to go back: ${goBack}`]),
  ];
}

const SIGNS = { added: '+', removed: '-', changed: '~', unchanged: ' ' } as const;

function objectLine({ object, action, images, restartsFor }: ChangedObject): string {
  const restarts = restartsFor === undefined ? [] : [restartText(restartsFor)];
  const changes = action === 'removed' ? [] : [...images.map(imageChangeText), ...restarts];
  return `${SIGNS[action]} ${describe(object)}${changes.length === 0 ? '' : `: ${changes.join(', ')}`}`;
}
