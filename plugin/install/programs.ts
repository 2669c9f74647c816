import type { KubeObject } from '../../api/object.ts';
import type { V1LocalObjectReference, Wire } from '../../api/wire.ts';
import {
  isOfVersion,
  type Program,
  programState,
  type ProgramState,
} from '../../engine/installation/programState.ts';
import type { Pod } from '../../engine/pods/podStatus.ts';
import { PODS, DEPLOYMENTS } from '../../kube/resource.ts';
import { CliProblem } from '../../client/base/problem.ts';
import { readLogLines } from '../../client/pods/readPods.ts';
import { withMirrors } from '../../client/session/follow.ts';
import type { Session } from '../../client/session/session.ts';
import type { Note } from './steps.ts';
import { isOnlyLoaded } from '../../engine/installation/installation.ts';
import { unlessGone } from '../../kube/transport/errors.ts';

/**
 * Waits until a program of Convoy has a ready pod.
 * @param wanted its Deployment, as applied
 * @throws CliProblem if its pods cannot start; the reason of the signal
 */
export async function untilReady(
  session: Session,
  wanted: KubeObject,
  { note, signal }: { note: Note; signal: AbortSignal },
): Promise<string> {
  const { name, namespace = '' } = wanted.metadata;
  return await withMirrors(session, { signal, warn: note }, async (mirror, changed) => {
    const deployments = mirror<Program>(DEPLOYMENTS, { namespace, fieldSelector: `metadata.name=${name}` });
    const pods = mirror<Pod>(PODS, { namespace, labelSelector: `app.kubernetes.io/name=${name}` });
    await Promise.all([deployments.first, pods.first]);
    const replaced = await replaceImageless(session, deployments.list()[0], pods.list());
    for (;;) {
      const [deployment] = deployments.list();
      if (deployment === undefined) throw new CliProblem(`Deployment ${name} in ${namespace} was deleted`);
      const current = pods
        .list()
        .filter((pod) => isOfVersion(deployment, pod) && !replaced.has(pod.metadata.uid));
      const state = programState(deployment, current);
      if (state.phase === 'ready') return state.text;
      if (state.phase === 'failed') throw await failure(session, deployment, state);
      note(state.text);
      await changed();
    }
  });
}

async function failure(
  session: Session,
  { metadata, spec }: Program,
  { text, trouble, lacksImage, start }: ProgramState,
): Promise<CliProblem> {
  const { name, namespace = '' } = metadata;
  if (start !== undefined)
    return new CliProblem(`${name} in ${namespace} is stopped`, {
      why: [text],
      hints: [`to start it: ${start}`],
    });
  if (lacksImage)
    return new CliProblem(`pods cannot get the image ${spec.template.spec.containers[0]?.image ?? ''}`, {
      why: [text],
      hints: imageHints(spec.template.spec, namespace),
    });
  const { pod = '', container = '' } = trouble ?? {};
  const logs = pod === '' ? [] : await readLogLines(session, { namespace, pod, container, previous: true });
  return new CliProblem(`${name} in ${namespace} does not start`, {
    why: [text, ...(Array.isArray(logs) ? logs.slice(-3) : [])],
    hints: [
      pod === ''
        ? `to see its events: kubectl -n ${namespace} describe deployment ${name}`
        : `to see its log: kubectl -n ${namespace} logs ${pod} --previous`,
    ],
  });
}

function imageHints(
  { containers, imagePullSecrets = [] }: Program['spec']['template']['spec'],
  namespace: string,
): string[] {
  return [
    ...(isOnlyLoaded(containers[0]?.image ?? '') ? [] : loginHints(imagePullSecrets, namespace)),
    'build the image in a clone of Convoy: make image',
    'for kind, load it: kind load image-archive dist/convoy-image.tar',
    'for minikube: minikube image load dist/convoy-image.tar',
    'for k3d: k3d image import dist/convoy-image.tar',
    'for a registry, add: --push REGISTRY/REPOSITORY -f dist/convoy-image.tar',
    'or name an image that your nodes can pull: --image REGISTRY/convoy:VERSION',
  ];
}

/** The user may have loaded the image since the last command, and a kubelet looks again only after a while. @returns their UIDs */
async function replaceImageless(
  { client }: Session,
  deployment: Program | undefined,
  pods: readonly Pod[],
): Promise<Set<unknown>> {
  const lacking = pods.filter((pod) => deployment && programState(deployment, [pod]).lacksImage);
  for (const { metadata } of lacking)
    await client.delete(PODS, metadata, { uid: metadata.uid }).catch(unlessGone);
  return new Set(lacking.map(({ metadata }) => metadata.uid));
}

function loginHints(secrets: readonly Wire<V1LocalObjectReference>[], namespace: string): string[] {
  const names = secrets.map(({ name }) => name).join(' ');
  if (names !== '')
    return [
      `check that --image-pull-secret names a login for this registry: kubectl -n ${namespace} get secret ${names}`,
      `after you have fixed a Secret, pull again: kubectl -n ${namespace} rollout restart deployment convoy-controller convoy-webhook`,
    ];
  return [
    'if the registry needs a login, name a Secret that has it: --image-pull-secret NAME',
    `to create one: kubectl -n ${namespace} create secret docker-registry NAME --docker-server=HOST --docker-username=USER --docker-password=TOKEN`,
  ];
}
