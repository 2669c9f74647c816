import express, { type NextFunction, type Request, type RequestHandler, type Response } from 'express';
import pLimit from 'p-limit';

/** Room for both objects of an update, each up to the 3 MiB limit of the API server. */
const MAX_BODY_BYTES = 8 * 1024 * 1024;
/** Bodies above this size (bytes) take turns, so that they never fill the memory together. */
const LARGE = 64 * 1024;
const AT_ONCE = 8;
const JSON_TYPE = /^application\/json *(?:; *charset=utf-8)? *$/i;

/** The body has a format that no API server sends. */
export class UnsupportedBody extends Error {
  override name = 'UnsupportedBody';
}

const readAll: RequestHandler = express.raw({ limit: MAX_BODY_BYTES, inflate: false, type: () => true });
const semaphore = pLimit(AT_ONCE);

/** Reads the body as bytes: it is parsed where it cannot do harm (webhook/review/reviewer.ts). */
export const readBody = [
  (request: Request, _: Response, next: NextFunction): void => {
    if (!JSON_TYPE.test(request.headers['content-type'] ?? ''))
      throw new UnsupportedBody('the body must be application/json in UTF-8');
    next();
  },
  (request: Request, response: Response, next: NextFunction): void => {
    if (Number(request.headers['content-length'] ?? Infinity) <= LARGE) readAll(request, response, next);
    else void semaphore(() => readLarge(request, response, next));
  },
];

/** Resolves when the body has arrived, or the connection is closed. */
async function readLarge(request: Request, response: Response, next: NextFunction): Promise<void> {
  if (response.closed) return;
  const end = Promise.withResolvers<undefined>();
  response.once('close', () => end.resolve(undefined));
  readAll(request, response, (error?: unknown) => {
    end.resolve(undefined);
    next(error);
  });
  await end.promise;
}
