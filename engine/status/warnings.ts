// Where Convoy may keep too much, it says so, with the command that ends it (docs/reference/deletion.md, "Warnings").
import { MAX_WARNINGS } from '../../api/limits.ts';
import type { Release, ReleaseStatus } from '../../api/release.ts';
import { pruneCommand } from './unpruned.ts';

export type LeftNamespace = NonNullable<ReleaseStatus['leftNamespaces']>[number];

export interface Warning {
  /** The reason of its event. */
  reason: 'RemovedReleaseInTheWay' | 'SecretInTheWay';
  message: string;
}

/** The warnings about what still waits. */
export function pruneWarnings(release: Pick<Release, 'metadata' | 'status'>): Warning[] {
  if (release.metadata.deletionTimestamp !== undefined) return [];
  const { overlaps = [], unpruned } = release.status ?? {};
  const ofSecrets = (unpruned?.objects ?? []).flatMap(({ object, successor }): Warning[] => {
    if (successor === undefined) return [];
    // Such as `example.com/Password login in apps`.
    const [, group, kind = '', name = ''] = /^(?:(\S+)\/)?(\S+) (\S+)/.exec(object) ?? [];
    const word = `${kind.toLowerCase()}${group === undefined ? '' : `.${group}`}/${name}`;
    const message =
      `${object} stays because it is in use, so the new ${successor} may not be able to make its Secret – ` +
      `if it is to replace the old values: ${pruneCommand(release, word)}`;
    return [{ reason: 'SecretInTheWay', message }];
  });
  return [
    ...overlaps.map(({ message }): Warning => ({ reason: 'RemovedReleaseInTheWay', message })),
    ...ofSecrets,
  ];
}

export function namespaceAdvice(name: string): string {
  return `when nobody needs what is in it: kubectl delete namespace ${name}`;
}

export function leftNamespaceText({ name, why }: LeftNamespace): string {
  return `Namespace ${name} is no longer in the source, but left: ${why} – ${namespaceAdvice(name)}`;
}

export function withLeftNamespaces(status: ReleaseStatus, left: readonly LeftNamespace[]): ReleaseStatus {
  const all = new Map([...(status.leftNamespaces ?? []), ...left].map((one) => [one.name, one]));
  return { ...status, leftNamespaces: [...all.values()].slice(-MAX_WARNINGS) };
}
