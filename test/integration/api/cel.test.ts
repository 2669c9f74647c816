import { expect, it, onTestFinished } from 'vitest';
import { useCluster, useNamespace } from '../../controlplane/fixture.ts';
import { RefusingPolicy } from '../../support/admissionPolicy.ts';
import { OPTIONALS } from '../../unit/engine/cel/optionals.ts';

/** That of language.test.ts. The values of a map need one type. */
const SELF = `{'status': {
  'replicas': dyn(3), 'labels': dyn({'a': 'x', 'b': 'y'}), 'conditions': dyn([{'type': 'Ready'}, {'reason': 'Late'}])
}}`;
const cluster = useCluster();
const namespace = useNamespace(cluster);

it('The expressions with optionals that are true for Convoy are true for the API server', async () => {
  const results = OPTIONALS.map((text, index) => `((${text}) ? '' : '${index} ')`).join(' + ');
  const says = `[dyn(${SELF})].map(self, 'false: [' + ${results} + ']')[0]`;
  const path = `/api/v1/namespaces/${namespace()}/configmaps?dryRun=All`;
  const probe = () => cluster.api.request('POST', path, { metadata: { name: 'probe' } });
  const watched = { resource: 'configmaps', operation: 'CREATE', allows: 'false', says } as const;
  const policy = await RefusingPolicy.start(cluster.api, namespace(), watched, probe);
  onTestFinished(() => policy.end());
  expect((await probe()).body['message']).toMatch(/false: \[\]$/);
});
