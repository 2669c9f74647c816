import { subscribe } from 'node:diagnostics_channel';
import type { Socket } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import type { DiagnosticsChannel } from 'undici';
import { type Lag, lagOf } from '../support/lag.ts';

// Loaded into a program before its own code. What it receives is late, but in order on each connection, which is all that
// Kubernetes promises.

// The sandboxes that it starts may not read this file.
delete process.env['NODE_OPTIONS'];

/** The sender waits if more is on its way. */
const MAX_BYTES = 1024 ** 2;

const carried = new WeakMap<Socket, Lag>();

subscribe('undici:client:sendHeaders', (message) => {
  const { request, socket } = message as DiagnosticsChannel.ClientSendHeadersMessage;
  if (!carried.has(socket)) makeLate(socket);
  carried.set(socket, /[?&]watch=/.test(request.path) ? 'watches' : 'answers');
});

function makeLate(socket: Socket): void {
  const push = socket.push.bind(socket);
  let delivered: Promise<unknown> = Promise.resolve();
  let bytes = 0;
  socket.push = (chunk: Buffer | null): boolean => {
    const size = chunk?.length ?? 0;
    bytes += size;
    const ms = lagOf(carried.get(socket) ?? 'answers');
    delivered = Promise.all([delivered, ms > 0 ? delay(ms) : Promise.resolve()]).then(() => {
      bytes -= size;
      return !socket.destroyed && push(chunk);
    });
    return bytes + socket.readableLength < MAX_BYTES;
  };
}
