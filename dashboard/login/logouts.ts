import type { Login } from './cookies.ts';

/** The logins that have ended on this replica before their cookies have, and the answers that each login has open. */
export class Logouts {
  readonly #ended = new Set<string>();
  readonly #open = new Set<{ id: string; cut: () => void }>();

  has({ id }: Login): boolean {
    return this.#ended.has(id);
  }

  add({ id, endsAt }: Login): void {
    this.#ended.add(id);
    setTimeout(() => this.#ended.delete(id), endsAt - Date.now()).unref();
    for (const answer of this.#open) if (answer.id === id) answer.cut();
  }

  /** @returns what forgets it */
  onEnd({ id }: Login, cut: () => void): () => void {
    const answer = { id, cut };
    this.#open.add(answer);
    return () => void this.#open.delete(answer);
  }
}
