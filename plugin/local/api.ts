import { PREPARED_FOR } from '../../api/annotations.ts';
import { GROUP, RESOURCES } from '../../api/group.ts';
import type { KubeObject } from '../../api/object.ts';
import { count } from '../../api/text.ts';
import type { V1CustomResourceDefinitionSpec, Wire } from '../../api/wire.ts';
import { isMap } from '../../engine/objects/value.ts';
import type { KubeClient } from '../../kube/client.ts';
import { findLive } from '../../kube/find.ts';
import { CUSTOM_RESOURCE_DEFINITIONS as CRDS } from '../../kube/resource.ts';
import { isForbidden, unless } from '../../kube/transport/errors.ts';
import { isHigher } from '../../engine/source/semver.ts';
import { CLIENT_VERSION } from '../../client/base/version.ts';
import { applyObjects, conflictsOf, isEstablished, untilObjects } from '../install/objects.ts';
import { shippedManifests, SHIPPED_DIGEST } from '../../client/base/shipped.ts';
import { type Need, OWN_RIGHTS } from './rights.ts';
import { CRD_OF_RELEASES as RELEASES, whyOutdated } from '../../engine/migrate/crds.ts';
import { refuseRemovedFields } from '../install/removedFields.ts';

export const TO_INSTALL: readonly Need[] = [CRDS, RESOURCES.GlobalHealthRuleSet].map((type) => ({
  type,
  namespace: '',
  verbs: ['get', 'watch', 'create', 'patch'],
}));

function shipped(folder: string): KubeObject[] {
  return Object.values(shippedManifests(folder)).flat();
}

/** `outdated` also if it is unknown who has installed the CRDs. */
export type ApiState = 'absent' | 'outdated' | 'current' | 'later' | 'unreadable';

/** One small request tells whether anything has to be installed. */
export async function apiState(client: KubeClient): Promise<ApiState> {
  const scope = { fieldSelector: `metadata.name=${RELEASES}`, metadataOnly: true };
  const found = await client.list(CRDS, scope).catch(unless(isForbidden));
  const crd = found?.items[0];
  if (crd === undefined) return found === undefined ? 'unreadable' : 'absent';
  if (crd.metadata.annotations?.[PREPARED_FOR] === markOf(crd)) return 'current';
  return isOfLaterVersion(crd) ? 'later' : 'outdated';
}

/** The generation shows if somebody else has changed the CRD since. */
function markOf({ metadata }: KubeObject): string {
  return `${CLIENT_VERSION} ${SHIPPED_DIGEST} ${metadata.generation ?? 0}`;
}

function isOfLaterVersion({ metadata }: KubeObject): boolean {
  const [version = '', , generation] = (metadata.annotations?.[PREPARED_FOR] ?? '').split(' ');
  return Number(generation) === metadata.generation && isHigher(version, CLIENT_VERSION);
}

/**
 * Installs or upgrades the CRDs and the shipped health rules. Unless its format is earlier, a CRD with a field that this version does not
 * know is a later one, and then nothing is changed.
 * @returns what was done; undefined if nothing was
 */
export async function installApi(client: KubeClient, signal: AbortSignal): Promise<string | undefined> {
  const crds = await Promise.all(
    shipped('crds/').map(async (own) => ({
      own,
      live: await findLive(client, CRDS, own.metadata, { signal }),
    })),
  );
  const isEarlier = crds.some(({ live }) => live !== undefined && whyOutdated(live) !== undefined);
  if (
    !isEarlier &&
    crds.some(({ own, live }) => live !== undefined && !isWithin(fieldsOf(live), fieldsOf(own)))
  )
    return undefined;
  const due = crds.filter(({ own, live }) => live === undefined || !isWithin(fieldsOf(own), fieldsOf(live)));
  const options = { force: false, signal };
  await refuseRemovedFields(client, {});
  await applyObjects(
    client,
    due.map(({ own }) => own),
    { force: true, signal },
  );
  const starting = crds.flatMap(({ own, live }) => (live !== undefined && isEstablished(live) ? [] : own));
  await untilObjects(client, starting, isEstablished, signal);
  const known = new Set(
    (await client.listAll(RESOURCES.GlobalHealthRuleSet, { metadataOnly: true })).items.map(
      ({ metadata }) => metadata.name,
    ),
  );
  const sets = shipped('health/');
  await Promise.all(
    sets.map(async (set) => {
      // One that somebody has edited stays as it is.
      if (!known.has(set.metadata.name) || (await conflictsOf(client, set, signal)).length === 0)
        await applyObjects(client, [set], options);
    }),
  );
  // Last, so that a command that is killed before does all of it again.
  const annotations = { [PREPARED_FOR]: markOf(await client.get(CRDS, { name: RELEASES })) };
  await client.patch(
    CRDS,
    { name: RELEASES },
    { type: 'merge', patch: { metadata: { annotations } } },
    { fieldManager: 'kubectl-convoy' },
  );
  const verb = crds.every(({ live }) => live === undefined) ? 'Installed' : 'Updated';
  const what = due.length === 0 ? '' : `${count(due.length, 'CRD')} and `;
  return `${verb} ${what}the health rules of Convoy ${CLIENT_VERSION} in the cluster.`;
}

/** The paths of all fields and of all allowed values of a CRD. */
function fieldsOf({ spec }: KubeObject): Set<string> {
  const found = new Set<string>();
  const walk = (schema: unknown, path: string): void => {
    found.add(path);
    const { properties, items, enum: values } = isMap(schema) ? schema : {};
    for (const [name, field] of Object.entries(isMap(properties) ? properties : {}))
      walk(field, `${path}.${name}`);
    if (items !== undefined) walk(items, `${path}[]`);
    if (Array.isArray(values)) for (const value of values) found.add(`${path}=${String(value)}`);
  };
  const { versions } = spec as Wire<V1CustomResourceDefinitionSpec>;
  for (const { name, schema } of versions) walk(schema?.openAPIV3Schema, name);
  return found;
}

function isWithin(part: ReadonlySet<string>, whole: ReadonlySet<string>): boolean {
  return [...part].every((one) => whole.has(one));
}

/** The roles for users who are no administrators. `convoy-local` extends no other role: with a controller, only that may write a status. */
export function rolesForUsers(): KubeObject[] {
  const rules = [
    ...OWN_RIGHTS.map(({ type, verbs }) => ({ apiGroups: [type.group], resources: [type.plural], verbs })),
    { apiGroups: [GROUP], resources: ['releases/finalizers'], verbs: ['update'] },
    { apiGroups: ['events.k8s.io'], resources: ['events'], verbs: ['create', 'patch'] },
  ];
  const local = {
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind: 'ClusterRole',
    metadata: { name: 'convoy-local' },
    rules,
  };
  return [...shipped('install/roles/'), local];
}
