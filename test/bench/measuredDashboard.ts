import { setTimeout as elapse } from 'node:timers/promises';
import { type Browser, chromium, type Page } from 'playwright-core';
import type { AuditEvent } from '../controlplane/audit.ts';
import type { Cluster } from '../controlplane/cluster.ts';
import { commandsWith } from '../controlplane/processes.ts';
import { type Dashboard, dashboardOf } from '../integration/dashboard/address.ts';
import { type Running, useConvoy } from '../integration/plugin/plugin.ts';
import { ensureChromium } from '../../tools/programs/debian.ts';
import { secondsOf } from '../support/auditOrder.ts';
import { processUse } from '../support/processUse.ts';
import { median, rounded } from './measure.ts';

const LIMIT_MS = 300_000;
const SETTLE_MS = 5_000;
const IDLE = { ms: 250, cpuSeconds: 0.05 };
const MIB = 1024 * 1024;

export interface PageUse {
  elements: number;
  /** After a garbage collection. */
  heapMiB: number;
}

export interface Rest {
  serverCpuPercent: number;
  /** Of the process of the page in the browser. */
  pageCpuPercent: number;
  /** Requests to the API server, without watches. */
  requests: number;
}

/** A running `kubectl convoy dashboard`, with a browser. */
export class MeasuredDashboard {
  readonly #cluster: Cluster;
  readonly #running: Running;
  readonly #dashboard: Dashboard;
  readonly #browser: Browser;

  private constructor(cluster: Cluster, running: Running, dashboard: Dashboard, browser: Browser) {
    this.#cluster = cluster;
    this.#running = running;
    this.#dashboard = dashboard;
    this.#browser = browser;
  }

  /** Runs a measurement with a new dashboard and a new browser, and ends both. */
  static async with<T>(
    cluster: Cluster,
    say: (line: string) => void,
    measure: (dashboard: MeasuredDashboard) => Promise<T>,
  ): Promise<T> {
    const running = useConvoy(cluster).start(['dashboard']);
    const browser = await chromium.launch({ executablePath: await ensureChromium(say) });
    try {
      return await measure(new MeasuredDashboard(cluster, running, await dashboardOf(running), browser));
    } finally {
      await browser.close();
      running.interrupt();
      await running.ended;
    }
  }

  /** Opens a page in a browser without a cache. @returns it, and the milliseconds until its first row was painted */
  async open(path: string, row: string): Promise<{ page: Page; ms: number }> {
    const context = await this.#browser.newContext({ viewport: { width: 1280, height: 720 } });
    const page = await context.newPage();
    page.setDefaultTimeout(LIMIT_MS);
    await page.addInitScript({ content: firstPaintOf(row) });
    await this.#untilIdle();
    await page.goto(`${this.#dashboard.origin}${path}#token=${this.#dashboard.token}`);
    return { page, ms: await page.evaluate<number>('firstRow') };
  }

  /** @returns the median of the milliseconds until the first row is there */
  async firstRows(path: string, row: string, times: number): Promise<number> {
    const all: number[] = [];
    while (all.length < times) {
      const { page, ms } = await this.open(path, row);
      all.push(ms);
      await page.context().close();
    }
    return rounded(median(all), 0);
  }

  async serverMiB(): Promise<number> {
    return rounded((await processUse(this.#running.pid)).residentMiB, 0);
  }

  /** Measures for a time in which nothing happens, after the garbage collections that follow the last change. */
  async atRest(seconds: number): Promise<Rest> {
    await elapse(SETTLE_MS);
    const read = async () => ({
      at: Date.now() / 1000,
      server: (await processUse(this.#running.pid)).cpuSeconds,
      page: await this.#pageCpuSeconds(),
    });
    const before = await read();
    await elapse(seconds * 1_000);
    const after = await read();
    const percent = (from: number, to: number): number =>
      rounded((100 * (to - from)) / (after.at - before.at));
    const requests = (await this.#cluster.audit.events()).filter((event) =>
      isOfDashboard(event, before.at, after.at),
    );
    return {
      serverCpuPercent: percent(before.server, after.server),
      pageCpuPercent: percent(before.page, after.page),
      requests: requests.length,
    };
  }

  /** A new window draws its own controls, which takes more CPU time than the page. Users have theirs open already. */
  async #untilIdle(): Promise<void> {
    for (let used = Infinity; used > IDLE.cpuSeconds;) {
      const before = cpuOf(await this.#processes());
      await elapse(IDLE.ms);
      used = cpuOf(await this.#processes()) - before;
    }
  }

  /** Chromium has a renderer for its own controls, which is not the page. */
  async #pageCpuSeconds(): Promise<number> {
    const controls = commandsWith('--top-chrome-webui');
    return cpuOf(
      (await this.#processes()).filter(({ type, id }) => type === 'renderer' && !controls.has(id)),
    );
  }

  async #processes(): Promise<{ type: string; id: number; cpuTime: number }[]> {
    const session = await this.#browser.newBrowserCDPSession();
    const { processInfo } = await session.send('SystemInfo.getProcessInfo');
    await session.detach();
    return processInfo;
  }
}

function cpuOf(processes: readonly { cpuTime: number }[]): number {
  return processes.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
}

/** Runs in the page, which knows better than the benchmark when its navigation began and when a frame was painted. */
function firstPaintOf(row: string): string {
  return `globalThis.firstRow = new Promise((resolve) => {
    const observer = new MutationObserver(() => {
      if (document.querySelector(${JSON.stringify(row)}) === null) return;
      observer.disconnect();
      requestAnimationFrame(() => setTimeout(() => resolve(performance.now())));
    });
    observer.observe(document, { childList: true, subtree: true });
  });`;
}

function isOfDashboard(
  { userAgent, stage, verb, requestReceivedTimestamp }: AuditEvent,
  from: number,
  to: number,
): boolean {
  const at = secondsOf(requestReceivedTimestamp);
  const isRequest = stage === 'RequestReceived' && verb !== 'watch';
  return isRequest && userAgent?.startsWith('kubectl-convoy') === true && at > from && at < to;
}

export async function pageUse(page: Page): Promise<PageUse> {
  const session = await page.context().newCDPSession(page);
  await session.send('HeapProfiler.collectGarbage');
  const { usedSize } = await session.send('Runtime.getHeapUsage');
  await session.detach();
  // A locator would load the script of Playwright into the heap that is measured next time.
  const elements = await page.evaluate<number>('document.querySelectorAll("*").length');
  return { elements, heapMiB: rounded(usedSize / MIB, 1) };
}

/** @returns the median of the milliseconds from each change until its text is on the screen */
export async function untilShown(
  page: Page,
  times: number,
  change: (index: number) => Promise<string | RegExp>,
): Promise<number> {
  const all: number[] = [];
  while (all.length < times) {
    const started = performance.now();
    const text = await change(all.length);
    await page.locator('.row, li', { hasText: text }).first().waitFor();
    all.push(performance.now() - started);
  }
  return rounded(median(all), 0);
}
