import type { KubeObject } from '../../api/object.ts';
import { isMap } from '../../engine/objects/value.ts';
import { withoutNulls } from '../../engine/render/nulls.ts';

export const ADMISSION_API_VERSION = 'admission.k8s.io/v1';
const OPERATIONS = ['CREATE', 'UPDATE', 'DELETE', 'CONNECT'] as const;

/** The fields of an AdmissionRequest (admission.k8s.io/v1) that Convoy uses. */
export interface AdmissionRequest {
  uid: string;
  /** Kind of the object in the version that is sent to the webhook. */
  kind: { group: string; version: string; kind: string };
  /** Empty for a cluster-scoped object; for a Namespace, its own name. */
  namespace: string;
  name: string;
  operation: (typeof OPERATIONS)[number];
  /** User name, as authenticated by the API server. */
  user: string;
  /** What else the API server knows about the user, for a review of access. */
  identity?: { uid?: unknown; groups?: unknown; extra?: unknown };
  /** Undefined for a deletion. The name is empty if the API server generates it. */
  object: KubeObject | undefined;
  /** Undefined for a creation. */
  oldObject: KubeObject | undefined;
  fieldManager: string | undefined;
  isDryRun: boolean;
}

/** The request body is not a valid AdmissionReview; the message says why. */
export class MalformedReview extends Error {
  override name = 'MalformedReview';
}

/**
 * Parses and validates the body of a request. Any client can reach the port, so the content is untrusted.
 * @throws MalformedReview
 */
export function readReview(body: unknown): AdmissionRequest {
  const review = map(body, 'the body');
  const { apiVersion, kind } = review;
  expect(
    apiVersion === ADMISSION_API_VERSION && kind === 'AdmissionReview',
    `the body is not an AdmissionReview of ${ADMISSION_API_VERSION}`,
  );
  return readRequest(map(review['request'], 'request'));
}

function readRequest(request: Record<string, unknown>): AdmissionRequest {
  const kind = map(request['kind'], 'request.kind');
  const userInfo = map(request['userInfo'], 'request.userInfo');
  const options = request['options'];
  const operation = OPERATIONS.find((one) => one === request['operation']);
  if (operation === undefined)
    throw new MalformedReview(`request.operation is not one of ${OPERATIONS.join(', ')}`);
  const uid = text(request['uid'], 'request.uid');
  expect(uid !== '', 'request.uid is empty');
  const isDryRun = request['dryRun'] === true;
  const fieldManager = isMap(options) ? options['fieldManager'] : undefined;
  return {
    uid,
    kind: {
      group: text(kind['group'], 'request.kind.group'),
      version: text(kind['version'], 'request.kind.version'),
      kind: text(kind['kind'], 'request.kind.kind'),
    },
    namespace: text(request['namespace'], 'request.namespace'),
    name: text(request['name'], 'request.name'),
    operation,
    user: text(userInfo['username'], 'request.userInfo.username'),
    identity: { uid: userInfo['uid'], groups: userInfo['groups'], extra: userInfo['extra'] },
    object: object(request['object'], 'request.object'),
    oldObject: object(request['oldObject'], 'request.oldObject'),
    fieldManager: typeof fieldManager === 'string' ? fieldManager : undefined,
    isDryRun,
  };
}

function object(value: unknown, path: string): KubeObject | undefined {
  if (value === undefined || value === null) return undefined;
  const found = map(value, path);
  const metadata = map(found['metadata'], `${path}.metadata`);
  for (const field of ['apiVersion', 'kind'])
    expect(typeof found[field] === 'string', `${path}.${field} is not a string`);
  for (const field of ['labels', 'annotations']) texts(metadata[field], `${path}.metadata.${field}`);
  for (const field of ['name', 'namespace']) text(metadata[field], `${path}.metadata.${field}`);
  return withoutNulls({ ...found, metadata: { ...metadata, name: metadata['name'] ?? '' } } as KubeObject);
}

function map(value: unknown, path: string): Record<string, unknown> {
  if (!isMap(value)) throw new MalformedReview(`${path} is not an object`);
  return value;
}

/** Returns '' for a missing value. */
function text(value: unknown, path: string): string {
  if (value === undefined || value === null) return '';
  if (typeof value !== 'string') throw new MalformedReview(`${path} is not a string`);
  return value;
}

function texts(value: unknown, path: string): void {
  if (value === undefined || value === null) return;
  for (const one of Object.values(map(value, path)))
    expect(typeof one === 'string' || one === null, `${path} has a value that is not a string`);
}

function expect(condition: boolean, message: string): void {
  if (!condition) throw new MalformedReview(message);
}
