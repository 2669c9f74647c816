import { expect } from 'vitest';
import { API_VERSION } from '../../../../api/group.ts';
import type { Release } from '../../../../api/release.ts';
import type { ReleaseSet } from '../../../../api/set.ts';
import { valueAt } from '../../../../engine/objects/pointer.ts';
import { conditionOf } from '../../../../engine/status/conditions.ts';
import { configMapIn, deploymentIn, sourceOf } from '../../../support/wavedObjects.ts';
import { condition, documents, type Releases } from '../fixture.ts';
import { hookYaml } from '../hookObjects.ts';
import { SET, type useSet } from '../sets/fixture.ts';
import { stateOf } from './fixture.ts';

export const ACCOUNTS = ['own', 'a', 'b'];

/** What a version adds to a Deployment. */
const ADDITIONS = {
  unready: '',
  gated: sourceOf(configMapIn({ wave: 1, strategy: 'waitForHealthy' }, 'front-${account}')),
  rejected: sourceOf({ ...configMapIn({ wave: 0 }, 'typo-${account}'), typo: true }),
  noRender: 'kind: [',
  failingHook: hookYaml('migrate', 'preSync', { fail: 'exit' }),
  failingCheck: hookYaml('check', 'postSync', { fail: 'exit' }),
  lateCheck: hookYaml('check', 'postSync', { fail: 'exit', delay: '3s' }),
};
type Flaw = keyof typeof ADDITIONS;
export const FLAWS = Object.keys(ADDITIONS) as Flaw[];

export const POLICIES = {
  none: {},
  deadline: { failurePolicy: { rollback: 'OnReleaseFailure' } },
  all: { failurePolicy: { rollback: 'OnWaveFailure', stranded: 'RollBack', postSync: 'FailRollout' } },
};

const WAVES = { ownAccounts: ['own'], canary: { soak: '1s' }, waves: [{ soak: '1s' }] };
/** Longer than the soak of the canary, so that a bad version would get past it (ms). */
const PATIENCE_MS = 4_000;

/** Three Releases, whose version a Fleet or a set with a Fleet changes. */
export class Estate {
  readonly wanted: number[] = [];
  requests = 0;
  readonly #releases: Releases;
  readonly #set: ReturnType<typeof useSet>;
  readonly #isSet: boolean;
  readonly #versions: { text: string; flaw: Flaw | undefined }[] = [];
  #first = '';
  #isBack = false;
  #hasHadIncident = false;

  constructor(releases: Releases, set: ReturnType<typeof useSet>, kind: string) {
    this.#releases = releases;
    this.#set = set;
    this.#isSet = kind === 'ReleaseSet';
  }

  version(flaw?: Flaw) {
    const delay = `${this.#versions.length + 1}ms`;
    const isUnready = flaw === 'unready' || flaw === 'gated';
    const web = deploymentIn({ wave: 0 }, 'web-${account}', { delay, ...(isUnready && { fail: 'unready' }) });
    return this.#versions.push({ text: documents(sourceOf(web), flaw ? ADDITIONS[flaw] : ''), flaw });
  }

  async start(settings: object) {
    const source = await this.#source(this.version());
    const member = (account: string) => ({
      metadata: { name: account, labels: { app: 'web', 'convoy.kumodo.io/account': account } },
      spec: {
        source,
        content: { variables: { account } },
        healthAssessment: { deadline: '10m', stableFor: '0s' },
        ...settings,
      },
    });
    const generators = [{ as: 'one', list: ACCOUNTS.map((name) => ({ name })) }];
    if (this.#isSet) await this.#set.create({ generators, template: member('<< one.name >>'), fleet: WAVES });
    else for (const account of ACCOUNTS) await this.#create('Release', member(account));
    for (const account of ACCOUNTS) {
      await this.#releases.until(() => true, account);
      await this.#releases.sync('first', account);
      await this.#releases.ready('Applied', account);
    }
    const members = {
      ...{ apiVersion: API_VERSION, kind: 'Release', selector: { matchLabels: { app: 'web' } } },
      versionPath: '/spec/source/configMap/name',
    };
    if (this.#isSet) await this.#set.until('ReleasesReady');
    else await this.#create('Fleet', { metadata: { name: SET }, spec: { version: 'v1', members, ...WAVES } });
    await expect.poll(() => this.state()).toBe('Completed');
    this.#first = (await this.#set.fleet()).spec.version ?? '';
  }

  async want(number: number) {
    if (number === this.wanted.at(-1)) return;
    const source = await this.#source(number);
    this.#isBack = false;
    this.#hasHadIncident ||= this.#isBad(number);
    if (this.#isSet) await this.#set.edit({ template: { spec: { source } } });
    else await this.#editFleet({ version: `v${number}` });
  }

  async goBack() {
    await this.act('SetVersion', { version: this.#first, expedite: true });
    this.#isBack = true;
    this.#hasHadIncident = true;
  }

  /** After an incident, no commit repairs production of a set (docs/reference/sets.md, "Rollouts"). On call decides for a good one. */
  async decide() {
    if (!this.#hasHadIncident || this.#isBack || this.#isBad(this.wanted.at(-1) ?? 1)) return;
    const set = await this.#ownSet();
    const { generated: version, applications: [one] = [], observedGeneration } = set?.status ?? {};
    if (one === undefined || observedGeneration !== set?.metadata.generation) return;
    if (one.isHeld === true) await this.act('Resume', { application: one.name, version });
    else if (one.message?.endsWith('fleet expedite ends the wait') === true)
      await this.act('Expedite', { application: one.name, version });
  }

  /** It may be refused. */
  async act(verb: string, more = {}) {
    const name = `action-${++this.requests}`;
    await this.#create('FleetAction', {
      metadata: { name },
      spec: { fleet: SET, verb, reason: 'a test', ...more },
    });
    const isDone = (action: object) => valueAt(action, '/status/result') !== undefined;
    await this.#releases.cluster.api.waitForNamed(this.#set.path('fleetactions'), name, isDone);
  }

  async editMember(account: string, patch: object) {
    const { generation = 0 } = (await this.#releases.patch(patch, account)).metadata;
    await this.#releases.until(({ status }) => (status?.observedGeneration ?? 0) >= generation, account);
  }

  async free() {
    for (const account of ACCOUNTS) await this.editMember(account, { spec: { pin: null, suspend: null } });
  }

  /** Gives the rollout time to go wrong. */
  async rest() {
    const until = performance.now() + PATIENCE_MS;
    await expect
      .poll(async () => {
        const state = await this.state();
        return state !== undefined && (['Completed', 'Paused'].includes(state) || performance.now() > until);
      })
      .toBe(true);
  }

  /** Undefined until the last change is seen. The Fleet of a set only knows what the set has let go. */
  async state() {
    const set = await this.#ownSet();
    if (set?.status?.observedGeneration !== set?.metadata.generation) return undefined;
    const state = stateOf(await this.#set.fleet());
    const ofSet = this.#isBack ? undefined : set?.status?.applications?.[0]?.state;
    return state === 'Completed' && ofSet !== undefined && ofSet !== 'Proven' ? ofSet : state;
  }

  /** The version whose pods are all ready. */
  async runs(account: string) {
    const live = await this.#releases.find(`deployments/web-${account}`, '/apis/apps/v1');
    const isUp = ['replicas', 'updatedReplicas', 'availableReplicas'].every(
      (field) => valueAt(live, `/status/${field}`) === 1,
    );
    return isUp ? Number(/test-delay":"(\d+)ms/.exec(JSON.stringify(live?.['spec']))?.[1]) : undefined;
  }

  /** The statements that are false. */
  async lies() {
    const [state, set, members] = [await this.state(), await this.#ownSet(), await this.#members()];
    const wanted = this.#isBack ? 1 : (this.wanted.at(-1) ?? 1);
    const taking = members.filter(({ spec }) => spec.suspend !== true && spec.pin === undefined);
    const running = await Promise.all(taking.map(({ metadata }) => this.runs(metadata.name)));
    const isDone = !this.#isBad(wanted) && running.every((number) => number === wanted);
    const { status, metadata } = await this.#set.fleet();
    const why = conditionOf(status?.conditions, 'Converged')?.message ?? metadata.name;
    const isLeftOut = taking.length < members.length || /pinned|suspended|left out/.test(why);
    const said = {
      'a bad version has left the canary': members
        .slice(1)
        .some((member) => this.#isBad(this.#numberOf(member))),
      'Converged, but not all run a good version that is wanted': state === 'Completed' && !isDone,
      'the set is ready, but its Releases are not':
        conditionOf(set?.status?.conditions, 'Ready')?.status === 'True' && !isDone,
      'a good version does not complete': !this.#isBad(wanted) && !isLeftOut && state !== 'Completed',
      'a member is not ready with a completed version':
        state === 'Completed' && taking.some((member) => condition(member, 'Ready')?.status !== 'True'),
    };
    return Object.entries(said).flatMap(([lie, is]) => (is ? lie : []));
  }

  async facts() {
    const { status } = await this.#set.fleet();
    const ofMembers = (await this.#members()).map((member) => ({
      has: this.#numberOf(member),
      ready: condition(member, 'Ready'),
      others: member.status?.conditions?.map(({ type, reason }) => `${type}=${reason}`).join(),
      sync: member.status?.sync?.recent?.[0],
    }));
    return [conditionOf(status?.conditions, 'Converged'), ...ofMembers]
      .map((fact) => JSON.stringify(fact))
      .join('\n');
  }

  #isBad(number: number) {
    return this.#versions[number - 1]?.flaw !== undefined;
  }

  #numberOf({ spec: { source } }: Release) {
    return this.#isSet
      ? this.#versions.findIndex(({ text }) => text === source.inline) + 1
      : Number(source.configMap?.name?.slice(1));
  }

  #members() {
    return Promise.all(ACCOUNTS.map((account) => this.#releases.get(account)));
  }

  async #ownSet() {
    return (await this.#releases.findAt(`${this.#set.path('releasesets')}/${SET}`)) as ReleaseSet | undefined;
  }

  async #source(number: number) {
    const inline = this.#versions[number - 1]?.text ?? '';
    if (!this.#isSet && !this.wanted.includes(number))
      await this.#releases.createConfigMap(`v${number}`, { data: { 'all.yaml': inline } });
    this.wanted.push(number);
    return this.#isSet ? { inline } : { configMap: { name: `v${number}` } };
  }

  #editFleet(spec: object) {
    return this.#releases.cluster.api.must('PATCH', `${this.#set.path('fleets')}/${SET}`, { spec });
  }

  #create(kind: string, object: object) {
    const path = this.#set.path(`${kind.toLowerCase()}s`);
    return this.#releases.cluster.api.must('POST', path, { apiVersion: API_VERSION, kind, ...object });
  }
}
