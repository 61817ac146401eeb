/** The speed of a disk or a link. Transfers take their turns in the order of their arrival. */
export class Throughput {
  /** The speed while no fault limits it. */
  bytesPerSecond: number;
  #limit = { bytesPerSecond: Number.POSITIVE_INFINITY, until: Number.NEGATIVE_INFINITY };
  #busyUntil = 0;

  constructor(bytesPerSecond = Number.POSITIVE_INFINITY) {
    this.bytesPerSecond = bytesPerSecond;
  }

  /** When the last limit has ended or will end. */
  get limitedUntil(): number {
    return this.#limit.until;
  }

  /** Lowers the speed of the transfers that follow. It replaces the speed of an earlier limit, and never shortens it. */
  limit(bytesPerSecond: number, until: number): void {
    this.#limit = { bytesPerSecond, until: Math.max(until, this.#limit.until) };
  }

  /** Queues a transfer that can begin at `from`, and returns the time at which it is complete. */
  transfer(from: number, bytes: number): number {
    if (this.bytesPerSecond === Number.POSITIVE_INFINITY && this.#limit.until <= from) return from;
    const begin = Math.max(from, this.#busyUntil);
    const { bytesPerSecond: limited, until } = this.#limit;
    const slowBytes = begin < until ? Math.min(bytes, ((until - begin) * limited) / 1000) : 0;
    this.#busyUntil = begin + 1000 * (slowBytes / limited + (bytes - slowBytes) / this.bytesPerSecond);
    return this.#busyUntil;
  }
}
