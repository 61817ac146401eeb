interface UnflushedLog {
  flushSoon(): void;
}

/**
 * The logs of a node that have written batches for which no flush is due, as with `log.durability=page-cache`. Each
 * keeps a segment file open, so beyond a limit the log that has waited the longest is flushed.
 */
export class UnflushedLogs {
  readonly #logsMax: number;
  readonly #logs = new Set<UnflushedLog>();

  constructor(logsMax: number) {
    this.#logsMax = logsMax;
  }

  add(log: UnflushedLog): void {
    if (this.#logs.add(log).size <= this.#logsMax) return;
    const [oldest] = this.#logs;
    this.#logs.delete(oldest!);
    oldest!.flushSoon();
  }

  delete(log: UnflushedLog): void {
    this.#logs.delete(log);
  }

  /** Called when the process has no file descriptor left. */
  flushAll(): void {
    const logs = [...this.#logs];
    this.#logs.clear();
    for (const log of logs) log.flushSoon();
  }
}
