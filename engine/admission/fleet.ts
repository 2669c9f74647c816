import type { Fleet } from '../../api/fleet/fleet.ts';
import type { FleetAction } from '../../api/fleet/action.ts';
import type { KubeObject } from '../../api/object.ts';
import { compileExpression } from '../cel/evaluate.ts';
import { ExpressionError } from '../cel/parse.ts';
import { type Review, reviewSchema } from './review.ts';
import { problemsOf } from './selectors.ts';
import { idleSettings } from './idleSettings.ts';
import { fleetProblems } from './fleetProblems.ts';

/** Reviews a Fleet, see reviewObject. */
export async function reviewFleet(object: KubeObject): Promise<Review> {
  const { problems, warnings } = await reviewSchema(object);
  // The checks below rely on the types of the schema.
  if (problems.length > 0) return { problems, warnings };
  const fleet = object as Fleet;
  const { spec } = fleet;
  const { selector, namespaceSelector, globalRuleSetSelector } = spec.members;
  const selectors = {
    'spec.members.selector': selector,
    'spec.members.namespaceSelector': namespaceSelector,
    'spec.members.globalRuleSetSelector': globalRuleSetSelector,
    ...Object.fromEntries(
      (spec.waves ?? []).map((wave, index) => [`spec.waves[${index}].selector`, wave.selector]),
    ),
  };
  return {
    problems: [
      ...fleetProblems(fleet),
      ...emptySelector(spec),
      ...problemsOf(selectors),
      ...expressionProblems(spec),
    ],
    warnings: [...warnings, ...idleSettings(spec)],
  };
}

/** A selector can have fields and still select everything. */
function emptySelector({ members: { selector } }: Fleet['spec']): string[] {
  const { matchLabels = {}, matchExpressions = [] } = selector;
  return Object.keys(matchLabels).length + matchExpressions.length === 0
    ? ['spec.members.selector: must not be empty: it would select every Release']
    : [];
}

/** CEL expressions by the field that contains them. */
function expressionsIn({ members, gate }: Fleet['spec']): [string, string | undefined][] {
  const found = Object.entries({
    'spec.members.skipWhen': members.skipWhen,
    'spec.members.failedWhen': members.failedWhen,
  });
  for (const { name, member, prometheus } of gate?.signals ?? []) {
    found.push([`spec.gate.signals[${name}].member`, member]);
    for (const [label, text] of Object.entries(prometheus?.join ?? {}))
      found.push([`spec.gate.signals[${name}].prometheus.join.${label}`, text]);
  }
  return found;
}

function expressionProblems(spec: Fleet['spec']): string[] {
  return expressionsIn(spec).flatMap(([path, text]) => {
    if (text === undefined) return [];
    try {
      compileExpression(text);
      return [];
    } catch (error) {
      if (!(error instanceof ExpressionError)) throw error;
      return [`${path}: ${error.message}`];
    }
  });
}

/** Reviews a FleetAction. Actions of the controller are not reviewed. */
export async function reviewFleetAction(object: KubeObject): Promise<Review> {
  const { problems, warnings } = await reviewSchema(object);
  const { verb } = (object as Partial<FleetAction>).spec ?? {};
  const own =
    verb === 'Edit' || verb === 'Join'
      ? [`spec.verb: ${verb} is written only by the controller: change the spec of the Fleet`]
      : [];
  return { problems: [...problems, ...own], warnings };
}
