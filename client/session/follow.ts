import { RELEASE_LABEL } from '../../api/annotations.ts';
import { RESOURCES } from '../../api/group.ts';
import type { ReleaseInventory } from '../../api/inventory.ts';
import type { KubeObject } from '../../api/object.ts';
import { labelValue } from '../../api/ownership.ts';
import type { Release } from '../../api/release.ts';
import { compareText } from '../../engine/objects/canonical.ts';
import type { WatchScope } from '../../kube/client.ts';
import type { ApiResource } from '../../kube/resource.ts';
import { isForbidden, unless } from '../../kube/transport/errors.ts';
import { reflectorOf, type Reflector } from '../../kube/watch/reflector.ts';
import { WakeSignal } from '../../runtime/time/wakeSignal.ts';
import type { Warn } from '../base/problem.ts';
import { ControllerWatch } from './controllerWatch.ts';
import { byRelease, type InventoryView, orUnreadable } from './inventory.ts';
import type { Session } from './session.ts';

/** The last known state of Releases and their inventories. */
export interface Followed {
  /** Sorted by namespace and name. */
  releases(): Release[];
  inventoryOf: (release: Release) => InventoryView;
  changed: NextChange;
}

/** Resolves at the next change, or after this time. @throws the reason of the signal */
export type NextChange = (withinMs?: number) => Promise<void>;

export interface Following {
  signal: AbortSignal;
  warn: Warn;
  /** For news from elsewhere. */
  bell?: WakeSignal;
}

export interface FollowScope {
  /** Undefined for all namespaces. */
  namespace: string | undefined;
  /** Watched one by one instead, if you may not watch all namespaces. */
  namespaces?: readonly string[];
  /** Undefined for all Releases in the scope. */
  name: string | undefined;
  /** The caller runs the controller itself, so nobody has to ask whether one runs. */
  isAsStored?: boolean;
}

/**
 * Watches Releases and their inventories while `use` runs, and reconnects if a watch is interrupted. `use` starts when the
 * first state is known. If inventories cannot be read, `inventoryOf` returns the reason.
 * @throws the errors of the first list and of `use`, and the reason of the signal
 */
export async function followReleases<T>(
  session: Session,
  { namespace, namespaces = [], name, isAsStored = false }: FollowScope,
  options: Following,
  use: (followed: Followed) => Promise<T>,
): Promise<T> {
  const isApart = namespaces.length > 1 && !(await mayListAll(session, options.signal));
  const places = (isApart ? namespaces : [namespace]).map((one) =>
    one === undefined ? {} : { namespace: one },
  );
  const named = name === undefined ? {} : { fieldSelector: `metadata.name=${name}` };
  const ofNamed = name === undefined ? {} : { labelSelector: `${RELEASE_LABEL}=${labelValue(name)}` };
  return await withMirrors(session, options, async (mirror, changed, controllers) => {
    const releases = joined(
      places.map((where) => mirror<Release>(RESOURCES.Release, { ...where, ...named })),
    );
    const shards = joined(
      places.map((where) => mirror<ReleaseInventory>(RESOURCES.ReleaseInventory, { ...where, ...ofNamed })),
    );
    await releases.first();
    if (!isAsStored) await controllers.learn(releases.list());
    const refusal = await orUnreadable(shards.first);
    return await use({
      releases: () =>
        releases
          .list()
          .map((release) => (isAsStored ? release : controllers.shown(release)))
          .sort(byName),
      inventoryOf: (release) => refusal ?? byRelease(shards.list())(release),
      changed,
    });
  });
}

async function mayListAll({ client }: Session, signal: AbortSignal): Promise<boolean> {
  return (
    (await client.list(RESOURCES.Release, { limit: 1, signal }).catch(unless(isForbidden))) !== undefined
  );
}

function joined<T extends KubeObject>(
  mirrors: Reflector<T>[],
): { first: () => Promise<undefined>; list: () => T[] } {
  return {
    first: () => Promise.all(mirrors.map(({ first }) => first)).then(() => undefined),
    list: () => mirrors.flatMap((mirror) => mirror.list()),
  };
}

type StartMirror = <T extends KubeObject>(resource: ApiResource, scope: WatchScope) => Reflector<T>;

/** Keeps the mirrors that `use` starts until it ends. Only errors before the first state are reported, by `first`: a reflector recovers from later ones. */
export async function withMirrors<Result>(
  session: Session,
  { signal: given, warn, bell = new WakeSignal() }: Following,
  use: (start: StartMirror, changed: NextChange, controllers: ControllerWatch) => Promise<Result>,
): Promise<Result> {
  const end = new AbortController();
  const signal = AbortSignal.any([given, end.signal]);
  const controllers = new ControllerWatch(session, { changed: () => bell.ring(), signal, warn });
  const running: Promise<void>[] = [];
  const start = <T extends KubeObject>(resource: ApiResource, scope: WatchScope): Reflector<T> => {
    const reflector = reflectorOf<T>(session.client, resource, { scope, onFault: () => undefined });
    reflector.onChange(() => bell.ring());

    running.push(reflector.run(signal));
    return reflector;
  };
  try {
    return await use(start, (withinMs) => bell.heard(given, withinMs), controllers);
  } finally {
    end.abort();
    await Promise.all([...running, controllers.ended()]);
  }
}

function byName({ metadata: a }: Release, { metadata: b }: Release): number {
  return compareText(a.namespace ?? '', b.namespace ?? '') || compareText(a.name, b.name);
}
