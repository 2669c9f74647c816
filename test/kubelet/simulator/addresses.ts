import type { Pod } from './pod.ts';

/** The size of 10.244.0.0/16. */
const SIZE = 2 ** 16;

/** Assigns the addresses of pods. */
export class Addresses {
  readonly #used = new Set<string>();
  #last = 0;

  /** Keeps the address that a pod already has from being assigned, also after a restart. */
  reserve({ status }: Pod): void {
    if (status.podIP !== undefined) this.#used.add(status.podIP);
  }

  release({ status }: Pod): void {
    if (status.podIP !== undefined) this.#used.delete(status.podIP);
  }

  /** @throws Error if all addresses are in use */
  next(): string {
    for (let tried = 0; tried < SIZE; tried++) {
      this.#last = (this.#last + 1) % SIZE;
      const address = `10.244.${this.#last >> 8}.${this.#last & 255}`;
      if (!this.#used.has(address)) return address;
    }
    throw new Error('all addresses of pods are in use');
  }
}
