import type { Instant } from './ids.ts';
import type { Clock, Timer, Timers } from './ports.ts';
import { type Expiring, TimingWheel, type WheelEntry } from './timing-wheel.ts';

const NEVER = Number.POSITIVE_INFINITY as Instant;
const LATE_MS = 100;

/** Something that gathers work during a turn of the loop and does it once at the end. */
export interface IterationTask {
  onIterationEnd(now: Instant): void;
}

/** Something that can wait a few milliseconds, to be done together with others. */
export interface CoalescedTask {
  runCoalesced(): void;
}

/**
 * What replication does later: at the end of this turn, in the next round, or at a deadline. There is one timer for each of the
 * three, however many partitions, long polls and peers wait. Tasks run in the order in which they were first asked for.
 */
export class DeadlineScheduler {
  /** So many have been put into a round. */
  coalescedTasks = 0;
  readonly #clock: Clock;
  readonly #timers: Timers;
  readonly #wheel: TimingWheel;
  #tasks = new Set<IterationTask>();
  #turnEnd: Timer | undefined;
  #round: CoalescedTask[] = [];
  #roundTimer: Timer | undefined;
  #roundAt = NEVER;
  #alarm: Timer | undefined;
  #alarmAt = NEVER;
  /** The late alarm has been put off once. */
  #drained = false;
  #closed = false;

  constructor({ clock, timers }: { readonly clock: Clock; readonly timers: Timers }) {
    this.#clock = clock;
    this.#timers = timers;
    this.#wheel = new TimingWheel(clock.now());
  }

  now(): Instant {
    return this.#clock.now();
  }

  /** Long polls, produce timeouts and checks that wait. */
  get waiting(): number {
    return this.#wheel.size;
  }

  atIterationEnd(task: IterationTask): void {
    this.#tasks.add(task);
    if (this.#turnEnd === undefined && !this.#closed) {
      this.#turnEnd = this.#timers.at(this.#clock.now(), () => this.#endTurn());
    }
  }

  /** The round comes at the earliest `latest` of its tasks. */
  coalesce(latest: Instant, task: CoalescedTask): void {
    this.coalescedTasks++;
    this.#round.push(task);
    if (latest >= this.#roundAt || this.#closed) return;
    this.#roundTimer?.cancel();
    this.#roundAt = latest;
    this.#roundTimer = this.#timers.at(latest, () => this.#holdRound());
  }

  at(deadline: Instant, target: Expiring): WheelEntry {
    const entry = this.#wheel.add(deadline, target);
    if (deadline < this.#alarmAt) this.#setAlarm();
    return entry;
  }

  cancel(entry: WheelEntry): void {
    this.#wheel.cancel(entry);
  }

  /** Nothing runs afterwards. */
  close(): void {
    this.#closed = true;
    this.#turnEnd?.cancel();
    this.#roundTimer?.cancel();
    this.#alarm?.cancel();
  }

  #endTurn(): void {
    this.#turnEnd = undefined;
    const tasks = this.#tasks;
    this.#tasks = new Set();
    const now = this.#clock.now();
    for (const task of tasks) task.onIterationEnd(now);
  }

  #holdRound(): void {
    const tasks = this.#round;
    this.#round = [];
    this.#roundTimer = undefined;
    this.#roundAt = NEVER;
    for (const task of tasks) task.runCoalesced();
  }

  #setAlarm(): void {
    const next = this.#wheel.next();
    if (next === this.#alarmAt || this.#closed) return;
    this.#alarm?.cancel();
    this.#alarmAt = next ?? NEVER;
    if (next !== undefined) this.#alarm = this.#timers.at(next, () => this.#ring());
  }

  /**
   * After a stall of the process timers fire before the messages that waited meanwhile. What they would have prevented must
   * not expire, so a late alarm lets one turn pass first (N12).
   */
  #ring(): void {
    const now = this.#clock.now();
    if (now - this.#alarmAt > LATE_MS && !this.#drained) {
      this.#drained = true;
      this.#alarm = this.#timers.at(now, () => this.#ring());
      return;
    }
    this.#drained = false;
    this.#alarmAt = NEVER;
    this.#wheel.advance(now);
    this.#setAlarm();
  }
}
