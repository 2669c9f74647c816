import type { Facts } from './observer.ts';
import type { Sequence, Step } from './sequences.ts';

/** One fact after a step, on both sides. */
export interface Comparison {
  fact: string;
  helm: unknown;
  convoy: unknown;
  /** The steps so far, with what Convoy has left after each. */
  past: readonly { step: Step; input: string; facts: Facts }[];
  sequence: Sequence;
}

interface Difference {
  /** The row in the manual (docs/guides/from-helm.md, "Differences from Helm"). */
  row: [when: string, helm: string, convoy: string];
  /** Absent if the sequences avoid the case, or if the comparison does not see it. */
  explains?: (comparison: Comparison) => boolean;
}

/** All that Convoy is meant to do differently from Helm. */
export const DIFFERENCES: readonly Difference[] = [
  {
    row: [
      'an upgrade, a rollback or a deletion removes data',
      'deletes it',
      'keeps it, unless `prune.grace` is set',
    ],
    explains: ({ fact, convoy, past }) =>
      fact === 'generated keys' && past.at(-1)?.step.is === 'delete' && convoy === past.at(-2)?.facts[fact],
  },
  {
    row: [
      '`helm.sh/resource-policy: keep` is only on the live object, or is not in lower case',
      'may delete the object',
      'keeps it',
    ],
    explains: ({ fact, convoy, past, sequence }) =>
      fact === 'ConfigMap data isNew' &&
      convoy === false &&
      (sequence.shape.keep !== '' || past.some(({ step }) => step.is === 'keep by hand')),
  },
  {
    row: ['a new version has more fields in `crds/`', 'leaves the CRD', 'adds them'],
    explains: ({ fact, convoy, past }) =>
      fact === 'fields of the CRD' &&
      convoy === Math.max(...past.map(({ step }) => (isApplied(step) ? step.input.edition.version : 0))),
  },
  {
    row: [
      'a templated CRD with `keep` drops a field',
      'drops it, and its objects lose it',
      'keeps the field, and applies all else',
    ],
    explains: ({ fact, convoy, past, sequence }) =>
      fact === 'fields of the templated CRD' &&
      sequence.shape.templatedCrd === 'keep' &&
      convoy === past[0]?.facts[fact],
  },
  {
    row: ['a rollback or a pin has an older CRD with `keep`', 'applies it', 'leaves the newer CRD'],
    explains: (one) => {
      const since = one.past.findLastIndex(({ step }) => isApplied(step) && step.outcome === 'ok');
      return (
        one.fact === 'rules of the templated CRD' &&
        one.sequence.shape.templatedCrd === 'keep' &&
        timesBack(one, since) > 0
      );
    },
  },
  {
    row: ['you roll back or pin', 'counts that in `.Release.Revision`', 'counts only installs and upgrades'],
    explains: (one) => {
      const behind = Number(one.helm) - Number(one.convoy);
      return one.fact === 'ConfigMap situation revision' && behind > 0 && behind <= timesBack(one, 0);
    },
  },
  {
    row: ['a rollback or a pin after you have rotated a password', 'writes the old password', 'leaves yours'],
    explains: (one) =>
      one.fact === 'Secret db random' &&
      one.past.some(
        ({ step }, at) =>
          step.is === 'rotation by hand' && step.password === one.convoy && timesBack(one, at) > 0,
      ),
  },
  {
    row: [
      'an upgrade has random values in a Secret or ConfigMap',
      'makes new ones',
      '[keeps the live ones](../reference/content-helm.md#generated-values)',
    ],
    explains: ({ fact, convoy, past }) =>
      fact.endsWith(' random') && convoy !== undefined && convoy === past.at(-2)?.facts[fact],
  },
  {
    row: [
      'a version changes a ConfigMap or Secret that pods read',
      'leaves the pods',
      '[replaces them](../reference/applying.md#changed-settings)',
    ],
  },
  {
    row: ['you take over with another chart or other values', 'makes new random values', 'keeps them'],
    explains: ({ fact, helm, convoy, past }) => {
      const at = past.findIndex(({ step }) => step.is === 'takeover');
      return fact.endsWith(' random') && helm === past[at]?.input && convoy === past[at - 1]?.facts[fact];
    },
  },
  {
    row: [
      'you install again into a rebuilt namespace, or beside objects that were kept',
      'makes new random values',
      'keeps them',
    ],
    explains: ({ fact, convoy, past }) =>
      fact.endsWith(' random') &&
      past.some(
        ({ step, facts }, at) =>
          (step.is === 'install' || step.is === 'emptied target') &&
          convoy !== undefined &&
          [facts, past[at - 1]?.facts].every((one) => one?.[fact] === convoy),
      ),
  },
  {
    row: [
      'you take over with values that no longer render an object',
      'deletes it',
      'leaves it, with a warning',
    ],
  },
  {
    row: [
      'you revert to the last applied or healthy chart and values',
      'makes new random values',
      'restores the random values of that version',
    ],
  },
  { row: ['you revert a change that the API server had rejected', 'upgrades', 'does nothing'] },
  { row: ['a hook before the upgrade fails', 'can roll back', 'has applied nothing, and waits'] },
  { row: ['the first install was not applied completely', 'upgrades next', 'installs again'] },
  { row: ['`post-install` hooks have not succeeded', 'never runs them', 'runs them with the next upgrade'] },
  { row: ['a Job or Pod of a hook still exists', 'may fail', 'replaces it after its end'] },
  { row: ['a hook has `helm.sh/resource-policy: keep`', 'recreates it', 'updates it'] },
  {
    row: [
      'you edit a value that the chart neither generates nor looks up',
      'leaves it until the next upgrade',
      '[corrects it](../reference/drift.md)',
    ],
  },
];

/** The number of pins and rollbacks from a step on. */
function timesBack({ past, sequence }: Comparison, from: number): number {
  const takeover = past.findIndex(({ step }) => step.is.startsWith('takeover'));
  return past
    .slice(Math.max(from, takeover, 0))
    .filter(
      ({ step }) => step.is === 'pin' || (sequence.rollsBack && isApplied(step) && step.outcome === 'after'),
    ).length;
}

function isApplied(step: Step): step is Extract<Step, { outcome: unknown }> {
  return 'outcome' in step && step.outcome !== 'refused';
}
