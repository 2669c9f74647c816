import type { KubeObject } from '../../api/object.ts';
import type { V1ConfigMap, Wire } from '../../api/wire.ts';
import type { InstallSettings } from '../../engine/installation/installation.ts';
import type { KubeClient } from '../../kube/client.ts';
import { CONFIG_MAPS } from '../../kube/resource.ts';
import { CliProblem, usageProblem } from '../../client/base/problem.ts';
import { INSTALLER } from './objects.ts';

/** What `install` has applied. It is a ConfigMap next to the controller, so that `upgrade` and `uninstall` know it. */
export interface InstallRecord {
  version: string;
  settings: InstallSettings;
  /** Flags by program, for the case that its Deployment is deleted. */
  flags?: Record<string, string[]>;
  /** Only the fields that name each object. */
  objects: KubeObject[];
  /** Rights of Releases. An upgrade keeps them. */
  grants: KubeObject[];
  /** For an installation that follows Git: the folder in the repository, and whether the cluster refuses the sync-wave webhook. */
  git?: { url: string; path: string; lacksSyncWave?: boolean } | undefined;
}

const NAME = 'convoy-installation';
const LABEL = 'convoy.kumodo.io/installation';

/** Finds the installations in all namespaces. */
export async function findRecords(client: KubeClient): Promise<InstallRecord[]> {
  const { items } = await client.list<KubeObject & Wire<V1ConfigMap>>(CONFIG_MAPS, {
    labelSelector: `${LABEL}=true`,
  });
  return items.flatMap(({ data, metadata }) =>
    data?.['record'] === undefined ? [] : [parse(data['record'], metadata.namespace ?? '')],
  );
}

/** @throws CliProblem if somebody has edited it */
function parse(text: string, namespace: string): InstallRecord {
  try {
    return JSON.parse(text) as InstallRecord;
  } catch (cause) {
    throw new CliProblem(`the record of the installation in ${namespace} cannot be read`, {
      why: [cause instanceof Error ? cause.message : String(cause)],
      hints: [
        `delete it, and install again: kubectl -n ${namespace} delete configmap ${NAME}`,
        'nothing else is deleted by this',
      ],
      cause,
    });
  }
}

/** Written before the first object is applied, so that nothing is forgotten if the command is interrupted. */
export async function writeRecord(client: KubeClient, record: InstallRecord): Promise<void> {
  const options = { fieldManager: INSTALLER, force: true };
  await client.apply(CONFIG_MAPS, recordObject(record.settings.namespace, record), options);
}

export function named({ apiVersion, kind, metadata: { name, namespace } }: KubeObject): KubeObject {
  return { apiVersion, kind, metadata: { name, ...(namespace === undefined ? {} : { namespace }) } };
}

export function recordObject(namespace: string, record?: InstallRecord): KubeObject {
  return {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: NAME, namespace, labels: { [LABEL]: 'true' } },
    ...(record === undefined
      ? {}
      : {
          data: {
            record: JSON.stringify({
              ...record,
              objects: record.objects.map(named),
              grants: record.grants.map(named),
            }),
          },
        }),
  };
}

/** The installation in a namespace, or the only one. @throws CliProblem if there are several */
export function chosenAmong(
  records: readonly InstallRecord[],
  namespace: string | undefined,
): InstallRecord | undefined {
  const found = records.filter(({ settings }) => namespace === undefined || settings.namespace === namespace);
  if (found.length <= 1) return found[0];
  const namespaces = found.map(({ settings }) => settings.namespace).join(', ');
  throw usageProblem('there are several installations of Convoy', `choose one with -n: ${namespaces}`);
}

/** @throws CliProblem if a new installation would manage Releases that another one manages */
export function requireAlone({ isNamespaced }: InstallSettings, records: readonly InstallRecord[]): void {
  const others = records.map(({ settings }) => settings).filter((one) => !isNamespaced || !one.isNamespaced);
  if (others.length === 0) return;
  throw new CliProblem(
    `Convoy is already installed in ${others.map(({ namespace }) => namespace).join(', ')}`,
    {
      why: [
        "two controllers would manage the same Releases and undo each other's changes, so the cluster was not changed",
      ],
      hints: [
        ...others.map(
          ({ namespace }) => `to remove it, and keep its Releases: kubectl convoy uninstall -n ${namespace}`,
        ),
        'to install nevertheless: add --force',
      ],
    },
  );
}
