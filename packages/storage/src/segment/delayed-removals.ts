import {
  type Clock,
  errorFields,
  type FileSystem,
  type IoError,
  type Logger,
  runAfter,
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
 * Removes renamed files after `file.delete.delay.ms`, because a reader may still have them open. Files that remain at
 * shutdown are recognized by their suffix and removed at the next startup.
 */
export class DelayedRemovals {
  readonly #ports: Ports;
  readonly #waiting = new Set<Timer>();
  /** Resolves when all earlier removals have finished. */
  #removed: Promise<void> = Promise.resolve();
  #isClosed = false;
  /** The sum of `bytes` over the removals that have not finished. */
  pendingBytes = 0;

  constructor(ports: Ports) {
    this.#ports = ports;
  }

  add(paths: readonly string[], delayMs: number, bytes = 0): void {
    if (this.#isClosed) return;
    this.pendingBytes += bytes;
    const timer = runAfter(this.#ports, delayMs, () => {
      this.#waiting.delete(timer);
      for (const path of paths) this.#remove(path);
      if (bytes > 0)
        void this.#removed.then(() => {
          this.pendingBytes -= bytes;
        });
    });
    this.#waiting.add(timer);
  }

  close(): void {
    this.#isClosed = true;
    for (const timer of this.#waiting) timer.cancel();
  }

  /** Removes files one at a time, because a topic may have thousands and each takes several system calls. */
  #remove(path: string): void {
    const { files, logger } = this.#ports;
    this.#removed = this.#removed
      .then(() => (this.#isClosed ? undefined : files.remove(path)))
      .catch((error: IoError) =>
        logger.warn('cannot remove a deleted log file from the disk', { path, ...errorFields(error) }),
      );
  }
}
