import colors from 'picocolors';
import { untilCrash } from './crash.ts';
import type { Kubectl } from './programs.ts';
import { showCommand, type Stage } from './run.ts';

const BROKEN = 'manifests/examples/shop-broken-payment.json';
const FIX = '[{"op": "remove", "path": "/spec/mutations/2"}]';
const READY = '.status.conditions[?(@.type=="Ready")]';
const LIMIT = '--timeout=120s';

/** Deploys a broken version: its wave blocks the next one, one command shows why, and fixing it is enough. */
export async function showTrouble(stage: Stage): Promise<void> {
  const { screen, kubectl, info, signal } = stage;
  screen.line(colors.bold('\nA new frontend, and with it a payment service that crashes\n'));
  await screen.step('frontend 7.4.0, payment broken', async () => {
    await kubectl.output('patch', 'release', 'shop', '--type=json', `--patch-file=${BROKEN}`);
    return `kubectl patch release shop --type=json --patch-file=${BROKEN}`;
  });
  await screen.step('the frontend’s wave waits', async () => {
    await kubectl.output(
      'wait',
      'release/shop',
      `--for=jsonpath={${READY}.reason}=WaitingForWaveHealth`,
      LIMIT,
    );
    await untilCrash(info.kubeconfig, 'payment', signal);
    return `the frontend still runs ${await frontendTag(kubectl)}`;
  });
  const message = await kubectl.output('get', 'release', 'shop', '-o', `jsonpath={${READY}.message}`);
  screen.entry('    the Release says:', message, 4);
  await showCommand(stage, 'convoy', 'waves', 'status', 'shop');
  await showCommand(stage, 'convoy', 'release', 'why', 'shop');

  screen.line(colors.bold('\nPayment is fixed\n'));
  await screen.step('payment as it was', async () => {
    await kubectl.output('patch', 'release', 'shop', '--type=json', `--patch=${FIX}`);
    return `kubectl patch release shop --type=json --patch '${FIX}'`;
  });
  await screen.step('the frontend’s wave continues', async () => {
    await kubectl.output('wait', 'release/shop', '--for=condition=Ready', LIMIT);
    return `the frontend runs ${await frontendTag(kubectl)}`;
  });
}

async function frontendTag(kubectl: Kubectl): Promise<string> {
  const image = 'jsonpath={.spec.template.spec.containers[0].image}';
  const name = await kubectl.output('get', 'deployment', 'frontend', '-n', 'shop', '-o', image);
  return name.slice(name.lastIndexOf(':') + 1);
}
