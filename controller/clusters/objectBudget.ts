import { getHeapStatistics } from 'node:v8';
import { isRecord, listOf, ProtocolError, textOf } from '../../kube/transport/errors.ts';
import type { ApiRequest, Transport } from '../../kube/transport/transport.ts';

/** The memory for an object that Convoy watches on another cluster, in bytes. */
const PER_OBJECT = 1024;
/** The part of the heap for these objects. */
const PART = 0.6;
/** Watches on one cluster: one for each kind that its Releases have. */
const MAX_WATCHES = 300;

/**
 * Limits the objects that other clusters make Convoy keep in memory: their servers can send any number of them, whatever they are asked
 * for. The clusters of one namespace get a quarter of the room.
 */
export class ObjectBudget {
  readonly #share: number;
  /** Number of objects by namespace. */
  readonly #taken = new Map<string, number>();

  constructor(heapBytes = getHeapStatistics().heap_size_limit) {
    this.#share = Math.floor((heapBytes * PART) / PER_OBJECT / 4);
  }

  /** Returns a transport that fails when the clusters of the namespace have sent too many objects. @param namespace or `namespace/name` of a Cluster with a share of its own */
  around(transport: Transport, namespace: string): Transport {
    const counts = new Map<string, number>();
    let watches = 0;
    const change = (id: string, by: number): void => {
      const before = counts.get(id) ?? 0;
      const now = Math.max(0, before + by);
      const taken = (this.#taken.get(namespace) ?? 0) + now - before;
      if (by > 0 && taken > this.#share) throw tooMany(namespace, this.#share);
      counts.set(id, now);
      this.#taken.set(namespace, taken);
    };
    return {
      request: async (request) => {
        const id = idOf(request);
        const response = await transport.request(request);
        const items = isRecord(response.body) ? listOf(response.body['items']).length : 0;
        // The first page replaces what was there before.
        if (items > 0 && request.query?.['continue'] === undefined) change(id, -(counts.get(id) ?? 0));
        change(id, items);
        return response;
      },
      stream: async (request) => {
        if (watches >= MAX_WATCHES)
          throw new ProtocolError(`Convoy does not watch more than ${MAX_WATCHES} kinds on one cluster`);
        watches += 1;
        const lines = await transport.stream(request).catch((error: unknown) => {
          watches -= 1;
          throw error;
        });
        return count(lines, {
          seen: (by) => change(idOf(request), by),
          end: () => (watches -= 1),
        });
      },
      close: async () => {
        for (const [id, count] of counts) change(id, -count);
        await transport.close();
      },
    };
  }
}

async function* count(
  lines: AsyncIterable<unknown>,
  { seen, end }: { seen: (by: number) => void; end: () => void },
): AsyncGenerator<unknown, void, undefined> {
  try {
    for await (const line of lines) {
      const type = isRecord(line) ? textOf(line['type']) : '';
      if (type === 'ADDED') seen(1);
      else if (type === 'DELETED') seen(-1);
      yield line;
    }
  } finally {
    end();
  }
}

/** The list and the watch of a collection have the same. */
function idOf({ path, query = {} }: ApiRequest): string {
  return `${path} ${query['labelSelector'] ?? ''} ${query['fieldSelector'] ?? ''}`;
}

function tooMany(namespace: string, share: number): ProtocolError {
  const [who, more] = namespace.includes('/')
    ? [`Cluster ${namespace} has`, '']
    : [
        `the clusters of namespace ${namespace} have`,
        ', or, if no team can write there, name it in --shared-cluster-namespaces',
      ];
  return new ProtocolError(
    `${who} more than ${share} objects, for which Convoy has no memory: raise the memory limit of the controller${more}`,
  );
}
