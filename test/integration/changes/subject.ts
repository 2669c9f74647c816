import { UPDATE_POLICY } from '../../../api/annotations.ts';
import { API_VERSION } from '../../../api/group.ts';
import { groupOf, type KubeObject } from '../../../api/object.ts';
import type { Release } from '../../../api/release.ts';
import { applyErrorOf } from '../../../apply/object/applyError.ts';
import { sendObject } from '../../../apply/send/updatePolicy.ts';
import { objectsOfPlan, planOf } from '../../../engine/plan/plan.ts';
import { runRender } from '../../../engine/render/job.ts';
import { releaseRenderOf, renderJobOf, scopesOf } from '../../../engine/render/releaseRender.ts';
import { isConflict, isTypedPatchError, unless } from '../../../kube/transport/errors.ts';
import type { ApiAccess } from '../../controlplane/apiAccess.ts';
import type { TestClient } from '../kube/clientFixture.ts';

let count = 0;

/** An object with a name of its own, which Helm and Convoy can write. */
export async function subject(
  { api, admin, namespace }: { api: ApiAccess; admin: TestClient; namespace: string },
  { apiVersion, kind }: KubeObject,
) {
  const { client, discovery } = admin;
  const resource = await admin.resource(groupOf(apiVersion), kind);
  const { namespaced, plural } = resource;
  const name = `${namespace}-${count++}`;
  const collectionOf = (version: string) =>
    `${resource.group === '' ? '/api' : '/apis'}/${version}${namespaced ? `/namespaces/${namespace}` : ''}/${plural}`;
  const pathOf = (manifest: KubeObject) => `${collectionOf(manifest.apiVersion)}/${name}`;
  // The preferred version shows all fields.
  const path = `${collectionOf(apiVersion.replace(/[^/]+$/, resource.version))}/${name}`;
  const target = { name: 'test', client, watcher: client, discovery, isHome: true };
  const scopes = scopesOf((await discovery.all()).resources);
  let knownUid: string | undefined;

  function render(manifest: KubeObject, policy: string) {
    const text = JSON.stringify({
      ...manifest,
      metadata: { name, annotations: { [UPDATE_POLICY]: policy } },
    });
    const spec = { source: { inline: text } };
    const release: Release = {
      apiVersion: API_VERSION,
      kind: 'Release',
      metadata: { name, namespace },
      spec,
    };
    const source = { texts: [{ path: 'a.yaml', text }] };
    const variables = { values: undefined, secret: new Set<string>() };
    const outcome = runRender(renderJobOf(release, { source, variables }, scopes));
    if ('refused' in outcome) throw new Error(JSON.stringify(outcome));
    const { objects, bodies } = releaseRenderOf(outcome);
    const [[planned], [body]] = [objectsOfPlan(planOf(objects)), [...bodies.values()]];
    if (planned === undefined || body === undefined) throw new Error('the render is empty');
    return { planned, body: body.text };
  }

  /** A dry run and an apply, as in a sync. @returns what Convoy says if the object is not as it should be */
  async function apply(manifest: KubeObject, policy = 'Apply'): Promise<string | undefined> {
    const { planned, body } = render(manifest, policy);
    const signal = AbortSignal.timeout(60_000);
    try {
      await sendObject(target, planned, body, { knownUid: undefined, isChange: true, dryRun: true, signal });
      const sent = await sendObject(target, planned, body, {
        knownUid,
        isChange: knownUid !== undefined,
        signal,
      });
      knownUid = sent.object.metadata.uid;
      return sent.notice;
    } catch (error) {
      return isConflict(error) ? await apply(manifest, policy) : applyErrorOf(planned.key, error).why;
    }
  }

  return {
    apply,
    read: async () => essence(await api.must('GET', path), name),
    remove: () => api.request('DELETE', `${path}?propagationPolicy=Background`),
    async createAsHelm(manifest: KubeObject): Promise<boolean> {
      await api.must('POST', `${collectionOf(manifest.apiVersion)}?fieldManager=helm`, {
        ...manifest,
        metadata: { name },
      });
      return true;
    },
    async applyAsFlux(manifest: KubeObject): Promise<boolean> {
      const object = { ...manifest, metadata: { name, ...(namespaced && { namespace }) } };
      // Flux would turn it into `data`.
      if ('stringData' in manifest) return false;
      const options = { fieldManager: 'kustomize-controller', force: true };
      const served = { ...resource, version: manifest.apiVersion.replace(/.*\//, '') };
      return (await client.apply(served, object, options).catch(unless(isTypedPatchError))) !== undefined;
    },
    /** @returns false if the API server rejects it */
    async editByHand(manifest: KubeObject): Promise<boolean> {
      const { labels, annotations, resourceVersion } = (await api.must('GET', path)).metadata;
      const edited = { ...manifest, metadata: { name, labels, annotations, resourceVersion } };
      const { status } = await api.request('PUT', `${pathOf(manifest)}?fieldManager=kubectl-edit`, edited);
      return status === 409 ? await this.editByHand(manifest) : status < 400;
    },
    /** What an update with the whole manifest would give. */
    async replaced(manifest: KubeObject): Promise<string | undefined> {
      const metadata = { name, resourceVersion: (await api.must('GET', path)).metadata.resourceVersion };
      const { status, body } = await api.request('PUT', `${pathOf(manifest)}?dryRun=All`, {
        ...manifest,
        metadata,
      });
      if (status === 409) return await this.replaced(manifest);
      return status < 400 ? essence(body, name) : undefined;
    },
  };
}

/** The fields of an object, without those that Kubernetes allocates. */
function essence(
  { metadata: _metadata, status: _status, ...rest }: Record<string, unknown>,
  name: string,
): string {
  return JSON.stringify(rest)
    .replaceAll(name, 'NAME')
    .replace(/"10\.[\d.]+"/g, '"IP"')
    .replace(/(?<=odePort":)\d+/g, '1')
    .replace(/[\da-f]{8}-[\da-f-]{27}/g, 'UID');
}
