import type { SeededRandom } from '../kernel/seeded-random.ts';

/** Now and then a packet is lost, and what its stream sent afterwards waits until it was sent again. */
const LOSS_RATE = 0.003;
const RETRANSMISSION_MS = [200, 500] as const;

/** Milliseconds one way; most messages are near the shortest. */
export type Latency = readonly [shortest: number, longest: number];

/** What waits for a cut link to heal. */
interface Waiting {
  retransmit(): void;
}

/** The way from one machine to another. The way back is a link of its own: it may be cut alone. */
export class Link {
  readonly from: string;
  readonly to: string;
  /** Since when nothing gets through; Infinity while it is whole. */
  cutAt = Number.POSITIVE_INFINITY;
  /** How often it was cut: a timeout that began in an earlier cut is none of this one. */
  cuts = 0;
  /** While this is true the link stays cut, even when another fault that also cut it ends. */
  staysCut = false;
  /** The ordinary one, then one for each reason to be slow: the last counts, and they may end in any order. */
  readonly #latencies: Latency[];
  readonly #random: SeededRandom;
  readonly #waiting = new Set<Waiting>();

  constructor(from: string, to: string, latency: Latency, random: SeededRandom) {
    this.from = from;
    this.to = to;
    this.#latencies = [latency];
    this.#random = random;
  }

  get whole(): boolean {
    return this.cutAt === Number.POSITIVE_INFINITY;
  }

  delay(): number {
    const lost = this.#random.chance(LOSS_RATE) ? this.#random.between(...RETRANSMISSION_MS) : 0;
    return lost + this.#random.skewed(...this.#latencies.at(-1)!); // bounded: a pair
  }

  /** Until the function is called that it answers. */
  slowDown(latency: Latency): () => void {
    this.#latencies.push(latency);
    return () => void this.#latencies.splice(this.#latencies.indexOf(latency), 1);
  }

  cut(now: number): void {
    if (!this.whole) return;
    this.cutAt = now;
    this.cuts++;
  }

  /** What was sent meanwhile goes out again, in order. */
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
