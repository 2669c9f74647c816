import type { IndexEntry, WantedChart } from './chartIndex.ts';
import type { Fetched } from '../../engine/source/fetched.ts';
import type { AllowedNetworks } from '../../runtime/web/allowedNetworks.ts';

/** The content of a source outside of the cluster. */
export interface RemoteContent extends Fetched {
  /** `ETag` of an HTTP server, with which it says whether the content has changed. */
  etag?: string;
  /** Where that is from, after any redirect. */
  etagOf?: string;
}

export interface FetchOptions {
  /** The result of the last fetch, which is returned again if the source has not changed. */
  last: RemoteContent | undefined;
  /** An empty folder for the files of the result. What is left in it after an error is removed by the caller. */
  folder: string;
  /** Where the servers may be. */
  networks: AllowedNetworks;
  signal: AbortSignal;
  /** Outside of the cluster: runs `use` with an address that leads to a Service; undefined for another URL. */
  throughCluster?: (
    url: URL,
    use: (local: URL) => Promise<RemoteContent>,
  ) => Promise<RemoteContent | undefined>;
}

/** A source outside of the cluster, with the credentials for it. */
export interface Remote {
  /** Identifies the source, its version and the credentials: Releases with the same id get the same content. */
  id: string;
  /** The source in messages, such as `https://git.example/shop.git`. */
  label: string;
  /** @throws SourceError */
  fetch(options: FetchOptions): Promise<RemoteContent>;
  /** Set if the content is an index, which says where the source is. @throws SourceError */
  leadsTo?(index: RemoteContent, search: (step: IndexSearch) => Promise<IndexEntry>): Promise<Remote>;
}

/** The search in a downloaded index, as plain data that can be sent to another process. */
export interface IndexSearch {
  file: string;
  label: string;
  chart: WantedChart;
}

/** Limit for what is downloaded for one source (bytes). */
export const MAX_DOWNLOAD = 64 * 1024 * 1024;
