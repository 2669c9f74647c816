import colors from 'picocolors';
import type { Stage } from './run.ts';

const INVALID = 'manifests/examples/invalid.yaml';
const MUTATION = {
  type: 'syncWave',
  target: { name: 'database' },
  waveStrategy: { wave: 1, strategy: 'waitForHealthy' },
};
/** The mutation puts objects with this name into the wave of the database. */
const OBJECT = ['configmap', 'database'];

/** Shows what Convoy does when an object is written: it rejects an invalid Release, and adds the wave of an object. */
export async function showWebhook({ screen, kubectl }: Stage): Promise<void> {
  screen.line(colors.bold('\nConvoy checks what is written to the cluster\n'));
  let message = '';
  await screen.step('an invalid Release is rejected', async () => {
    message = await kubectl.rejection('apply', '-f', INVALID);
    return `kubectl apply -f ${INVALID}`;
  });
  screen.entry('    the API server says:', message, 4);

  await screen.step('a mutation sets a wave by name', async () => {
    const patch = JSON.stringify({ spec: { mutations: [MUTATION] } });
    await kubectl.output('patch', 'release', 'shop', '--type=merge', '-p', patch);
    await kubectl.output('convoy', 'release', 'sync', 'shop', '--wait');
    return `kubectl patch release shop --type=merge -p '${patch}'`;
  });
  await kubectl.output('create', ...OBJECT);
  await screen.step('a labeled object gets its wave', async () => {
    const label = ['label', ...OBJECT, 'convoy.kumodo.io/release=shop'];
    await kubectl.output(...label);
    return `kubectl ${label.join(' ')}`;
  });
  const annotations = await kubectl.output('annotate', ...OBJECT, '--list');
  screen.entry('    its new annotations:', annotations.replaceAll('\n', ', '), 4);
}
