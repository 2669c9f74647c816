import type { Session } from './session.ts';

/** The time of the API server, to the second. The clock of this machine may be wrong. */
export async function serverTime({ transport }: Session): Promise<Date> {
  const { headers } = await transport.request({ method: 'GET', path: '/version' });
  const time = Date.parse([headers['date']].flat()[0] ?? '');
  return Number.isNaN(time) ? new Date() : new Date(time);
}
