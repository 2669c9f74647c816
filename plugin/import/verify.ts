import pMap from 'p-map';
import { groupOf, type KubeObject, type ObjectKey } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { inventoryOf } from '../../engine/import/contained.ts';
import type { Finding } from '../../engine/import/fields.ts';
import { driftExemptionIn } from '../../engine/import/fluxDrift.ts';
import type { Made, StandIn } from '../../engine/import/imported.ts';
import { valuesAt } from '../../engine/import/secretValues.ts';
import { textAt, valueAt } from '../../engine/objects/pointer.ts';
import { readRecord } from '../../engine/chart/helmRecord.ts';
import type { KubeClient } from '../../kube/client.ts';
import { Discovery } from '../../kube/discovery/discovery.ts';
import { findLive } from '../../kube/find.ts';
import { SECRETS } from '../../kube/resource.ts';
import { SHARED_LOGINS } from '../../api/annotations.ts';
import { DEFAULT_INSTALL_NAMESPACE } from '../../engine/installation/installation.ts';
import { readSharedLogin, type SharedLogin } from '../../engine/source/sharedLogin.ts';
import { ApiError, isForbidden, unless } from '../../kube/transport/errors.ts';
import { latestRecord } from '../../source/chart/helmRecords.ts';
import type { Invocation } from '../cli/command.ts';
import { explain } from '../../client/base/explain.ts';
import { CliProblem } from '../../client/base/problem.ts';
import { previewRelease, type ReleasePreview } from '../../client/diff/diffRelease.ts';
import { inContext, type Session, withSession } from '../../client/session/session.ts';
import { withTarget } from '../../client/session/target.ts';
import { Accounts } from './accounts.ts';
import { differencesIn, onCluster, type Running, runningIn, withoutOthers } from './differences.ts';

export type Part = Pick<Made, 'release' | 'standIns'>;

/** Compares Releases with what the other tool runs, with dry runs and the rights of the user (docs/guides/import.md, "Verify"). */
export class Verifier {
  readonly #session: Session;
  readonly #call: Invocation;
  readonly #discovery: Discovery;
  readonly #accounts: Accounts;

  constructor(session: Session, call: Invocation) {
    let logins: Promise<SharedLogin[]> | undefined;
    this.#session = { ...session, sharedLogins: () => (logins ??= sharedLoginsIn(session.client)) };
    this.#call = call;
    this.#discovery = new Discovery(session.transport);
    this.#accounts = new Accounts(session.client);
  }

  /**
   * @param parts the Releases of one application
   * @returns the findings of each. @throws ConnectionError; anything else that keeps it from being verified is a finding
   */
  async findingsOf(application: KubeObject, parts: readonly Part[]): Promise<Finding[][]> {
    try {
      const live = application.apiVersion === '' ? application : await this.#liveOf(application);
      if (live === undefined)
        throw new CliProblem(
          'the application is not on this cluster: select its context, or remove the Release',
        );
      const all = await pMap(parts, (part) => this.#preview(live, part), { concurrency: 1 });
      return all.map(({ release, preview, running, ofAccount }) => {
        const others = all.map((one) => one.preview).filter((one) => one !== preview);
        const marks = running.manifests.map(({ metadata }) => metadata);
        const differences = differencesIn(preview, release, withoutOthers(running, others));
        return [
          // The note calls it verified.
          ...differences.filter(({ fate }) => fate !== 'note' || ofAccount.length === 0),
          ...ofAccount,
          ...driftExemptionIn('on the cluster', marks),
        ];
      });
    } catch (error) {
      return parts.map(() => [unverified(error)]);
    }
  }

  /** The Applications of Argo CD in a namespace. */
  async applicationsIn(namespace: string): Promise<KubeObject[]> {
    const resource = await this.#discovery.resourceFor('argoproj.io', 'Application');
    return resource === undefined ? [] : (await this.#session.client.list(resource, { namespace })).items;
  }

  async #preview(
    live: KubeObject,
    { release, standIns = [] }: Part,
  ): Promise<{ release: Release; preview: ReleasePreview; running: Running; ofAccount: Finding[] }> {
    const session = { ...this.#session, client: withStandIns(this.#session.client, release, standIns, live) };
    return await this.#withTarget(session, release, async (target) => {
      const running = await runningOf(live, release, target);
      if (running === undefined) throw new CliProblem('the other tool has not applied it yet');
      const input = { release, local: undefined, notes: [] };
      const preview = await previewRelease({ session, target }, input, () => undefined);
      return { release, running, preview, ofAccount: await this.#accounts.findingsOf(preview) };
    });
  }

  async #liveOf({ apiVersion, kind, metadata }: KubeObject): Promise<KubeObject | undefined> {
    const resource = await this.#discovery.resourceFor(groupOf(apiVersion), kind);
    return resource && (await findLive(this.#session.client, resource, metadata));
  }

  /** Before the handover, the Cluster of a Release need not exist. */
  async #withTarget<T>(session: Session, release: Release, use: (target: Session) => Promise<T>): Promise<T> {
    const { flags, io } = this.#call;
    const { targetContext: context } = flags;
    if (release.spec.clusterRef === undefined || context === undefined)
      return await withTarget(session, release, use);
    return await withSession(inContext(flags, context), io.env, use);
  }
}

/** Those that the first steps of the handover have created. */
async function sharedLoginsIn(client: KubeClient): Promise<SharedLogin[]> {
  const scope = { namespace: DEFAULT_INSTALL_NAMESPACE, labelSelector: SHARED_LOGINS };
  const { items = [] } = (await client.listAll(SECRETS, scope).catch(unless(isForbidden))) ?? {};
  return items.map(readSharedLogin).flatMap((read) => ('problem' in read ? [] : read));
}

export function unverified(error: unknown): Finding {
  if (!(error instanceof CliProblem || error instanceof ApiError)) throw error;
  const { message, why } = explain(error);
  return onCluster('edit', `it cannot be verified: ${[message, ...why.slice(0, 2)].join(': ')}`);
}

async function runningOf(
  live: KubeObject,
  { metadata, spec }: Release,
  { client }: Session,
): Promise<Running | undefined> {
  if (!live.kind.startsWith('Helm')) {
    const keys: ObjectKey[] | undefined = inventoryOf(live);
    return keys && { keys, manifests: [] };
  }
  const name = spec.content?.helm?.releaseName ?? metadata.name;
  const namespace = textAt(live, '/spec/storageNamespace') ?? live.metadata.namespace ?? '';
  const record = await latestRecord(client, { name, namespace });
  const recorded = record && readRecord(record.data);
  return recorded && runningIn(recorded.manifest ?? '');
}

/** A client that also has the ConfigMaps and Secrets that the handover will create. */
function withStandIns(
  client: KubeClient,
  { metadata }: Release,
  standIns: readonly StandIn[],
  live: KubeObject,
): KubeClient {
  const get = async (...[resource, at, options]: Parameters<KubeClient['get']>): Promise<KubeObject> => {
    const standIn = standIns.find(
      ({ kind, name }) => kind === resource.kind && name === at.name && at.namespace === metadata.namespace,
    );
    if (standIn === undefined || 'copyOf' in standIn)
      return await client.get(resource, standIn?.copyOf ?? at, options);
    const text =
      'text' in standIn
        ? standIn.text
        : JSON.stringify(
            valuesAt(valueAt(live, `/${standIn.values.base.join('/')}`) ?? {}, standIn.values.paths),
          );
    const data = { 'values.yaml': Buffer.from(text).toString('base64') };
    return { apiVersion: 'v1', kind: standIn.kind, metadata: { name: standIn.name }, data };
  };
  return new Proxy(client, {
    get: (_, name): unknown => {
      const member: unknown = name === 'get' ? get : Reflect.get(client, name);
      return typeof member === 'function' ? member.bind(client) : member;
    },
  });
}
