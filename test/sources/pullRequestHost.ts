import { hash } from 'node:crypto';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { createServer, type Server } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { afterAll, beforeEach, vi } from 'vitest';
import { CertificateAuthority } from '../controlplane/certificates.ts';

export const TOKEN = 'token-of-the-host';
export type Format = 'GitHub' | 'GitLab';

export interface Pull {
  branch: string;
  commit: string;
  title: string;
  labels: string[];
  isOpen: boolean;
  isFork: boolean;
}

type Fault = (url: URL, response: ServerResponse) => boolean;

export const commitOf = (text: unknown): string => hash('sha1', String(text));

/** Imitates the pull requests and the statuses of GitHub and GitLab, for the repository acme/shop. */
export class PullRequestHost {
  readonly pulls = new Map<number, Pull>();
  /** Each request for pull requests, as `path?page status`. */
  readonly requests: string[] = [];
  readonly statuses: { commit: string; state: string; description: string; target_url?: string }[] = [];
  /** Answers in place of the host, and says whether it has. */
  fault: Fault | undefined;
  readonly #server: Server;

  constructor(server: Server) {
    this.#server = server.on('request', (request, response) => this.#answer(request, response));
  }

  get #origin(): string {
    return `https://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  secret(format: Format): { url: string; token: string } {
    return {
      url: this.#origin + (format === 'GitHub' ? '/repos/acme/shop' : '/api/v4/projects/42'),
      token: TOKEN,
    };
  }

  /** Opens a pull request with the label `preview`, or changes it. */
  put(number: number, change: Partial<Pull> = {}): void {
    const usual = { branch: `topic-${number}`, commit: commitOf(number), title: `Change ${number}` };
    const flags = { labels: ['preview'], isOpen: true, isFork: false };
    this.pulls.set(number, { ...usual, ...flags, ...this.pulls.get(number), ...change });
  }

  lastStatusOf(commit: string) {
    return this.statuses.findLast((status) => status.commit === commit);
  }

  #answer(request: IncomingMessage, response: ServerResponse): void {
    const url = new URL(request.url ?? '', this.#origin);
    const format = url.pathname.startsWith('/repos/') ? 'GitHub' : 'GitLab';
    const login =
      format === 'GitHub'
        ? request.headers.authorization
        : `Bearer ${String(request.headers['private-token'])}`;
    if (login !== `Bearer ${TOKEN}`) return void response.writeHead(401).end('{}');
    const [, commit] = /\/statuses\/(\w+)$/.exec(url.pathname) ?? [];
    if (commit !== undefined)
      return void json(request).then((body) => {
        this.statuses.push({ commit, ...(body as { state: string; description: string }) });
        response.writeHead(201).end('{}');
      });
    const [, path, number] = /\/((?:pulls|merge_requests)(?:\/(\d+))?)$/.exec(url.pathname) ?? [];
    if (path === undefined) return void response.end('[]');
    const page = Number(url.searchParams.get('page') ?? 1);
    const name = number === undefined ? `page ${page}` : `#${number}`;
    response.on('finish', () => this.requests.push(`${name} ${response.statusCode}`));
    if (this.fault?.(url, response) === true) return;
    if (number !== undefined && !this.pulls.has(Number(number)))
      return void response.writeHead(404).end('{}');

    const size = Number(url.searchParams.get('per_page') ?? 30);
    const open = [...this.pulls].filter(([, { isOpen }]) => isOpen).sort(([a], [b]) => b - a);
    const listed = open.slice((page - 1) * size, page * size).map(([one]) => this.#entry(format, one));
    const body = JSON.stringify(number === undefined ? listed : this.#entry(format, Number(number)));
    const etag = `W/"${hash('sha1', body)}"`;
    if (request.headers['if-none-match'] === etag) return void response.writeHead(304).end();
    url.searchParams.set('page', String(page + 1));
    // A host behind a proxy may not know its address.
    const link = number === undefined &&
      open.length > page * size && { link: `<https://git.invalid/x${url.search}>; rel="next"` };
    response.writeHead(200, { etag, ...link }).end(body);
  }

  #entry(format: Format, number: number): object {
    const { branch, commit, title, labels, isOpen, isFork } = this.pulls.get(number) as Pull;
    if (format === 'GitLab')
      return {
        ...{ iid: number, title, labels, sha: commit, source_branch: branch, author: { username: 'dev' } },
        ...{ state: isOpen ? 'opened' : 'merged', references: { full: `acme/shop!${number}` } },
        ...{ source_project_id: isFork ? 43 : 42, target_project_id: 42 },
      };
    return {
      ...{ number, title, state: isOpen ? 'open' : 'closed', user: { login: 'dev' } },
      labels: labels.map((name) => ({ name })),
      head: { ref: branch, sha: commit, repo: { id: isFork ? 43 : 42 } },
      base: { repo: { id: 42, full_name: 'acme/shop' } },
    };
  }
}

/** A program trusts it if SSL_CERT_DIR names the folder of its authority. */
export async function startPullRequestHost() {
  const authorityFolder = await mkdtemp(join(tmpdir(), 'convoy-ca-'));
  const authority = await CertificateAuthority.create(authorityFolder);
  const server = createServer(await authority.issueServer([], ['127.0.0.1']));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const stop = async (): Promise<void> => {
    server.closeAllConnections();
    server.close();
    await rm(authorityFolder, { recursive: true });
  };
  return { host: new PullRequestHost(server), authorityFolder, stop };
}

/** One host for the file, which is empty before each test. Call it before a controller starts, so that this trusts it. */
export async function usePullRequestHost(): Promise<PullRequestHost> {
  const { host, authorityFolder, stop } = await startPullRequestHost();
  vi.stubEnv('SSL_CERT_DIR', authorityFolder);
  beforeEach(() => {
    host.pulls.clear();
    host.requests.length = 0;
    host.statuses.length = 0;
    host.fault = undefined;
  });
  afterAll(async () => {
    vi.unstubAllEnvs();
    await stop();
  });
  return host;
}
