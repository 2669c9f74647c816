import { connect } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { Tunnel } from '../../../../runtime/web/tunnel.ts';
import { AllowedNetworks } from '../../../../runtime/web/allowedNetworks.ts';

it('continues if a program resets its connection while the name of the server is resolved', async () => {
  const asked = Promise.withResolvers<unknown>();
  const tunnel = await Tunnel.open(Object.assign(new AllowedNetworks(), { lookup: asked.resolve }));
  onTestFinished(() => tunnel.close());
  const client = connect(Number(new URL(tunnel.url).port), '127.0.0.1');
  client.write('CONNECT example.com:443 HTTP/1.1\r\n\r\n');
  await asked.promise;
  client.resetAndDestroy();
  expect((await fetch(tunnel.url)).status).toBe(405);
});
