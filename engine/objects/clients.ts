import { groupKindOf, type KubeObject } from '../../api/object.ts';
import { listAt } from './podSpec.ts';
import { valueAt } from './pointer.ts';

const CLIENTS: Readonly<Record<string, (object: KubeObject) => unknown[]>> = {
  'admissionregistration.k8s.io/ValidatingWebhookConfiguration': ofWebhooks,
  'admissionregistration.k8s.io/MutatingWebhookConfiguration': ofWebhooks,
  'apiregistration.k8s.io/APIService': ({ spec }) => [spec],
  'apiextensions.k8s.io/CustomResourceDefinition': ({ spec }) => [
    valueAt(spec, '/conversion/webhook/clientConfig'),
  ],
};

/** The parts of an object that name a server for the API server to call, and the `caBundle` to verify it. */
export function clientsOf(object: KubeObject): unknown[] {
  return CLIENTS[groupKindOf(object)]?.(object) ?? [];
}

function ofWebhooks(object: KubeObject): unknown[] {
  return listAt(object, ['webhooks']).map((webhook) => valueAt(webhook, '/clientConfig'));
}
