import { parseDuration } from '../../api/duration.ts';
import { RESOURCES } from '../../api/group.ts';
import { MAX_REPORTING_PODS, DEFAULTS } from '../../api/limits.ts';
import type { Release } from '../../api/release.ts';
import { combineReports, type Report, type ReportingPod, urgencyOf } from '../../engine/reports/combine.ts';
import type { PodField } from '../../engine/reports/podFields.ts';
import { podReportOf } from '../../engine/reports/podReport.ts';
import type { KubeClient } from '../../kube/client.ts';
import { timerMs } from '../../runtime/time/clock.ts';
import type { AllowedNetworks } from '../../runtime/web/allowedNetworks.ts';
import { isNotFound } from '../../kube/transport/errors.ts';
import type { ReflectorFault } from '../../kube/watch/reflector.ts';
import type { PodFacts } from './podFacts.ts';
import type { PodWatches, PodScope } from './podWatches.ts';
import type { PodPoller } from './poller.ts';
import type { WriteRateLimiter } from './writeRateLimiter.ts';

/** Not that of the reconcile, which would remove the report because it does not send it. */
const REPORT_MANAGER = 'convoy-reports';
/** Several pods often change together. */
const TOGETHER_MS = 20;

/** The pods are read with the rights of the Release. */
export interface ReleaseReportOptions extends PodScope {
  release: Release;
  watches: PodWatches;
  /** Which pods, and where they serve their reports. */
  wanted: NonNullable<NonNullable<Release['spec']['healthAssessment']>['report']>;
  /** The fields that are signals of a Fleet. */
  fields: () => readonly PodField[];
  /** Where the pods may be. */
  networks: AllowedNetworks;
  /** Writes the status, as the controller. */
  home: KubeClient;
  poller: PodPoller;
  rateLimiter: WriteRateLimiter;
  now: () => Date;
  onFault: (fault: ReflectorFault) => void;
  /** Called for each new combined report, also if it is not stored. */
  onReport: () => void;
}

/** Asks the pods of one Release for their reports, and keeps `status.report` up to date. */
export class ReleaseReport {
  readonly #options: ReleaseReportOptions;
  /** By UID. */
  readonly #pods = new Map<string, PodFacts>();
  readonly #samples = new Map<string, Pick<ReportingPod, 'sample' | 'readySince'>>();
  readonly #stop = new AbortController();
  #round: NodeJS.Timeout | undefined;
  #change: NodeJS.Timeout | undefined;
  #latest: Report | undefined;
  #stored: Report | undefined;
  #isStoring = false;
  #isLive = false;
  #hasPods = false;
  #unfollow: (() => void) | undefined;

  constructor(options: ReleaseReportOptions) {
    this.#options = options;
    this.#stored = options.release.status?.report;
    this.#latest = this.#stored;
  }

  /** The combined report; undefined until this process has seen the pods. */
  get latest(): Report | undefined {
    return this.#isLive ? this.#latest : undefined;
  }

  run(): void {
    const { watches, wanted, onFault } = this.#options;
    this.#unfollow = watches.follow(this.#options, {
      selector: wanted.podSelector,
      onFault,
      onPod: (pod) => this.#changed(pod),
      onGone: ({ uid }) => {
        this.#pods.delete(uid);
        this.#samples.delete(uid);
        this.#combineSoon();
      },
      onSynced: () => {
        this.#hasPods = true;
        this.#combineSoon();
        this.#nextRound(Math.random());
      },
    });
  }

  stop(): void {
    this.#stop.abort();
    this.#unfollow?.();
    clearTimeout(this.#round);
    clearTimeout(this.#change);
    this.#options.rateLimiter.leave(this);
  }

  /** Asks a pod at once that has become Ready. */
  #changed(pod: PodFacts): void {
    this.#pods.set(pod.uid, pod);
    const known = this.#samples.get(pod.uid);
    const isNew = pod.isReady && known?.readySince === undefined;
    this.#samples.set(pod.uid, {
      sample: known?.sample,
      readySince: pod.isReady ? (known?.readySince ?? this.#options.now()) : undefined,
    });
    if (isNew) void this.#ask(pod).then(() => this.#combineSoon());
    else this.#combineSoon();
  }

  /** @param part of the interval until the next round; the first ones of all Releases are spread */
  #nextRound(part: number): void {
    if (this.#stop.signal.aborted) return;
    const intervalMs = parseDuration(this.#options.wanted.interval ?? DEFAULTS.reportInterval) ?? 0;
    this.#round = setTimeout(() => void this.#askAll(), timerMs(intervalMs * part));
  }

  async #askAll(): Promise<void> {
    await Promise.all([...this.#pods.values()].map((pod) => this.#ask(pod)));
    this.#combine();
    this.#nextRound(1);
  }

  async #ask({ uid, ip, metadata, isReady, isGoing }: PodFacts): Promise<void> {
    const { poller, wanted, networks, fields, now } = this.#options;
    const { port, path = DEFAULTS.reportPath, via } = wanted;
    if (!isReady || isGoing || ip === '') return;
    const { signal } = this.#stop;
    const answer =
      via === 'apiServerProxy'
        ? await poller.askThrough(this.#options, { ...metadata, port, path }, signal)
        : await poller.ask({ ip, port, path }, networks, signal);
    const report = podReportOf(answer, fields());
    const known = this.#samples.get(uid);
    if (report !== undefined && known !== undefined) known.sample = { report, at: now() };
  }

  #combineSoon(): void {
    this.#change ??= setTimeout(() => this.#combine(), TOGETHER_MS);
  }

  #combine(): void {
    clearTimeout(this.#change);
    this.#change = undefined;
    if (!this.#hasPods || this.#stop.signal.aborted) return;
    const pods = [...this.#pods.values()]
      .filter(({ isGoing }) => !isGoing)
      .slice(0, MAX_REPORTING_PODS)
      .map((pod) => ({ sample: undefined, readySince: undefined, ...this.#samples.get(pod.uid), ...pod }));
    const { now, fields } = this.#options;
    this.#latest = combineReports(pods, this.#latest, { now: now(), wanted: fields() });
    this.#isLive = true;
    this.#options.onReport();
    const urgency = urgencyOf(this.#latest, this.#stored);
    if (urgency === 'now') void this.#store();
    else if (urgency === 'soon') this.#options.rateLimiter.enter(this, () => void this.#store());
  }

  async #store(): Promise<void> {
    if (this.#isStoring) return;
    this.#isStoring = true;
    this.#options.rateLimiter.leave(this);
    try {
      do {
        const report = this.#latest;
        await writeReport(this.#options.home, this.#options.release, report);
        this.#stored = report;
      } while (this.#latest !== undefined && urgencyOf(this.#latest, this.#stored) === 'now');
    } catch (error) {
      // The next round tries again.
      if (!isNotFound(error)) this.#options.onFault({ during: 'handler', error });
    } finally {
      this.#isStoring = false;
    }
  }
}

/** @param report undefined removes it */
export async function writeReport(
  client: KubeClient,
  { apiVersion, kind, metadata }: Release,
  report: Report | undefined,
): Promise<void> {
  const { name, namespace = '', uid = '' } = metadata;
  const status = report === undefined ? {} : { report };
  const body = { apiVersion, kind, metadata: { name, namespace, uid }, status };
  const options = { fieldManager: REPORT_MANAGER, force: true, subresource: 'status' } as const;
  await client.apply(RESOURCES.Release, body, options);
}
