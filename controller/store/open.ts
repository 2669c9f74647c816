import type { KubeClient } from '../../kube/client.ts';
import { defaultCredentialsFile, readCredentials } from '../../source/registry/credentials.ts';
import { parseRepository, type Repository } from '../../source/registry/reference.ts';
import { Registry, type RegistryOptions } from '../../source/registry/registry.ts';
import { OciStore } from './oci.ts';
import { NO_STORE, type RenderStore } from './renderStore.ts';
import { SecretStore } from './secrets.ts';

/** The parsed `--render-store`. */
export type StoreLocation = { kind: 'secrets' } | { kind: 'none' } | OciLocation;

/** A repository in an OCI registry, and the credentials for it. */
export interface OciLocation {
  kind: 'oci';
  repository: Repository;
  /** A Docker configuration file; undefined for the one that `docker login` writes. */
  credentialsFile: string | undefined;
}

/** Valid values of `--render-store`, for messages. */
const STORE_FORMS = 'secrets, none or oci://HOST/REPOSITORY';

export interface StoreFlags {
  store: string;
  credentialsFile: string | undefined;
  plainHttp: boolean;
}

/** Parses the flags of the render store. @returns the problem if they are not valid */
export function storeLocation({
  store,
  credentialsFile,
  plainHttp,
}: StoreFlags): StoreLocation | { problem: string } {
  if (store.startsWith('oci://')) {
    const repository = parseRepository(store, { plainHttp });
    if ('problem' in repository) return { problem: `--render-store ${repository.problem}` };
    return { kind: 'oci', repository, credentialsFile };
  }
  if (credentialsFile !== undefined || plainHttp)
    return {
      problem: '--render-store-credentials and --render-store-plain-http need --render-store oci://…',
    };
  if (store === 'secrets' || store === 'none') return { kind: store };
  return { problem: `--render-store ${store}: it takes ${STORE_FORMS}` };
}

type ClientOptions = Pick<RegistryOptions, 'userAgent' | 'mayWrite'>;

/** Creates the render store. Sends no request. */
export function openStore(location: StoreLocation, client: KubeClient, options: ClientOptions): RenderStore {
  if (location.kind === 'none') return NO_STORE;
  return location.kind === 'secrets' ? new SecretStore(client) : new OciStore(registryOf(location, options));
}

function registryOf({ repository, credentialsFile }: OciLocation, options: ClientOptions): Registry {
  const isGiven = credentialsFile !== undefined;
  const file = credentialsFile ?? defaultCredentialsFile();
  return new Registry({
    repository,
    ...options,
    credentials: () => readCredentials(file, repository, { isGiven }),
  });
}
