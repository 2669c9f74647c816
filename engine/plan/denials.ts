import type { KubeObject, ObjectKey } from '../../api/object.ts';
import type { V1ServiceSpec, Wire } from '../../api/wire.ts';
import { isBuiltInGroup } from '../objects/builtIn.ts';

// Admission webhooks may look at other objects, and only their words say so (docs/reference/applying.md, "Before anything is applied").

const MISSING =
  /not (?:be )?found|(?:not|n't|must) exist|no such|non-?existent|(?:not|n't|unable to|failed to) (?:find|get|fetch|load)/i;
const TAKEN = /already|overlap|conflict|duplicate|in use/i;
const COMMON_KINDS = /^(?:secret|configmap|service|serviceaccount|deployment|namespace|\w+class)(?:e?s)?$/;
const SECOND_DEFAULT = /PriorityClass \S+ is already marked as default/;
const NO_DRY_RUN =
  /admission webhook "[^"]+" .*(?:not support dry.?run|denied in dry.?run| dry.?run (?:is )?not (?:supported|allowed))/i;

const ALLOCATED =
  /(\d+): provided port is already allocated|allocate IP (\S+): provided IP is already allocated/g;

/** The node ports and cluster IPs that another Service has. */
export function addressesIn(message: string): string[] {
  return Array.from(message.matchAll(ALLOCATED), ([, port, address = '']) => port ?? address);
}

/** Whether this Service has one of them. */
export function holdsAddress(message: string, { spec = {} }: KubeObject): boolean {
  const { ports = [], clusterIPs = [] } = spec as Wire<V1ServiceSpec>;
  const own = [...ports.map(({ nodePort }) => String(nodePort)), ...clusterIPs];
  return addressesIn(message).some((one) => own.includes(one));
}

/** Whether another object has something that only one can have. */
export function isTaken(message: string): boolean {
  return addressesIn(message).length > 0 || SECOND_DEFAULT.test(message);
}

/** Whether an admission webhook or policy has rejected the request. */
export function isDenial(message: string): boolean {
  return /admission webhook "[^"]+" denied the request|ValidatingAdmissionPolicy '.* denied request/.test(
    message,
  );
}

/** Whether a webhook denies every dry run, whatever the object. */
export function deniesDryRuns(message: string): boolean {
  return NO_DRY_RUN.test(message);
}

function reasonIn(message: string): string {
  return (
    /admission webhook "[^"]+" denied the request:(.*)/s.exec(message)?.[1] ??
    SECOND_DEFAULT.exec(message)?.[0] ??
    ''
  );
}

/** Whether the webhook may answer differently once it has seen a change of another object. */
export function dependsOnOthers(message: string): boolean {
  const reason = reasonIn(message);
  return MISSING.test(reason) || TAKEN.test(reason);
}

/** Whether the denial says that this object has something that the rejected one needs for itself, such as a host. */
export function blamesHolder(
  message: string,
  key: ObjectKey,
  refused: Pick<ObjectKey, 'namespace'>,
): boolean {
  const reason = reasonIn(message);
  const isNear = ['', refused.namespace].includes(key.namespace);
  return (
    reason.includes(isNear ? key.name : `${key.namespace}/${key.name}`) &&
    TAKEN.test(reason) &&
    namesWithKind(reason, key)
  );
}

/** Whether the denial says that this object, or something in it, is missing. */
export function blamesMissing(message: string, key: ObjectKey, refused: ObjectKey): boolean {
  const reason = reasonIn(message);
  if (!reason.includes(key.name) || !MISSING.test(reason)) return false;
  // A custom resource may stand for the Secret that its operator makes of it.
  const mayMeanIt = ({ isMarked, after }: Mention): boolean =>
    isMarked && !(isBuiltInGroup(key.group) && COMMON_KINDS.test(after));
  // The objects of a chart share a name, and most denials repeat that of the rejected one.
  const isPlain = key.name !== refused.name && mentionsOf(reason, key).some(mayMeanIt);
  return isPlain || namesWithKind(reason, key);
}

function namesWithKind(reason: string, key: ObjectKey): boolean {
  const kind = key.kind.toLowerCase();
  const words = [kind, `${kind}s`, `${kind}es`, ...(kind === 'horizontalpodautoscaler' ? ['hpa'] : [])];
  return mentionsOf(reason, key).some(({ after }) => words.includes(after));
}

interface Mention {
  /** The word before it, in lower case and without an API group. */
  after: string;
  /** It is in quotes, or has its namespace. */
  isMarked: boolean;
}

function mentionsOf(reason: string, { name, namespace }: ObjectKey): Mention[] {
  const words = [...reason.matchAll(/(["'`]?)(\w(?:[\w./-]*\w)?)/g)];
  return words.flatMap(([, quote, word], index) => {
    if (word !== name && word !== `${namespace}/${name}`) return [];
    const [after = ''] = (words[index - 1]?.[2] ?? '').toLowerCase().split('.');
    return { after, isMarked: quote !== '' || word !== name };
  });
}
