import { parseDuration } from '../../api/duration.ts';
import express, { type Express, type NextFunction, type Request, type Response } from 'express';
import type { Log } from '../../runtime/program/log.ts';
import type { Metrics } from '../base/metrics.ts';
import type { AdmissionRequest } from '../review/admissionReview.ts';
import { type AdmissionDecision, reviewResponse } from '../review/verdict.ts';
import { readBody } from './body.ts';
import { answerError } from './errors.ts';

/** Answers a request with this body. The signal aborts when the answer is due. */
export type Handler = (
  body: Uint8Array,
  signal: AbortSignal,
) => Promise<{ request: AdmissionRequest; verdict: AdmissionDecision }>;

export interface AppServices {
  /** Handlers by path. */
  handlers: Readonly<Record<string, Handler>>;
  /** Whether only the API server knows this last part of a path. It is empty if the path has only one part. */
  isForApiServer: (secretPath: string) => boolean;
  /** Returns the reason why the webhook is not ready; undefined if it is. */
  notReady: () => string | undefined;
  metrics: Metrics;
  /** Another server has `/metrics`. */
  isWithoutMetrics: boolean;
  log: Log;
}

/**
 * Creates the routes: one per handler, plus `/healthz`, `/readyz` and `/metrics`. No request can crash the
 * process.
 */
export function createApp(services: AppServices): Express {
  const { handlers, isForApiServer, notReady, metrics, log } = services;
  const app = newApp();
  app.get('/healthz', (_, response) => void response.type('text').send('ok\n'));
  app.get('/readyz', (_, response) => {
    const why = notReady();
    response
      .status(why === undefined ? 200 : 503)
      .type('text')
      .send(`${why ?? 'ok'}\n`);
  });
  if (!services.isWithoutMetrics) app.get('/metrics', metricsPage(metrics));
  for (const [path, handler] of Object.entries(handlers))
    app.post(
      `${path}{/:secretPath}`,
      only(isForApiServer),
      timed(path, metrics),
      setDeadline,
      readBody,
      review(path, handler, metrics, log),
    );
  app.use(notFound);
  app.use(answerError(Object.keys(handlers), metrics, log));
  return app;
}

/** Creates the route `/metrics` alone. */
export function createMetricsApp(metrics: Metrics): Express {
  return newApp().get('/metrics', metricsPage(metrics)).use(notFound);
}

function newApp(): Express {
  return express().disable('x-powered-by').disable('etag');
}

function metricsPage({ registry }: Metrics) {
  return async (_: Request, response: Response): Promise<void> => {
    response.type(registry.contentType).send(await registry.metrics());
  };
}

function notFound(_: Request, response: Response): void {
  response.status(404).type('text').send('not found\n');
}

/** Other requests get the same answer as those for unknown paths. */
function only(isForApiServer: AppServices['isForApiServer']) {
  return ({ params }: Request<{ secretPath?: string }>, _: Response, next: NextFunction): void =>
    next(isForApiServer(params.secretPath ?? '') ? undefined : 'route');
}

function timed(path: string, { duration }: Metrics) {
  return (_: Request, response: Response, next: () => void): void => {
    const end = duration.startTimer({ path });
    response.once('close', () => void end());
    next();
  };
}

function review(path: string, handler: Handler, metrics: Metrics, log: Log) {
  return async (request: Request, response: Response<unknown, Locals>): Promise<void> => {
    // Without a body, Express sets an empty object.
    const body: unknown = request.body;
    const bytes = body instanceof Uint8Array ? body : new Uint8Array();
    const { request: asked, verdict } = await handler(bytes, response.locals.deadline);
    metrics.requests.inc({ path, verdict: outcomeOf(verdict) });
    if (!verdict.allowed) log.info({ path, ...described(asked) }, 'rejected');
    response.json(reviewResponse(asked.uid, verdict));
  };
}

/** The API server waits so long for an answer, unless it says how long. */
const PATIENCE_MS = 10_000;
/** The part of that time after which the webhook answers, ready or not: the error of the API server would show the secret path. */
const IN_TIME = 0.75;

interface Locals {
  deadline: AbortSignal;
}

function setDeadline({ query }: Request, { locals }: Response<unknown, Locals>, next: () => void): void {
  const { timeout } = query;
  const limitMs = (typeof timeout === 'string' ? parseDuration(timeout) : undefined) ?? PATIENCE_MS;
  locals.deadline = AbortSignal.timeout(IN_TIME * limitMs);
  next();
}

function outcomeOf(verdict: AdmissionDecision): string {
  if (!verdict.allowed) return 'rejected';
  if ((verdict.patch ?? []).length > 0) return 'patched';
  return (verdict.warnings ?? []).length > 0 ? 'warned' : 'allowed';
}

/** Log fields of a request. Never includes the content, because a source may contain Secrets. */
function described({ uid, user, operation, kind, namespace, name }: AdmissionRequest): object {
  return { uid, user, operation, kind: kind.kind, namespace, name };
}
