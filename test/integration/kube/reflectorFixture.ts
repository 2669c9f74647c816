import { onTestFinished } from 'vitest';
import type { KubeObject } from '../../../api/object.ts';
import { KubeClient, type WatchScope } from '../../../kube/client.ts';
import { connect as connectTo, loadConfig } from '../../../kube/config/config.ts';
import type { ApiResource } from '../../../kube/resource.ts';
import { type ListWatch, listWatchOf } from '../../../kube/watch/listWatch.ts';
import { Reflector, type ReflectorFault, type ReflectorOptions } from '../../../kube/watch/reflector.ts';
import { FaultyProxy } from '../../support/faultyProxy.ts';

const CONFIG_MAPS: ApiResource = {
  group: '',
  version: 'v1',
  kind: 'ConfigMap',
  plural: 'configmaps',
  namespaced: true,
  verbs: ['list', 'watch'],
};

/** Records the calls of the handlers as `add a`, `update a 2` (the value of `data.n`) or `delete a`. */
export interface Story {
  reflector: Reflector<KubeObject>;
  lines: string[];
  faults: ReflectorFault[];
  /** Waits until this is the last line. If it never is, the test times out. */
  until: (line: string) => Promise<void>;
  /** Waits for the next fault of the reflector. */
  untilFault: () => Promise<void>;
  /** How many whole lists and watches it has begun. */
  requests: { lists: number; watches: number };
}

export interface Target {
  kubeconfigPath: string;
  /** Replaces the address in the kubeconfig, for example `https://127.0.0.1:1234`. */
  server?: string;
}

/** Mirrors ConfigMaps until the end of the test. Resolves after the first list. */
export async function mirror(
  target: Target,
  scope: WatchScope,
  options: Partial<ReflectorOptions<KubeObject>> = {},
  spoil: (listWatch: ListWatch<KubeObject>) => ListWatch<KubeObject> = (listWatch) => listWatch,
): Promise<Story> {
  const config = await loadConfig({ kubeconfig: target.kubeconfigPath });
  const server = target.server === undefined ? {} : { server: target.server };
  const transport = connectTo({ ...config, ...server }, { userAgent: 'convoy/test (reflector)' });
  const faults: ReflectorFault[] = [];
  let told = Promise.withResolvers<undefined>();
  const wake = (): void => {
    told.resolve(undefined);
    told = Promise.withResolvers<undefined>();
  };
  const listWatch = spoil(listWatchOf(new KubeClient(transport), CONFIG_MAPS, scope));
  const requests = { lists: 0, watches: 0 };
  const counted: ListWatch<KubeObject> = {
    list: (options) => {
      if (options.continue === undefined && options.metadataOnly !== true) requests.lists += 1;
      return listWatch.list(options);
    },
    watch: (options) => {
      requests.watches += 1;
      return listWatch.watch(options);
    },
  };
  const reflector = new Reflector(counted, {
    onFault: (fault) => {
      faults.push(fault);
      wake();
    },
    backoff: { baseMs: 20, maxMs: 500 },
    ...options,
  });

  const lines: string[] = [];
  const tell = (line: string): void => {
    lines.push(line);
    wake();
  };
  reflector.addHandler({
    onAdd: ({ metadata }) => tell(`add ${metadata.name}`),
    onUpdate: (object) => tell(`update ${object.metadata.name} ${valueOf(object)}`),
    onDelete: ({ metadata }) => tell(`delete ${metadata.name}`),
  });

  const stop = new AbortController();
  const running = reflector.run(stop.signal);
  onTestFinished(async () => {
    stop.abort();
    await running;
    await transport.close();
  });
  await reflector.synced;
  return {
    requests,
    reflector,
    lines,
    faults,
    until: async (line) => {
      while (lines.at(-1) !== line) await told.promise;
    },
    untilFault: async () => {
      const before = faults.length;
      while (faults.length === before) await told.promise;
    },
  };
}

export function valueOf(object: KubeObject): string {
  const data = object['data'] as Record<string, string> | undefined;
  return data?.['n'] ?? '';
}

/** Starts a proxy in front of an API server; it stops after the test. */
export async function useFaultyProxy(port: number, cutAfterBytes?: number): Promise<FaultyProxy> {
  const proxy = await FaultyProxy.start(port, cutAfterBytes);
  onTestFinished(() => proxy.close());
  return proxy;
}
