/** The version of what this Convoy stores (docs/operation/compatibility.md, "Stored data"). */
export const FORMAT = 9;

/** Has that number on each CRD. */
export const FORMAT_OF_CRD = 'convoy.kumodo.io/format';
