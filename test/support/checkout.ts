// The application that the demo and the pictures promote: one Deployment for each stage, in a folder with the name of the stage.
import type { Repository } from '../sources/repository.ts';

export interface CheckoutCommit {
  subject: string;
  tag: string;
  crashes?: boolean;
}

/** @returns the id of the commit */
export function commitCheckout(
  repository: Repository,
  stages: readonly string[],
  { subject, tag, crashes = false }: CheckoutCommit,
): Promise<string> {
  const annotations = crashes ? { 'convoy.kumodo.io/test-fail': 'crash' } : {};
  const image = `registry.example.com/checkout:${tag}`;
  const containers = [{ name: 'checkout', image, readinessProbe: { tcpSocket: { port: 8080 } } }];
  const files = stages.map((stage) => {
    const labels = { app: `checkout-${stage}` };
    const template = { metadata: { labels, annotations }, spec: { containers } };
    const spec = { selector: { matchLabels: labels }, template };
    const deployment = { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: labels.app }, spec };
    return [`${stage}/checkout.yaml`, JSON.stringify(deployment)] as const;
  });
  return repository.commit(Object.fromEntries(files), subject);
}
