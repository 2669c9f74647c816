import { dataKey, secretRef } from './fragments.ts';
import { DEFAULTS } from './limits.ts';
import { boolean, freeForm, list, object, objectName, oneOf, optional, string, stringMap } from './schema.ts';
import { source } from './source.ts';

const CONTENT_TYPES = ['yaml', 'kustomize', 'helm'] as const;
const REFERENCED = ['ConfigMap', 'Secret'] as const;

const reference = {
  kind: oneOf('ConfigMap or Secret.', REFERENCED),
  name: objectName('Name of the object, in the namespace of the Release.'),
  optional: optional(boolean('If true, the object may be missing.', { documentedDefault: false })),
};

const helm = object('How the chart is rendered.', {
  releaseName: optional(
    string('The release name that the templates see. Default: the name of the Release.', 53, {
      pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$',
    }),
  ),
  values: optional(freeForm('Helm values; they override valuesFrom.')),
  valuesSource: optional({
    ...source,
    description:
      'Where valuesFiles are read from, with the fields of spec.source. Default: the source of the chart.',
  }),
  valuesFiles: optional(
    list(
      'Values files in the source, or in valuesSource; later entries override earlier ones, and valuesFrom overrides them.',
      object('A values file.', {
        path: string('Path of the file, relative to the root of the source.', 1024, { minLength: 1 }),
        optional: optional(boolean('If true, the file may be missing.', { documentedDefault: false })),
      }),
      { maxItems: 32 },
    ),
  ),
  valuesFrom: optional(
    list(
      'Helm values from ConfigMaps and Secrets; later entries override earlier ones.',
      object('A ConfigMap or Secret with values.', {
        ...reference,
        key: optional(dataKey('The key that contains the values.', 'values.yaml')),
      }),
      { maxItems: 32 },
    ),
  ),
  includeCRDs: optional(
    boolean('Whether the render includes the objects in the chart’s crds/ folder.', {
      documentedDefault: DEFAULTS.includeCRDs,
    }),
  ),
  deleteHooks: optional(
    boolean('Whether the pre-delete and post-delete hooks of the chart run when the Release is deleted.', {
      documentedDefault: false,
    }),
  ),
});

export const content = object('How the source is rendered into objects.', {
  path: optional(
    string('The folder or file to render, relative to the root of the source.', 1024, {
      documentedDefault: DEFAULTS.contentPath,
    }),
  ),
  type: optional(
    oneOf('The format of the content.', CONTENT_TYPES, { documentedDefault: DEFAULTS.contentType }),
  ),
  helm: optional(helm),
  remotes: optional(
    list(
      'Where the charts that a chart depends on may be fetched from.',
      object('An address, with everything below it.', {
        url: string('A host, or a folder on it.', 2048, {
          pattern: '^(https?|oci)://[^/]+.*$',
          expected: 'an http://, https:// or oci:// URL',
        }),
        secretRef: optional(secretRef('As for `source.chart`.')),
      }),
      { maxItems: 32 },
    ),
  ),
  variables: optional(
    stringMap('Replaces ${NAME} in plain YAML; the render fails if a name has no value.', {
      maxProperties: 256,
      maxLength: 4096,
    }),
  ),
  variablesFrom: optional(
    list(
      'Variables from the data of ConfigMaps and Secrets; `variables` override them.',
      object('A ConfigMap or Secret with variables.', reference),
      {
        maxItems: 32,
      },
    ),
  ),
});
