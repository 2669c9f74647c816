import { setTimeout as delay } from 'node:timers/promises';
import type { ApiAccess, ApiObject } from '../controlplane/apiAccess.ts';
import { sourceOf } from '../support/wavedObjects.ts';
import { type Manifest, settings } from './cases.ts';

/** How long the simulated work takes, so that a tool that does not wait for it gets ahead. */
const WORK_MS = 300;

interface Spec {
  schedulingGates?: unknown[];
  volumes?: { configMap?: { name: string } }[];
  work?: string;
  fails?: boolean;
}

/**
 * Plays the syncs of a case in a namespace, as the kubelet and the operator of Workflows.
 * @param sync returns `Succeeded` or `Failed`
 * @returns a line for each pod or Workflow that has run and for each result, with the versions that the ConfigMaps had then
 */
export async function play(
  { api, namespace }: { api: ApiAccess; namespace: string },
  syncs: readonly Manifest[][],
  sync: (source: string) => Promise<string>,
): Promise<string[]> {
  const core = `/api/v1/namespaces/${namespace}`;
  const workflows = `/apis/argoproj.io/v1alpha1/namespaces/${namespace}/workflows`;
  const lines: string[] = [];
  const stop = new AbortController();
  const versions = async () => {
    const { items } = await api.must('GET', `${core}/configmaps?labelSelector=version`);
    return (items as ApiObject[]).map(
      ({ metadata }) => `${metadata.name} ${(metadata['labels'] as { version: string }).version}`,
    );
  };
  const started = new Set<unknown>();
  const run = async ({ kind, metadata, ...object }: ApiObject) => {
    if (started.has(metadata.uid)) return;
    started.add(metadata.uid);
    const { volumes = [], fails, work = (metadata['annotations'] as Spec).work } = object['spec'] as Spec;
    await delay(WORK_MS);
    for (const name of volumes.flatMap(({ configMap }) => configMap?.name ?? []))
      await api.waitForNamed(`${core}/configmaps`, name, () => true);
    const line = `${work} runs: ${(await versions()).join(', ')}`;
    const { status } = await (kind === 'Pod'
      ? api.request('PATCH', `${core}/pods/${metadata.name}`, { spec: { schedulingGates: null } })
      : api.request('PATCH', `${workflows}/${metadata.name}`, {
          status: { phase: fails === true ? 'Failed' : 'Succeeded' },
        }));
    if (status === 200) lines.push(line);
  };
  const following = Promise.all(
    [`${core}/pods`, workflows].map((path) => api.follow(path, run, stop.signal)),
  );
  try {
    for (const [index, objects] of syncs.entries()) {
      const labelled = [settings('web'), ...objects].map((one) => ({
        ...one,
        metadata: { ...one.metadata, labels: { version: one.kind === 'ConfigMap' ? `${index + 1}` : '' } },
      }));
      const result = await sync(sourceOf(...labelled));
      lines.push(`${result}: ${(await versions()).join(', ')}`);
    }
  } finally {
    stop.abort();
    await following;
  }
  return lines;
}
