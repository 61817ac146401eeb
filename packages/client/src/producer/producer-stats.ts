import type { Instant } from '@moldau/core';
import type { ProducerMetrics } from './producer-contract.ts';

/** Maintains the producer's metrics. */
export class ProducerStats implements ProducerMetrics {
  records = 0;
  acknowledged = 0;
  failed = 0;
  retries = 0;
  longestGapMs = 0;
  /** The time of the last acknowledgement, or of the first record after an idle period. */
  #waitingSince: Instant | undefined;

  taken(now: Instant): void {
    this.records++;
    this.#waitingSince ??= now;
  }

  settled(records: number, succeeded: boolean, now: Instant): void {
    if (succeeded) {
      this.acknowledged += records;
      this.longestGapMs = Math.max(this.longestGapMs, now - (this.#waitingSince ?? now));
      this.#waitingSince = now;
    } else this.failed += records;
    if (this.acknowledged + this.failed === this.records) this.#waitingSince = undefined;
  }
}
