import { subscribe } from 'node:diagnostics_channel';
import type { Socket } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import type { DiagnosticsChannel } from 'undici';
import { type Lag, lagOf } from '../support/lag.ts';

// Loaded into a program before its own code. What it receives is late, but in order on each connection, which is all that
// Kubernetes promises.

// The sandboxes that it starts may not read this file.
delete process.env['NODE_OPTIONS'];

const carried = new WeakMap<Socket, Lag>();

subscribe('undici:client:sendHeaders', (message) => {
  const { request, socket } = message as DiagnosticsChannel.ClientSendHeadersMessage;
  if (!carried.has(socket)) makeLate(socket);
  carried.set(socket, /[?&]watch=/.test(request.path) ? 'watches' : 'answers');
});

function makeLate(socket: Socket): void {
  const push = socket.push.bind(socket);
  let delivered: Promise<unknown> = Promise.resolve();
  socket.push = (chunk: unknown): boolean => {
    const ms = lagOf(carried.get(socket) ?? 'answers');
    delivered = Promise.all([delivered, ms > 0 ? delay(ms) : Promise.resolve()]).then(
      () => !socket.destroyed && push(chunk),
    );
    return true;
  };
}
