import { type Clock, type FileSystem, type Instant, Slots } from '@moldau/core';

/** Enough to keep all I/O threads busy. */
const CALLS_MIN = 64;
const CALLS_MAX = 512;
/** The time for which the running calls may occupy the I/O threads. It is far below the quorum's fetch timeout. */
const QUEUE_MS = 200;

/**
 * Limits the concurrent calls that flush a directory or a small file. The I/O threads take calls in order, so the first
 * writes to thousands of replicas would otherwise delay every other flush by seconds. Calls below `exempt` never wait.
 */
export function withPacedFlushes(files: FileSystem, exempt: string, clock: Clock): FileSystem {
  const pace = new Pace(clock);
  const paced = (path: string, call: () => Promise<void>) => (path.startsWith(exempt) ? call() : pace.run(call));
  return {
    open: (path, mode) => files.open(path, mode),
    list: (path) => files.list(path),
    rename: (from, to) => files.rename(from, to),
    remove: (path) => files.remove(path),
    readFile: (path) => files.readFile(path),
    space: (path, done) => files.space(path, done),
    makeDirectory: (path) => paced(path, () => files.makeDirectory(path)),
    syncDirectory: (path) => paced(path, () => files.syncDirectory(path)),
    replaceFile: (path, ...rest) => paced(path, () => files.replaceFile(path, ...rest)),
  };
}

/**
 * Runs as many calls at once as the disk has lately completed in `QUEUE_MS`. With fewer, new replicas would become ready
 * in small groups, and each group costs a round of replication.
 */
class Pace {
  readonly #clock: Clock;
  readonly #slots = new Slots(CALLS_MIN);
  #slotCount = CALLS_MIN;
  #wantedCount = CALLS_MIN;
  #running = 0;
  #completed = 0;
  #measuredFrom = 0 as Instant;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  async run(call: () => Promise<void>): Promise<void> {
    await this.#slots.acquire();
    // The time in which no call ran says nothing about the disk.
    if (this.#running++ === 0) this.#restartMeasurement();
    try {
      return await call();
    } finally {
      this.#running--;
      this.#measure();
      for (this.#slotCount--; this.#slotCount < this.#wantedCount; this.#slotCount++) this.#slots.release();
    }
  }

  #measure(): void {
    this.#completed++;
    const elapsedMs = this.#clock.now() - this.#measuredFrom;
    if (elapsedMs < QUEUE_MS) return;
    const count = Math.floor((this.#completed * QUEUE_MS) / elapsedMs);
    this.#wantedCount = Math.min(Math.max(count, CALLS_MIN), CALLS_MAX);
    this.#restartMeasurement();
  }

  #restartMeasurement(): void {
    this.#completed = 0;
    this.#measuredFrom = this.#clock.now();
  }
}
