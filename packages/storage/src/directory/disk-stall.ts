import type { Instant, PartStatus } from '@moldau/core';

/** A disk counts as stalled once one of its calls has run for this long. */
export const STALL_MS = 10_000;

/** Notices that the disk of a log directory does not respond, and reports it. A full disk responds. */
export class DiskStall {
  /** When the call began that makes the disk count as stalled. */
  since: Instant | undefined;
  /** What becomes of the directory, for the operator. */
  outlook = 'the directory stays online, and works again when the disk does';
  readonly #status: PartStatus;
  #seenSince: Instant | undefined;

  constructor(status: PartStatus) {
    this.#status = status;
  }

  /** Call it about once a second, with the start of the directory's oldest running call. */
  observe(busySince: Instant | undefined, now: Instant): void {
    const isOld = busySince !== undefined && now - busySince > STALL_MS;
    // After a pause of the process, a call looks old until its result is delivered. So it must be seen twice.
    this.since = isOld && (this.since !== undefined || busySince === this.#seenSince) ? busySince : undefined;
    this.#seenSince = isOld ? busySince : undefined;
    if (this.since === undefined) this.#status.resumed();
    else this.#status.stopped(`a call has hung for ${Math.round((now - this.since) / 1000)} s; ${this.outlook}`);
  }

  /** Ends the report, because the directory is offline. */
  clear(): void {
    this.since = undefined;
    this.#status.clear();
  }
}
