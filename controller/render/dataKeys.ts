// A sandbox has no network, so it cannot ask a key service. It returns the envelopes of the files that it could not open. The main
// process unwraps them, and repeats the work with their data keys. So only files that a render reads cost a request.
import { hash } from 'node:crypto';
import pMap from 'p-map';
import { omit } from '../../engine/objects/value.ts';
import { type Envelope, type Keys, SourceError, type Unwrapped } from '../../engine/source/fetched.ts';

const MAX_FILES = 500;

/** Keys as plain data. */
export interface SentKeys extends Keys {
  /** By the digests of their envelopes. */
  unwrapped?: Readonly<Record<string, Unwrapped>>;
}

export class DataKeysWanted extends Error {
  readonly envelopes: readonly Envelope[];

  constructor(envelopes: readonly Envelope[]) {
    super('a sandbox has asked for data keys');
    this.envelopes = envelopes;
  }
}

const idOf = (envelope: Envelope): string => hash('sha256', JSON.stringify(envelope));

/** In the main process: repeats work until it wants no more keys. */
export async function supplyDataKeys<T>(keys: Keys, work: (sent: SentKeys) => Promise<T>): Promise<T> {
  const { unwrap } = keys;
  if (unwrap === undefined) return await work(keys);
  const unwrapped: Record<string, Unwrapped> = {};
  for (let asked = 0; ;) {
    try {
      return await work({ ...omit(keys, 'unwrap'), unwrapped });
    } catch (error) {
      if (!(error instanceof DataKeysWanted)) throw error;
      asked += error.envelopes.length;
      if (asked > MAX_FILES)
        throw new SourceError(
          `more than ${MAX_FILES} files need the program sops: split the Release, or encrypt them for age too`,
        );
      await pMap(error.envelopes, async (envelope) => (unwrapped[idOf(envelope)] = await unwrap(envelope)), {
        concurrency: 2,
      });
    }
  }
}

/** In the sandbox: does work with the keys that were sent, and returns what it lacks in place of its result. */
export async function askForDataKeys<T>(
  { unwrapped, ...keys }: SentKeys,
  work: (keys: Keys) => Promise<T>,
): Promise<T | { wantedKeys: Envelope[] }> {
  if (unwrapped === undefined) return await work(keys);
  const wanted = new Map<string, Envelope>();
  const unwrap = (envelope: Envelope): Promise<Unwrapped> => {
    const known = unwrapped[idOf(envelope)];
    if (known === undefined) wanted.set(idOf(envelope), envelope);
    return Promise.resolve(known ?? { what: 'its key is not open yet', remedy: 'wait' });
  };
  const result = await work({ ...keys, unwrap });
  return wanted.size === 0 ? result : { wantedKeys: [...wanted.values()] };
}
