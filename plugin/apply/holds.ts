// `rollback` and `apply --atomic` hold a Release by a pin or a suspension. This file decides when a later `apply` ends such a hold.
// A pin or a suspension that a person has set never ends that way.
//
// Example: the user rolls `shop` back from the chart 1.5.0. Another `apply` of 1.5.0 leaves the pin, and one of 1.5.1 ends it.
import { isDeepStrictEqual } from 'node:util';
import { ROLLBACK_PIN } from '../../api/annotations.ts';
import type { Release } from '../../api/release.ts';
import { omit } from '../../engine/objects/value.ts';
import type { Wanted } from './input.ts';
import { uploadNames, withoutPart } from './uploads.ts';
import { pinnedNumber } from '../../engine/rollout/renders.ts';

/** Ends the annotation of a rollback that has replaced a pin of `release pin`, so that no `apply` ends that pin either. */
export const HELD = ',held';

/** The Release without the holds that this command ends, and with a note about each. */
export function withHoldsEnded(wanted: Wanted): Wanted {
  return resumed(endsPin(wanted) ? unpinned(wanted) : wanted);
}

/**
 * Whether `rollback` has set the pin of a Release: its annotation then names the pinned version.
 * @param suffix what the annotation has after the version
 */
export function isRollbackPin(release: Release, suffix = ''): boolean {
  const mark = release.metadata.annotations?.[ROLLBACK_PIN];
  return [pinnedNumber(release), release.spec.pin?.renderRef].some(
    (to) => to !== undefined && mark === `${to}${suffix}`,
  );
}

/** The reason of the pin with which `apply --atomic` goes back, and of its suspension if it cannot. */
export const ATOMIC_REASON = 'apply --atomic did not succeed';

/** Whether `apply --atomic` has set the pin of a Release. */
export function isCancelled(release: Release): boolean {
  return release.spec.pin?.reason === ATOMIC_REASON && isRollbackPin(release);
}

/** The pin of `rollback` ends with another input. That of `--atomic` ends with the same input too, so that a pipeline can simply run again. */
function endsPin({ release, live }: Wanted): boolean {
  return (
    live !== undefined && isRollbackPin(release) && (isCancelled(release) || !hasSameInput(release, live))
  );
}

/** Whether two Releases have the same files, source and values. Settings such as timeouts do not count. */
export function hasSameInput(one: Release, other: Release): boolean {
  const inputOf = ({ spec }: Release): unknown => [
    uploadNames({ spec }).map(withoutPart),
    spec.source.secret === undefined && spec.source,
    { ...spec.content, helm: { ...spec.content?.helm, valuesSource: undefined, hookTimeout: undefined } },
  ];
  return isDeepStrictEqual(inputOf(one), inputOf(other));
}

function unpinned(wanted: Wanted): Wanted {
  const { metadata, spec } = wanted.release;
  const annotations = omit(metadata.annotations ?? {}, ROLLBACK_PIN);
  const release = { ...wanted.release, metadata: { ...metadata, annotations }, spec: omit(spec, 'pin') };
  return {
    ...wanted,
    release,
    notes: [
      ...wanted.notes,
      isCancelled(wanted.release)
        ? 'this ends the pin of the earlier --atomic'
        : 'the new input ends the pin of `kubectl convoy rollback`',
    ],
  };
}

function resumed(wanted: Wanted): Wanted {
  const { release, notes } = wanted;
  if (release.spec.suspend !== true || release.spec.suspendReason !== ATOMIC_REASON) return wanted;
  const spec = omit(release.spec, 'suspend', 'suspendReason');
  return {
    ...wanted,
    release: { ...release, spec },
    notes: [...notes, 'this ends the suspension of the earlier --atomic'],
  };
}
