import type { Clock } from '@moldau/core';
import { formatDuration, hasLeaderImbalance, type Observations } from '@moldau/operations';
import type { messages } from '@moldau/rpc';

type NodeStats = Pick<
  messages.peer.NodeFigures,
  'nodeId' | 'flushRunningMs' | 'loopDelayP99Micros' | 'diskTotalBytes' | 'diskUsableBytes'
>;

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;
/** A missing controller is reported only after this time, which is longer than a normal election. */
const NO_CONTROLLER_MS = 2000;
const FLUSH_MS_MAX = 5000;
const LOOP_DELAY_MS_MAX = 250;
/**
 * A filling disk is reported if less than `usableShare` is free and it will be full within `fullInMs`. The trend is
 * measured over `fromMs` to `toMs`, because retention frees space in steps, which makes a short period misleading.
 */
const DISK = { fromMs: 10 * MINUTE, toMs: 6 * HOUR, usableShare: 0.4, fullInMs: 24 * HOUR };

/** Distinguishes lasting problems from transient ones. It only gets samples while the console is in use. */
export class HealthMonitor {
  readonly #clock: Clock;
  #controllerSeenAt = Number.NEGATIVE_INFINITY;
  readonly #lasting = new Map<string, { readonly since: number; readonly seenAt: number }>();
  readonly #disks = new Map<number, { readonly at: number; readonly usableBytes: number }>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  hasController(leader: number): boolean {
    const now = this.#clock.now();
    if (leader >= 0) this.#controllerSeenAt = now;
    return now - this.#controllerSeenAt < NO_CONTROLLER_MS;
  }

  /**
   * Whether too many partitions have had a non-preferred leader for five minutes. This is tracked per `userKey`,
   * because users may see different topics.
   */
  areLeadersElsewhere(userKey: string, elsewhere: number, partitions: number): boolean {
    return this.#lasts(`leaders ${userKey}`, hasLeaderImbalance({ elsewhere, partitions }), 5 * MINUTE);
  }

  slow(nodes: readonly NodeStats[]): Observations['slow'] {
    return nodes.flatMap(({ nodeId: broker, flushRunningMs, loopDelayP99Micros }) => {
      const delayMs = loopDelayP99Micros / 1000;
      const isLate = this.#lasts(`loop ${broker}`, delayMs > LOOP_DELAY_MS_MAX, MINUTE);
      if (flushRunningMs > FLUSH_MS_MAX) return { broker, why: `a flush takes ${formatDuration(flushRunningMs)}` };
      return isLate ? { broker, why: `its event-loop delay is ${formatDuration(delayMs)}` } : [];
    });
  }

  filling(nodes: readonly NodeStats[]): Observations['filling'] {
    const now = this.#clock.now();
    return nodes.flatMap(({ nodeId: broker, diskTotalBytes, diskUsableBytes: usableBytes }) => {
      if (usableBytes < 0) return [];
      const first = this.#disks.get(broker);
      if (first === undefined || now - first.at > DISK.toMs || usableBytes > first.usableBytes) {
        this.#disks.set(broker, { at: now, usableBytes });
        return [];
      }
      const fullInMs = (usableBytes * (now - first.at)) / (first.usableBytes - usableBytes);
      const isNear = usableBytes < diskTotalBytes * DISK.usableShare && fullInMs < DISK.fullInMs;
      return isNear && now - first.at >= DISK.fromMs ? { broker, fullInMs } : [];
    });
  }

  /** Whether a problem has lasted for `ms`. The count restarts after a gap of twice that time between samples. */
  #lasts(problem: string, isThere: boolean, ms: number): boolean {
    const now = this.#clock.now();
    const previous = this.#lasting.get(problem);
    const since = previous !== undefined && now - previous.seenAt < 2 * ms ? previous.since : now;
    if (isThere) this.#lasting.set(problem, { since, seenAt: now });
    else this.#lasting.delete(problem);
    return isThere && now - since >= ms;
  }
}
