/** How long readers of the target wait at most for the transaction of a copy that was killed. */
export const TRANSACTION_TIMEOUT_MS = 60_000;

/** A quota lets a burst pass and then holds the client back, so this leaves a wide margin to the timeout. */
const TARGET_MS = 4000;
const BYTES = { first: 256 * 1024, min: 1024, max: 64 * 1024 * 1024 };
/** The time after a timeout in which the size stays at half of what failed. */
const CAUTION_MS = 10 * 60_000;

/** How much the copy reads and writes before it can commit. It follows the rate at which the target accepts records. */
export class TransactionSize {
  bytes = BYTES.first;
  #limit = { bytes: BYTES.max, until: 0 };

  /** A transaction with this many bytes has committed after `elapsedMs`. */
  committed(bytes: number, elapsedMs: number, now: number): void {
    const fitting = (bytes * TARGET_MS) / Math.max(elapsedMs, 1);
    // A small transaction of a quiet source says nothing about the target.
    if (elapsedMs > TARGET_MS) this.#set(Math.min(this.bytes, fitting), now);
    else if (fitting > this.bytes) this.#set(Math.min(fitting, Math.max(this.bytes, 2 * bytes)), now);
  }

  timedOut(bytes: number, now: number): void {
    this.#limit = { bytes: Math.min(this.bytes, bytes) / 2, until: now + CAUTION_MS };
    this.#set(this.bytes, now);
  }

  #set(bytes: number, now: number): void {
    this.bytes = Math.floor(
      Math.max(BYTES.min, Math.min(bytes, now < this.#limit.until ? this.#limit.bytes : BYTES.max)),
    );
  }
}
