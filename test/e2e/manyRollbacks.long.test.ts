import { expect, test } from 'vitest';
import type { AuditEvent } from '../controlplane/audit.ts';
import { useAuditedReleases } from '../integration/controller/fixture.ts';
import { configMapIn, deploymentIn, sourceOf } from '../support/wavedObjects.ts';

const { releases, audit } = useAuditedReleases();

const NAMES = Array.from({ length: 20 }, (_, index) => `app-${index}`);

const version = (name: string, fail?: 'crash'): string =>
  sourceOf(
    configMapIn({ wave: 0 }, `${name}-${fail ?? 'well'}`),
    deploymentIn({ wave: 0 }, name, fail === undefined ? {} : { fail }),
  );

/** The versions of a Release that were applied, in order. */
function versionsOf(events: readonly AuditEvent[], name: string): string[] {
  return events
    .filter(
      ({ verb, stage, objectRef, userAgent = '', requestURI }) =>
        verb === 'patch' &&
        stage === 'ResponseComplete' &&
        objectRef?.resource === 'configmaps' &&
        objectRef.name?.startsWith(`${name}-`) &&
        userAgent.startsWith('convoy/') &&
        !requestURI.includes('dryRun'),
    )
    .map(({ objectRef }) => objectRef?.name?.slice(name.length + 1) ?? '');
}

test('Twenty Releases are rolled back, and none of them applies its failed render again', async () => {
  for (const name of NAMES)
    await releases.create(
      {
        source: { inline: version(name) },
        healthAssessment: { deadline: '10m' },
        failurePolicy: { rollback: 'OnReleaseFailure' },
        syncPolicy: { prune: { orphaned: true } },
      },
      { name },
    );
  for (const name of NAMES) await releases.until(({ status }) => status?.lastHealthy !== undefined, name);
  for (const name of NAMES) {
    const source = { inline: version(name, 'crash') };
    await releases.patch({ spec: { source, healthAssessment: { deadline: '5s' } } }, name);
  }
  for (const name of NAMES)
    await releases.until(({ status }) => status?.rollout?.state === 'RolledBack', name);
  for (const name of NAMES) await releases.ready('RolledBack', name);
  const events = await audit.events();
  const applied = NAMES.map((name) => versionsOf(events, name).join(' '));
  expect(applied).toEqual(NAMES.map(() => 'well crash well'));
});
