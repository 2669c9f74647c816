// Argo CD can choose a plugin that the Application does not name. Without its status, only these signs tell.
import type { Release } from '../../api/release.ts';
import { textOf } from '../chart/chart.ts';
import { unlessInvalid } from '../objects/errors.ts';
import { textAt } from '../objects/pointer.ts';
import { isMap } from '../objects/value.ts';
import type { SourceFile } from '../source/files.ts';
import { isSelected } from '../source/selection.ts';
import { parseValues } from '../yaml/yaml.ts';
import { foundType, NO_PLUGINS } from './argoSource.ts';
import { toolOf } from './contained.ts';
import { Fields, type Finding } from './fields.ts';
import type { Foreign } from './imported.ts';

export interface DiscoveringPlugin {
  name: string;
  /** Of the files that it looks for; undefined if it runs a command. */
  pattern: string | undefined;
}

const KIND = 'ConfigManagementPlugin';
/** Those of the Vault plugin, also in base64. */
const PLACEHOLDER = /<path:[^\s#<>]{1,500}#|avp\.kubernetes\.io\/path["']?:|[ "']PHBhdGg6/;

/** They are usually a key of a ConfigMap. */
export function discoveringPlugins(input: readonly Foreign[]): DiscoveringPlugin[] {
  const embedded = input
    .flatMap(({ object: { kind, data } }) => (kind === 'ConfigMap' && isMap(data) ? Object.values(data) : []))
    .flatMap((text) =>
      typeof text === 'string' && text.includes(KIND) ? (unlessInvalid(() => parseValues(text)) ?? []) : [],
    );
  return [...input.map(({ object }) => object), ...embedded].flatMap((value) => {
    if (textAt(value, '/kind') !== KIND) return [];
    const discover = Fields.of(value, '', []).at('spec').at('discover');
    const pattern = discover.text('fileName') ?? discover.at('find').text('glob');
    if (pattern === undefined && !discover.at('find').has('command')) return [];
    return { name: textAt(value, '/metadata/name') ?? '', pattern: pattern?.replace(/^\.\//, '') };
  });
}

interface Signs {
  /** Those that the Release reads. */
  files: readonly SourceFile[];
  /** Of all files in its folder, from there. */
  paths?: () => string[];
  plugins?: readonly DiscoveringPlugin[];
}

export function pluginFindings(
  from: Foreign,
  { spec }: Release,
  { files, paths, plugins = [] }: Signs,
): Finding[] {
  if (toolOf(from.object) !== 'ArgoCD' || foundType(from) !== undefined) return [];
  const field = 'its content';
  const texts = [
    { path: 'the Application', content: JSON.stringify(spec) },
    ...files.filter(({ path }) => !/\.(?:md|txt)$/.test(path)),
  ];
  const marked = texts.find((file) => PLACEHOLDER.test(textOf(file).replaceAll(/^[ \t]*#.*/gm, '')));
  if (marked !== undefined)
    return [{ field, fate: 'edit', why: `${marked.path} has a placeholder for a secret. ${NO_PLUGINS}` }];
  // Settings for a tool turn the discovery off.
  if ((spec.content?.helm ?? spec.content?.kustomize) !== undefined) return [];
  return plugins.flatMap(({ name, pattern }): Finding[] => {
    if (pattern === undefined)
      return [
        {
          field,
          fate: 'unchecked',
          why: `the plugin ${name} may choose it by a command: import it from the cluster`,
        },
      ];
    const include = [pattern, pattern.replaceAll('**/', '')];
    const isChosen = paths?.().some((path) => isSelected({ include }, path)) === true;
    return isChosen
      ? [{ field, fate: 'edit', why: `Argo CD discovers the plugin ${name} for it. ${NO_PLUGINS}` }]
      : [];
  });
}
