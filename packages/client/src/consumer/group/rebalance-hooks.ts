import { instantAfter, retryDelayMs } from '@moldau/core';
import type { ClientParts } from '../../client-parts.ts';
import type { TopicPartition } from '../../record.ts';

/** A rebalance callback, which receives the affected partitions. It may return a promise, which the consumer awaits. */
// biome-ignore lint/suspicious/noExplicitAny: with another type, a callback that mentions its own consumer makes the inference of that consumer's type circular
type Hook = (partitions: readonly TopicPartition[]) => any;

/**
 * Callbacks that report changes to a group member's assignment. They are called one at a time, and may be async. If one
 * throws, the next poll throws that error.
 */
export interface GroupHooks {
  /**
   * Called before the first record of newly assigned partitions is delivered. It may call `seek`. If it throws, these
   * partitions deliver nothing, and a later poll calls it again.
   */
  readonly onAssigned?: Hook | undefined;
  /**
   * Called before the member gives up partitions in a rebalance or in `close`. Their records have been processed,
   * unless `close` timed out. The callback may still commit offsets. The next owner waits until it returns, for at most
   * `max.poll.interval.ms`.
   */
  readonly onRevoked?: Hook | undefined;
  /**
   * Called when the member has lost partitions without a chance to commit, for example after its session timed out.
   * Other members may already own them.
   */
  readonly onLost?: Hook | undefined;
}

/** Calls the application's hooks in order, each when the previous one has ended. */
export class RebalanceHooks {
  readonly #parts: ClientParts;
  readonly #report: (error: unknown) => void;
  #last: Promise<unknown> = Promise.resolve();
  #retries: (() => void)[] = [];

  constructor(parts: ClientParts, report: (error: unknown) => void) {
    this.#parts = parts;
    this.#report = report;
  }

  /** Resolves to false if the hook threw. */
  call(hook: Hook | undefined, partitions: readonly TopicPartition[]): Promise<boolean> {
    if (hook === undefined || partitions.length === 0) return Promise.resolve(true);
    const names = partitions.map(({ topic, partition }) => ({ topic, partition }));
    const called = this.#last.then(async () => {
      try {
        await hook(names);
        return true;
      } catch (error) {
        this.#report(error);
        return false;
      }
    });
    this.#last = called;
    return called;
  }

  /** Calls the hook until it succeeds or no partition is left. Each retry waits for a backoff and for the application to poll. */
  async callUntilSuccess(hook: Hook | undefined, partitions: () => readonly TopicPartition[]): Promise<void> {
    const { configuration, ports } = this.#parts;
    for (let attempts = 1; !(await this.call(hook, partitions())); attempts++) {
      const retryAt = instantAfter(ports.clock.now(), retryDelayMs(configuration, attempts));
      await new Promise<void>((resolve) => this.#retries.push(resolve));
      await new Promise<void>((resolve) => ports.timers.at(retryAt, resolve));
    }
  }

  /** Called when the application polls and has seen all errors. Lets `callUntilSuccess` retry a failed hook. */
  polled(): void {
    if (this.#retries.length > 0) for (const retry of this.#retries.splice(0)) retry();
  }
}
