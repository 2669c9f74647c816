import type { KubeObject } from '../../api/object.ts';
import {
  assignment,
  assignmentsOf,
  flagsOf,
  partsOfFlag,
  SET_FIELDS,
  SET_FLAGS,
  stepsOf,
  withAssignments,
} from '../../engine/chart/assignments.ts';
import { type Leaf, leavesBelow } from '../../engine/chart/secretAssignments.ts';
import { secretsIn, withValuesAt } from '../../engine/import/secrets.ts';
import { isUploadedValue, type Uploader } from './uploads.ts';
import { type Helm, withLists, withValuesFrom } from './values.ts';

// Moves secret values of the `--set` flags out of the Release, which the role `view` can read (docs/guides/apply.md, "Passwords").

export interface Suspicion {
  /** The values that the Release has had. What was in a Secret stays there. */
  before: Helm | undefined;
  /** The values in the file of the Release, which stay as they are written. */
  written: Helm | undefined;
  reachesSecret?: ((value: string) => boolean) | undefined;
}

const pathOf = (steps: Leaf[0]): string => assignment(steps, '').slice(0, -1);

export function withoutSecretSets(
  uploader: Uploader,
  helm: Helm,
  { before, written, reachesSecret }: Suspicion,
): { helm: Helm; uploads: KubeObject[] } {
  const values = withAssignments({}, flagsOf(helm)) ?? {};
  const final = new Map(leavesBelow(values).map(([steps, value]) => [pathOf(steps), value]));
  const known = new Set([
    // A later flag can replace a password, or give it its name, as in `env[0].name`.
    ...[values, ...flagsOf(helm).map((flag) => withAssignments({}, [flag]))]
      .flatMap((one) => secretsIn(one, { showsSecrets: false }))
      .map((steps) => pathOf([...steps])),
    ...(before?.valuesFrom ?? []).filter(isUploadedValue).map(({ targetPath }) => targetPath),
  ]);
  // A fraction is no password, and would come back from a Secret as a text.
  const isSecret = ([steps, value]: Leaf): boolean =>
    value !== '' &&
    (typeof value === 'string' || Number.isInteger(value)) &&
    (known.has(pathOf(steps)) || reachesSecret?.(String(value)) === true);
  const moved = new Map<string, { text: string; targetPath: string; literal: boolean }>();

  const withoutSecrets = (
    flag: string,
    { text, path, value }: { text: string; path: string; value: unknown },
  ): string[] => {
    const above = stepsOf(path);
    const secrets = leavesBelow(value, above).filter(isSecret);
    if (secrets.length === 0) return [text];
    const effective = secrets.filter(([steps, one]) => final.get(pathOf(steps)) === one);
    if (flag !== SET_FLAGS.setJson && typeof value !== 'string') {
      // helm reads a number or a list as it was written.
      const given = partsOfFlag(flag + text)[1];
      if (effective.length > 0)
        moved.set(path, {
          targetPath: path,
          text: flag === SET_FLAGS.set ? given : `"${given}"`,
          literal: false,
        });
      return [];
    }
    for (const [steps, one] of effective)
      moved.set(pathOf(steps), {
        targetPath: pathOf(steps),
        text: String(one),
        literal: typeof one === 'string',
      });
    const places = secrets.map(([steps]) => steps.slice(above.length));
    return typeof value === 'object'
      ? [`${path}=${JSON.stringify(withValuesAt(value, places, () => ''))}`]
      : [];
  };

  const sets = SET_FIELDS.map((field) => [
    field,
    helm[field]?.flatMap((text) => {
      const all =
        written?.[field]?.includes(text) === true ? [] : (assignmentsOf(SET_FLAGS[field] + text) ?? []);
      const left = all.flatMap((one) => withoutSecrets(SET_FLAGS[field], one));
      return all.every((one, at) => one.text === left[at]) ? text : left;
    }),
  ]);
  return withValuesFrom(uploader, withLists(helm, Object.fromEntries(sets) as Helm), [...moved.values()]);
}
