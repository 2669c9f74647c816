import type { ErrorRequestHandler } from 'express';
import type { Log } from '../../runtime/program/log.ts';
import type { Metrics } from '../base/metrics.ts';
import { MalformedReview } from '../review/admissionReview.ts';
import { UnsupportedBody } from './body.ts';
import { NotReady } from './notReady.ts';

/**
 * Express error handler: answers with an HTTP status and one line.
 * @param paths known paths, which are used as metric labels
 */
export function answerError(paths: readonly string[], { requests }: Metrics, log: Log): ErrorRequestHandler {
  // Express recognises an error handler by its four parameters.
  return (error: unknown, request, response, next) => {
    const { status, message } = answerFor(error);
    // Clients can request any path, and part of it is a secret.
    const path = paths.find((known) => request.path.startsWith(known)) ?? 'other';
    requests.inc({ path, verdict: status >= 500 ? 'failed' : 'malformed' });
    if (status === 500) log.error({ path, err: error }, 'request failed');
    else log.info({ path, status, message }, 'request rejected');
    if (response.headersSent) {
      next(error);
      return;
    }
    response.status(status).type('text').send(`${message}\n`);
  };
}

function answerFor(error: unknown): { status: number; message: string } {
  if (error instanceof MalformedReview) return { status: 400, message: error.message };
  if (error instanceof UnsupportedBody) return { status: 415, message: error.message };
  if (error instanceof NotReady) return { status: 503, message: error.message };
  const status = statusOf(error);
  if (status !== undefined) return { status, message: MESSAGES[status] ?? 'cannot read the body' };
  return { status: 500, message: 'internal error: see the log of the webhook' };
}

/** Replaces the messages of the body parser, because they quote the body. */
const MESSAGES: Readonly<Record<number, string>> = {
  400: 'the body is not a JSON object',
  413: 'the body is larger than 8 MiB',
  415: 'the body must not be compressed',
};

function statusOf(error: unknown): number | undefined {
  const status: unknown = error instanceof Error && 'status' in error ? error.status : undefined;
  return typeof status === 'number' && status >= 400 && status < 500 ? status : undefined;
}
