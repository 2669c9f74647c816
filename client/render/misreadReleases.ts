// Finds the Releases for which an earlier version of Convoy has applied a kustomization as raw files, or a delete hook as an ordinary object.
import pMap from 'p-map';
import type { Release } from '../../api/release.ts';
import { RenderUnreadable, unpackRender } from '../../api/storedRender.ts';
import { listChunks, readRender } from '../../apply/stored/renderSecrets.ts';
import { isOfArgo } from '../../engine/hooks/argoHooks.ts';
import { RenderError } from '../../engine/objects/errors.ts';
import {
  appliedRaw,
  misplacedHook,
  misreadLines,
  kustomizationsAmong,
  STRAY_KUSTOMIZATION,
} from '../../engine/render/misread.ts';
import { contentTypeOf, isAuto } from '../../engine/source/contentType.ts';
import { SourceError } from '../../engine/source/fetched.ts';
import { conditionOf } from '../../engine/status/conditions.ts';
import { KubeError } from '../../kube/transport/errors.ts';
import { type Downloader, fetchAlone } from '../../source/pipeline/fetch.ts';
import { plainFilesIn } from '../../source/read/plain.ts';
import { type SourceTree, treeOf } from '../../source/read/tree.ts';
import { typeAt } from '../../source/survey/reads.ts';
import { withDownloads } from './fetchContent.ts';
import type { Session } from '../session/session.ts';
import type { TurningRed } from '../session/turningRed.ts';
import { isEarlier } from '../../engine/migrate/door.ts';
import { objectsOfStored } from '../../engine/render/storedObjects.ts';

const AT_ONCE = 8;

/** Each line names the edit that the Release needs. A Release that this version of Convoy has rendered says so itself. */
export async function misreadReleases(session: Session, releases: readonly Release[]): Promise<TurningRed[]> {
  return await withDownloads(session, async (downloads) => {
    const trees = new Map<string, Promise<SourceTree>>();
    const treeFor = (release: Release): Promise<SourceTree> =>
      trees.getOrInsertComputed(JSON.stringify([release.metadata.namespace, release.spec.source]), () =>
        fetchTree(downloads, release),
      );
    const look = async (release: Release): Promise<TurningRed> => {
      const { conditions, contentType, lastSuccessful } = release.status ?? {};
      const refused = misreadLines(conditionOf(conditions, 'Ready')?.message ?? '');
      if (lastSuccessful === undefined) return { release, isKnown: true, lines: [] };
      if (refused.length > 0 || (!isEarlier(release.status) && contentType !== undefined))
        return { release, isKnown: true, lines: refused };
      const [ofFiles, ofHooks] = await Promise.all([
        kustomizationsOf(release, treeFor).catch(whyUnread),
        hooksOf(session, release, lastSuccessful.renderRef).catch(whyUnread),
      ]);
      const lines = [ofFiles, ofHooks].flatMap((one) => (Array.isArray(one) ? one : []));
      const unread = [ofFiles, ofHooks].filter((one) => typeof one === 'string');
      return { release, isKnown: lines.length > 0, lines: [...lines, ...unread] };
    };
    return (await pMap(releases, look, { concurrency: AT_ONCE })).filter(({ lines }) => lines.length > 0);
  });
}

async function fetchTree(downloads: Downloader, release: Release): Promise<SourceTree> {
  return await treeOf(await fetchAlone(release, release.spec.source, downloads, 'source'));
}

function whyUnread(error: unknown): string {
  if (![SourceError, RenderError, RenderUnreadable, KubeError].some((kind) => error instanceof kind))
    throw error;
  return `it is not checked: ${(error as Error).message}`;
}

async function kustomizationsOf(
  release: Release,
  treeFor: (release: Release) => Promise<SourceTree>,
): Promise<string[]> {
  const { source, content = {} } = release.spec;
  if ((content.type ?? 'auto') !== 'auto' || source.chart !== undefined) return [];
  const tree = await treeFor(release);
  const type = isAuto(content) ? typeAt(tree, content.path ?? '.') : 'yaml';
  if (type !== 'yaml') return [appliedRaw(release, type) ?? []].flat();
  const { what, remedy } = STRAY_KUSTOMIZATION;
  return kustomizationsAmong(await plainFilesIn(tree, content)).map((path) => `${path}: ${what}: ${remedy}`);
}

async function hooksOf({ client }: Session, release: Release, renderRef: string): Promise<string[]> {
  if (isOfArgo(release.spec) || contentTypeOf(release.spec, release.status) === 'helm') return [];
  const chunks = await listChunks(client, release);
  return objectsOfStored(await readRender(client, release, { renderRef, chunks }, unpackRender))
    .flatMap((object) => misplacedHook(object) ?? [])
    .map(({ what, remedy }) => `${what}: ${remedy}`);
}
