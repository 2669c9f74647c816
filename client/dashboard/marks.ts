// A member of a Fleet as one letter, so that 10,000 of them fit into a small message.

/** Versions that have a color of their own; all others share the last one. */
const VERSION_MARKS = ['0', '1', '2', '3'] as const;

/** If a member is not simply running a version, that is what its mark shows. */
export const HEALTH_MARKS = { u: 'updating', f: 'failing', x: 'not reachable' } as const;

export type Mark = (typeof VERSION_MARKS)[number] | keyof typeof HEALTH_MARKS;

/** @param index of the version in `FleetPage.versions`; negative if it is not there */
export function versionMark(index: number): Mark {
  return VERSION_MARKS[index] ?? '3';
}
