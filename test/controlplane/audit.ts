import { once } from 'node:events';
import { existsSync, watch } from 'node:fs';
import { open } from 'node:fs/promises';
import type { ApiObject } from './apiAccess.ts';
import { WAIT_LIMIT_MS } from './limits.ts';

/**
 * The fields of an audit event that tests use. Times have microseconds, such as 2026-05-01T10:00:00.123456Z.
 */
export interface AuditEvent {
  auditID: string;
  stage: 'RequestReceived' | 'ResponseStarted' | 'ResponseComplete' | 'Panic';
  requestReceivedTimestamp: string;
  stageTimestamp: string;
  verb: string;
  requestURI: string;
  user: { username: string; groups?: string[] };
  impersonatedUser?: { username: string };
  userAgent?: string;
  objectRef?: {
    resource: string;
    apiGroup?: string;
    apiVersion?: string;
    namespace?: string;
    name?: string;
    subresource?: string;
  };
  responseStatus?: { code?: number; reason?: string };
  /** Request body, if the audit policy includes it. */
  requestObject?: ApiObject;
}

function eventsIn(lines: string): AuditEvent[] {
  return lines
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => JSON.parse(line) as AuditEvent);
}

const CHUNK_BYTES = 16 * 1024;

/**
 * Returns where the last whole event ends. The size of the file does not tell: it grows page by page during a write.
 * Returns 0 before the first request, when the file does not exist yet.
 */
async function endOfEvents(path: string): Promise<number> {
  if (!existsSync(path)) return 0;
  const file = await open(path);
  try {
    for (let end = (await file.stat()).size; end > 0; end -= CHUNK_BYTES) {
      const start = Math.max(0, end - CHUNK_BYTES);
      const { buffer } = await file.read(Buffer.alloc(end - start), 0, end - start, start);
      const newline = buffer.lastIndexOf('\n');
      if (newline >= 0) return start + newline + 1;
    }
    return 0;
  } finally {
    await file.close();
  }
}

/** The audit log of an API server since the last call of `startHere`. */
export class AuditLog {
  readonly #path: string;
  #from = 0;

  constructor(path: string) {
    this.#path = path;
  }

  /** Ignores all events that have been logged so far. */
  async startHere(): Promise<void> {
    this.#from = await endOfEvents(this.#path);
  }

  /** Returns the number of requests. */
  async requests(): Promise<number> {
    const events = await this.events();
    return events.filter(({ stage }) => stage === 'RequestReceived').length;
  }

  /** Returns all events so far, in the order in which they were written. */
  events(): Promise<AuditEvent[]> {
    return new AuditTail(this.#path, this.#from).read();
  }

  /**
   * Waits for an event, because the API server may log ResponseComplete after the client has received the
   * response.
   * @throws after `timeoutMs`
   */
  async waitFor(predicate: (event: AuditEvent) => boolean, timeoutMs = WAIT_LIMIT_MS): Promise<AuditEvent> {
    let found: AuditEvent | undefined;
    const signal = AbortSignal.timeout(timeoutMs);
    const keep = (event: AuditEvent): boolean => {
      if (found === undefined && predicate(event)) found = event;
      return found !== undefined;
    };
    await new AuditTail(this.#path, this.#from).waitFor(1, keep, signal);
    if (found === undefined) throw new Error(`no such audit event within ${timeoutMs} ms`);
    return found;
  }

  /** Returns a reader for events that are logged from now on. */
  async tail(): Promise<AuditTail> {
    return new AuditTail(this.#path, await endOfEvents(this.#path));
  }
}

/** Reads new events from an audit log. */
export class AuditTail {
  readonly #path: string;
  #offset: number;

  constructor(path: string, offset: number) {
    this.#path = path;
    this.#offset = offset;
  }

  /** Returns the events since the last call, in the order in which they were written. */
  async read(): Promise<AuditEvent[]> {
    const file = await open(this.#path);
    try {
      const { size } = await file.stat();
      const buffer = Buffer.alloc(size - this.#offset);
      const { bytesRead } = await file.read(buffer, 0, buffer.length, this.#offset);
      const whole = buffer.subarray(0, buffer.subarray(0, bytesRead).lastIndexOf('\n') + 1);
      this.#offset += whole.length;
      return eventsIn(whole.toString());
    } finally {
      await file.close();
    }
  }

  /** Waits until `count` new events have satisfied the predicate. */
  async waitFor(
    count: number,
    predicate: (event: AuditEvent) => boolean,
    signal: AbortSignal,
  ): Promise<void> {
    let missing = count;
    const changes = watch(this.#path, { persistent: false, signal });
    const ended = once(signal, 'abort');
    while (missing > 0 && !signal.aborted) {
      const changed = once(changes, 'change');
      changed.catch(() => undefined);
      missing -= (await this.read()).filter(predicate).length;
      if (missing > 0) await Promise.race([changed, ended]);
    }
    changes.close();
  }
}
