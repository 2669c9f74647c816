import { isRecord, textOf } from './transport/errors.ts';
import type { Transport } from './transport/transport.ts';

/** Who issues the tokens of the ServiceAccounts of a cluster. @throws the errors of Transport */
export async function issuerOf(transport: Transport): Promise<string> {
  const { body } = await transport.request({ method: 'GET', path: '/.well-known/openid-configuration' });
  return isRecord(body) ? textOf(body['issuer']) : '';
}
