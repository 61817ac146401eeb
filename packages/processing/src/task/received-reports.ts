import type { ConsumerRecord } from '@moldau/client';
import { type Clock, minOf } from '@moldau/core';
import { senderOf } from '../stages/repartition-record.ts';

/** Watches the reports in a partition of a repartition topic as they are polled, even if they then wait for their turn. */
export class ReceivedReports {
  readonly #clock: Clock;
  /** When the last report of each sender was polled. */
  readonly #polledAt: number[];
  /** Positive if most of the recent records were reports. */
  #surplus = 0;
  #caughtUpAt = Number.NEGATIVE_INFINITY;

  constructor(clock: Clock, senders: number) {
    this.#clock = clock;
    this.#polledAt = Array.from({ length: senders }, () => clock.now());
  }

  /** The longest time for which a sender is known not to have reported. A backlog may have later reports. */
  get silentMs(): number {
    return this.#caughtUpAt - minOf(this.#polledAt);
  }

  /** Called after each poll. */
  observe(lag: number | undefined): void {
    if (lag !== undefined && lag <= this.#polledAt.length) this.#caughtUpAt = this.#clock.now();
  }

  add(record: ConsumerRecord): void {
    const [isReport, senders] = [record.key === null, this.#polledAt.length];
    this.#surplus = isReport ? Math.min(this.#surplus + 1, senders) : Math.max(this.#surplus - 1, -senders);
    if (isReport && senderOf(record) < senders) this.#polledAt[senderOf(record)] = this.#clock.now();
  }

  /** Whether a lag of this many offsets probably consists of reports, and of more than one for each sender. */
  dominate(lag: number): boolean {
    return this.#surplus > 0 && lag > this.#polledAt.length;
  }
}
