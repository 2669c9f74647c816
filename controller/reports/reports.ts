import type { TargetCluster } from '../../apply/cluster/cluster.ts';
import type { Report } from '../../engine/reports/combine.ts';
import type { PodField } from '../../engine/reports/podFields.ts';
import type { KubeClient } from '../../kube/client.ts';
import type { EventInput, EventRecorder } from '../../kube/events.ts';
import type { Release } from '../../api/release.ts';
import { adviceOnRights } from '../../kube/refusal.ts';
import type { AllowedNetworks } from '../../runtime/web/allowedNetworks.ts';
import { type ApiError, isForbidden } from '../../kube/transport/errors.ts';
import type { Transport } from '../../kube/transport/transport.ts';
import type { ReflectorFault } from '../../kube/watch/reflector.ts';
import { PodWatches } from './podWatches.ts';
import { PodPoller } from './poller.ts';
import { ReleaseReport, writeReport } from './releaseReport.ts';
import { WriteRateLimiter } from './writeRateLimiter.ts';

interface Followed {
  /** What decides which pods are asked, and how. */
  input: string;
  /** Another one means that the connection to the cluster was replaced. */
  transport: Transport;
  report: ReleaseReport;
}

export interface ReportsOptions {
  /** The cluster of the Releases. */
  home: KubeClient;
  /** Where pods may be: on the cluster of the controller, and on others. */
  networks: { home: AllowedNetworks; others: AllowedNetworks };
  /** The fields in the reports of the pods of a Release that are signals of a Fleet, by its key. */
  fieldsOf: (release: string) => readonly PodField[];
  /** Called with the key of a Release for each new report. */
  onReport: (release: string) => void;
}

/** The cluster with the pods, and the identity that the Release acts as there. */
export interface PodCluster {
  transport: Transport;
  target: TargetCluster;
  actsAs: { user: string } | undefined;
  events: EventRecorder;
  watchFault: (fault: ReflectorFault) => void;
  now: () => Date;
}

/** Keeps `status.report` of the Releases with `spec.healthAssessment.report` up to date. */
export class Reports {
  readonly #options: ReportsOptions;
  #poller: PodPoller | undefined;
  readonly #watches = new PodWatches();
  readonly #rateLimiter = new WriteRateLimiter();
  readonly #followed = new Map<string, Followed>();

  constructor(options: ReportsOptions) {
    this.#options = options;
  }

  /**
   * Call this in each reconcile. It does nothing if nothing has changed.
   * @param key of the Release
   */
  async follow(key: string, release: Release, cluster: PodCluster): Promise<void> {
    const wanted = release.spec.healthAssessment?.report;
    if (wanted === undefined) {
      this.forget(key);
      if (release.status?.report !== undefined) await writeReport(this.#options.home, release, undefined);
      return;
    }
    const { transport, target, actsAs, events, watchFault, now } = cluster;
    const namespace = release.spec.targetNamespace ?? release.metadata.namespace ?? '';
    const input = JSON.stringify([wanted, namespace, actsAs?.user, release.metadata.uid]);
    const known = this.#followed.get(key);
    if (known?.input === input && known.transport === transport) return;
    known?.report.stop();
    const { home, networks, fieldsOf } = this.#options;
    const followed = new ReleaseReport({
      release,
      watches: this.#watches,
      namespace,
      wanted,
      user: actsAs?.user,
      fields: () => fieldsOf(key),
      client: target.client,
      transport,
      networks: target.isHome ? networks.home : networks.others,
      home,
      poller: (this.#poller ??= new PodPoller()),
      rateLimiter: this.#rateLimiter,
      now,
      onReport: () => this.#options.onReport(key),
      onFault: (fault) => {
        watchFault(fault);
        if (isForbidden(fault.error)) events.record(unreadable(release, fault.error));
      },
    });
    this.#followed.set(key, { input, transport, report: followed });
    followed.run();
  }

  /** The combined report of the last seconds, which the status may not have yet. */
  latestOf(release: string): Report | undefined {
    return this.#followed.get(release)?.report.latest;
  }

  /** @param release key of a Release that was deleted */
  forget(release: string): void {
    this.#followed.get(release)?.report.stop();
    this.#followed.delete(release);
  }

  async stop(): Promise<void> {
    for (const key of [...this.#followed.keys()]) this.forget(key);
    this.#rateLimiter.stop();
    await this.#poller?.close();
  }
}

function unreadable(release: Release, error: ApiError): EventInput {
  const message = `the reports of its pods cannot be read: ${error.message} – ${adviceOnRights(error)}`;
  return { regarding: release, type: 'Warning', reason: 'ReportsUnreadable', action: 'Report', message };
}
