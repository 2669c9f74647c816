// The second part of `make demo`: a version with a crashing service stops at its gate, and is rolled back.
import { cp, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import colors from 'picocolors';
import { ROOT, showCommand, type Stage } from './run.ts';
import { SHOP_FOLDER } from './shop.ts';

const PODS = '  template:\n    metadata:\n';
const CRASH = '      annotations: {convoy.kumodo.io/test-fail: crash}\n';

/** @param folder receives the broken copy of the shop */
export async function showRollback(stage: Stage, folder: string): Promise<void> {
  const { screen, kubectl } = stage;
  const broken = join(folder, 'shop');
  await cp(join(ROOT, SHOP_FOLDER), broken, { recursive: true });
  await edit(join(broken, 'frontend.yaml'), 'frontend:7.3.0', 'frontend:7.4.0');
  await edit(join(broken, 'payment.yaml'), PODS, PODS + CRASH);

  screen.line(colors.bold('\nThe next version has the frontend 7.4.0, and a payment service that crashes'));
  // Simulated pods have no logs.
  const apply = ['convoy', 'apply', 'shop', '-f', broken, '--deadline', '6s', '--no-logs'];
  screen.line(colors.bold(`\n$ kubectl ${apply.join(' ')}\n`));
  await kubectl.show(apply, { exitCode: 1 });
  screen.line();
  await screen.step('the frontend’s wave never began', async () => {
    const image = 'jsonpath={.spec.template.spec.containers[0].image}';
    return `it runs ${await kubectl.output('get', 'deployment', 'frontend', '-n', 'shop', '-o', image)}`;
  });
  await showCommand(stage, 'convoy', 'apply', 'shop', '-f', SHOP_FOLDER);
}

async function edit(file: string, before: string, after: string): Promise<void> {
  await writeFile(file, (await readFile(file, 'utf8')).replace(before, after));
}
