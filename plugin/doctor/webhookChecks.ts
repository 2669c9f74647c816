import { X509Certificate } from 'node:crypto';
import type { V1ValidatingWebhookConfiguration, Wire } from '../../api/wire.ts';
import { isTrusted } from '../install/webhookCheck.ts';
import { rightsFindings, problemsOf } from './controllerChecks.ts';
import { type Check, error, UPGRADE } from './finding.ts';
import { DEFAULT_WEBHOOK_PORT } from '../../engine/installation/installation.ts';

/** Faults of the admission webhook. */
export const WEBHOOK_CHECKS: Readonly<Record<string, Check>> = {
  'webhook exists': ({ webhooks, controllers, unread }) => {
    if (webhooks.length > 0 || controllers.length === 0 || unread.includes('Deployments')) return [];
    return error('there is no webhook: invalid Releases are not rejected', [UPGRADE]);
  },

  'pods of the webhook': ({ webhooks }) => webhooks.flatMap((one) => problemsOf(one, 'webhook')),

  'webhook is registered': ({ wanted, configurations, webhooks, unread }) => {
    if (webhooks.length === 0 || unread.some((what) => what.endsWith('WebhookConfiguration'))) return [];
    return wanted.webhooks.flatMap((object) => {
      const { kind, metadata } = object;
      const live = configurations.get(`${kind} ${metadata.name}`);
      if (live === undefined)
        return error(`the API server does not ask the webhook: there is no ${kind} ${metadata.name}`, [
          UPGRADE,
        ]);
      if (!isTrusted(live))
        return error(`the API server does not trust the webhook: ${kind} ${metadata.name} has no CA bundle`, [
          `kubectl -n ${webhooks[0]?.namespace ?? ''} rollout restart deployment convoy-webhook`,
        ]);
      return [];
    });
  },

  'webhook is required': ({ wanted, configurations }) =>
    wanted.webhooks.flatMap((object) => {
      const live = configurations.get(`${object.kind} ${object.metadata.name}`);
      const policies = policiesOf(live);
      const weak = [...policiesOf(object)].filter(
        ([name, policy]) => policy === 'Fail' && policies.get(name) === 'Ignore',
      );
      if (weak.length === 0) return [];
      return error(
        `${object.kind} ${object.metadata.name} ignores failures: invalid Releases can be created`,
        [`${UPGRADE} --force`],
        `failurePolicy of ${weak.map(([name]) => name).join(', ')} is Ignore`,
      );
    }),

  'certificate of the webhook': ({ certificate, webhooks, now }) => {
    if (certificate === undefined) return [];
    const { namespace = '' } = webhooks[0] ?? {};
    const fix = [`kubectl -n ${namespace} delete secret convoy-webhook-tls`, 'The webhook creates it again.'];
    const end = validTo(certificate);
    if (end === undefined) return error('the certificate of the webhook cannot be read', fix);
    if (end > now) return [];
    return error(`the certificate of the webhook expired on ${end.toISOString().slice(0, 10)}`, fix);
  },

  'webhook answers': ({ webhookError, webhooks }) => {
    if (webhookError === undefined || webhooks.length === 0) return [];
    const { namespace = '', args = [] } = webhooks[0] ?? {};
    const port = /--listen[= ]\S*:(\d+)/.exec(args.join(' '))?.[1] ?? DEFAULT_WEBHOOK_PORT;
    return error(
      'the webhook does not check Releases',
      [
        `kubectl -n ${namespace} logs deployment/convoy-webhook`,
        `Let the API server reach port ${port} of its pods: check firewalls and NetworkPolicies.`,
      ],
      webhookError,
    );
  },

  'rights of the webhook': (facts) => rightsFindings(facts, facts.webhooks, 'convoy-webhook'),
};

function policiesOf(configuration: object | undefined): Map<string, string | undefined> {
  const { webhooks = [] } = (configuration ?? {}) as Wire<V1ValidatingWebhookConfiguration>;
  return new Map(webhooks.map(({ name, failurePolicy }) => [name, failurePolicy]));
}

function validTo(pem: string): Date | undefined {
  try {
    return new Date(new X509Certificate(pem).validTo);
  } catch {
    return undefined;
  }
}
