// Carries `signatureKeys` of an AppProject over. Argo CD checks them for each Git source of the project's Applications.
import type { Content, Source } from '../../api/release.ts';
import type { ReleaseSet } from '../../api/set.ts';
import { valueAt } from '../objects/pointer.ts';
import { withVerify } from '../source/signed.ts';
import { Fields } from './fields.ts';
import type { CommandWords, ImportContext } from './imported.ts';

const KEYS = 'argocd-gpg-keys-cm';

interface Signatures {
  verified: (source: Source) => Source;
  /** Creates the Secret with the keys. */
  prepare: CommandWords[];
}

interface Homes {
  /** Of the Release or set. */
  namespace: string;
  /** Of the Application or ApplicationSet. */
  from: string | undefined;
}

const NONE: Signatures = { verified: (source) => source, prepare: [] };

/** @param spec of an Application. @returns `keys`: the steps that the handover needs for them */
export function withSignatures(
  spec: Fields,
  around: ImportContext,
  { source, content, ...place }: { source: Source; content: object } & Homes,
): { source: Source; content: object; keys: CommandWords[] } {
  const { helm } = content as Content;
  const { verified, prepare } = signaturesFor(spec, around, {
    ...place,
    sources: [source, helm?.valuesSource],
  });
  const values = helm?.valuesSource && { helm: { ...helm, valuesSource: verified(helm.valuesSource) } };
  return { source: verified(source), content: { ...content, ...values }, keys: prepare };
}

/** Argo CD checks its Git generators, too. The Releases of a set find their keys in its namespace. */
export function withSignedGenerators(
  application: unknown,
  around: ImportContext,
  { spec, namespace }: { spec: ReleaseSet['spec']; namespace: string },
): { spec: ReleaseSet['spec']; keys: CommandWords[] } {
  const sources = [
    ...spec.generators.map(({ folders, files }) => (folders ?? files)?.source),
    ...['/source', '/content/helm/valuesSource'].map((path) => valueAt(spec.template.spec, path)),
  ] as (Source | undefined)[];
  const { verified, prepare } = signaturesFor(Fields.of(application, '', []), around, {
    namespace,
    from: namespace,
    sources,
  });
  const generators = spec.generators.map((one) => ({
    ...one,
    ...(one.folders && { folders: { ...one.folders, source: verified(one.folders.source as Source) } }),
    ...(one.files && { files: { ...one.files, source: verified(one.files.source as Source) } }),
  }));
  return { spec: { ...spec, generators }, keys: prepare };
}

function signaturesFor(
  spec: Fields,
  { all }: ImportContext,
  { namespace, from, sources }: Homes & { sources: readonly (Source | undefined)[] },
): Signatures {
  if (!sources.some((source) => source?.git !== undefined)) return NONE;
  const name = spec.text('project') ?? 'default';
  const named = all
    .map(({ object }) => object)
    .filter(({ kind, metadata }) => kind === 'AppProject' && metadata.name === name);
  // Several instances of Argo CD may each have one. If it is unclear which counts, the stricter one does.
  const project =
    named.find(({ metadata }) => metadata.namespace === from) ??
    named.find((one) => valueAt(one, '/spec/signatureKeys/0') !== undefined) ??
    named[0];
  if (project === undefined) return NONE;
  const own = Fields.of(project['spec'], '', []);
  if (own.has('sourceIntegrity'))
    spec.report(
      'edit',
      'project',
      `the AppProject ${name} checks signatures by sourceIntegrity: add verify to each Git source`,
    );
  const ids = own.list('signatureKeys').map((key) => (key.text('keyID') ?? '').toUpperCase());
  if (ids.length === 0) return NONE;
  const secret = `signers-${name}`;
  if (!ids.every((id) => /^[\dA-F]{16,40}$/.test(id)))
    spec.report(
      'edit',
      'project',
      `signatureKeys of the AppProject ${name} has no valid keyID: put the keys into the Secret ${secret} as keys.asc`,
    );
  spec.report(
    'differs',
    'project',
    `its signatureKeys are now verify, with the keys in the Secret ${secret}. Argo CD checks an annotated tag, and else the commit: check verify.object`,
  );
  const verified = (source: Source): Source => {
    const isTag = (source.git?.tag ?? source.git?.semver) !== undefined;
    const verify = { secretRef: { name: secret }, ...(isTag && { object: 'Tag' as const }) };
    return (source.git && withVerify(source, verify)) ?? source;
  };
  return {
    verified,
    prepare: [copyStep(project.metadata.namespace ?? 'argocd', ids, { namespace, secret })],
  };
}

/** Argo CD stores each key under its long id, which is the end of its fingerprint. */
function copyStep(
  from: string,
  ids: readonly string[],
  to: Record<'namespace' | 'secret', string>,
): CommandWords {
  const template = ids.map((id) => `{{index .data ${JSON.stringify(id.slice(-16))}}}{{"\\n"}}`).join('');
  return [
    ...['kubectl', '-n', from, 'get', 'configmap', KEYS, '-o', `go-template=${template}`, '|'],
    ...[
      'kubectl',
      '-n',
      to.namespace,
      'create',
      'secret',
      'generic',
      to.secret,
      '--from-file=keys.asc=/dev/stdin',
    ],
    ...['--dry-run=client', '-o', 'yaml', '|', 'kubectl', 'apply', '-f', '-'],
  ];
}
