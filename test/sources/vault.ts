import { spawn } from 'node:child_process';
import { expect, onTestFinished } from 'vitest';
import { judgingProgram } from '../controlplane/conda.ts';
import { freePorts } from '../controlplane/ports.ts';
import { endAll, tied } from '../controlplane/processes.ts';
import { CANARY } from '../support/canary.ts';

/** A real Vault for the rest of the test, with the transit key `shop`. Its root token is the planted secret. */
export async function startVault() {
  const host = `127.0.0.1:${(await freePorts(1)).join()}`;
  const args = [
    'server',
    '-dev',
    '-dev-no-store-token',
    `-dev-root-token-id=${CANARY}`,
    `-dev-listen-address=${host}`,
  ];
  const { pid } = spawn(...tied(await judgingProgram('vault'), args), { stdio: 'ignore' });
  onTestFinished(() => endAll(pid === undefined ? [] : [pid]));
  const post = async (path: string, body: object) => {
    const answer = await fetch(`http://${host}/v1/${path}`, {
      method: 'POST',
      headers: { 'x-vault-token': CANARY },
      body: JSON.stringify(body),
    });
    if (!answer.ok) throw new Error(`${path}: ${await answer.text()}`);
    return true;
  };
  await expect.poll(() => post('sys/mounts/transit', { type: 'transit' })).toBe(true);
  await post('transit/keys/shop', {});
  return { address: `http://${host}`, post };
}
