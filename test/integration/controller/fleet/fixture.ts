import { afterEach, beforeEach } from 'vitest';
import type { Fleet, FleetSpec } from '../../../../api/fleet/fleet.ts';
import type { FleetAction, FleetActionSpec } from '../../../../api/fleet/action.ts';
import type { FleetRollout } from '../../../../api/fleet/rollout.ts';
import { API_VERSION } from '../../../../api/group.ts';
import type { Release } from '../../../../api/release.ts';
import { conditionOf } from '../../../../engine/status/conditions.ts';
import { releasesPath } from '../../../support/releases.ts';
import { ReportingMembers } from '../../../support/reportingMembers.ts';
import type { Flag } from '../../../support/useController.ts';
import { type Releases, useReleases } from '../fixture.ts';
import { FLEET_DEFAULTS } from '../../../../api/limits.ts';
import { textAt } from '../../../../engine/objects/pointer.ts';
import { INSTANCES, instancesPath, Operator } from '../../../support/instances.ts';

const FLEET = 'kura';
/** One account of our own, and four of customers. */
const ACCOUNTS = ['own', 'a', 'b', 'c', 'd'];
const FIRST = '1.0.0';

export type MemberKind = 'Release' | 'Instance';

/** A Fleet whose periods are the shortest that the API allows. */
export class Fleets {
  readonly releases: Releases;
  readonly kind: MemberKind;
  #members: ReportingMembers | undefined;
  #operator: Operator | undefined;

  constructor(releases: Releases, kind: MemberKind = 'Release') {
    this.releases = releases;
    this.kind = kind;
  }

  get members(): ReportingMembers {
    if (this.#members === undefined) throw new Error('only in a test');
    return this.#members;
  }

  /** Starts one member for each account, and a Fleet that runs them all in the first version. */
  async start(spec: Partial<FleetSpec> = {}): Promise<void> {
    const { cluster, namespace } = this.releases;
    this.#members = await ReportingMembers.start(cluster.api, namespace);
    if (this.kind === 'Instance')
      this.#operator = await Operator.start(cluster.api, namespace, (version, member) =>
        this.members.behaviour(version, member),
      );
    await Promise.all(ACCOUNTS.map((account) => this.addMember(account)));
    await Promise.all(ACCOUNTS.map((account) => this.runs(account, FIRST)));
    const members = this.kind === 'Instance' ? INSTANCES : { apiVersion: API_VERSION, kind: 'Release' };
    await this.declare(members, spec);
  }

  /** Creates the Fleet over members that run the first version. */
  async declare(members: Omit<FleetSpec['members'], 'selector'>, spec: Partial<FleetSpec>): Promise<void> {
    await this.#send('POST', 'fleets', {
      apiVersion: API_VERSION,
      kind: 'Fleet',
      metadata: { name: FLEET },
      spec: {
        version: FIRST,
        members: { ...members, selector: { matchLabels: { app: FLEET } } },
        ownAccounts: ['own'],
        canary: { soak: '1s' },
        waves: [{ percent: 25, soak: '1s' }, { soak: '1s' }],
        pace: { waveDeadline: '20s' },
        ...spec,
      },
    });
    await this.until((fleet) => stateOf(fleet) === 'Completed');
  }

  async addMember(account: string, version = FIRST): Promise<void> {
    const { cluster } = this.releases;
    const labels = { app: FLEET, 'convoy.kumodo.io/account': account };
    const isRelease = this.kind === 'Release';
    await cluster.api.must('POST', this.#membersPath, {
      apiVersion: isRelease ? API_VERSION : INSTANCES.apiVersion,
      kind: this.kind,
      metadata: { name: account, labels },
      spec: isRelease ? this.members.spec(account, version) : { version },
    });
  }

  /** Waits until the pods of a member report a version, and are ready. */
  async runs(account: string, version: string): Promise<void> {
    await this.releases.cluster.api.waitForNamed(this.#membersPath, account, ({ status }) => {
      const { report } = (status ?? {}) as NonNullable<Release['status']>;
      return report?.version === version && report.ready === true;
    });
  }

  async patchMember(account: string, patch: object): Promise<void> {
    await this.releases.cluster.api.must('PATCH', `${this.#membersPath}/${account}`, patch);
  }

  get #membersPath(): string {
    return (this.kind === 'Release' ? releasesPath : instancesPath)(this.releases.namespace);
  }

  /** Deletes the Fleet, so that the controller of another test does not continue it. */
  async stop(): Promise<void> {
    await this.#operator?.stop();
    this.#operator = undefined;
    this.#members?.close();
    this.#members = undefined;
    await this.releases.cluster.api.must('DELETE', this.#path('fleets'));
  }

  async edit(spec: object): Promise<void> {
    await this.#send('PATCH', `fleets/${FLEET}`, { spec });
  }

  /** Creates an action, and waits for its result. */
  async act(verb: FleetActionSpec['verb'], spec: Partial<FleetActionSpec> = {}): Promise<FleetAction> {
    const created = await this.#send('POST', 'fleetactions', {
      apiVersion: API_VERSION,
      kind: 'FleetAction',
      metadata: { generateName: `${FLEET}-` },
      spec: { fleet: FLEET, verb, reason: 'a test', ...spec },
    });
    const done = await this.releases.cluster.api.waitForNamed(
      this.#path('fleetactions'),
      created.metadata.name,
      ({ status }) => (status as FleetAction['status'])?.result !== undefined,
    );
    return done as unknown as FleetAction;
  }

  async until(predicate: (fleet: Fleet) => boolean): Promise<Fleet> {
    const { api } = this.releases.cluster;
    const found = await api.waitForNamed(this.#path('fleets'), FLEET, (object) =>
      predicate(object as unknown as Fleet),
    );
    return found as unknown as Fleet;
  }

  /** Waits until the rollout of a version is in this state. */
  async rollout(version: string, state: string): Promise<FleetRollout> {
    const found = await this.releases.cluster.api.waitFor(this.#path('fleetrollouts'), (object) => {
      const rollout = object as unknown as FleetRollout;
      return rollout.spec.version === version && rollout.status?.state === state;
    });
    return found as unknown as FleetRollout;
  }

  /** Waits until a signal fails, and then ends the deadline of the wave instead of waiting for it. */
  async pausedBy(version: string, signal: string): Promise<FleetRollout> {
    await this.releases.cluster.api.waitFor(this.#path('fleetrollouts'), (object) => {
      const { spec, status } = object as unknown as FleetRollout;
      return spec.version === version && status?.failing?.[0]?.signal === signal;
    });
    await this.edit({ pace: { waveDeadline: '1s' } });
    const paused = await this.rollout(version, 'Paused');
    await this.edit({ pace: { waveDeadline: null } });
    return paused;
  }

  /** The accounts whose members have a version, in order. */
  async having(version: string): Promise<string[]> {
    const { api } = this.releases.cluster;
    const all = await Promise.all(
      ACCOUNTS.map((account) => api.must('GET', `${this.#membersPath}/${account}`)),
    );
    const path = this.kind === 'Release' ? FLEET_DEFAULTS.versionPath : INSTANCES.versionPath;
    return all.filter((member) => textAt(member, path) === version).map(({ metadata }) => metadata.name);
  }

  #path(plural: string): string {
    return `/apis/${API_VERSION}/namespaces/${this.releases.namespace}/${plural}`;
  }

  async #send(method: 'POST' | 'PATCH', path: string, body: object) {
    return await this.releases.cluster.api.must(method, this.#path(path), body);
  }
}

export function stateOf({ metadata, status }: Fleet): string | undefined {
  const converged = conditionOf(status?.conditions, 'Converged');
  return converged?.observedGeneration === metadata.generation ? converged?.reason : undefined;
}

/**
 * A Fleet for each test of the file.
 * @param flags of the controller. They may depend on what starts before it
 */
export function useFleet(
  spec: Partial<FleetSpec> = {},
  flags: readonly Flag[] = [],
  kind?: MemberKind,
): Fleets {
  const fleets = new Fleets(useReleases(['--allow-loopback-clusters', ...flags]), kind);
  beforeEach(() => fleets.start(spec));
  afterEach(() => fleets.stop());
  return fleets;
}
