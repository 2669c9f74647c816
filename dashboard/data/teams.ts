// People with the same groups have the same rights, so they share one set of watches.
import { setMaxListeners } from 'node:events';
import { isDeepStrictEqual } from 'node:util';
import pMap from 'p-map';
import { GROUP, RESOURCES } from '../../api/group.ts';
import { Watched } from '../../client/dashboard/watched.ts';
import type { Session } from '../../client/session/session.ts';
import { KubeClient } from '../../kube/client.ts';
import { NAMESPACES } from '../../kube/resource.ts';
import { hasRight } from '../../kube/reviews.ts';
import { pause, systemClock, unlessAborted } from '../../runtime/time/clock.ts';
import { type Home, sessionAs } from './identity.ts';

interface TeamsOptions {
  /** The namespace that the installation is limited to. */
  only: string | undefined;
  warn: (text: string) => void;
  /** How long the watches outlive their last tab. */
  lingerMs?: number;
  /** No event reports a change of rights. With the time limit of a check, a right ends within five minutes. */
  recheckMs?: number;
}

const CHECK_LIMIT_MS = 120_000;

interface Team {
  watched: Promise<Watched>;
  stop: AbortController;
  /** Each ends one answer. */
  members: Set<() => void>;
  idle?: NodeJS.Timeout;
}

export class Teams {
  readonly #home: Home;
  readonly #options: TeamsOptions;
  readonly #teams = new Map<string, Team>();

  constructor(home: Home, options: TeamsOptions) {
    this.#home = home;
    this.#options = options;
  }

  /** @param onEnd called when the watches end, because the rights have changed or cannot be checked */
  join(groups: readonly string[], onEnd: () => void): { watched: Promise<Watched>; leave: () => void } {
    const team = this.#teams.getOrInsertComputed(JSON.stringify(groups), (id) => this.#open(id, groups));
    clearTimeout(team.idle);
    team.members.add(onEnd);
    const leave = (): void => {
      team.members.delete(onEnd);
      if (team.members.size === 0)
        team.idle = setTimeout(() => team.stop.abort(), this.#options.lingerMs ?? 60_000).unref();
    };
    return { watched: team.watched, leave };
  }

  close(): void {
    for (const { stop } of this.#teams.values()) stop.abort();
  }

  #open(id: string, groups: readonly string[]): Team {
    const { warn } = this.#options;
    const session = sessionAs(this.#home, { groups });
    const stop = new AbortController();
    const { signal } = stop;
    setMaxListeners(0, signal);
    signal.addEventListener('abort', () => this.#teams.delete(id));
    const watched = this.#findNamespaces(session).then((namespaces) =>
      Watched.openIn(session, namespaces, { signal, warn }),
    );
    const team: Team = { watched, stop, members: new Set() };
    // Those who wait for the watches report why they have not opened.
    void watched.then(
      (opened) => this.#keepWhileAllowed(team, opened),
      () => stop.abort(),
    );
    return team;
  }

  async #keepWhileAllowed({ stop, members }: Team, watched: Watched): Promise<void> {
    const { recheckMs = 120_000, warn } = this.#options;
    try {
      do await pause(systemClock, recheckMs, stop.signal);
      while (!stop.signal.aborted && (await this.#hasSameRights(watched)));
    } catch (error) {
      if (!stop.signal.aborted) warn(`rights cannot be checked: ${String(error)}`);
    }
    stop.abort();
    for (const end of members) end();
  }

  async #hasSameRights(watched: Watched): Promise<boolean> {
    const namespaces = await unlessAborted(
      this.#findNamespaces(watched.session),
      AbortSignal.timeout(CHECK_LIMIT_MS),
    );
    return !watched.hasLostRight && isDeepStrictEqual(namespaces, watched.namespaces);
  }

  /** Where the session may follow Releases; undefined for everywhere. The dashboard lists the names of the namespaces as itself. */
  async #findNamespaces({ client }: Session): Promise<string[] | undefined> {
    const { only } = this.#options;
    const mayFollow = async (namespace?: string): Promise<boolean> => {
      const releases = { group: GROUP, resource: RESOURCES.Release.plural, namespace };
      return (
        (await hasRight(client, { ...releases, verb: 'list' })) &&
        (await hasRight(client, { ...releases, verb: 'watch' }))
      );
    };
    if (only !== undefined) return (await mayFollow(only)) ? [only] : [];
    if (await mayFollow()) return undefined;
    const { items } = await new KubeClient(this.#home.transport).listAll(NAMESPACES, { metadataOnly: true });
    const found = await pMap(
      items,
      async ({ metadata: { name } }) => ((await mayFollow(name)) ? [name] : []),
      { concurrency: 8 },
    );
    return found.flat().sort();
  }
}
