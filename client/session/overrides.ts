import { ConfigError, type SelectedContext } from '../../kube/config/kubeconfig.ts';

/** The flags of kubectl that replace the field of the same name in the kubeconfig, by the entry that has it. */
const FIELDS = {
  cluster: ['server', 'tls-server-name', 'certificate-authority', 'insecure-skip-tls-verify'],
  user: ['token', 'client-certificate', 'client-key'],
} as const;

type Field = (typeof FIELDS)[keyof typeof FIELDS][number];

/** Those that are given. */
export type Overrides = Partial<Record<Field, string | true>>;

/** The other fields that each one makes void. */
const VOIDS: Readonly<Partial<Record<Field, readonly string[]>>> = {
  server: ['tls-server-name'],
  'certificate-authority': ['certificate-authority-data', 'insecure-skip-tls-verify'],
  'insecure-skip-tls-verify': ['certificate-authority', 'certificate-authority-data'],
  token: ['auth-provider', 'username', 'password'],
  'client-certificate': ['client-certificate-data'],
  'client-key': ['client-key-data'],
};

type Entry = SelectedContext['cluster'];

/** @throws ConfigError if the flags contradict each other */
export function overridden(part: keyof typeof FIELDS, entry: Entry, overrides: Overrides = {}): Entry {
  if ('certificate-authority' in overrides && 'insecure-skip-tls-verify' in overrides)
    throw new ConfigError(
      '--insecure-skip-tls-verify would ignore --certificate-authority: remove one of them',
    );
  const given = FIELDS[part].filter((field) => field in overrides);
  const voided = new Set(given.flatMap((field) => VOIDS[field] ?? []));
  return Object.fromEntries([
    ...Object.entries(entry).filter(([field]) => !voided.has(field)),
    ...given.map((field) => [field, overrides[field]] as const),
  ]);
}
