// `import --verify`: whether the ServiceAccount of a Release exists, and may do its work (docs/guides/import.md, "Verify").
import { DEFAULTS } from '../../api/limits.ts';
import { keyOf, type KubeObject } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { firstLines } from '../../api/text.ts';
import type { ReleasePreview } from '../../client/diff/diffRelease.ts';
import type { Finding } from '../../engine/import/fields.ts';
import type { KubeClient } from '../../kube/client.ts';
import { findLive } from '../../kube/find.ts';
import { SECRETS, SERVICE_ACCOUNTS } from '../../kube/resource.ts';
import { isForbidden, unless } from '../../kube/transport/errors.ts';
import { findRecords } from '../install/record.ts';
import { type Need, Rights } from '../local/rights.ts';

const VERBS = ['get', 'create', 'patch', 'delete'];

export const ACCOUNT = 'its account';
const lack = (why: string): Finding => ({ field: ACCOUNT, fate: 'edit', why });

export class Accounts {
  readonly #home: KubeClient;
  /** By server and user. Undefined for an account that does not exist. */
  readonly #rights = new Map<string, Promise<Rights | undefined>>();
  #default: Promise<string | undefined> | undefined;

  constructor(home: KubeClient) {
    this.#home = home;
  }

  async findingsOf({ release, render, target }: ReleasePreview): Promise<Finding[]> {
    const { namespace = '' } = release.metadata;
    const name = release.spec.serviceAccountName ?? (await (this.#default ??= defaultAccount(this.#home)));
    if (name === undefined) return [];
    const account = `the ServiceAccount ${name} in ${namespace}`;
    const advice = !target.isHome
      ? 'see docs/guides/clusters.md'
      : name === DEFAULTS.serviceAccountName
        ? `grant it edit or cluster-admin: kubectl convoy install --grant cluster-admin --team ${namespace}`
        : 'see docs/operation/tenancy.md';
    const user = `system:serviceaccount:${namespace}:${name}`;
    try {
      const rights = await this.#rights.getOrInsertComputed(`${target.name} ${user}`, async () => {
        const live = await findLive(target.client, SERVICE_ACCOUNTS, { namespace, name });
        return live && new Rights(target.client.as({ user }));
      });
      if (rights === undefined) return [lack(`${account} does not exist: ${advice}`)];
      const { resources } = await target.discovery.all();
      const needs = distinct(render.objects).flatMap((object): Need[] => {
        const key = keyOf(object);
        const type = resources.find(({ group, kind }) => group === key.group && kind === key.kind);
        return type === undefined ? [] : [{ type, namespace: key.namespace, verbs: VERBS }];
      });
      const reads =
        target.isHome && readsSecrets(release) ? [{ type: SECRETS, namespace, verbs: ['get'] }] : [];
      const lacking = (await rights.lacking([...needs, ...reads])).map((line) =>
        line.replace('you may not ', ''),
      );
      return lacking.length === 0
        ? []
        : [lack(`${account} may not ${firstLines(lacking, 3).join('; ')}: ${advice}`)];
    } catch (error) {
      if (!isForbidden(error)) throw error;
      return [lack(`${account} cannot be checked: you need the rights to get and to impersonate it`)];
    }
  }
}

/** @returns undefined if Releases act as the controller */
async function defaultAccount(client: KubeClient): Promise<string | undefined> {
  const records = await findRecords(client).catch(unless(isForbidden));
  const flags = records?.[0]?.flags?.['controller'] ?? [];
  if (flags.includes('--act-as-controller')) return undefined;
  const start = '--default-service-account=';
  return flags.findLast((flag) => flag.startsWith(start))?.slice(start.length) ?? DEFAULTS.serviceAccountName;
}

function distinct(objects: readonly KubeObject[]): KubeObject[] {
  return [
    ...new Map(
      objects.map((one) => [[one.apiVersion, one.kind, one.metadata.namespace].join(), one]),
    ).values(),
  ];
}

function readsSecrets({ spec: { source, content = {} } }: Release): boolean {
  const { variablesFrom, decryption, remotes, helm: { valuesFrom, valuesSource } = {} } = content;
  return /"secretRef"|"kind":"Secret"/.test(
    JSON.stringify([source, variablesFrom, decryption, remotes, valuesFrom, valuesSource]),
  );
}
