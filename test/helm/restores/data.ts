// The truth: what has happened to the data of an application. It checks the promises of the manual (docs/reference/hooks.md, "Which hooks run").

/** What the cluster has after a step. */
export interface Sight {
  version: string;
  password: string;
  /** A second generated key, which only some versions have. */
  replica: string | undefined;
  /** The keys of the ConfigMap, and those of the Secret. */
  settings: string[];
  secrets: string[];
  /** The hooks that have run in this step. A late one has ended after the ConfigMap was written. */
  hooks: { name: string; version: string; isLate: boolean }[];
  isPinned: boolean;
}

export interface Data {
  /** The versions whose upgrade hooks have run on it. */
  migrated: string[];
  password: string;
  replica: string | undefined;
  /** Whether it is encrypted with a key that the application has put into its Secret. */
  hasKey: boolean;
}

/** @param before undefined if there is no data. @returns the data after the step, and the promises that it has broken */
export function judge(
  before: Data | undefined,
  sight: Sight,
  { hasInstallHook }: { hasInstallHook: boolean },
): { data: Data; findings: string[] } {
  const { version, password, replica, hooks, isPinned } = sight;
  const isSeeded = hooks.some(({ name }) => name === 'seed');
  const inTime = hooks.filter(({ name, isLate }) => name === 'migrate' && !isLate);
  const migrations = isPinned ? [] : inTime.map((one) => one.version);
  const known = before ?? { migrated: [], password, replica, hasKey: false };
  const data = { ...known, replica: known.replica ?? replica, migrated: [...known.migrated, ...migrations] };
  const broken = {
    'an install hook has run over data': before !== undefined && isSeeded,
    'no install hook has run, although there is no data': before === undefined && hasInstallHook && !isSeeded,
    [`version ${version} runs before its upgrade hooks`]: !isPinned && !data.migrated.includes(version),
    'the password is not that of the data': password !== data.password,
    'the key of the replica is not that of the data': replica !== undefined && replica !== data.replica,
    "the application's key is lost": data.hasKey && !sight.secrets.includes('key'),
  };
  return { data, findings: Object.keys(broken).filter((promise) => broken[promise]) };
}
