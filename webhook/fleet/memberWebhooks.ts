import { hash } from 'node:crypto';
import type { Fleet } from '../../api/fleet/fleet.ts';
import { groupOf, versionOf } from '../../api/object.ts';
import { byAge } from '../../engine/fleet/members/membership.ts';

/** The end of the names of the webhooks that are added for Fleets. */
export const MEMBER_WEBHOOKS = '.members.convoy.kumodo.io';
/** The API server matches every write against each of them. The controller corrects the members of the other Fleets. */
const MAX_WEBHOOKS = 100;

/**
 * The webhooks, without `clientConfig`, that send members of other kinds than Release here, so that they start with their version and
 * keep it. They fail open. The name of each changes with its content.
 * @param fleets those that may write their members
 */
export function memberWebhooks(fleets: readonly Fleet[]): { name: string }[] {
  const webhooks = inTurns(fleets.filter(({ status }) => status?.memberResource !== undefined)).map(
    (fleet) => {
      const { metadata, spec, status } = fleet;
      const { apiVersion, selector, namespaceSelector } = spec.members;
      const rule = {
        apiGroups: [groupOf(apiVersion)],
        apiVersions: [versionOf(apiVersion)],
        resources: [status?.memberResource],
      };
      const webhook = {
        admissionReviewVersions: ['v1'],
        sideEffects: 'None',
        failurePolicy: 'Ignore',
        timeoutSeconds: 2,
        rules: [{ ...rule, operations: ['CREATE', 'UPDATE'] }],
        objectSelector: selector,
        namespaceSelector: namespaceSelector ?? {
          matchLabels: { 'kubernetes.io/metadata.name': metadata.namespace },
        },
      };
      const name = hash('sha256', JSON.stringify(webhook)).slice(0, 16) + MEMBER_WEBHOOKS;
      return [name, { name, ...webhook }] as const;
    },
  );
  return [...new Map(webhooks).values()].slice(0, MAX_WEBHOOKS);
}

/** The oldest Fleet of each namespace, then the second one of each, and so on, so that no namespace crowds out another. */
function inTurns(fleets: readonly Fleet[]): Fleet[] {
  return [...Map.groupBy(fleets.toSorted(byAge), ({ metadata }) => metadata.namespace).values()]
    .flatMap((ofNamespace) => ofNamespace.map((fleet, turn) => ({ fleet, turn })))
    .sort((a, b) => a.turn - b.turn)
    .map(({ fleet }) => fleet);
}
