import { expect, test } from 'vitest';
import type { KubeObject } from '../../../api/object.ts';
import type { Release, ReleaseStatus } from '../../../api/release.ts';
import { StoredRelease } from '../../../controller/run/run.ts';
import type { Services } from '../../../controller/run/services.ts';
import { KubeClient } from '../../../kube/client.ts';
import { EventRecorder } from '../../../kube/events.ts';
import { HttpServer, type Received, sendJson, status } from '../kube/httpServer.ts';
import { transportTo } from '../kube/transport/transportFixture.ts';

const ROLLOUT = { renderRef: 'sha256:bad', startedAt: '2026-05-01T10:00:00Z', message: 'not healthy' };
const RELEASE: Release = {
  apiVersion: 'core.convoy.kumodo.io/v1alpha1',
  kind: 'Release',
  metadata: { name: 'shop', namespace: 'apps', uid: 'a', resourceVersion: '1' },
  spec: { source: { inline: '' } },
  status: { rollout: { ...ROLLOUT, state: 'Progressing' } },
};

interface Cluster {
  /** The reasons of the Events that it has accepted, and `status` for each write of a status. */
  written: string[];
  errors: unknown[];
  /** Each call stands for a new controller. */
  write: (next: ReleaseStatus) => Promise<void>;
}

async function startCluster({ takesEvents = true } = {}): Promise<Cluster> {
  const names = new Set<string>();
  const written: string[] = [];
  const errors: unknown[] = [];
  const answerTo = ({ url, body }: Received): [code: number, body: object] => {
    if (!url.includes('/events')) {
      written.push('status');
      return [200, RELEASE];
    }
    const event = JSON.parse(body) as KubeObject;
    if (!takesEvents) return [403, status(403, 'Forbidden', 'no')];
    if (names.has(event.metadata.name)) return [409, status(409, 'AlreadyExists', 'no')];
    names.add(event.metadata.name);
    written.push(String(event['reason']));
    return [201, event];
  };
  const server = await HttpServer.start((request, response) => {
    sendJson(response, ...answerTo(request));
  });
  const client = new KubeClient(transportTo(server.url));
  const write = async (next: ReleaseStatus): Promise<void> => {
    const reporter = { controller: 'convoy.kumodo.io/controller', instance: 'pod' };
    const events = new EventRecorder({ client, reporter, onError: (error) => errors.push(error) });
    await new StoredRelease({ home: { client }, events } as Services, RELEASE).write(next);
  };
  return { written, errors, write };
}

test.each([
  ['RolledBack', 'RolledBack'],
  ['Failed', 'RolloutFailed'],
] as const)(
  'Before a status says %s, the event %s exists, so a kill cannot lose it',
  async (state, reason) => {
    const { written, write } = await startCluster();
    await write({ rollout: { ...ROLLOUT, state } });
    expect(written).toEqual([reason, 'status']);
  },
);

test('A controller that continues after a kill does not repeat the event, but reports a later rollback', async () => {
  const { written, errors, write } = await startCluster();
  const rollout = { ...ROLLOUT, state: 'RolledBack' } as const;
  await write({ rollout });
  await write({ rollout });
  await write({ rollout: { ...rollout, startedAt: '2026-05-01T11:00:00Z' } });
  expect(written).toEqual(['RolledBack', 'status', 'status', 'RolledBack', 'status']);
  expect(errors).toEqual([]);
});

test('The status is written although the event is rejected', async () => {
  const { written, errors, write } = await startCluster({ takesEvents: false });
  await write({ rollout: { ...ROLLOUT, state: 'RolledBack' } });
  expect(written).toEqual(['status']);
  expect(errors).toHaveLength(1);
});
