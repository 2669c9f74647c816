import type { Release } from '../../api/release.ts';
import { restoredRender, scopesOf } from '../../engine/render/releaseRender.ts';
import { outputsToKeep } from '../../engine/status/chartStatus.ts';
import { CliProblem } from '../cli/problem.ts';
import { type LiveRender, type RenderPlace, renderRelease } from './renderRelease.ts';

/** Does the same as renderRelease for a stored render. @throws the errors of KubeClient */
export async function restoreRelease(
  place: RenderPlace,
  release: Release,
  stored: { renderRef: string; text: string },
): Promise<LiveRender> {
  const [{ resources }, known] = await Promise.all([place.discovery.all(), secretsOfStored(place, release)]);
  return { ...known, render: restoredRender(release, stored, scopesOf(resources)) };
}

/**
 * Finds out which values of a stored render come from Secrets. The render itself does not say that, so the current source is rendered.
 * If that fails, all values are hidden.
 */
export async function secretsOfStored(
  place: RenderPlace,
  release: Release,
): Promise<Omit<LiveRender, 'render'>> {
  const { variablesFrom = [], helm } = release.spec.content ?? {};
  const namesSecret = [...variablesFrom, ...(helm?.valuesFrom ?? [])].some(({ kind }) => kind === 'Secret');
  if (!namesSecret && outputsToKeep(release.status ?? {}).size === 0)
    return { blind: undefined, secrets: [] };
  try {
    const { render, blind, secrets } = await renderRelease(place, release);
    return { blind, secrets, source: render.objects };
  } catch (error) {
    if (!(error instanceof CliProblem)) throw error;
    const why = `it is unknown which values come from Secrets: ${error.message}`;
    return { blind: undefined, secrets: [], source: [], notes: [`all values are hidden, since ${why}`] };
  }
}
