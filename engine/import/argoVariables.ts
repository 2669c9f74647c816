import type { Fields } from './fields.ts';

/** Fills in the variables of Argo CD in the text of a field. */
export type Expand = (text: string, holder: Fields, field: string) => string;

interface Application {
  name: string;
  namespace: string;
  project: string;
}

/** As in Argo CD, an unknown variable is empty. Those that change with each commit or cluster need an edit. */
export function variablesOf({ name, namespace, project }: Application, source: Fields): Expand {
  const revision = source.text('targetRevision') ?? '';
  const commit = /^[\da-f]{40}$/.test(revision) ? revision : undefined;
  const values = new Map<string, string | undefined>([
    ['$', '$'],
    ['ARGOCD_APP_NAME', name],
    ['ARGOCD_APP_NAMESPACE', namespace],
    ['ARGOCD_APP_PROJECT_NAME', project],
    ['ARGOCD_APP_SOURCE_PATH', source.text('path') ?? ''],
    ['ARGOCD_APP_SOURCE_REPO_URL', source.text('repoURL') ?? ''],
    ['ARGOCD_APP_SOURCE_TARGET_REVISION', revision],
    ['ARGOCD_APP_REVISION', commit],
    ['ARGOCD_APP_REVISION_SHORT', commit?.slice(0, 7)],
    ['ARGOCD_APP_REVISION_SHORT_8', commit?.slice(0, 8)],
    ['KUBE_VERSION', undefined],
    ['KUBE_API_VERSIONS', undefined],
  ]);
  return (text, holder, field) =>
    text.replaceAll(/\$(?:\{([^{}]*)\}|([*#$@!?\d-]|\w+))/g, (found, braced?: string, bare?: string) => {
      const variable = braced ?? bare ?? '';
      const value = values.has(variable) ? values.get(variable) : '';
      if (value === undefined)
        holder.report('edit', field, `Convoy has no variable ${variable}: write a value in its place`);
      return value ?? found;
    });
}
