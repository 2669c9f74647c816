import { posix } from 'node:path';
import type { Source } from '../../api/release.ts';
import { RenderError } from '../objects/errors.ts';
import { isMap } from '../objects/value.ts';
import { merge } from '../render/helmRecord.ts';
import { parseYaml } from '../render/yaml.ts';
import { Fields } from './fields.ts';
import { withParameters } from './helmParameters.ts';
import { chartSource, type Foreign, pathOf, type Surroundings } from './imported.ts';
import { patchesIn } from './kustomizeSettings.ts';

type ContentType = 'helm' | 'kustomize' | 'yaml';

const SOURCE_TYPES: ReadonlyMap<string | undefined, ContentType> = new Map([
  ['Helm', 'helm'],
  ['Kustomize', 'kustomize'],
  ['Directory', 'yaml'],
]);
/** Each one is merged with all before it. */
const MAX_VALUES_DOCUMENTS = 20;

/** `spec.source` and `spec.content` for an Application; undefined if it has no source that a Release can have. */
export function argoContent(
  spec: Fields,
  from: Foreign,
  around: Surroundings,
): { source: Source; content: object } | undefined {
  const all = spec.has('sources') ? spec.list('sources') : [spec.at('source')];
  const [main, ...others] = all.filter((one) => one.has('path') || one.has('chart') || !one.has('ref'));
  if (others.length > 0)
    spec.note('edit', 'sources', 'a Release has one source, and one for values: make a Release of each');
  else if (main?.has('plugin') === true)
    main.note(
      'edit',
      'plugin',
      'Convoy runs no plugins: render the manifests in your pipeline, and push them',
    );
  else if (main?.has('repoURL') !== true) spec.report('edit', 'source', 'it has no repoURL');
  else {
    const path = pathOf(main.text('path'));
    const type = typeOf(main, from, around.typeAt(from, path ?? '.'));
    main.note('same', ['name', 'ref']);
    const content = {
      ...{ path, type: type === 'yaml' || main.has('chart') ? undefined : type, compatibility: ['ArgoCD'] },
      ...(type === 'yaml' && filesOf(main.at('directory'))),
      ...(type === 'kustomize' && { kustomize: kustomizeOf(main.at('kustomize')) }),
      ...(type === 'helm' && { helm: helmOf(main, path, all) }),
    };
    if (type !== 'yaml') main.note('same', 'directory');
    return { source: sourceOf(main), content };
  }
  return undefined;
}

function typeOf(source: Fields, { object }: Foreign, found: ContentType | undefined): ContentType {
  if (source.has('chart') || source.has('helm')) return 'helm';
  if (source.has('kustomize')) return 'kustomize';
  if (source.has('directory')) return 'yaml';
  const known = SOURCE_TYPES.get(Fields.of(object['status'], 'status', []).text('sourceType')) ?? found;
  if (known === undefined)
    source.report(
      'differs',
      'path',
      'the folder is not at hand, so it is taken for a kustomization: for a chart, set content.type: helm; for plain files, remove the type',
    );
  return known ?? 'kustomize';
}

function sourceOf(source: Fields): Source {
  const [url = '', chart, revision = 'HEAD'] = [
    source.text('repoURL'),
    source.text('chart'),
    source.text('targetRevision'),
  ];
  if (chart !== undefined) return chartSource(url, chart, revision === 'HEAD' ? '*' : revision);
  const isRange = /[*<>=~^|]|^v?\d+(?:\.\d+)?\.x/.test(revision);
  if (url.startsWith('oci://'))
    return {
      oci: {
        url,
        ...(revision.startsWith('sha256:')
          ? { digest: revision }
          : isRange
            ? { semver: revision }
            : { tag: revision }),
      },
    };
  if (/^[\da-f]{40}$/.test(revision)) return { git: { url, commit: revision } };
  if (/^[\da-f]{7,39}$/.test(revision))
    source.report(
      'edit',
      'targetRevision',
      'if this is a commit, write all of its id into source.git.commit',
    );
  if (revision.startsWith('refs/tags/')) return { git: { url, tag: revision.slice('refs/tags/'.length) } };
  return {
    git: { url, ...(isRange ? { semver: revision } : { branch: revision.replace(/^refs\/heads\//, '') }) },
  };
}

function filesOf(directory: Fields): object {
  const patterns = (name: string): string[] => {
    const text = directory.text(name) ?? '';
    const [, before = '', choices, after = ''] = /^([^{]*)\{([^{}]*)\}([^{]*)$/.exec(text) ?? [];
    return choices?.split(',').map((choice) => before + choice + after) ?? (text === '' ? [] : [text]);
  };
  const jsonnet = directory.take('jsonnet');
  if (isMap(jsonnet) && Object.keys(jsonnet).length > 0)
    directory.report('edit', 'jsonnet', 'Convoy does not run Jsonnet: render it in your pipeline');
  return {
    include: patterns('include'),
    exclude: [...patterns('exclude'), ...(directory.flag('recurse') === true ? [] : ['*/*'])],
  };
}

function kustomizeOf(settings: Fields): object {
  settings.note('same', ['forceCommonLabels', 'forceCommonAnnotations']);
  settings.note('differs', 'version', 'Convoy has one version of kustomize');
  const images = settings.texts('images').map((text) => {
    const [, name, fresh = '', newTag, digest] =
      /^(?:([^=]+)=)?(.*?)(?::([^:/@]+))?(?:@(.+))?$/s.exec(text) ?? [];
    return { name: name ?? fresh, newName: name === undefined ? undefined : fresh, newTag, digest };
  });
  return {
    ...{
      namespace: settings.text('namespace'),
      namePrefix: settings.text('namePrefix'),
      nameSuffix: settings.text('nameSuffix'),
    },
    ...{
      commonLabels: settings.textMap('commonLabels'),
      commonAnnotations: settings.textMap('commonAnnotations'),
    },
    ...{ components: settings.texts('components'), patches: patchesIn(settings), images },
    replicas: settings
      .list('replicas')
      .map((one) => ({ name: one.text('name'), count: Number(one.text('count')) })),
  };
}

function helmOf(source: Fields, path: string | undefined, all: readonly Fields[]): object {
  const helm = source.at('helm');
  const files = helm.texts('valueFiles');
  const refs = new Set(files.map((file) => /^\$([^/]+)\//.exec(file)?.[1]));
  const holder = all.find((one) => one !== source && refs.has(one.text('ref') ?? ''));
  if (refs.size > 1 || files.some((file) => file.includes('://')))
    helm.report('edit', 'valueFiles', 'the values files of a Release are in one source, and have no URL');
  const optional = helm.flag('ignoreMissingValueFiles') === true || undefined;
  const folder = source.text('chart') ?? path ?? '.';
  const inSource = (file: string): string =>
    /^\$[^/]+\/|^\//.test(file) ? file.replace(/^[^/]*\//, '') : posix.join(folder, file);
  helm.note('same', ['version', 'passCredentials', 'skipTests']);
  const values = withParameters(valuesOf(helm), helm.list('parameters'));
  return {
    releaseName: helm.text('releaseName'),
    valuesSource: holder && sourceOf(holder),
    valuesFiles: files.map((file) => ({ path: inSource(file), optional })),
    values: Object.keys(values).length === 0 ? undefined : values,
    includeCRDs: helm.flag('skipCrds') === true ? false : undefined,
  };
}

/** As in Argo CD, `valuesObject` replaces `values`. */
function valuesOf(helm: Fields): Record<string, unknown> {
  const [object, text = ''] = [helm.take('valuesObject'), helm.text('values')];
  try {
    if (isMap(object)) return object;
    if (object !== undefined) helm.report('edit', 'valuesObject', 'it must be a map');
    const documents = parseYaml(text, 'values').map(({ value }) => value);
    if (documents.length <= MAX_VALUES_DOCUMENTS && documents.every(isMap))
      return documents.reduce(merge, {});
    helm.report('edit', 'values', `it must be a map, in at most ${MAX_VALUES_DOCUMENTS} documents`);
    return {};
  } catch (error) {
    if (!(error instanceof RenderError)) throw error;
    helm.report('edit', 'values', 'it is not valid YAML');
    return {};
  }
}
