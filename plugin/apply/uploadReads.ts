// Answers reads of uploads from memory. That is safe, because an upload is immutable, and its name follows from its content.
//
// Example: `apply --local` renders a chart before it is uploaded. Then its controller reads the upload in each reconcile, but only the first
// read goes to the API server, and it is sent before the controller starts.
import type { KubeObject } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import type { Session } from '../../client/session/session.ts';
import { KubeClient } from '../../kube/client.ts';
import { resourcePath, SECRETS } from '../../kube/resource.ts';
import type { ApiResponse, Transport } from '../../kube/transport/transport.ts';
import { uploadNames } from './uploads.ts';

/** A session in which the Secrets exist already, so that a render before the upload reads what the controller will. */
export function asIfUploaded(session: Session, secrets: readonly KubeObject[]): Session {
  const answers = secrets.map((body): [string, Promise<ApiResponse>] => [
    resourcePath(SECRETS, body.metadata.namespace, body.metadata.name),
    Promise.resolve({ status: 200, headers: {}, body }),
  ]);
  const transport = withAnswers(session.transport, new Map(answers));
  return { ...session, transport, client: new KubeClient(transport) };
}

/** Reads the uploads of the Releases now, unless they are pinned. A read that fails is made again when its upload is needed. */
export function withUploadsRead(real: Transport, releases: readonly Release[]): Transport {
  const answers = new Map<string, Promise<ApiResponse>>();
  for (const release of releases.filter(({ spec }) => spec.pin === undefined))
    for (const name of uploadNames(release)) {
      const path = resourcePath(SECRETS, release.metadata.namespace, name);
      const answer = real.request({ method: 'GET', path });
      answers.set(path, answer);
      answer.catch(() => answers.delete(path));
    }
  return withAnswers(real, answers);
}

function withAnswers(real: Transport, byPath: ReadonlyMap<string, Promise<ApiResponse>>): Transport {
  return {
    request: (request) =>
      (request.method === 'GET' ? byPath.get(request.path) : undefined) ?? real.request(request),
    stream: (request) => real.stream(request),
    close: () => real.close(),
  };
}
