import type { Release } from '../../api/release.ts';
import type { TextFile } from '../source/files.ts';
import { guessingScopes } from './namespace.ts';
import { type RenderedObjects, renderTexts, rulesOf } from './render.ts';

/** @param options `guessed` gets the kinds whose scope is not known. @throws RenderError */
export function renderWithoutCluster(
  texts: readonly TextFile[],
  release: Release | undefined,
  { guessed, ...options }: { targetNamespace: string; allowEmpty: boolean; guessed: Set<string> },
): RenderedObjects {
  return renderTexts(texts, {
    ...options,
    scopeOf: guessingScopes(guessed),
    mutations: release?.spec.mutations ?? [],
    variables: inlineVariablesOf(release),
    ...rulesOf(release?.spec.content),
    // Their values are not known offline.
    ...(release?.spec.content?.variablesFrom !== undefined && { undefinedVariables: 'Empty' }),
  });
}

/** Only the inline variables: those from ConfigMaps and Secrets are not available offline. */
export function inlineVariablesOf(release: Release | undefined): Map<string, string> | undefined {
  const { variables = {}, variablesFrom = [] } = release?.spec.content ?? {};
  const entries = Object.entries(variables);
  return entries.length === 0 && variablesFrom.length === 0 ? undefined : new Map(entries);
}
