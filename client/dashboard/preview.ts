import { diffRelease } from '../diff/diffRelease.ts';
import { releaseInput } from '../diff/input.ts';
import type { DiffAction, ObjectDiff } from '../diff/report.ts';
import { parseReference } from '../history/stored.ts';
import type { Session } from '../session/session.ts';
import type { Preview } from './protocol.ts';

/** What a sync would change, or going back to a version. @param to a version of the history; null for the source */
export async function previewOf(session: Session, name: string, to: string | null): Promise<Preview> {
  const input = await releaseInput(session, name, to === null ? undefined : parseReference(to, 'to'));
  const items = (await diffRelease(session, input)).objects.filter(({ action }) => action !== 'unchanged');
  const deleted = items.filter(({ action }) => action === 'delete' || action === 'recreate');
  const others = items.filter((item) => !deleted.includes(item));
  return { changed: [...deleted, ...others].map(textOf), deleted: deleted.length };
}

const WORDS: Partial<Record<DiffAction, string>> = {
  create: ' (new)',
  delete: ' (deleted)',
  recreate: ' (deleted and created again)',
  leave: ' (left behind)',
  refused: ' (rejected)',
  unknown: ' (not known)',
};

function textOf({ key, action }: ObjectDiff): string {
  return `${key.kind} ${key.name}${WORDS[action] ?? ''}`;
}
