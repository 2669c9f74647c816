import type { Release } from '../../api/release.ts';
import { restoredRender, scopesOf } from '../../engine/render/releaseRender.ts';
import { outputsToKeep } from '../../engine/status/chartStatus.ts';
import { CliProblem } from '../base/problem.ts';
import { type LiveRender, type RenderPlace, renderRelease } from './renderRelease.ts';
import type { StoredRender } from '../../api/storedRender.ts';
import { secretValuesOf } from '../../engine/source/secretValues.ts';

/** Does the same as renderRelease for a stored render. @throws the errors of KubeClient */
export async function restoreRelease(
  place: RenderPlace,
  release: Release,
  stored: StoredRender & { renderRef: string },
): Promise<LiveRender> {
  const [{ resources }, known] = await Promise.all([place.discovery.all(), secretsOfSource(place, release)]);
  const listed = [...known.listed, ...secretValuesOf(stored)];
  return { ...known, listed, render: restoredRender(release, stored, scopesOf(resources)) };
}

/**
 * Finds out which fields of the current source come from Secrets. A template can change a value so much that the list of a stored render
 * does not find it. If the source cannot be rendered, all values are hidden.
 */
export async function secretsOfSource(
  place: RenderPlace,
  release: Release,
): Promise<Omit<LiveRender, 'render'>> {
  const { variablesFrom = [], helm, decryption } = release.spec.content ?? {};
  const namesSecret = [...variablesFrom, ...(helm?.valuesFrom ?? [])].some(({ kind }) => kind === 'Secret');
  const none = { blind: undefined, secrets: [], listed: [] };
  if (!namesSecret && decryption === undefined && outputsToKeep(release.status ?? {}).size === 0) return none;
  try {
    const { render, blind, secrets, listed } = await renderRelease(place, release);
    return { blind, secrets, listed, source: render.objects };
  } catch (error) {
    if (!(error instanceof CliProblem)) throw error;
    const why = `it is unknown which values come from Secrets: ${error.message}`;
    return { ...none, source: [], notes: [`all values are hidden, since ${why}`] };
  }
}
