import {
  type Clock,
  type FileSystem,
  type IoError,
  type PartStatus,
  runAfter,
  type StoppedParts,
  type Timer,
  type Timers,
} from '@moldau/core';

interface Ports {
  readonly files: FileSystem;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly path: string;
  readonly stoppedParts: StoppedParts;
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
  /** The files whose removal has failed, and is retried with a backoff. */
  readonly #failed = new Set<string>();
  readonly #status: PartStatus;
  #isRetryScheduled = false;
  #isClosed = false;
  /** The sum of `bytes` over the removals that have not finished. */
  pendingBytes = 0;

  constructor(ports: Ports) {
    this.#ports = ports;
    this.#status = ports.stoppedParts.track('file removal', ports.path);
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
    this.#status.clear();
    for (const timer of this.#waiting) timer.cancel();
  }

  /** Removes files one at a time, because a topic may have thousands and each takes several system calls. */
  #remove(path: string): void {
    this.#removed = this.#removed.then(async () => {
      if (this.#isClosed) return;
      try {
        await this.#ports.files.remove(path);
        if (this.#failed.delete(path) && this.#failed.size === 0) this.#resumed();
      } catch (error) {
        this.#retryLater(path, error as IoError);
      }
    });
  }

  #resumed(): void {
    this.#isRetryScheduled = false;
    this.#status.resumed();
  }

  #retryLater(path: string, error: IoError): void {
    this.#failed.add(path);
    if (this.#isClosed || this.#isRetryScheduled) return;
    this.#isRetryScheduled = true;
    this.#status.restartLater(`cannot remove ${path}: ${error.message}`, () => {
      this.#isRetryScheduled = false;
      for (const each of this.#failed) this.#remove(each);
    });
  }
}
