// Notices changes of what `content.leaveOut` removes, since they have no effect (docs/reference/content.md, "Objects of Argo CD and Flux").
import { hash } from 'node:crypto';
import { MAX_LEFT_OUT } from '../../api/limits.ts';
import { describe, keyOf, type KubeObject } from '../../api/object.ts';
import { firstLines } from '../../api/text.ts';
import { canonicalJson } from '../objects/canonical.ts';

/** A short digest for each object, by its description. */
export type LeftOut = Record<string, string>;

export function leftOutOf(objects: readonly KubeObject[]): LeftOut {
  const named = objects
    .map((object) => ({ name: describe({ ...keyOf(object), group: '' }), text: canonicalJson(object) }))
    .sort((a, b) => (a.name < b.name ? -1 : Number(a.name > b.name)));
  const groups = Map.groupBy(named, ({ name }, index) =>
    index < MAX_LEFT_OUT - 1 ? name : 'further objects',
  );
  return Object.fromEntries(
    [...groups].map(([name, own]) => [name, hash('sha256', own.map(({ text }) => text).join()).slice(0, 8)]),
  );
}

/** @returns no warning for a first render */
export function leftOutWarnings(
  before: Readonly<LeftOut> | undefined,
  after: Readonly<LeftOut> | undefined,
  revision = '',
): string[] {
  if (before === undefined || after === undefined) return [];
  const changed = Object.keys(after).filter((name) => before[name] !== after[name]);
  const gone = Object.keys(before).filter((name) => after[name] === undefined);
  const where = revision === '' ? 'the source' : `revision ${revision}`;
  const say = (names: string[], verb: string, advice: string): string[] =>
    names.length === 0
      ? []
      : [
          `${where} ${verb} ${firstLines(names, 5).join(', ')}, which spec.content.leaveOut leaves out, so this has no effect – ${advice}`,
        ];
  return [
    ...say(changed, 'changes', 'make the change in the Release that takes its place, or import it again'),
    ...say(gone, 'removes', 'if its application is to go too, delete the Release that has taken its place'),
  ];
}
