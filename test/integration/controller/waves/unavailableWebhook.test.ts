import { expect, test } from 'vitest';
import type { ApiObject } from '../../../controlplane/apiAccess.ts';
import { readyMessage } from '../../../support/releases.ts';
import { documents, useReleases } from '../fixture.ts';
import { boatCrdYaml, boatYaml } from '../objects.ts';

const releases = useReleases();

/** An operator with a CRD, a Deployment, a webhook for its type, and an instance. */
function operator(image: string, { masts, failurePolicy }: { masts: number; failurePolicy: string }): string {
  const group = `${releases.namespace}.convoy.kumodo.io`;
  return documents(
    boatCrdYaml(group),
    boatYaml(group, 'titanic', `{masts: ${masts}}`),
    `
apiVersion: apps/v1
kind: Deployment
metadata: {name: hook}
spec:
  replicas: 1
  selector: {matchLabels: {app: hook}}
  template:
    metadata: {labels: {app: hook}}
    spec: {containers: [{name: main, image: ${image}}]}
`,
    `
apiVersion: v1
kind: Service
metadata: {name: hook}
spec: {selector: {app: hook}, ports: [{port: 443}]}
`,
    `
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: ${releases.namespace}}
webhooks:
  - name: boats.example.com
    sideEffects: None
    timeoutSeconds: 1
    admissionReviewVersions: [v1]
    failurePolicy: ${failurePolicy}
    clientConfig: {service: {name: hook, namespace: ${releases.namespace}}}
    rules: [{apiGroups: [${group}], apiVersions: ['*'], resources: [boats], operations: [CREATE, UPDATE]}]
`,
  );
}

function imageOf(deployment: ApiObject | undefined): string | undefined {
  const { template } = deployment?.['spec'] as {
    template: { spec: { containers: readonly { image: string }[] } };
  };
  return template.spec.containers[0]?.image;
}

/** The API server learns of a changed webhook late, and can miss it until the next change. */
async function answerToUpdate(): Promise<string> {
  const { namespace, cluster } = releases;
  const touch = { metadata: { annotations: { asked: String(Date.now()) } } };
  const configurations = '/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations';
  await cluster.api.must('PATCH', `${configurations}/${namespace}`, touch);
  const boat = `/apis/${namespace}.convoy.kumodo.io/v1/namespaces/${namespace}/boats/titanic`;
  return JSON.stringify((await cluster.api.request('PATCH', `${boat}?dryRun=All`, touch)).body);
}

test('A webhook of the render that is down blocks neither the dry run nor the update that fixes it', async () => {
  await releases.create({ source: { inline: operator('one', { masts: 1, failurePolicy: 'Ignore' }) } });
  await releases.ready('Applied');
  await releases.inline(operator('one', { masts: 1, failurePolicy: 'Fail' }));
  await releases.ready('Applied');
  await expect.poll(answerToUpdate).toContain('failed calling webhook');

  await releases.inline(operator('two', { masts: 2, failurePolicy: 'Fail' }));
  const failed = await releases.ready('Retrying');
  expect(readyMessage(failed)).toMatch(
    /^\S+\/Boat titanic in \S+: .*failed calling webhook "boats.example.com"/,
  );
  expect(imageOf(await releases.find('deployments/hook', '/apis/apps/v1'))).toBe('two');

  await releases.inline(operator('two', { masts: 2, failurePolicy: 'Ignore' }));
  await releases.ready('Applied');
});
