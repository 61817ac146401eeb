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
  const paced = (path: string, call: () => Promise<void>, flushed = path) =>
    path.startsWith(exempt) ? call() : pace.run(flushed, call);
  return {
    open: (path, mode) => files.open(path, mode),
    list: (path) => files.list(path),
    rename: (from, to) => files.rename(from, to),
    remove: (path) => files.remove(path),
    readFile: (path) => files.readFile(path),
    space: (path, done) => files.space(path, done),
    makeDirectory: (path) => paced(path, () => files.makeDirectory(path), path.slice(0, path.lastIndexOf('/'))),
    syncDirectory: (path) => paced(path, () => files.syncDirectory(path)),
    replaceFile: (path, ...rest) => paced(path, () => files.replaceFile(path, ...rest)),
  };
}

/**
 * Runs as many calls at once as the disk has lately flushed files in `QUEUE_MS`. With fewer, new replicas would become
 * ready in small groups, and each group costs a round of replication.
 */
class Pace {
  readonly #clock: Clock;
  /** Undefined while there is no call. Each burst begins at `CALLS_MIN`, because the disk may have become slower. */
  #burst: Burst | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** `flushed` is the file or directory that the call flushes. Calls with the same one may share a flush, so they count once. */
  async run(flushed: string, call: () => Promise<void>): Promise<void> {
    this.#burst ??= {
      slots: new Slots(CALLS_MIN),
      slotCount: CALLS_MIN,
      wantedCount: CALLS_MIN,
      calls: 0,
      flushed: new Set(),
      measuredFrom: this.#clock.now(),
    };
    const burst = this.#burst;
    burst.calls++;
    await burst.slots.acquire();
    try {
      return await call();
    } finally {
      if (--burst.calls === 0) this.#burst = undefined;
      burst.flushed.add(flushed);
      measure(burst, this.#clock.now());
      for (burst.slotCount--; burst.slotCount < burst.wantedCount; burst.slotCount++) burst.slots.release();
    }
  }
}

interface Burst {
  readonly slots: Slots;
  slotCount: number;
  wantedCount: number;
  /** The calls that run or wait. */
  calls: number;
  /** What was flushed since `measuredFrom`. */
  readonly flushed: Set<string>;
  measuredFrom: Instant;
}

function measure(burst: Burst, now: Instant): void {
  const elapsedMs = now - burst.measuredFrom;
  if (elapsedMs < QUEUE_MS) return;
  const count = Math.floor((burst.flushed.size * QUEUE_MS) / elapsedMs);
  burst.wantedCount = Math.min(Math.max(count, CALLS_MIN), CALLS_MAX);
  burst.flushed.clear();
  burst.measuredFrom = now;
}
