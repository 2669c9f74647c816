import { SYNC } from '../../api/annotations.ts';
import type { Release } from '../../api/release.ts';
import { parseSyncRequest } from '../../api/syncRequest.ts';
import { supersededBy } from '../../api/syncResult.ts';
import { releaseCondition } from '../state/readiness.ts';
import { policyOf } from '../../engine/objects/policy.ts';

export type RequestState =
  | { is: 'pending' | 'lost' }
  /** `isUnanswered`: the Ready condition still is that from before the request. */
  | { is: 'taken'; result: string | undefined; isUnanswered: boolean };

/** Tracks a sync request. If another one replaces it before the controller takes it, tracks that one, which does at least as much. */
export class TrackedRequest {
  #id: string;
  #readyBefore: string;

  constructor(id: string, release: Release) {
    this.#id = id;
    this.#readyBefore = readyText(release);
  }

  get id(): string {
    return this.#id;
  }

  /** Whatever Ready says now is not caused by the request. */
  disregard(release: Release): void {
    this.#readyBefore = readyText(release);
  }

  see(release: Release): RequestState {
    const recent = release.status?.sync?.recent ?? [];
    const taken =
      recent.find(({ id }) => id === this.#id) ??
      recent.find(({ supersedes = [] }) => supersedes.includes(this.#id));
    if (taken === undefined) return { is: this.#isPending(release) ? 'pending' : 'lost' };
    this.#id = taken.id;
    const { result } = taken;
    // In automatic mode, the request of a later pipeline takes nothing back.
    const successor = recent.find(({ id }) => result === supersededBy(id));
    if (successor !== undefined && release.status?.revisions !== undefined && !policyOf(release).isManual) {
      this.#id = successor.id;
      this.disregard(release);
      return this.see(release);
    }
    return {
      is: 'taken',
      result,
      isUnanswered: result === undefined && readyText(release) === this.#readyBefore,
    };
  }

  #isPending({ metadata }: Release): boolean {
    const request = parseSyncRequest(metadata.annotations?.[SYNC] ?? '');
    if ('invalid' in request) return false;
    if (request.id !== this.#id && !request.supersedes.includes(this.#id)) return false;
    this.#id = request.id;
    return true;
  }
}

function readyText(release: Release): string {
  return JSON.stringify(releaseCondition(release, 'Ready') ?? {});
}
