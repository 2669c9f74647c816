import { COMMAND } from './annotations.ts';
import { jsonIn } from './json.ts';
import type { ObjectMeta } from './object.ts';

/** What `apply` and `rollback` note on a Release whose spec they change. */
export interface CommandMark {
  /** When the command began, in milliseconds since the epoch. */
  began: number;
  /** The generation that it has written. */
  generation: number;
  by?: string | undefined;
  /** The chart with its version, and the commit of local files. */
  input?: string | undefined;
  /** The deadline that the Release had before a `--timeout` replaced it. */
  deadline?: string | undefined;
  /** The same for `helm.hookTimeout`. It is empty if the Release had none. */
  hookTimeout?: string | undefined;
  /** Set by `--health=false`, until a flag or a file switches health on again. */
  health?: false | undefined;
}

export const MAX_COMMAND_TEXT = 256;
/** The values of one version in the history, in characters. */
export const MAX_VALUES_TEXT = 8192;

/** Anybody who may edit the Release can have changed the annotation. */
export function commandOf(release: { metadata: ObjectMeta } | undefined): CommandMark | undefined {
  const mark = (jsonIn(release?.metadata.annotations?.[COMMAND] ?? '{}') ?? {}) as Partial<
    Record<keyof CommandMark, unknown>
  >;
  const { began, generation } = mark;
  if (!Number.isSafeInteger(began) || typeof generation !== 'number') return undefined;
  const [by, input, deadline, hookTimeout] = [mark.by, mark.input, mark.deadline, mark.hookTimeout].map(
    (text) => (typeof text === 'string' ? text.slice(0, MAX_COMMAND_TEXT) : undefined),
  );
  const off = mark.health === false && { health: false as const };
  return { began: Number(began), generation, by, input, deadline, hookTimeout, ...off };
}

/** Whether `apply --health=false` holds for the Release: no command, hook or prune of it waits for health. */
export function isHealthOff(
  release: { metadata: ObjectMeta; spec: { healthAssessment?: object } } | undefined,
): boolean {
  return release?.spec.healthAssessment === undefined && commandOf(release)?.health === false;
}
