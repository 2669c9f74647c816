import { LABEL } from './names.ts';

// Says which namespaces may use a shared login or a Cluster: by names, or by prefixes that end in `*`.

export const NAMESPACE_ENTRY = String.raw`^(${LABEL}|([a-z0-9][-a-z0-9]*)?\*)$`;

export function listsNamespace(entries: readonly string[], namespace: string): boolean {
  return entries.some((entry) =>
    entry.endsWith('*') ? namespace.startsWith(entry.slice(0, -1)) : entry === namespace,
  );
}
