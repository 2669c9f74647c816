import { annotationSelector, labelSelector } from './fragments.ts';
import {
  anyValue,
  digest,
  freeForm,
  type KeywordRule,
  list,
  object,
  oneOf,
  optional,
  string,
  stringMap,
} from './schema.ts';
import { resourceWave } from './wave.ts';

/** The one field that must be set for each type of mutation. */
const FIELD_OF = {
  syncWave: 'waveStrategy',
  labels: 'labels',
  annotations: 'annotations',
  images: 'images',
  jsonPatch: 'jsonPatch',
  mergePatch: 'mergePatch',
} as const;
const MUTATION_TYPES = ['syncWave', 'labels', 'annotations', 'images', 'jsonPatch', 'mergePatch'] as const;

const fieldOfItsType: KeywordRule = {
  rule: MUTATION_TYPES.map((type) => `has(self.${FIELD_OF[type]}) == (self.type == '${type}')`).join(' && '),
  message:
    'set exactly the field that belongs to the type: waveStrategy for syncWave, and the field of the same name for every other type',
  check: (self: { type: string } & Record<string, unknown>) =>
    MUTATION_TYPES.every((type) => (self[FIELD_OF[type]] !== undefined) === (self.type === type)),
};

const imageChangesSomething: KeywordRule = {
  rule: 'has(self.newName) || has(self.newTag) || has(self.digest)',
  message: 'set at least one of newName, newTag and digest',
  check: (self: Record<string, unknown>) =>
    self.newName !== undefined || self.newTag !== undefined || self.digest !== undefined,
};

const JSON_PATCH_OPERATIONS = ['add', 'remove', 'replace', 'move', 'copy', 'test'] as const;
const POINTER = '^(/([^~]|~[01])*)?$';

export const target = object('The objects to change; an absent field matches all objects.', {
  group: optional(string('API group; "" is the core group.', 253)),
  version: optional(string('API version.', 63)),
  kind: optional(string('Kind.', 63)),
  name: optional(string('Name, either exact or a glob with * and ?.', 253)),
  namespace: optional(string('Namespace.', 63)),
  labelSelector: optional(labelSelector('Labels of the object.')),
  annotationSelector: optional(annotationSelector('Annotations of the object.')),
});

const image = object(
  'The replacement for one image.',
  {
    name: string('The image name in the manifest, without tag and digest.', 512, { minLength: 1 }),
    newName: optional(string('The new image name.', 512, { minLength: 1 })),
    newTag: optional(string('The new tag.', 128, { pattern: '^[A-Za-z0-9_][A-Za-z0-9_.-]*$' })),
    digest: optional(digest('The new digest.')),
  },
  { rules: [imageChangesSomething] },
);

const operation = object('One JSON patch operation (RFC 6902).', {
  op: oneOf('The operation.', JSON_PATCH_OPERATIONS),
  path: string('JSON Pointer to the target.', 1024, { pattern: POINTER }),
  from: optional(string('JSON Pointer to the source, for move and copy.', 1024, { pattern: POINTER })),
  value: optional(anyValue('The value for add, replace and test.')),
});

export const mutation = object(
  'One change to the selected objects of the render.',
  {
    type: oneOf('The type of the change.', MUTATION_TYPES),
    target: optional(target),
    waveStrategy: optional(resourceWave),
    labels: optional(stringMap('Labels to set.', { maxProperties: 64, maxLength: 63 })),
    annotations: optional(stringMap('Annotations to set.', { maxProperties: 64, maxLength: 65_536 })),
    images: optional(
      list('Images to replace in all containers of Pods and pod templates.', image, {
        maxItems: 64,
        keys: ['name'],
      }),
    ),
    jsonPatch: optional(
      list('JSON patch operations (RFC 6902), applied in order.', operation, { maxItems: 64 }),
    ),
    mergePatch: optional(freeForm('JSON merge patch (RFC 7386).')),
  },
  { rules: [fieldOfItsType] },
);
