/** Requests from the demo to the process that runs the cluster. */
export type Request = 'startKubernetes' | 'keep' | 'stop';

/** Describes how to connect to the cluster. */
export interface ClusterInfo {
  kubeconfig: string;
  /** Directory of kubectl. */
  binDir: string;
  url: string;
}

/** Responses of that process. */
export type Answer =
  | { type: 'say'; line: string }
  | { type: 'print'; line: string }
  | ({ type: 'kubernetes' } & ClusterInfo)
  | { type: 'failed'; message: string };
