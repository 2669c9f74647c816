// Moves secret values of the `--set` flags out of the Release, which the role `view` can read (docs/guides/apply.md, "Passwords").
//
// Example: of `--set replicas=2,auth.password=hunter2`, the Release keeps `replicas=2`. The password is uploaded as a Secret, and an entry
// of `valuesFrom` puts it back at `auth.password`.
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
import type { Helm } from './input.ts';
import { withLists } from './setFlags.ts';
import { isUploadedValue, type Uploader } from './uploads.ts';
import { withValuesFrom } from './values.ts';

/** What tells a secret value from others, apart from the name of its key. */
export interface Suspicion {
  /** The values that the Release has had. What was in a Secret stays there. */
  before: Helm | undefined;
  /** The values in the file of the Release, which stay as they are written. */
  written: Helm | undefined;
  /** Whether a value ends up in a Secret of the render. */
  reachesSecret?: ((value: string) => boolean) | undefined;
}

/** A value that moves to a Secret. */
interface Moved {
  targetPath: string;
  text: string;
  /** If false, helm parses the text as it parses the value of `--set`. */
  literal: boolean;
}

/** One `path=value` of a flag. `text` is how the user has written it. */
interface Assignment {
  text: string;
  path: string;
  value: unknown;
}

/** Judges the leaves of the values: their texts and numbers, each with its path. */
interface Judge {
  isSecret: (leaf: Leaf) => boolean;
  /** False if a later flag replaces the value, so that it can be dropped. */
  isInEffect: (leaf: Leaf) => boolean;
}

export function withoutSecretSets(
  uploader: Uploader,
  helm: Helm,
  suspicion: Suspicion,
): { helm: Helm; uploads: KubeObject[] } {
  const judge = judgeOf(helm, suspicion);
  const sets: Partial<Record<keyof Helm, string[]>> = {};
  const moved: Moved[] = [];
  for (const field of SET_FIELDS) {
    const parts = (helm[field] ?? []).map((argument) => {
      const isFromFile = suspicion.written?.[field]?.includes(argument) === true;
      return isFromFile
        ? { kept: [argument], moved: [] }
        : separateArgument(SET_FLAGS[field], argument, judge);
    });
    sets[field] = parts.flatMap((part) => part.kept);
    moved.push(...parts.flatMap((part) => part.moved));
  }
  // If two flags give a path the same value, it moves once.
  const byPath = new Map(moved.map((one) => [one.targetPath, one]));
  return withValuesFrom(uploader, withLists(helm, sets), [...byPath.values()]);
}

/** The argument of one flag can have several assignments. If none has a secret, it stays as the user has written it. */
function separateArgument(flag: string, argument: string, judge: Judge): { kept: string[]; moved: Moved[] } {
  const assignments = assignmentsOf(flag + argument) ?? [];
  const parts = assignments.map((one) => separate(flag, one, judge));
  const isUnchanged = parts.every((part, at) => part.kept === assignments[at]?.text);
  return {
    kept: isUnchanged ? [argument] : parts.flatMap((part) => part.kept ?? []),
    moved: parts.flatMap((part) => part.moved),
  };
}

function judgeOf(helm: Helm, { before, reachesSecret }: Suspicion): Judge {
  const flags = flagsOf(helm);
  const values = withAssignments({}, flags) ?? {};
  const inEffect = new Map(leavesBelow(values).map(([steps, value]) => [pathOf(steps), value]));
  // The flags are judged together, since one can name another's value, as `env[0].name=PASSWORD` does. Each is also judged alone, since a
  // later one can replace a password that the Release would still show.
  const judged = [values, ...flags.map((flag) => withAssignments({}, [flag]))];
  const secretPaths = new Set([
    ...judged.flatMap((one) => secretsIn(one, { showsSecrets: false })).map((steps) => pathOf([...steps])),
    ...(before?.valuesFrom ?? []).filter(isUploadedValue).map(({ targetPath }) => targetPath),
  ]);
  return {
    isSecret: ([steps, value]) =>
      mayBePassword(value) && (secretPaths.has(pathOf(steps)) || reachesSecret?.(String(value)) === true),
    isInEffect: ([steps, value]) => inEffect.get(pathOf(steps)) === value,
  };
}

/** A fraction is no password, and would come back from a Secret as a text. */
function mayBePassword(value: unknown): boolean {
  return value !== '' && (typeof value === 'string' || Number.isInteger(value));
}

/** @returns `kept`: what the Release still shows of the assignment, if anything */
function separate(
  flag: string,
  { text, path, value }: Assignment,
  judge: Judge,
): { kept?: string; moved: Moved[] } {
  const above = stepsOf(path);
  const secrets = leavesBelow(value, above).filter(judge.isSecret);
  if (secrets.length === 0) return { kept: text, moved: [] };
  const needed = secrets.filter(judge.isInEffect);

  // A number or a list moves as a whole and as it was written, so that it keeps its type: `--set pin=1234` stores `1234`. The list of
  // `--set-string pins={1,2}` is stored in quotes, which tell `valuesFrom` to keep its items as texts.
  if (flag !== SET_FLAGS.setJson && typeof value !== 'string') {
    const [, given] = partsOfFlag(flag + text);
    const whole = { targetPath: path, text: flag === SET_FLAGS.set ? given : `"${given}"`, literal: false };
    return { moved: needed.length === 0 ? [] : [whole] };
  }

  const moved = needed.map(([steps, one]) => ({
    targetPath: pathOf(steps),
    text: String(one),
    literal: typeof one === 'string',
  }));
  if (typeof value !== 'object') return { moved };
  // A map or a list of `--set-json` stays, with empty texts in the places of its secrets.
  const places = secrets.map(([steps]) => steps.slice(above.length));
  return { kept: `${path}=${JSON.stringify(withValuesAt(value, places, () => ''))}`, moved };
}

/** A path as `--set` writes it: an assignment without its `=`. */
function pathOf(steps: Leaf[0]): string {
  return assignment(steps, '').slice(0, -1);
}
