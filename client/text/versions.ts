import type { ImageChange } from '../../engine/objects/images.ts';
import type { Version } from '../../engine/rollout/versions.ts';

// Words for versions, in the terminal and on the page.

export const OUTCOMES: Readonly<Record<Version['outcome'], { word: string; tone: 'good' | 'warn' | 'bad' }>> =
  {
    Applied: { word: 'applied', tone: 'good' },
    InProgress: { word: 'being applied', tone: 'warn' },
    Restored: { word: 'applied again', tone: 'good' },
    Replaced: { word: 'replaced before it was healthy', tone: 'warn' },
    Failed: { word: 'failed', tone: 'bad' },
    RolledBack: { word: 'failed, rolled back', tone: 'bad' },
  };

/** `#3`, or the beginning of its digest if it has no number. */
export function versionName({ number, renderRef }: Pick<Version, 'number' | 'renderRef'>): string {
  return number === undefined ? renderRef.slice(0, 'sha256:'.length + 12) : `#${number}`;
}

/** Such as `example.com/api:2.0 → 2.1`. */
export function imageChangeText({ from, to }: ImageChange): string {
  if (from === undefined || to === undefined) return to ?? `${from ?? ''} (removed)`;
  const [, name = ''] = /^(.*:)[^/:]+$/.exec(from) ?? [];
  return `${from} → ${to.startsWith(name) && !name.includes('@') ? to.slice(name.length) : to}`;
}
