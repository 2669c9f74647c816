/** The flags of a program at an upgrade. */
export interface FlagLists {
  /** What the installation had set. */
  before: readonly string[];
  /** What the program has now, with the changes of its users. */
  live: readonly string[];
  /** What the installation sets now. */
  shipped: readonly string[];
  /** From the command line. Each replaces the flags of its name; `--name-` only removes them. */
  given: readonly string[];
}

/** The controller does not start with both. */
const EXCLUSIVE = ['--act-as-controller', '--default-service-account'];

/** Keeps the flags that users have added, changed or removed. */
export function mergedFlags({ before, live, shipped, given }: FlagLists): string[] {
  const dropped = before.filter((flag) => !shipped.includes(flag));
  const added = shipped.filter((flag) => !before.includes(flag));
  const set = given.filter((flag) => flag !== `${nameOf(flag)}-`);
  const chooses = set.some((flag) => EXCLUSIVE.includes(nameOf(flag)));
  const own = new Set([...given.map(nameOf), ...(chooses ? EXCLUSIVE : [])]);
  const replaced = new Set([...added.map(nameOf), ...own]);
  const kept = grouped(live).filter(([flag = '']) => !dropped.includes(flag) && !replaced.has(nameOf(flag)));

  return [...kept.flat(), ...added.filter((flag) => !own.has(nameOf(flag))), ...set];
}

function nameOf(flag: string): string {
  return (flag.split('=')[0] ?? '').replace(/-$/, '');
}

/** A value may be an argument of its own. */
function grouped(args: readonly string[]): string[][] {
  const groups: string[][] = [];
  for (const arg of args) {
    const last = groups.at(-1);
    if (last === undefined || arg.startsWith('--')) groups.push([arg]);
    else last.push(arg);
  }
  return groups;
}

/**
 * The flags of the controller that another program gets too. The webhook warns about decrypted values in a registry, and the previews
 * of the dashboard have the controller's rules for addresses.
 */
export const OF_CONTROLLER: Readonly<Record<string, RegExp>> = {
  webhook: /^--render-store=/,
  dashboard: /^--(remote-networks=|allow-loopback-(sources|clusters)$)/,
};
