import type { ReleaseSpec } from '../../api/release.ts';
import { selectorProblems as operatorProblems, type Selector } from '../mutations/target.ts';
import { keyProblem, labelValueProblem } from './labels.ts';

/**
 * Checks the label selectors of a spec, except those in mutations.
 * @returns a message for each key, value or operator that Kubernetes would reject
 */
export function selectorProblems({ source, healthAssessment }: ReleaseSpec): string[] {
  const selectors: Readonly<Record<string, Selector | undefined>> = {
    'spec.source.configMap.selector': source.configMap?.selector,
    'spec.healthAssessment.globalRuleSetSelector': healthAssessment?.globalRuleSetSelector,
    'spec.healthAssessment.report.podSelector': healthAssessment?.report?.podSelector,
  };
  return problemsOf(selectors);
}

/** @param selectors by their paths */
export function problemsOf(selectors: Readonly<Record<string, Selector | undefined>>): string[] {
  return Object.entries(selectors).flatMap(([path, selector = {}]) => [
    ...operatorProblems(selector).map((problem) => `${path}.${problem}`),
    ...keyAndValueProblems(path, selector, labelValueProblem),
  ]);
}

/** @param valueProblem returns the error of a value, if any; annotation values are always valid */
export function keyAndValueProblems(
  path: string,
  { matchLabels = {}, matchExpressions = [] }: Selector,
  valueProblem: (value: string) => string | undefined,
): string[] {
  return [
    ...Object.entries(matchLabels).flatMap(([key, value]) =>
      placed(`${path}.matchLabels`, [keyProblem(key), valueProblem(value)]),
    ),
    ...matchExpressions.flatMap(({ key, values = [] }, index) =>
      placed(`${path}.matchExpressions[${index}]`, [keyProblem(key), ...values.map(valueProblem)]),
    ),
  ];
}

export function placed(path: string, problems: readonly (string | undefined)[]): string[] {
  return problems.flatMap((problem) => (problem === undefined ? [] : [`${path}: ${problem}`]));
}
