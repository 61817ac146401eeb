import type { SeededRandom } from '../kernel/seeded-random.ts';
import { Throughput } from '../kernel/throughput.ts';

/** The probability of packet loss. A lost packet delays the rest of its stream until it is retransmitted. */
const LOSS_RATE = 0.003;
const RETRANSMISSION_MS = [200, 500] as const;

/** The range of one-way latencies in milliseconds. Most messages are near the shortest. */
export type Latency = readonly [shortest: number, longest: number];

/** A stream that waits for a cut link to heal. */
interface Waiting {
  retransmit(): void;
}

/** One direction between two machines. The other direction is a separate link, which can be cut independently. */
export class Link {
  readonly from: string;
  readonly to: string;
  /** The time at which the link was cut, or Infinity while it works. */
  cutAt = Number.POSITIVE_INFINITY;
  /** The number of cuts so far, which lets a timeout from an earlier cut be ignored. */
  cuts = 0;
  /** The number of slowdowns so far. */
  slowdowns = 0;
  /** How often a fault has reset the connections that use it. */
  resets = 0;
  /** While this is true the link stays cut, even when another fault that also cut it ends. */
  staysCut = false;
  lossRate = LOSS_RATE;
  /** All streams on the link share it. */
  readonly throughput: Throughput;
  /**
   * The normal latency, followed by one for each active slowdown. The last applies, and slowdowns may end in any order.
   */
  readonly #latencies: Latency[];
  readonly #random: SeededRandom;
  readonly #waiting = new Set<Waiting>();

  constructor(from: string, to: string, latency: Latency, random: SeededRandom, bytesPerSecond?: number) {
    this.throughput = new Throughput(bytesPerSecond);
    this.from = from;
    this.to = to;
    this.#latencies = [latency];
    this.#random = random;
  }

  get whole(): boolean {
    return this.cutAt === Number.POSITIVE_INFINITY;
  }

  get isSlowed(): boolean {
    return this.#latencies.length > 1;
  }

  delay(): number {
    const lost = this.#random.chance(this.lossRate) ? this.#random.between(...RETRANSMISSION_MS) : 0;
    return lost + this.#random.skewed(...this.#latencies.at(-1)!); // bounded: a pair
  }

  /** Slows the link down until the returned function is called. */
  slowDown(latency: Latency): () => void {
    this.#latencies.push(latency);
    this.slowdowns++;
    return () => void this.#latencies.splice(this.#latencies.indexOf(latency), 1);
  }

  cut(now: number): void {
    if (!this.whole) return;
    this.cutAt = now;
    this.cuts++;
  }

  /** Restores the link and retransmits the waiting messages in order. */
  heal(): void {
    if (this.staysCut) return;
    this.cutAt = Number.POSITIVE_INFINITY;
    const waiting = [...this.#waiting];
    this.#waiting.clear();
    for (const each of waiting) each.retransmit();
  }

  waitForHealing(waiting: Waiting): void {
    this.#waiting.add(waiting);
  }

  forget(waiting: Waiting): void {
    this.#waiting.delete(waiting);
  }
}
