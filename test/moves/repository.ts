import { API_VERSION } from '../../api/group.ts';
import { sourceOf } from '../support/wavedObjects.ts';

/** A Release, which reads the folder with its name. */
export interface Folder {
  name: string;
  /** The number of its namespace. */
  home: number;
  /** Undefined if a pipeline applies it. May be SET. */
  parent: string | undefined;
  /** Its parent applies it behind a gate. */
  isGated: boolean;
  hasHook: boolean;
  hasOwnLogin: boolean;
  /** It does not look for commits by itself. */
  isSlow: boolean;
  hasTypo: boolean;
  isChart: boolean;
}

/** The set that makes a Release for each folder below `apps`. */
export const SET = 'apps';

/** The names of a workload, the claim that it mounts, and the Secret that it reads. A chart generates the password. */
export const DATABASE = { workload: 'thing-db', claim: 'thing-db-data', secret: 'thing-db-login' };

/** The key that comes and goes with `hasReplica`. */
export const REPLICA = 'replica';

/** The names of a workload without a claim, and of the generated key with which it encrypts the data of the database. */
export const WEB = { workload: 'thing-web', key: 'thing-web-key' };

export const COLLECTIONS = {
  PersistentVolumeClaim: '/api/v1/namespaces/*/persistentvolumeclaims',
  StatefulSet: '/apis/apps/v1/namespaces/*/statefulsets',
  Deployment: '/apis/apps/v1/namespaces/*/deployments',
  Secret: '/api/v1/namespaces/*/secrets',
  ConfigMap: '/api/v1/namespaces/*/configmaps',
};

/** An object in a folder. All are in the first namespace. */
export interface Thing {
  name: string;
  kind: keyof typeof COLLECTIONS;
  folder: string;
}

/** What a commit has. */
export interface Tree {
  folders: Folder[];
  things: Thing[];
  /** `prune.grace` of all Releases. */
  grace: string | undefined;
  /** The Secret of the database has a second generated key. */
  hasReplica?: boolean;
}

export interface Site {
  url: string;
  namespaces: readonly string[];
}

const POD = { containers: [{ name: 'a', image: 'a' }] };

const pathOf = ({ name, parent }: Folder) => (parent === SET ? `${SET}/${name}` : name);

/** What the pipeline applies: the Releases without a parent, and the set. */
export function rootsOf(tree: Tree, site: Site) {
  const member = tree.folders.find(({ parent }) => parent === SET);
  const roots = tree.folders.filter(({ parent }) => parent === undefined);
  return [...roots.map((one) => releaseOf(one, tree, site)), ...(member ? [setOf(member, tree, site)] : [])];
}

function setOf(member: Folder, tree: Tree, site: Site) {
  const name = '<< app.name >>';
  const plain = { ...member, name, hasHook: false, hasOwnLogin: false, isSlow: false };
  const { spec } = releaseOf(plain, tree, site);
  return {
    ...{ apiVersion: API_VERSION, kind: 'ReleaseSet' },
    metadata: { name: SET, namespace: site.namespaces[0] ?? '' },
    spec: {
      generators: [{ as: 'app', folders: { source: spec.source, include: [`${SET}/*`] } }],
      template: { metadata: { name }, spec: { ...spec, content: { ...spec.content, type: 'auto' } } },
      prune: { orphaned: true, max: 100 },
      interval: '3s',
    },
  };
}

function releaseOf(folder: Folder, { grace }: Tree, { url, namespaces }: Site) {
  const { name, home, isGated, hasHook, hasOwnLogin, isSlow, isChart } = folder;
  const job = { template: { spec: { ...POD, restartPolicy: 'Never' } } };
  const annotations = {
    'convoy.kumodo.io/sync-wave': '1',
    'convoy.kumodo.io/sync-strategy': 'waitForHealthy',
  };
  return {
    ...{ apiVersion: API_VERSION, kind: 'Release' },
    metadata: { name, namespace: namespaces[home] ?? '', ...(isGated && { annotations }) },
    spec: {
      source: { git: { url, branch: 'main', secretRef: { name: hasOwnLogin ? 'own-login' : 'login' } } },
      content: { path: pathOf(folder), ...(isChart && { type: 'helm' }) },
      interval: isSlow ? '1h' : '3s',
      syncPolicy: { prune: { orphaned: true, grace } },
      healthAssessment: {},
      ...(hasHook && { lifecycleHooks: { preSync: [{ name: 'prepare', job }] } }),
    },
  };
}

function manifestOf({ name, kind }: Thing, { namespaces: [namespace] }: Site): object {
  const labels = { app: name };
  const volumes = [
    { name: 'data', persistentVolumeClaim: { claimName: DATABASE.claim } },
    { name: 'login', secret: { secretName: DATABASE.secret } },
  ];
  const volumesOf: Record<string, object[]> = {
    [DATABASE.workload]: volumes,
    [WEB.workload]: [{ name: 'key', secret: { secretName: WEB.key } }],
  };
  const workload = {
    replicas: 0,
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: { ...POD, volumes: volumesOf[name] } },
  };
  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  const specs = {
    PersistentVolumeClaim: claim,
    StatefulSet: workload,
    Deployment: workload,
    Secret: undefined,
    ConfigMap: undefined,
  };
  const metadata = { name, namespace, annotations: { 'convoy.kumodo.io/health': 'ignore' } };
  return { apiVersion: specs[kind] === workload ? 'apps/v1' : 'v1', kind, metadata, spec: specs[kind] };
}

/** The objects of a commit, with the one that keeps each folder from being empty. The web server and its key are where the claim of the database is. */
export function thingsOf({ folders, things }: Tree): Thing[] {
  return [
    ...things,
    ...things
      .filter(({ name }) => name === DATABASE.claim)
      .flatMap(({ folder }): Thing[] => [
        { name: WEB.workload, kind: 'Deployment', folder },
        { name: WEB.key, kind: 'Secret', folder },
      ]),
    ...folders.map(({ name }): Thing => ({ name: `thing-of-${name}`, kind: 'ConfigMap', folder: name })),
  ];
}

/** The password is made once and then looked up, as in many public charts. */
function passwordIn({ namespaces: [namespace = ''] }: Site, name: string, hasReplica: boolean): string {
  const lines = ['password', ...(hasReplica ? [REPLICA] : [])].map(
    (key) =>
      `  ${key}: {{ dig "data" "${key}" (randAlpha 12 | b64enc) (lookup "v1" "Secret" "${namespace}" "${name}") }}\n`,
  );
  return `apiVersion: v1
kind: Secret
metadata: {name: ${name}, namespace: ${namespace}}
data:
${lines.join('')}`;
}

export function filesOf(tree: Tree, site: Site): Record<string, string> {
  const files: Record<string, string> = {};
  const put = (folderName: string | undefined, name: string, text: string) => {
    const folder = tree.folders.find((one) => one.name === folderName);
    if (folder) files[`${pathOf(folder)}/${folder.isChart ? 'templates/' : ''}${name}.yaml`] = text;
  };
  for (const thing of thingsOf(tree)) {
    const isChart = tree.folders.some((one) => one.name === thing.folder && one.isChart);
    const text =
      thing.name === DATABASE.secret || (thing.name === WEB.key && isChart)
        ? passwordIn(site, thing.name, thing.name === DATABASE.secret && tree.hasReplica === true)
        : sourceOf(manifestOf(thing, site));
    put(thing.folder, thing.name, text);
  }
  for (const folder of tree.folders) {
    put(folder.parent, folder.name, sourceOf(releaseOf(folder, tree, site)));
    if (folder.hasTypo) put(folder.name, 'typo', 'kind: [');
    if (folder.isChart)
      files[`${pathOf(folder)}/Chart.yaml`] = `{apiVersion: v2, name: ${folder.name}, version: 1.0.0}`;
  }
  return files;
}
