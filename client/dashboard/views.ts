import type { ObjectName } from '../../kube/client.ts';
import { fleetView } from './fleetView.ts';
import { lackedRight, maySeeVersions } from './identity.ts';
import { PodChanges } from './podChanges.ts';
import type { Detail, Hello, Message, Offer } from './protocol.ts';
import { releaseView } from './releaseView.ts';
import type { Stream, View } from './tab.ts';
import { type Outage, outageOf, type Watched } from './watched.ts';
import { hasPods } from '../../kube/find.ts';
import { isOfReleases, membershipOf } from './membership.ts';
import { RowDetails } from './rowDetails.ts';
import { podCauseOf, rankOf } from './rows.ts';
import { releasesOf, setView } from './sets.ts';
import { statesBeside } from '../state/states.ts';
import { storeKey } from '../../api/object.ts';

const RETRY_MS = 3_000;
/** Of this many Releases of a set, its page says why their pods fail. */
const WITH_DETAILS = 50;

/** Sends each message only if it differs from the last one of its kind. */
function onlyNew(): (message: Message, kind?: string) => Message[] {
  const sent = new Map<string, string>();
  return (message, kind = message.type) => {
    const text = JSON.stringify(message);
    if (sent.get(kind) === text) return [];
    sent.set(kind, text);
    return [message];
  };
}

/** Adds what every page shows: where it is, whether its data is current, and whether a controller runs. */
export function framed(
  view: View,
  { watched, stream, hello }: { watched: Watched; stream: Stream; hello: Omit<Hello, 'now'> },
): View {
  const fresh = onlyNew();
  let isFirst = true;
  let failure: Outage | undefined;
  let retry: NodeJS.Timeout | undefined;
  const content = async (): Promise<Message[]> => {
    clearTimeout(retry);
    try {
      const messages = await view();
      failure = undefined;
      return messages;
    } catch (error) {
      failure ??= outageOf(error, watched.now());
      retry = setTimeout(stream.ring, RETRY_MS).unref();
      return [];
    }
  };
  const frame = (): Message[] => {
    const first = isFirst ? [{ ...hello, now: watched.now().toISOString() }] : [];
    isFirst = false;
    return [
      ...first,
      ...fresh({ type: 'trouble', message: undefined, ...(watched.trouble ?? failure) }),
      ...fresh({ type: 'controller', silentSince: watched.controllers.silentSince() }),
      ...fresh({ type: 'hidden', kinds: watched.hidden() }),
    ];
  };
  // In an outage, the requests of the view can hang for minutes.
  const warn = (): void => {
    if (watched.trouble !== undefined) stream.interject(frame());
  };
  return async () => {
    warn();
    const forget = watched.onChange(warn);
    const messages = await content();
    forget();
    return [...frame(), ...messages];
  };
}

/** One Release. It is read again only if it, its inventory or its pods have changed. */
export function releaseOf(watched: Watched, stream: Stream, at: Required<ObjectName>): View {
  const { client } = watched.session;
  const lacks = askedOnce(() => lackedRight(client, 'patch', 'Release', at));
  const hasSecrets = askedOnce(() => maySeeVersions(client, at.namespace));
  const pods = new PodChanges(client, stream);
  const fresh = onlyNew();
  let shown = '';
  return async () => {
    const release = watched.release(at.namespace, at.name);
    const member = release && membershipOf(watched, release);
    const listed = release && statesBeside(watched.sets())(release);
    const version =
      release === undefined
        ? 'gone'
        : [
            release.metadata.resourceVersion,
            watched.inventoryVersion(release),
            watched.controllers.version,
            pods.count,
            JSON.stringify([member, listed]),
          ].join();
    if (version === shown) return [];
    const page =
      release &&
      listed &&
      (await releaseView(watched, release, {
        lacks: await lacks(),
        hasSecrets: await hasSecrets(),
        member,
        listed,
      }));
    shown = version;
    const edited =
      release?.spec.clusterRef === undefined ? (release?.status?.allowedDrift ?? []).filter(hasPods) : [];
    pods.follow([...(page?.objects.filter((object) => object.hasPods) ?? []), ...edited]);
    return fresh(page ?? gone(at), 'page');
  };
}

/** One Fleet with its rollout. @param find text in the names of its members */
export function fleetOf(watched: Watched, stream: Stream, at: Required<ObjectName>, find: string): View {
  const { namespace } = at;
  const withRights = withApprovalRight(watched, at);
  const details = new RowDetails(watched, stream);
  const lacks = askedOnce(() => lackedRight(watched.session.client, 'create', 'FleetAction', { namespace }));
  const fresh = onlyNew();
  return async () => {
    const known = watched.fleet(at.namespace, at.name);
    const { failing = [], late = [] } = known?.state.rollout?.status ?? {};
    const troubled = (known !== undefined && isOfReleases(known.state.fleet) ? [...failing, ...late] : [])
      .slice(0, WITH_DETAILS)
      .flatMap(({ member }) => watched.release(...(member.split('/') as [string, string])) ?? []);
    details.follow(troubled);
    const page =
      known &&
      fleetView(known, {
        lacks: await lacks(),
        find,
        ailing: watched.ailing(),
        causes: new Map(troubled.map((one) => [storeKey(one), podCauseOf(details.of(one).pods).pods])),
        set: watched.setOf(known.state.fleet),
      });
    return fresh(page === undefined ? gone(at) : await withRights(page), 'page');
  };
}

/** One ReleaseSet with its Releases. */
export function setOf(watched: Watched, stream: Stream, { namespace, name }: Required<ObjectName>): View {
  const lacked = askedOnce(() => lackedRight(watched.session.client, 'create', 'FleetAction', { namespace }));
  const withRights = withApprovalRight(watched, { namespace, name });
  const details = new RowDetails(watched, stream);
  const fresh = onlyNew();
  return async () => {
    const set = watched.set(namespace, name);
    if (set === undefined) return fresh(gone({ namespace, name }), 'page');
    const releases = releasesOf(watched, set);
    const stateOf = statesBeside([set]);
    details.follow(
      releases.toSorted((a, b) => rankOf(stateOf(a)) - rankOf(stateOf(b))).slice(0, WITH_DETAILS),
    );
    return fresh(
      await withRights(setView(watched, set, { releases, details, lacks: await lacked() })),
      'page',
    );
  };
}

/** An approval needs a verb of its own on the Fleet. */
function withApprovalRight(
  { session }: Watched,
  at: Required<ObjectName>,
): <Page extends Pick<Detail, 'offers'>>(page: Page) => Promise<Page> {
  const lacked = askedOnce(() => lackedRight(session.client, 'approve', 'Fleet', at));
  const isApproval = ({ wish }: Offer): boolean => wish.verb === 'fleet approve';
  return async (page) => {
    const lacks = page.offers.some(isApproval) ? await lacked() : undefined;
    return lacks === undefined
      ? page
      : { ...page, offers: page.offers.map((one) => (isApproval(one) ? { ...one, lacks } : one)) };
  };
}

/** Rights are checked once for each stream. The page opens a new one after an action has failed. */
function askedOnce<T>(ask: () => Promise<T>): () => Promise<T> {
  let known: { answer: T } | undefined;
  return async () => (known ??= { answer: await ask() }).answer;
}

function gone({ namespace, name }: Required<ObjectName>): Message {
  return { type: 'gone', name: `${namespace}/${name}` };
}
