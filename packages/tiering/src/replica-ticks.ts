import { runAfter, type Timer } from '@moldau/core';
import type { RemoteReplica } from './replica/remote-replica.ts';
import type { TieringHost } from './tiering-host.ts';

/** Bounds the timers in one interval, however many replicas a broker has. */
const PHASES = 32;
/** The fractions of its multiples are spread evenly, wherever the sequence stops. */
const GOLDEN_RATIO = (1 + Math.sqrt(5)) / 2;

/**
 * Ticks each replica at its own phase of the task interval. Partitions with equal traffic close their segments together,
 * and would otherwise all upload and delete at once. A replica keeps its phase, so no record waits longer than an interval.
 */
export class ReplicaTicks {
  readonly #host: TieringHost;
  readonly #tick: (replica: RemoteReplica) => void;
  readonly #phases = new WeakMap<RemoteReplica, number>();
  readonly #timers = new Set<Timer>();
  #assigned = 0;

  constructor(host: TieringHost, tick: (replica: RemoteReplica) => void) {
    this.#host = host;
    this.#tick = tick;
  }

  /** Ticks these replicas in the interval that begins now. */
  spread(replicas: readonly RemoteReplica[]): void {
    for (const replica of replicas) {
      if (this.#phases.has(replica)) continue;
      this.#phases.set(replica, Math.floor(this.#assigned++ * GOLDEN_RATIO * PHASES) % PHASES);
      // A new replica may have waited for a whole interval already.
      this.#tick(replica);
    }
    const intervalMs = this.#host.configuration['remote.log.manager.task.interval.ms'];
    for (const [phase, group] of Map.groupBy(replicas, (replica) => this.#phases.get(replica)!)) {
      const timer = runAfter(this.#host, (intervalMs * phase) / PHASES, () => {
        this.#timers.delete(timer);
        for (const replica of group) this.#tick(replica);
      });
      this.#timers.add(timer);
    }
  }

  cancel(): void {
    for (const timer of this.#timers) timer.cancel();
    this.#timers.clear();
  }
}
