// Every task sends each report of its progress to every task, so three rules keep the reports from outrunning their readers.
// They only delay a report, and the next one replaces it. No record is taken earlier, so the order does not depend on them.
//
// 1. The interval grows with the reports that a process writes, which are as many as it reads.
// 2. A task sends none while they pile up in its own partition. It needs nothing from another task to read them.
// 3. The other tasks notice that silence, because every task otherwise reports regularly, and then double their intervals
//    with each report. They do not stop, or two of them could wait for each other.
import type { Input } from '../task/input.ts';
import type { Layout } from '../task/layout.ts';
import type { StageHost } from './stage.ts';

/** For all repartitions of one process together. */
const REPORTS_PER_SECOND_MAX = 4096;
/** With more tasks, a busy sender reports less often than it commits. */
const REPORT_MS_PER_TASK = 6;
/** A task that has not reported for this many heartbeats is behind, or is not running. */
const SILENT_HEARTBEATS = 3;
const HEARTBEAT = { intervals: 4, minMs: 4000 } as const;

/** The shortest time between two reports of a sender in a process that runs this many of the tasks. */
export function reportIntervalMs({ tasks, reportsPerWave }: Layout, running: number): number {
  return Math.max(tasks * REPORT_MS_PER_TASK, (1000 * reportsPerWave * running) / tasks / REPORTS_PER_SECOND_MAX);
}

/** How often a sender without news reports. It is the same in every process. */
export function heartbeatMs(layout: Layout): number {
  return Math.max(HEARTBEAT.intervals * reportIntervalMs(layout, layout.tasks), HEARTBEAT.minMs);
}

/** Decides when one sender of a repartition may report. */
export class ReportPace {
  /** The shortest time between two reports. */
  intervalMs = 0;
  readonly #host: StageHost;
  /** The task's own partition of the repartition topic. */
  readonly #input: Input;
  #reportedAt = Number.NEGATIVE_INFINITY;

  constructor(host: StageHost, input: Input) {
    this.#host = host;
    this.#input = input;
  }

  get needsHeartbeat(): boolean {
    return this.#now >= this.#reportedAt + this.#host.environment.heartbeatMs;
  }

  get allowsReport(): boolean {
    const sinceMs = this.#now - this.#reportedAt;
    if (sinceMs < this.intervalMs || this.#input.isBehindOnReports) return false;
    const silentMs = this.#input.reports!.silentMs;
    return silentMs <= SILENT_HEARTBEATS * this.#host.environment.heartbeatMs || sinceMs >= silentMs / 2;
  }

  reported(): void {
    this.#reportedAt = this.#now;
  }

  get #now(): number {
    return this.#host.environment.ports.clock.now();
  }
}
