import Type from 'typebox';
import {
  CONDITION_TYPES,
  type ConditionReason,
  type ConditionStatus,
  type ConditionType,
  FLEET_CONDITION_TYPES,
} from './conditions.ts';
import { integer, list, object, objectName, oneOf, optional, string, stringMap, time } from './schema.ts';

const LABELS = { maxProperties: 64, maxLength: 63 };
const ANNOTATION_VALUES = { maxProperties: 64, maxLength: 4096 };
const OPERATORS = ['In', 'NotIn', 'Exists', 'DoesNotExist'] as const;

function selector(
  typeName: string,
  description: string,
  limits: { maxProperties: number; maxLength: number },
  minProperties?: number,
) {
  return object(
    description,
    {
      matchLabels: optional(
        stringMap('Labels that the object must have, with exactly these values.', limits),
      ),
      matchExpressions: optional(
        list(
          'Requirements that must all be met.',
          object('One requirement.', {
            key: string('The key that the requirement applies to.', 316, { minLength: 1 }),
            operator: oneOf('How the key and the values are compared.', OPERATORS),
            values: optional(
              list(
                'At least one value for In and NotIn; none for the other operators.',
                string('A value.', limits.maxLength),
                { maxItems: 64 },
              ),
            ),
          }),
          { maxItems: 32 },
        ),
      ),
    },
    minProperties === undefined ? { typeName } : { typeName, minProperties },
  );
}

/** A Kubernetes label selector; an empty one selects everything. */
export function labelSelector(description: string) {
  return selector('label selector', description, LABELS);
}

/** A label selector that must not be empty, for fields where selecting everything would be a mistake. */
export function restrictingSelector(description: string) {
  return selector('label selector', description, LABELS, 1);
}

/** A selector with the same form for annotations, whose values may be longer. */
export function annotationSelector(description: string) {
  return selector('annotation selector', description, ANNOTATION_VALUES);
}

export function secretRef(description: string) {
  return object(description, { name: objectName('Name of the Secret, in the namespace of this object.') });
}

/** A key of a ConfigMap or Secret. */
export function dataKey(description: string, documentedDefault?: string) {
  return string(description, 253, {
    minLength: 1,
    pattern: '^[-._a-zA-Z0-9]+$',
    ...(documentedDefault === undefined ? {} : { documentedDefault }),
  });
}

const STATUSES = ['True', 'False', 'Unknown'] as const satisfies readonly ConditionStatus[];
const MAX_MESSAGE = 32_768;

/** The CRD does not list the reasons, so that a controller can write reasons that an older CRD does not know. */
const reason = Type.Unsafe<ConditionReason>({
  type: 'string',
  description: 'Stable UpperCamelCase name; see the list of reasons.',
  minLength: 1,
  maxLength: 1024,
  pattern: '^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$',
});

const condition = object('One condition.', {
  type: Type.Unsafe<ConditionType>({
    type: 'string',
    enum: [...new Set(Object.keys({ ...CONDITION_TYPES, ...FLEET_CONDITION_TYPES }))],
    description: 'The type of the condition.',
  }),
  status: oneOf('Whether the condition is met.', STATUSES),
  reason,
  message: string('Details in human-readable form.', MAX_MESSAGE),
  lastTransitionTime: time('When the status last changed.'),
  observedGeneration: optional(integer('The generation of the spec that the condition was set for.')),
});

/** Status fields that every kind has; kstatus and `kubectl wait` read them. */
export const storedFormat = {
  format: optional(integer('The format in which it is stored; absent before format 8.')),
};

export const commonStatus = {
  ...storedFormat,
  observedGeneration: optional(integer('The generation of the spec that this status describes.')),
  conditions: optional(
    list('The current conditions, one per type.', condition, { maxItems: 16, keys: ['type'] }),
  ),
};

export const message = (description: string) => string(description, MAX_MESSAGE);

/** For the kinds whose status says nothing about the present while no controller runs. */
export const leaseStatus = {
  lease: optional(
    string(
      'The Lease of the controller that writes this status, as namespace/name; empty if it runs without leader election.',
      317,
    ),
  ),
};
