import {
  atMostOne,
  boolean,
  digest,
  exactlyOne,
  list,
  object,
  objectName,
  oneOf,
  optional,
  string,
} from './schema.ts';
import { dataKey, restrictingSelector, secretRef } from './fragments.ts';
import { registryIdentity } from './identity.ts';
import { artifactVerify, gitVerify } from './verify.ts';

const FLUX_KINDS = ['GitRepository', 'OCIRepository', 'Bucket', 'HelmChart'] as const;
/** Leaves room for the rest of the Release: the API server limits an object to about 1.5 MiB. */
const MAX_INLINE = 1_048_576;

const semver = () => string('A semver range; the highest matching version is used.', 128, { minLength: 1 });

const configMap = object(
  'ConfigMaps in the namespace of the Release. They are watched, so a change is applied immediately.',
  {
    name: optional(objectName('Name of a single ConfigMap.')),
    selector: optional(
      restrictingSelector('Selects several ConfigMaps, which are read in order of their names.'),
    ),
    key: optional(
      dataKey(
        'Reads only this key of `data` or `binaryData`. If absent, all keys are read, and archives (.tar.gz, .tgz) are unpacked.',
      ),
    ),
  },
  {
    rules: [
      exactlyOne(['name', 'selector'], 'set exactly one of name (one ConfigMap) and selector (several)'),
    ],
  },
);

const secret = object(
  'Files in Secrets in the namespace of the Release, as `kubectl convoy apply` uploads them. They are watched.',
  {
    names: list(
      'Each key is a file, and archives (.tar.gz, .tgz) are unpacked. A key that several Secrets have is joined in this order.',
      objectName('Name of a Secret.'),
      { minItems: 1, maxItems: 100 },
    ),
  },
);

const oci = object(
  'An artifact in an OCI registry.',
  {
    url: string('oci://REGISTRY/REPOSITORY, without a tag.', 2048, {
      pattern: '^oci://[^/]+/.+$',
      expected: 'oci://REGISTRY/REPOSITORY',
    }),
    tag: optional(string('The tag to follow.', 128, { pattern: '^[A-Za-z0-9_][A-Za-z0-9_.-]*$' })),
    semver: optional(semver()),
    digest: optional(digest('Digest of the artifact.')),
    secretRef: optional(
      secretRef('A kubernetes.io/dockerconfigjson Secret, or user name and password; also a CA.'),
    ),
    identity: optional(registryIdentity()),
    verify: optional(artifactVerify),
    insecure: optional(boolean('If true, plain HTTP is used.', { documentedDefault: false })),
  },
  { rules: [exactlyOne(['tag', 'semver', 'digest'], 'set exactly one of tag, semver and digest')] },
);

const git = object(
  'A git repository.',
  {
    url: string('https://…, ssh://… or USER@HOST:PATH.', 2048, {
      pattern: '^((https|ssh)://[^/]+/|[A-Za-z0-9_][A-Za-z0-9_.-]*@[A-Za-z0-9][A-Za-z0-9.-]*:).+$',
      expected: 'an https:// or ssh:// URL, or USER@HOST:PATH',
    }),
    branch: optional(
      string(
        'The branch to follow, or else the tag, full ref or abbreviated commit of that name. `HEAD`, or no version at all, is the default branch.',
        255,
        {
          minLength: 1,
        },
      ),
    ),
    tag: optional(string('The tag to follow.', 255, { minLength: 1 })),
    semver: optional(semver()),
    commit: optional(
      string('Id of the commit.', 64, {
        pattern: '^([0-9a-f]{40}|[0-9a-f]{64})$',
        expected: 'a full commit id',
      }),
    ),
    secretRef: optional(
      secretRef('User name and token, an ssh key with known_hosts, a GitHub App, or a CA.'),
    ),
    verify: optional(gitVerify),
  },
  {
    rules: [
      atMostOne(['branch', 'tag', 'semver', 'commit'], 'set at most one of branch, tag, semver and commit'),
    ],
  },
);

const http = object('A tar.gz archive or a YAML file.', {
  url: string('http:// or https:// URL of the file.', 2048, {
    pattern: '^https?://[^/]+.*$',
    expected: 'an http:// or https:// URL',
  }),
  digest: optional(digest('Expected digest of the file.')),
  secretRef: optional(secretRef('User name and password, a bearer token, or a CA.')),
});

const chart = object(
  'A chart in a Helm repository. It implies `content.type: helm`.',
  {
    url: string('The address for `helm repo add`, or oci://REGISTRY/FOLDER.', 2048, {
      pattern: '^(https?|oci)://[^/]+.*$',
      expected: 'an http://, https:// or oci:// URL',
    }),
    name: string('Name of the chart.', 253, { pattern: '^[A-Za-z0-9]([A-Za-z0-9._-]|/[A-Za-z0-9])*$' }),
    version: optional(string('The exact version.', 128, { pattern: '^[A-Za-z0-9][A-Za-z0-9_.+-]*$' })),
    semver: optional(semver()),
    digest: optional(digest('The digest of the archive, in place of an outdated one in index.yaml.')),
    secretRef: optional(secretRef('As for `http`, or as for `oci` if the URL starts with oci://.')),
    identity: optional(registryIdentity()),
    verify: optional(artifactVerify),
  },
  {
    rules: [
      exactlyOne(['version', 'semver'], 'set exactly one of version and semver'),
      atMostOne(['semver', 'digest'], 'a digest needs an exact version'),
    ],
  },
);

const flux = object('The artifact of a Flux source in the namespace of the Release. It is watched.', {
  kind: oneOf('Kind of the Flux source.', FLUX_KINDS),
  name: objectName('Name of the Flux source.'),
});

/** In the order of the documentation. */
const kinds = {
  inline: optional(string('Kubernetes objects as YAML.', MAX_INLINE)),
  configMap: optional(configMap),
  secret: optional(secret),
  oci: optional(oci),
  git: optional(git),
  http: optional(http),
  chart: optional(chart),
  flux: optional(flux),
};
const names = Object.keys(kinds);

export const source = object('Where the content comes from; exactly one source must be set.', kinds, {
  rules: [exactlyOne(names, `set exactly one of ${names.slice(0, -1).join(', ')} and ${names.at(-1) ?? ''}`)],
});
