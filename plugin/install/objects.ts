import { describe, groupOf, keyOf, type KubeObject, versionOf } from '../../api/object.ts';
import type { V1CustomResourceDefinitionCondition, Wire } from '../../api/wire.ts';
import type { KubeClient } from '../../kube/client.ts';
import { type ApiResource, builtIn } from '../../kube/resource.ts';
import { ApiError, unlessGone } from '../../kube/transport/errors.ts';
import { CliProblem } from '../../client/base/problem.ts';
import { pause, systemClock } from '../../runtime/time/clock.ts';
import { SILENT_WEBHOOK } from '../../engine/admission/registration.ts';

/** Field manager of all objects that `install` applies. It proves that an object may be deleted by `uninstall`. */
export const INSTALLER = 'kubectl-convoy-install';

/** The resource of an object of the installation. The plurals of all its kinds are regular. */
export function resourceOf({ apiVersion, kind, metadata }: KubeObject): ApiResource {
  const type = builtIn(groupOf(apiVersion), kind, `${kind.toLowerCase()}s`, metadata.namespace !== undefined);
  return { ...type, version: versionOf(apiVersion) };
}

export interface ApplyOptions {
  /** Also change fields that another tool has set. */
  force: boolean;
  /** Fields that are changed in any case. */
  mayTake?: RegExp;
  /** Default: INSTALLER. */
  manager?: string;
  signal: AbortSignal;
}

/** The API server, or a policy of the cluster, does not accept an object. */
export class Refused extends CliProblem {
  readonly object: KubeObject;
  readonly said: string;

  constructor(object: KubeObject, cause: ApiError) {
    super(`the cluster refuses ${describe(keyOf(object))}`, {
      why: [cause.serverMessage],
      hints: ['ask an administrator of the cluster for the right, or for an exception from the policy'],
      cause,
    });
    this.object = object;
    this.said = cause.serverMessage;
  }
}

const REFUSALS: ReadonlySet<number> = new Set([400, 403, 422]);

/**
 * Applies objects at the same time.
 * @throws Refused; CliProblem if another tool has set a field to another value
 */
export async function applyObjects(
  client: KubeClient,
  objects: readonly KubeObject[],
  options: ApplyOptions,
): Promise<void> {
  await Promise.all(objects.map((object) => applyObject(client, object, options)));
}

const PATIENCE = { tries: 60, pauseMs: 2_000 };

/** For an object that Convoy's webhook checks. Just after its start, it may not have reached each API server, or be busy. */
export async function applyThroughWebhook(
  client: KubeClient,
  object: KubeObject,
  options: ApplyOptions,
  clock = systemClock,
): Promise<void> {
  for (let tries = 1; ; tries++) {
    try {
      await applyObject(client, object, options);
      return;
    } catch (error) {
      const isSilent = error instanceof ApiError && SILENT_WEBHOOK.test(error.serverMessage);
      if (!isSilent || tries === PATIENCE.tries) throw error;
      await pause(clock, PATIENCE.pauseMs, options.signal);
    }
  }
}

async function applyObject(
  client: KubeClient,
  object: KubeObject,
  { force, mayTake, signal, manager = INSTALLER }: ApplyOptions,
): Promise<void> {
  try {
    await client.apply(resourceOf(object), object, { fieldManager: manager, force, signal });
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    if (error.status !== 409) throw REFUSALS.has(error.status) ? new Refused(object, error) : error;
    if (force || mayTake === undefined || !fieldsOf(error).every((field) => mayTake.test(field)))
      throw conflict(object, error);
    await applyObject(client, object, { force: true, signal, manager });
  }
}

/** The fields of an object that another tool has set to another value. Other faults are left to the apply. */
export async function conflictsOf(
  client: KubeClient,
  object: KubeObject,
  signal: AbortSignal,
): Promise<string[]> {
  try {
    await client.apply(resourceOf(object), object, {
      fieldManager: INSTALLER,
      force: false,
      dryRun: true,
      signal,
    });
    return [];
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    return error.status === 409 ? fieldsOf(error) : [];
  }
}

function fieldsOf({ details }: ApiError): string[] {
  return (details?.causes ?? [{}]).map(({ field = '' }: { field?: string }) => field);
}

function conflict(object: KubeObject, error: ApiError): CliProblem {
  return new CliProblem(`${describe(keyOf(object))} was changed by another tool`, {
    why: [error.serverMessage],
    hints: [
      'if that tool manages Convoy, such as Helm or Kustomize, upgrade Convoy with it',
      'to replace its values: repeat the command with --force',
    ],
    cause: error,
  });
}

/** Deletes an object if one of these managers has applied it. @returns false if it was kept, or did not exist */
export async function deleteInstalled(
  client: KubeClient,
  object: KubeObject,
  managers = [INSTALLER],
): Promise<boolean> {
  const resource = resourceOf(object);

  // Somebody else may have deleted the object, or its CRD.
  const live = await client.get(resource, object.metadata).catch(unlessGone);
  if (live?.metadata.managedFields?.some(({ manager = '' }) => managers.includes(manager)) !== true)
    return false;
  const deleting = client.delete(resource, object.metadata, { uid: live.metadata.uid });
  return (await deleting.then(() => true, unlessGone)) ?? false;
}

/** Waits until each object satisfies a condition. @throws the reason of the signal when it aborts */
export async function untilObjects(
  client: KubeClient,
  objects: readonly KubeObject[],
  isReached: (object: KubeObject) => boolean,
  signal: AbortSignal,
): Promise<void> {
  const until = async (wanted: KubeObject): Promise<void> => {
    const { name, namespace } = wanted.metadata;
    const scope = { fieldSelector: `metadata.name=${name}`, ...(namespace !== undefined && { namespace }) };
    for (;;) {
      signal.throwIfAborted();
      for await (const { type, object } of client.watch(resourceOf(wanted), { ...scope, signal }))
        if (type !== 'DELETED' && isReached(object)) return;
    }
  };
  await Promise.all(objects.map(until));
}

export function isEstablished({ status }: KubeObject): boolean {
  const { conditions } = (status ?? {}) as {
    conditions?: Wire<V1CustomResourceDefinitionCondition>[] | null;
  };
  return conditions?.some(({ type, status: is }) => type === 'Established' && is === 'True') ?? false;
}
