// The types of built-in Kubernetes objects, as the JSON that the API server sends:
//
//   const lease: Wire<V1LeaseSpec> = { holderIdentity: 'a', renewTime: '2027-01-01T00:00:00.000000Z' };

// The package's main module would also load the declarations of its whole client, and with them those of Node.
export type * from '@kubernetes/client-node/dist/gen/models/all.js';

/**
 * Turns a model class into JSON: times are strings, and free-form values are `unknown`.
 * The models do not say where the API server sends `null`, as it does for some empty lists and unset times.
 */
export type Wire<T> = unknown extends T
  ? unknown
  : T extends Date
    ? string
    : T extends readonly (infer Item)[]
      ? Wire<Item>[]
      : T extends object
        ? { [Field in keyof T as WireName<Field>]: Wire<T[Field]> }
        : T;

/** The models put an underscore before reserved words, as in `_default`. */
type WireName<Field> = Field extends `_${infer Name}` ? Name : Field;
