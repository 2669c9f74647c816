// Finds the signatures of an artifact in its registry.
import { jsonObjectIn } from '../../api/json.ts';
import { valueAt } from '../../engine/objects/pointer.ts';
import { isMap } from '../../engine/objects/value.ts';
import { EXACT_VERSION } from '../../engine/source/place.ts';
import {
  ContentCorrupt,
  type Descriptor,
  getBlob,
  INDEX_TYPE,
  linkedPage,
  MANIFEST_TYPE,
} from '../registry/content.ts';
import type { Registry } from '../registry/registry.ts';
import { judgeBundle, judgeSimpleSigning } from './cosign.ts';
import { verifyProvenance } from './openPgp.ts';
import { keysEndingIn, MAX_SIGNATURE, type Trust, type SignatureVerdict } from './trust.ts';

/** Referrers of one artifact that are read, and layers of all its signatures. */
const MAX_READ = 64;
/** Pages of one list of referrers. */
const MAX_PAGES = 50;
const COSIGN_SIGN = 'https://sigstore.dev/cosign/sign/v1';
const DIGEST = /^sha256:[\da-f]{64}$/;
const PROVENANCE = 'application/vnd.cncf.helm.chart.provenance.v1.prov';

export interface Artifact {
  tag: string;
  digest: string;
  /** All its layers, and those that are unpacked. */
  layers: readonly Descriptor[];
  content: readonly Descriptor[];
}

/** Yields a verdict for each signature. @throws RegistryError, SourceError */
export async function* judgeArtifact(
  registry: Registry,
  artifact: Artifact,
  trust: Trust,
  signal: AbortSignal,
): AsyncGenerator<SignatureVerdict> {
  const { digest, layers, content } = artifact;
  const [archive] = content;
  // Only such a digest was compared with the manifest.
  if (!DIGEST.test(digest)) {
    yield { flaw: 'unsupported', detail: 'its digest is not a SHA-256' };
    return;
  }
  const provenance = layers.find(({ mediaType }) => mediaType === PROVENANCE);
  // It covers one archive, so it says nothing about an artifact with more content.
  if (provenance && archive && content.length === 1) {
    const version = EXACT_VERSION.exec(artifact.tag.replace('_', '+'))?.[0];
    const chart = { name: registry.repository.name, version, digest: archive.digest };
    yield keysEndingIn(trust, '.asc').length === 0
      ? { flaw: 'noKey' }
      : await judgeBlob(registry, provenance, (blob) => verifyProvenance(blob, chart, trust, signal));
  }
  let read = 0;
  for await (const layer of signatureLayers(registry, digest)) {
    // An index may call a bundle empty, so only the type of the layer counts.
    const type = layer.mediaType;
    const judge = type.startsWith('application/vnd.dev.sigstore.bundle')
      ? judgeBundle
      : type.includes('cosign.simplesigning')
        ? judgeSimpleSigning
        : undefined;
    if (/^application\/(?:jose\+json|cose)$/.test(type)) yield { flaw: 'unsupported', detail: 'Notation' };
    if (judge === undefined) continue;
    if (++read > MAX_READ) {
      yield { flaw: 'stranger', detail: `only ${MAX_READ} signatures are read` };
      return;
    }
    yield await judgeBlob(registry, layer, (content) => judge({ layer, content, digest }, trust));
  }
}

/** The latest ones first. A registry without the referrers API has their list under a tag. */
async function* signatureLayers(registry: Registry, digest: string): AsyncGenerator<Descriptor> {
  const tag = `manifests/${digest.replace(':', '-')}`;
  yield* await listedAt(registry, `${tag}.sig`, 'layers');
  for (const index of [`referrers/${digest}`, tag])
    for (const referrer of signaturesFirst(await listedAt(registry, index, 'manifests')).slice(0, MAX_READ))
      yield* await listedAt(registry, `manifests/${referrer.digest}`, 'layers');
}

/** What registries answer if they have no API for referrers. */
const NO_REFERRERS_API = [400, 401, 403, 404, 405, 406, 501];

async function listedAt(
  registry: Registry,
  at: string,
  field: 'layers' | 'manifests',
): Promise<Descriptor[]> {
  const accept = `${MANIFEST_TYPE}, ${INDEX_TYPE}, application/vnd.docker.distribution.manifest.v2+json`;
  const absent = at.startsWith('referrers/') ? NO_REFERRERS_API : [404];
  const listed: Descriptor[] = [];
  let page: URL | undefined = registry.urlOf(at);
  for (let read = 0; page !== undefined && read < MAX_PAGES; read++) {
    const answer = await registry.send({ method: 'GET', at: page, headers: { accept } }, [200, ...absent]);
    if (answer.status !== 200) break;
    for (const one of [jsonObjectIn(answer.body.toString())?.[field]].flat())
      if (isDescriptor(one)) listed.push(one);
    page = linkedPage(page, answer);
  }
  return listed.reverse();
}

/** Many SBOMs and reports must not keep a signature from being read. */
function signaturesFirst(referrers: readonly Descriptor[]): Descriptor[] {
  const rankOf = (referrer: Descriptor): number => {
    const type = valueAt(referrer, '/artifactType');
    const predicate = valueAt(referrer, '/annotations/dev.sigstore.bundle.predicateType') ?? COSIGN_SIGN;
    const isOtherArtifact =
      (typeof type === 'string' && !/sigstore|cosign|empty/.test(type)) || predicate !== COSIGN_SIGN;
    return isOtherArtifact ? 1 : 0;
  };
  return referrers.toSorted((a, b) => rankOf(a) - rankOf(b));
}

function isDescriptor(one: unknown): one is Descriptor {
  return (
    isMap(one) &&
    typeof one['mediaType'] === 'string' &&
    typeof one['digest'] === 'string' &&
    DIGEST.test(one['digest'])
  );
}

async function judgeBlob(
  registry: Registry,
  layer: Descriptor,
  judge: (blob: Buffer) => SignatureVerdict | Promise<SignatureVerdict>,
): Promise<SignatureVerdict> {
  if (!Number.isInteger(layer.size) || layer.size < 0) return { flaw: 'unreadable' };
  if (layer.size > MAX_SIGNATURE) return { flaw: 'oversized' };
  const blob = await getBlob(registry, layer).catch((error: unknown) => {
    if (!(error instanceof ContentCorrupt)) throw error;
  });
  return blob === undefined
    ? { flaw: 'unreadable', detail: 'the registry has lost or changed it' }
    : await judge(blob);
}
