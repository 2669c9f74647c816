import { test } from 'vitest';
import { useFleet } from './fixture.ts';

const fleet = useFleet();

async function untilMembers(total: number): Promise<void> {
  await fleet.until(({ status }) => status?.members?.total === total);
}

test('A Fleet selects and excludes namespaces by their labels, and follows changes of them', async () => {
  const { cluster, namespace } = fleet.releases;
  const label = (change: string) => cluster.kubectl('label', 'namespace', namespace, change);
  const namespaceSelector = {
    matchLabels: { team: namespace },
    matchExpressions: [{ key: 'frozen', operator: 'DoesNotExist' }],
  };
  await fleet.edit({ members: { namespaceSelector } });
  await untilMembers(0);
  await label(`team=${namespace}`);
  await untilMembers(5);
  await label('frozen=true');
  await untilMembers(0);
});
