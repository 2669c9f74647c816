/** Sums of weights such as 1/32 must not miss a place by a rounding error. */
const ROUNDING = 1e-9;

/**
 * The places for work that runs at the same time. Each group is sure of a quarter of them: what a group takes
 * beyond that does not count against the others, so nobody has to wait until the work of a single group ends.
 */
export class Places {
  readonly #total: number;
  readonly #share: number;
  readonly #taken = new Map<string, number>();
  #all = 0;
  /** Like `#all`, but counts at most its share for each group. */
  #shares = 0;

  /** @param total the sum of the weights that run at the same time */
  constructor(total: number) {
    this.#total = total;
    this.#share = Math.max(1, total / 4);
  }

  /** Whether the group can start work of this weight within its share. */
  hasOwn(group: string, weight: number): boolean {
    const taken = this.#taken.get(group) ?? 0;
    return taken + weight <= this.#share + ROUNDING && this.#shares + weight <= this.#total + ROUNDING;
  }

  /** Whether there is a place that nobody uses. */
  hasSpare(weight: number): boolean {
    return this.#all + weight <= this.#total + ROUNDING;
  }

  take(group: string, weight: number): void {
    this.#change(group, weight);
  }

  free(group: string, weight: number): void {
    this.#change(group, -weight);
  }

  #change(group: string, weight: number): void {
    const before = this.#taken.get(group) ?? 0;
    const now = before + weight;
    if (now > ROUNDING) this.#taken.set(group, now);
    else this.#taken.delete(group);
    this.#all += weight;
    this.#shares += Math.min(now, this.#share) - Math.min(before, this.#share);
  }
}
