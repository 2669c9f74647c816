// Flux can be installed so that an application without a ServiceAccount has no rights.
import { valueAt } from '../objects/pointer.ts';
import type { Foreign, Imported } from './imported.ts';
import { instanceIn } from './fluxSource.ts';

/** Reports the Releases that would get more rights than Flux has given them. Modifies the findings. */
export function reportLostLockdown(all: readonly Imported[], input: readonly Foreign[]): void {
  const lock = input.find(
    ({ object }) =>
      instanceIn(object).at('cluster').flag('multitenant') === true ||
      (['Deployment', 'FluxInstance'].includes(object.kind) &&
        JSON.stringify(valueAt(object, '/spec') ?? '').includes('--default-service-account')),
  )?.object;
  if (lock === undefined) return;
  const why = `${lock.kind} ${lock.metadata.name} makes Flux use a default account, but the handover grants cluster-admin: name that account here`;
  for (const { from, release, findings } of all)
    if (from.object.apiVersion.includes('fluxcd') && release && release.spec.serviceAccountName === undefined)
      findings.push({ field: 'spec.serviceAccountName', fate: 'edit', why });
}
