import { createServer } from 'node:http';
import { expect, test } from 'vitest';
import { AllowedNetworks } from '../../../runtime/web/allowedNetworks.ts';
import { ask } from '../../../source/identity/exchange.ts';
import { listening } from '../../support/loginProxy.ts';

test.each([
  ['error validating token: error verifying token signature: fetching keys: connection refused', false],
  ['error configuring token validator: oidc discovery has failed', false],
  ['role "web" could not be found', true],
  ['error validating token: invalid subject (sub) claim', true],
])('If Vault answers 400 with %j, the login is denied: %s', async (reason, isDenial) => {
  const server = createServer((_, response) =>
    response.writeHead(400).end(JSON.stringify({ errors: [reason] })),
  );
  const account = { label: 'deployer', networks: new AllowedNetworks({ local: true }) };
  const claims = { issuer: 'a', subject: 'b', audience: 'c' };
  const question = {
    service: 'Vault',
    url: `http://127.0.0.1:${await listening(server)}/`,
    body: '{}',
    claims,
  };
  await expect(ask(account as never, question)).rejects.toMatchObject({ isDenial, isOutage: false });
});
