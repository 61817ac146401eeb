import {
  type Clock,
  errorFields,
  type FileSystem,
  type Instant,
  type IoError,
  type Logger,
  type Timer,
  type Timers,
} from '@moldau/core';

interface Ports {
  readonly files: FileSystem;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly logger: Logger;
}

/**
 * Removes files some time after they were renamed, because a reader may still hold them (`file.delete.delay.ms`). What is left at
 * the end the next start removes: their names say that they are on their way out.
 */
export class DelayedRemovals {
  readonly #ports: Ports;
  readonly #waiting = new Set<Timer>();
  /** What came first is gone from the disk. */
  #removed: Promise<void> = Promise.resolve();
  #isClosed = false;

  constructor(ports: Ports) {
    this.#ports = ports;
  }

  add(paths: readonly string[], delayMs: number): void {
    if (this.#isClosed) return;
    const { clock, timers } = this.#ports;
    const timer = timers.at((clock.now() + delayMs) as Instant, () => {
      this.#waiting.delete(timer);
      for (const path of paths) this.#remove(path);
    });
    this.#waiting.add(timer);
  }

  close(): void {
    this.#isClosed = true;
    for (const timer of this.#waiting) timer.cancel();
  }

  /** One after the other: a topic may have thousands, and each costs several calls. */
  #remove(path: string): void {
    const { files, logger } = this.#ports;
    this.#removed = this.#removed
      .then(() => files.remove(path))
      .catch((error: IoError) => logger.warn('cannot remove', { path, ...errorFields(error) }));
  }
}
