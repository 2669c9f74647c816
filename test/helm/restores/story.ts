// Draws an application with data, what its team does with it, and a loss.
import { chanceOf } from '../chance.ts';

export interface Application {
  /** Manifests have a lifecycle hook, and a fixed password. */
  isChart: boolean;
  isSecretKept: boolean;
  /** A StatefulSet makes its claim. */
  hasClaimTemplate: boolean;
  /** Its objects are in another namespace than its Release. */
  isApart: boolean;
  isChild: boolean;
}

const OF_ALL = [
  'Velero restores all',
  'Velero restores Secrets and claims',
  'kubectl steps',
  'kubectl steps without data',
  'rebuild, and then Velero',
] as const;
const OF_TARGET = ['Velero restores the target', 'Velero restores the target without workloads'] as const;

const OF_RELEASE = ['the Release is lost', 'removal, and a fresh start'] as const;
const FAILURES = ['failed migration', 'failed smoke test'] as const;

export type Failure = (typeof FAILURES)[number];
export type Disaster = (typeof OF_ALL)[number] | (typeof OF_TARGET)[number] | (typeof OF_RELEASE)[number];
type OfKeys = 'dropped key' | 'returning key' | 'deletion, and a reinstall';
export type Deed =
  | 'upgrade'
  | 'rotation'
  | 'rollback'
  | 'key of the application'
  | 'backup'
  | OfKeys
  | Failure;

export interface Story {
  application: Application;
  steps: (Deed | Disaster)[];
}

export function drawStory(seed: number): Story {
  const { is, one, upTo } = chanceOf(seed);
  const loss = one([
    ...OF_ALL,
    ...OF_TARGET,
    ...OF_RELEASE,
    ...OF_RELEASE,
    'Velero restores all',
    'kubectl steps',
  ] as const);
  const isOfTarget = OF_TARGET.some((other) => other === loss);
  const application = {
    isChart: is(0.75),
    isSecretKept: is(0.4),
    hasClaimTemplate: is(0.4),
    isApart: isOfTarget,
    isChild: is(0.3),
  };
  const deeds: Deed[][] = [['upgrade'], ['upgrade'], ['upgrade', 'rollback'], ['key of the application']];
  if (application.isChart) deeds.push(['rotation'], ['upgrade', 'rotation', 'rollback']);
  const some = (most: number) => Array.from({ length: upTo(most) }, () => one(deeds)).flat();
  const keepsData = !/without data|rebuild|fresh/.test(loss);
  if (keepsData && is(0.4))
    return { application, steps: [...some(1), one(FAILURES), 'backup', loss, 'upgrade'] };
  // A pinned version cannot be installed.
  const before = loss === 'kubectl steps without data' ? [...some(1), 'upgrade' as const] : some(2);
  const since = is(0.5) && !loss.includes('rebuild') ? one(deeds) : [];
  const after = loss.includes('rebuild') ? [] : one<Deed[]>([['upgrade'], ['rollback', 'upgrade'], ...deeds]);
  return { application, steps: [...before, 'backup', ...since, loss, ...after] };
}

/** The same story, in which a chart may first drop a generated key, be deleted and installed again, and have the key again in the end. */
export function drawStoryWithKeys(seed: number): Story {
  const { application, steps } = drawStory(seed);
  const { is } = chanceOf(seed + 0x2545f491);
  // If a user's deletion leaves only the claims of templates, the next install runs its hooks, as with Helm.
  const reinstalls = (application.isChild || !application.hasClaimTemplate) && is(0.5);
  const drops = application.isChart && !steps.includes('rebuild, and then Velero') && is(0.7);
  const first: Deed[] = [
    ...(drops ? (['dropped key'] as const) : []),
    ...(reinstalls ? (['deletion, and a reinstall'] as const) : []),
  ];
  return { application, steps: [...first, ...steps, ...(drops ? (['returning key'] as const) : [])] };
}
