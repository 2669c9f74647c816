import { expect, test } from 'vitest';
import type { Release } from '../../../../api/release.ts';
import { Stages } from '../../../../controller/observer/stages.ts';
import type { Reflector } from '../../../../kube/watch/reflector.ts';

const staging = { metadata: { namespace: 'staging', name: 'shop' }, spec: {} } as Release;

/** A controller that has just started, and has listed these Releases. It has reconciled none, as if they were of another shard. */
function afterList(...listed: Release[]): Stages {
  const releases = {
    addHandler: ({ onAdd }: { onAdd: (release: Release) => void }) => listed.forEach(onAdd),
    get: (key: string) => listed.find(({ metadata }) => `${metadata.namespace}/${metadata.name}` === key),
  };
  return new Stages(releases as unknown as Reflector<Release>, () => undefined);
}

test.each([
  ['names it, and may read it', [{ namespace: 'staging', name: 'shop' }], ['staging/shop'], true],
  ['names it without the right to read it', [{ namespace: 'staging', name: 'shop' }], [], false],
  ['no longer names it', [], ['staging/shop'], false],
])(
  'Whether a stage finishes its checks for a stored Release that %s',
  (_, promoteFrom, earlierStages, expected) => {
    const production = {
      metadata: { namespace: 'production', name: 'shop' },
      spec: { syncPolicy: { promoteFrom } },
      status: { earlierStages },
    } as unknown as Release;
    expect(afterList(staging, production).hasLaterStage(staging)).toBe(expected);
  },
);
