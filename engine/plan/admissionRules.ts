import { RELEASE_LABEL, RELEASE_NAMESPACE_LABEL } from '../../api/annotations.ts';
import { keyOf, type KubeObject, type ObjectKey } from '../../api/object.ts';
import { listAt } from '../objects/podSpec.ts';
import { textAt } from '../objects/pointer.ts';
import { isMap, omit } from '../objects/value.ts';
import { isDenial } from './denials.ts';
import { ADMISSION, compareOrder, webhooksOf } from './existence.ts';
import type { PlannedObject } from './plan.ts';

// Which objects hold the rule that rejects another one (docs/reference/applying.md, "Before anything is applied").

/** By kind. The first group is the name of the object. */
const NAMED: ReadonlyMap<string, RegExp> = new Map([
  ['ResourceQuota', /(?:exceeded|failed) quota: ([^\s,:]+)/g],
  ['ValidatingAdmissionPolicy', /ValidatingAdmissionPolicy '([^']+)'/g],
  ['ValidatingAdmissionPolicyBinding', /with binding '([^']+)'/g],
]);
const OF_WEBHOOKS = /(?:admission|failed calling) webhook "([^"]+)"/g;
const OF_KYVERNO = /(?:\s|Policy )([a-z\d.-]+)(?::\s| failed)/g;
const OF_GATEKEEPER = /\[([a-z\d.-]+)\]/g;

const GATEKEEPER = 'constraints.gatekeeper.sh';

const isOfKyverno = ({ group }: ObjectKey): boolean =>
  group === 'kyverno.io' || group === 'policies.kyverno.io';

/** Spares a search through all objects for each one that is rejected. */
export function mayBeRule(key: ObjectKey): boolean {
  return (
    [ADMISSION, GATEKEEPER].includes(key.group) ||
    isOfKyverno(key) ||
    ['Namespace', 'StorageClass', 'LimitRange', 'ResourceQuota'].includes(key.kind)
  );
}

/** The names that a refusal gives to rules of this object's kind. */
export function rulesIn(message: string, key: ObjectKey): string[] {
  const pattern = patternFor(message, key);
  return pattern === undefined ? [] : Array.from(message.matchAll(pattern), ([, name = '']) => name);
}

function patternFor(message: string, key: ObjectKey): RegExp | undefined {
  if (isWebhookConfiguration(key)) return OF_WEBHOOKS;
  if (key.group === '' || key.group === ADMISSION) return NAMED.get(key.kind);
  if (key.group === GATEKEEPER) return message.includes('gatekeeper') ? OF_GATEKEEPER : undefined;
  return isOfKyverno(key) && key.kind.endsWith('Policy') && message.includes('kyverno')
    ? OF_KYVERNO
    : undefined;
}

function isWebhookConfiguration({ group, kind }: ObjectKey): boolean {
  return group === ADMISSION && kind.endsWith('WebhookConfiguration');
}

/** Whether the refusal names a rule of this object. */
export function isNamedRule(message: string, object: KubeObject): boolean {
  const key = keyOf(object);
  const own = isWebhookConfiguration(key) ? webhooksOf(object) : [key.name];
  return rulesIn(message, key).some((name) => own.includes(name));
}

/** Whether the object exempts others from a policy that the refusal names. */
export function isException(message: string, { key, object }: PlannedObject): boolean {
  if (!isOfKyverno(key) || key.kind !== 'PolicyException') return false;
  const named = rulesIn(message, { ...key, kind: 'Policy' });
  return [...listAt(object, ['spec', 'exceptions']), ...listAt(object, ['spec', 'policyRefs'])]
    .map((one) => textAt(one, '/policyName') ?? textAt(one, '/name') ?? '')
    .some((name) => named.includes(name.slice(name.indexOf('/') + 1)));
}

/**
 * The objects of the render that hold the rule which rejects one, and can be applied in time. Those of a later stage of its wave can: they
 * go ahead of their turn.
 */
export function rulesFor(
  message: string,
  refused: PlannedObject,
  render: readonly PlannedObject[],
): PlannedObject[] {
  const { namespace } = refused.key;
  const storageClass = textAt(refused.object, '/spec/storageClassName');
  const isUnnamedRule = ({ kind, name }: ObjectKey): boolean => {
    if (kind === 'Namespace')
      return name === namespace && (isDenial(message) || message.includes('violates PodSecurity'));
    if (kind === 'StorageClass')
      return name === (storageClass ?? name) && message.includes('must support resize');
    return (
      kind === 'LimitRange' &&
      /usage per (?:Container|Pod|PersistentVolumeClaim) is|limit to request ratio per/.test(message)
    );
  };
  return render.filter((rule) => {
    const { key } = rule;
    const isInTime = key.group === ADMISSION ? rule.wave <= refused.wave : compareOrder(rule, refused) <= 0;
    if (rule === refused || !isInTime || !['', namespace].includes(key.namespace)) return false;
    return isUnnamedRule(key) || isNamedRule(message, rule.object);
  });
}

/** These appear on all objects at once. */
const IDLE_LABELS = [
  'helm.sh/chart',
  'chart',
  'app.kubernetes.io/version',
  RELEASE_LABEL,
  RELEASE_NAMESPACE_LABEL,
];

/** What admission may decide by, without what changes with any version: annotations, certificates, and labels such as a commit. */
export function substanceOf(object: KubeObject): object {
  const labels = Object.entries(omit(object.metadata.labels ?? {}, ...IDLE_LABELS)).map(
    ([name, value]) => [name, /\d/.test(value) && !name.startsWith('pod-security.') ? 'any' : value] as const,
  );
  const webhooks = listAt(object, ['webhooks'])
    .filter(isMap)
    .map((webhook) => omit(webhook, 'clientConfig'));
  return { ...omit(object, 'apiVersion', 'status'), metadata: Object.fromEntries(labels), webhooks };
}
