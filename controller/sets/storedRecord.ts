import { MANAGED_BY, MANAGED_BY_LABEL } from '../../api/annotations.ts';
import { digestOf } from '../../api/digest.ts';
import { FIELD_MANAGER } from '../../api/group.ts';
import type { KubeObject } from '../../api/object.ts';
import { ownedBy } from '../../api/ownership.ts';
import type { ReleaseSet } from '../../api/set.ts';
import { packRender, RenderUnreadable } from '../../api/storedRender.ts';
import { recordIn, recordRef } from '../../apply/stored/setSecrets.ts';
import type { SetRecord } from '../../engine/sets/record.ts';
import type { KubeClient } from '../../kube/client.ts';
import { SECRETS } from '../../kube/resource.ts';
import { unlessGone } from '../../kube/transport/errors.ts';
import { ReconcileError } from '../base/reconcileError.ts';
import { FORMAT } from '../../api/format.ts';

const TYPE = 'convoy.kumodo.io/set-record';

interface Stored {
  record?: SetRecord | undefined;
  /** Undefined if the Secret is not, or not yet, that of this set. */
  digest?: string | undefined;
  resourceVersion?: string | undefined;
}

/** The record of one set, in its Secret. It is read once. */
export class StoredRecord {
  readonly #client: KubeClient;
  readonly #set: ReleaseSet;
  readonly #ref: { namespace: string; name: string };
  #stored: Promise<Stored> | undefined;

  constructor(client: KubeClient, set: ReleaseSet) {
    this.#client = client;
    this.#set = set;
    this.#ref = recordRef(set);
  }

  /** @throws ReconcileError if the Secret has something else */
  async get(): Promise<SetRecord | undefined> {
    return (await this.#current()).record;
  }

  /** Sends no request if nothing changes. @param record undefined deletes it. @returns whether it has changed */
  async put(record: SetRecord | undefined): Promise<boolean> {
    const before = await this.#current();
    const text = record && JSON.stringify({ format: FORMAT, ...record });
    const digest = text && digestOf(text);
    if (digest === before.digest) return false;
    const writing = this.#write(text, before.resourceVersion);
    await this.#remember(writing.then((resourceVersion) => ({ record, digest, resourceVersion })));
    return true;
  }

  #current(): Promise<Stored> {
    return this.#stored ?? this.#remember(this.#read());
  }

  /** After a failure, nobody knows what is stored. */
  #remember(stored: Promise<Stored>): Promise<Stored> {
    this.#stored = stored.catch((error: unknown) => {
      this.#stored = undefined;
      throw error;
    });
    return this.#stored;
  }

  async #read(): Promise<Stored> {
    const secret = await this.#client.get(SECRETS, this.#ref).catch(unlessGone);
    if (secret === undefined) return {};
    if (secret['type'] !== TYPE) throw this.#unusable('is not a record – rename it or the set');
    const { resourceVersion, ownerReferences: [owner] = [] } = secret.metadata;
    // The garbage collector has yet to remove that of a deleted set.
    if (owner !== undefined && owner.uid !== this.#set.metadata.uid) return { resourceVersion };
    try {
      const { record, digest } = await recordIn(secret);
      return { record, digest: owner && digest, resourceVersion };
    } catch (error) {
      if (!(error instanceof RenderUnreadable)) throw error;
      throw this.#unusable(
        'is damaged – restore it; if you delete it, held changes begin again in their first wave',
      );
    }
  }

  #unusable(why: string): ReconcileError {
    return new ReconcileError(`the set keeps its record in Secret ${this.#ref.name}, which ${why}`, {
      reason: 'SourceFailed',
      resume: 'retry',
    });
  }

  /** @returns the new resourceVersion */
  async #write(text: string | undefined, resourceVersion: string | undefined): Promise<string | undefined> {
    if (text === undefined) {
      await this.#client.delete(SECRETS, this.#ref, { propagationPolicy: 'Background' }).catch(unlessGone);
      return undefined;
    }
    const { renderRef, packed } = packRender(digestOf(text), { text, hidden: [] });
    const metadata = {
      ...this.#ref,
      labels: { [MANAGED_BY_LABEL]: MANAGED_BY },
      ownerReferences: [ownedBy(this.#set)],
    };
    const data = { record: Buffer.from(packed).toString('base64'), digest: btoa(renderRef) };
    const secret: KubeObject = { apiVersion: 'v1', kind: 'Secret', metadata, type: TYPE, data };
    const options = { fieldManager: FIELD_MANAGER };
    const patch = { metadata: { ...metadata, resourceVersion }, data };
    const patched =
      resourceVersion === undefined
        ? undefined
        : await this.#client.patch(SECRETS, this.#ref, { type: 'merge', patch }, options).catch(unlessGone);
    return (patched ?? (await this.#client.create(SECRETS, secret, options))).metadata.resourceVersion;
  }
}
