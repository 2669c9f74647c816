import { hash } from 'node:crypto';
import { keyOf, type KubeObject, type ObjectKey } from '../../api/object.ts';
import type { Mutation } from '../../api/release.ts';
import { digestOf } from '../../api/digest.ts';
import { canonicalJson } from '../objects/canonical.ts';
import { RenderError } from '../objects/errors.ts';
import type { RenderLimits } from '../objects/limits.ts';
import type { Scope } from '../objects/types.ts';
import { type SourceFile, type TextFile, selectFiles } from '../source/files.ts';
import { type LeftOut, leftOutOf } from './leftOut.ts';
import { withoutNulls } from './nulls.ts';
import { type ContentRules, rulesOf, renderTexts } from './render.ts';
import type { Content } from '../../api/release.ts';
import { discreetly, maskedVariables } from '../source/masked.ts';

/** The input of a render: either the files of a source, or manifests that replace them. */
export type RenderSource = { files: SourceFile[]; content: Content } | { texts: readonly TextFile[] };

/** Input of one render as plain data, which can be sent to another process. */
export interface RenderJob extends ContentRules {
  source: RenderSource;
  targetNamespace: string;
  mutations: readonly Mutation[];
  allowEmpty: boolean;
  /** Values of the variables in the files; if undefined, no variables are replaced. */
  variables: ReadonlyMap<string, string> | undefined;
  /** Names of the variables whose values must not appear in messages. */
  secret: ReadonlySet<string>;
  /** Scope of each type that the cluster serves, by `group/kind`. */
  scopes: Map<string, Scope>;
  labels: OwnerLabels;
  limits?: Partial<RenderLimits>;
  /** Values from Secrets that are in the texts already. */
  hidden?: readonly string[];
}

/** Labels for every object: `always` overrides the labels in the render, `defaults` does not. */
export interface OwnerLabels {
  always: Record<string, string>;
  defaults: Record<string, string>;
}

/** The request body with which an object is applied. */
export interface Body {
  /** JSON with exact numbers, without fields that are null. */
  text: string;
  /** Hash of the object as it was written, with its nulls: statuses record it for Jobs that must not run again. */
  digest: string;
}

export interface RenderResult {
  /** Does not depend on the order of files, objects or keys. It covers the objects after mutations, with their namespaces. */
  renderRef: string;
  /** Sorted by key. */
  bodies: Body[];
  /** Canonical JSON of the objects without the owner labels; renderRef is its digest. */
  canonical: string;
  warnings: string[];
  /** Objects whose kind is known neither to the cluster nor to the render. */
  unknown: { key: ObjectKey; apiVersion: string }[];
  /** Objects that the source has, but that are neither applied nor pruned. A stored render does not have them. */
  skipped?: ObjectKey[];
  /** Set with `content.leaveOut`. A stored render does not have it. */
  leftOut?: LeftOut;
}

/** The error of a render. It is part of the outcome, because error classes are lost between processes. */
export interface Refused {
  refused: string;
  /** Set if a larger limit for the size could make a difference. */
  isTooLarge?: true;
}

export type RenderOutcome = RenderResult | Refused;

/** Results by the digest of all that they depend on. */
export type KnownRenders = Map<string, RenderResult>;

/**
 * Renders a source to the JSON texts to apply. The owner labels are added after the digest is computed.
 * @param known is asked first, and gets the result
 */
export function runRender(job: RenderJob, known?: KnownRenders): RenderOutcome {
  try {
    return discreetly((isMasked) => (isMasked ? renderOnce(withoutSecrets(job)) : renderOnce(job, known)), {
      mayQuote: (error) => error instanceof RenderError && job.secret.size > 0,
      instead: (second, first) =>
        second === undefined || second instanceof RenderError
          ? new MaskedRefusal(second?.message ?? undisclosed(job), { cause: first })
          : second,
    });
  } catch (error) {
    const refusal = error instanceof MaskedRefusal ? error.cause : error;
    if (!(refusal instanceof RenderError)) throw error;
    return { refused: (error as Error).message, ...(refusal.isTooLarge ? { isTooLarge: true } : {}) };
  }
}

/** Has the message to show. Only its cause knows whether the real values were too large. */
class MaskedRefusal extends Error {}

function undisclosed({ secret }: RenderJob): string {
  const names = [...secret].sort().join(', ');
  return `the source cannot be rendered with the values of ${names}, which come from Secrets and are not shown: check their quotes and line breaks`;
}

/**
 * Replaces the characters of all secret values, so that a comparison of both renders shows where secrets are used.
 */
export function withoutSecrets(job: RenderJob): RenderJob {
  return { ...job, variables: maskedVariables(job.variables ?? new Map(), job.secret), secret: new Set() };
}

/** @throws RenderError */
function renderOnce({ source, ...job }: RenderJob, known?: KnownRenders): RenderResult {
  const texts = 'texts' in source ? source.texts : selectFiles(source.files, source.content.path ?? '.');
  const id = known === undefined ? '' : idOf(job, texts);
  const result = known?.get(id) ?? resultOf(job, texts);
  known?.set(id, result);
  return result;
}

/** Limits and hidden values do not change a result. */
function idOf(job: Omit<RenderJob, 'source'>, texts: readonly TextFile[]): string {
  const { variables, secret, scopes } = job;
  const plain = { ...job, limits: undefined, hidden: undefined };
  return hash(
    'sha256',
    JSON.stringify([texts, plain, variables && [...variables], [...secret], [...scopes]]),
  );
}

function resultOf(job: Omit<RenderJob, 'source'>, texts: readonly TextFile[]): RenderResult {
  const { written, warnings, unknown, skipped, leftOut } = renderTexts(texts, {
    targetNamespace: job.targetNamespace,
    mutations: job.mutations,
    allowEmpty: job.allowEmpty,
    variables: job.variables,
    ...rulesOf(job),
    unknownKinds: 'assume',
    scopeOf: (group, kind) => job.scopes.get(`${group}/${kind}`),
    ...(job.limits === undefined ? {} : { limits: job.limits }),
  });

  const canonical = canonicalJson(written);
  return {
    renderRef: digestOf(canonical),
    canonical,
    bodies: bodiesOf(written, job.labels),
    warnings,
    unknown: unknown.map((object) => ({ key: keyOf(object), apiVersion: object.apiVersion })),
    ...(skipped.length > 0 && { skipped }),
    ...((job.leaveOut ?? []).length > 0 && { leftOut: leftOutOf(leftOut) }),
  };
}

/** Adds the owner labels to objects and serializes them. */
export function bodiesOf(objects: readonly KubeObject[], { always, defaults }: OwnerLabels): Body[] {
  for (const { metadata } of objects) metadata.labels = { ...defaults, ...metadata.labels, ...always };
  return objects.map(bodyOf);
}

function bodyOf(object: KubeObject): Body {
  const written = canonicalJson(object);
  const sent = withoutNulls(object);
  const text = sent === object ? written : canonicalJson(sent);
  return { text, digest: hash('sha256', written, 'base64') };
}
