import type { Facts } from './observer.ts';
import type { Step } from './sequences.ts';

/** One fact after a step, on both sides. */
export interface Comparison {
  fact: string;
  helm: unknown;
  convoy: unknown;
  /** The steps so far, with what Convoy has left after each. */
  past: readonly { step: Step; input: string; facts: Facts }[];
  /** Whether the chart asks to keep the ConfigMap `data`. */
  isKept: boolean;
}

interface Difference {
  /** The row in the manual (docs/reference/content-helm.md, "Differences from Helm"). */
  row: [when: string, helm: string, convoy: string];
  /** Absent if the sequences avoid the case, or if the comparison does not see it. */
  explains?: (comparison: Comparison) => boolean;
}

/** All that Convoy is meant to do differently from Helm. */
export const DIFFERENCES: readonly Difference[] = [
  {
    row: ['`keep` is only on the live object, or not in lower case', 'may delete the object', 'keeps it'],
    explains: ({ fact, convoy, past, isKept }) =>
      fact === 'ConfigMap data isNew' &&
      convoy === false &&
      (isKept || past.some(({ step }) => step.is === 'keep by hand')),
  },
  {
    row: ['a new version has more fields in `crds/`', 'leaves the CRD', 'adds them'],
    explains: ({ fact, convoy, past }) =>
      fact === 'fields of the CRD' &&
      convoy === Math.max(...past.map(({ step }) => (isApplied(step) ? step.input.edition.version : 0))),
  },
  {
    row: ['a takeover with another chart or other values', 'makes new random values', 'keeps them'],
    explains: ({ fact, helm, convoy, past }) => {
      const at = past.findIndex(({ step }) => step.is === 'takeover');
      return fact.endsWith(' random') && helm === past[at]?.input && convoy === past[at - 1]?.facts[fact];
    },
  },
  { row: ['a takeover switches an object off', 'deletes it', 'leaves it, with a warning'] },
  {
    row: [
      'a revert to the last applied or healthy input',
      'makes new random values',
      'gives those of that input again',
    ],
  },
  { row: ['a revert of an input that was refused', 'upgrades', 'does nothing'] },
  { row: ['a hook before the upgrade fails', 'can roll back', 'has applied nothing, and waits'] },
  { row: ['the first install was not applied completely', 'upgrades next', 'installs again'] },
  { row: ['`post-install` hooks have not succeeded', 'never runs them', 'runs them with the next upgrade'] },
  { row: ['a Job or Pod of a hook still exists', 'may fail', 'replaces it after its end or timeout'] },
  { row: ['a hook has `keep`', 'recreates it', 'updates it'] },
  { row: ['somebody edits an object', 'leaves it until the next upgrade', '[corrects it](drift.md)'] },
];

function isApplied(step: Step): step is Extract<Step, { outcome: unknown }> {
  return 'outcome' in step && step.outcome !== 'refused';
}
