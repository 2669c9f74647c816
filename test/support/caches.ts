import { FLEET_ATTEMPT } from '../../api/annotations.ts';
import type { ApiAccess, ApiObject } from '../controlplane/apiAccess.ts';
import { installKind } from './instances.ts';

/** `spec.members` of a Fleet of Caches, without its selector. A Cache has an image, and no field for a version. */
export const CACHES = {
  apiVersion: 'fleet.example.com/v1',
  kind: 'Cache',
  versionPath: '/spec/image',
  observedVersionPath: '/status/observedImage',
  failedWhen: "status.phase == 'Failed'",
};

export function cachesPath(namespace: string): string {
  return `/apis/${CACHES.apiVersion}/namespaces/${namespace}/caches`;
}

const DIGEST = `@sha256:${'0'.repeat(64)}`;
const COUNT_EVERY_MS = 300;

/** Runs the Caches of one namespace. It tries each image once, and again only for a new attempt of the Fleet. */
export class CacheOperator {
  /** Whether the image can be started. */
  starts: (image: string) => boolean = () => true;
  /** Whether the counter of a Cache that runs the image grows. */
  evicts: (image: string) => boolean = () => false;
  /** What it has tried, for each Cache. */
  readonly tries = new Map<string, string[]>();
  readonly #running = new Map<string, { image: string; evictions: number }>();
  readonly #end = new AbortController();
  readonly #write: (name: string, status: object) => void;
  readonly #timer = setInterval(() => this.#count(), COUNT_EVERY_MS);
  #writing: Promise<unknown> = Promise.resolve();

  private constructor(api: ApiAccess, namespace: string) {
    this.#write = (name, status) => {
      const path = `${cachesPath(namespace)}/${name}/status`;
      this.#writing = this.#writing.then(() => api.must('PATCH', path, { status }));
    };
  }

  static async start(api: ApiAccess, namespace: string): Promise<CacheOperator> {
    await installKind(api, CACHES.kind);
    const operator = new CacheOperator(api, namespace);
    void api.follow(cachesPath(namespace), (cache) => operator.#see(cache), operator.#end.signal);
    return operator;
  }

  async stop(): Promise<void> {
    clearInterval(this.#timer);
    this.#end.abort();
    await this.#writing;
  }

  #see({ metadata: { name, annotations }, spec }: ApiObject): void {
    const { image } = spec as { image: string };
    const attempt = `${image} ${(annotations as Record<string, string> | undefined)?.[FLEET_ATTEMPT]?.split('@')[0] ?? '-'}`;
    const tries = this.tries.get(name) ?? [];
    if (tries.at(-1) === attempt) return;
    this.tries.set(name, [...tries, attempt]);
    // The pods of the image before go on serving.
    if (!this.starts(image)) {
      this.#write(name, { phase: 'Failed' });
      return;
    }
    // Every Cache has evicted much in its life.
    const evictions = this.#running.get(name)?.evictions ?? 5000;
    this.#running.set(name, { image, evictions });
    this.#write(name, { phase: 'Running', observedImage: image + DIGEST, stats: { evictions } });
  }

  #count(): void {
    for (const [name, cache] of this.#running)
      if (this.evicts(cache.image)) this.#write(name, { stats: { evictions: (cache.evictions += 100) } });
  }
}
