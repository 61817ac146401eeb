import type { Clock } from '@moldau/core';
import { formatDuration, hasLeaderImbalance, type Observations } from '@moldau/operations';
import type { messages } from '@moldau/rpc';

type NodeFigures = Pick<
  messages.peer.NodeFigures,
  'nodeId' | 'flushRunningMs' | 'loopDelayP99Micros' | 'diskTotalBytes' | 'diskUsableBytes'
>;

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;
/** An election takes less. */
const NO_CONTROLLER_MS = 2000;
const FLUSH_MS_MAX = 5000;
const LOOP_DELAY_MS_MAX = 250;
/** Retention frees a disk in steps, so a short look says nothing; and an empty disk may fill fast. */
const DISK = { fromMs: 10 * MINUTE, toMs: 6 * HOUR, usableShare: 0.4, fullInMs: 24 * HOUR };

/** Tells a trouble that lasts from one that passes. It knows what it was shown while somebody looked. */
export class TroubleWatch {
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

  /** `who`: visitors that see other topics have other shares. */
  areLeadersElsewhere(who: string, elsewhere: number, partitions: number): boolean {
    return this.#lasts(`leaders ${who}`, hasLeaderImbalance({ elsewhere, partitions }), 5 * MINUTE);
  }

  slow(nodes: readonly NodeFigures[]): Observations['slow'] {
    return nodes.flatMap(({ nodeId: broker, flushRunningMs, loopDelayP99Micros }) => {
      const delayMs = loopDelayP99Micros / 1000;
      const isLate = this.#lasts(`loop ${broker}`, delayMs > LOOP_DELAY_MS_MAX, MINUTE);
      if (flushRunningMs > FLUSH_MS_MAX) return { broker, why: `a flush takes ${formatDuration(flushRunningMs)}` };
      return isLate ? { broker, why: `its event loop is ${formatDuration(delayMs)} late` } : [];
    });
  }

  filling(nodes: readonly NodeFigures[]): Observations['filling'] {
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

  /** After a pause of twice that time it begins anew. */
  #lasts(trouble: string, isThere: boolean, ms: number): boolean {
    const now = this.#clock.now();
    const former = this.#lasting.get(trouble);
    const since = former !== undefined && now - former.seenAt < 2 * ms ? former.since : now;
    if (isThere) this.#lasting.set(trouble, { since, seenAt: now });
    else this.#lasting.delete(trouble);
    return isThere && now - since >= ms;
  }
}
