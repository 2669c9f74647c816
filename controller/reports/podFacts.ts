import type { KubeObject } from '../../api/object.ts';
import { imageVersion } from '../../engine/reports/imageVersion.ts';
import { isRecord, listOf, textOf } from '../../kube/transport/errors.ts';

interface Pod extends KubeObject {
  spec?: { containers?: unknown };
  status?: { podIP?: unknown; phase?: unknown; conditions?: unknown };
}

/** The parts of a pod that are kept in memory. */
export interface PodFacts extends KubeObject {
  uid: string;
  ip: string;
  labels: Readonly<Record<string, string>>;
  isReady: boolean;
  /** It is being deleted, was evicted or has ended, so it no longer counts. */
  isGoing: boolean;
  imageVersion: string | undefined;
}

/** Service meshes may inject their proxy before the application. */
const PROXIES = new Set(['istio-proxy', 'linkerd-proxy', 'kuma-sidecar', 'consul-dataplane']);

/** Does not throw, whatever the API server of a Cluster sends: the watch would keep its object in place of the facts. */
export function podFactsOf({ apiVersion, kind, metadata, spec, status }: KubeObject & Pod): PodFacts {
  const { name, namespace = '', resourceVersion = '', deletionTimestamp, labels } = metadata;
  const uid = textOf(metadata.uid);
  const containers = listOf(spec?.containers).filter(isRecord);
  const main = containers.find((one) => !PROXIES.has(textOf(one['name']))) ?? containers[0];
  return {
    apiVersion,
    kind,
    metadata: { name, namespace, uid, resourceVersion },
    uid,
    ip: textOf(status?.podIP),
    labels: labels ?? {},
    isReady: listOf(status?.conditions).some(
      (one) => isRecord(one) && one['type'] === 'Ready' && one['status'] === 'True',
    ),
    isGoing: deletionTimestamp !== undefined || status?.phase === 'Failed' || status?.phase === 'Succeeded',
    imageVersion: imageVersion(textOf(main?.['image'])),
  };
}
