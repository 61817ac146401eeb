import type { Instant } from './ids.ts';
import type { Clock, Timer, Timers } from './ports.ts';
import { instantAfter, NEVER } from './time.ts';
import { type Expiring, TimingWheel, type WheelEntry } from './timing-wheel.ts';

const LATE_MS = 100;

/** A task that collects work during an event-loop iteration and runs once at its end. */
export interface IterationTask {
  onIterationEnd(now: Instant): void;
}

/** A task that can wait a few milliseconds in order to run together with others. */
export interface CoalescedTask {
  runCoalesced(): void;
}

/**
 * Runs tasks at the end of this event-loop iteration, in the next coalesced run, or at a deadline. Each of the three
 * uses a single timer, however many partitions, long polls and peers wait. Tasks run in the order in which they were
 * first scheduled.
 */
export class DeadlineScheduler {
  /** The total number of tasks passed to `coalesce`. */
  coalescedTasks = 0;
  readonly #clock: Clock;
  readonly #timers: Timers;
  readonly #wheel: TimingWheel;
  #tasks = new Set<IterationTask>();
  #iterationTimer: Timer | undefined;
  #coalesced: CoalescedTask[] = [];
  #coalescedTimer: Timer | undefined;
  #coalescedAt = NEVER;
  #deadlineTimer: Timer | undefined;
  #deadlineAt = NEVER;
  /** True after a late deadline timer has been deferred once. */
  #deferred = false;
  #closed = false;

  constructor({ clock, timers }: { readonly clock: Clock; readonly timers: Timers }) {
    this.#clock = clock;
    this.#timers = timers;
    this.#wheel = new TimingWheel(clock.now());
  }

  now(): Instant {
    return this.#clock.now();
  }

  /** The number of pending deadlines, such as those of long polls and produce requests. */
  get waiting(): number {
    return this.#wheel.size;
  }

  atIterationEnd(task: IterationTask): void {
    this.#tasks.add(task);
    if (this.#iterationTimer === undefined && !this.#closed) {
      this.#iterationTimer = this.#timers.at(this.#clock.now(), () => this.#endIteration());
    }
  }

  /** Schedules the task to run no later than `latest`. All waiting tasks run together when the first of them is due. */
  coalesce(latest: Instant, task: CoalescedTask): void {
    this.coalescedTasks++;
    this.#coalesced.push(task);
    if (latest >= this.#coalescedAt || this.#closed) return;
    this.#coalescedTimer?.cancel();
    this.#coalescedAt = latest;
    this.#coalescedTimer = this.#timers.at(latest, () => this.#runCoalesced());
  }

  after(ms: number, target: Expiring): WheelEntry {
    return this.at(instantAfter(this.now(), ms), target);
  }

  at(deadline: Instant, target: Expiring): WheelEntry {
    const entry = this.#wheel.add(deadline, target);
    if (deadline < this.#deadlineAt) this.#armDeadlineTimer();
    return entry;
  }

  cancel(entry: WheelEntry): void {
    this.#wheel.cancel(entry);
  }

  /** Cancels all timers. No task runs afterwards. */
  close(): void {
    this.#closed = true;
    this.#iterationTimer?.cancel();
    this.#coalescedTimer?.cancel();
    this.#deadlineTimer?.cancel();
  }

  #endIteration(): void {
    this.#iterationTimer = undefined;
    const tasks = this.#tasks;
    this.#tasks = new Set();
    const now = this.#clock.now();
    for (const task of tasks) task.onIterationEnd(now);
  }

  #runCoalesced(): void {
    const tasks = this.#coalesced;
    this.#coalesced = [];
    this.#coalescedTimer = undefined;
    this.#coalescedAt = NEVER;
    for (const task of tasks) task.runCoalesced();
  }

  #armDeadlineTimer(): void {
    const next = this.#wheel.next();
    if (next === this.#deadlineAt || this.#closed) return;
    this.#deadlineTimer?.cancel();
    this.#deadlineAt = next ?? NEVER;
    if (next !== undefined) this.#deadlineTimer = this.#timers.at(next, () => this.#expireDeadlines());
  }

  /**
   * After the process has stalled, timers fire before the messages that arrived meanwhile are read. Those messages may
   * cancel deadlines, so a late timer first lets one event-loop iteration pass (N12).
   */
  #expireDeadlines(): void {
    const now = this.#clock.now();
    if (now - this.#deadlineAt > LATE_MS && !this.#deferred) {
      this.#deferred = true;
      this.#deadlineTimer = this.#timers.at(now, () => this.#expireDeadlines());
      return;
    }
    this.#deferred = false;
    this.#deadlineAt = NEVER;
    this.#wheel.advance(now);
    this.#armDeadlineTimer();
  }
}
