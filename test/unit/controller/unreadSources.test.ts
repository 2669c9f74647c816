import { expect, test } from 'vitest';
import type { Release } from '../../../api/release.ts';
import { UnreadChanges } from '../../../controller/observer/unreadChanges.ts';

const at = (resourceVersion: string) =>
  ({ metadata: { namespace: 'a', name: 'b', resourceVersion } }) as Release;

test.for([
  [['reading', 'read'], '9', false],
  [['changed'], '10', true],
  [['changed', 'reading'], '10', true],
  [['changed', 'reading', 'read'], '9', true],
  [['changed', 'reading', 'read'], '10', false],
  [['changed', 'reading', 'reading', 'read'], '11', false],
  [['changed', 'reading', 'changed', 'read'], '10', true],
  [['changed', 'forget'], '9', false],
] as const)(
  'After %j, which writes version 10, the source of version %s is unread: %s',
  ([steps, seen, expected]) => {
    const unread = new UnreadChanges();
    for (const step of steps)
      if (step === 'read') unread.read(at('10'));
      else unread[step]('a/b');
    expect(unread.has(at(seen))).toBe(expected);
  },
);
