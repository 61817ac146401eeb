import type { Instant, Offset } from './ids.ts';
import type { Clock, Timer, Timers } from './ports.ts';

/** The result of a decision. The state changes only when `records` are replayed. */
export interface ReplicatedDecision<Entry, Effect> {
  readonly records: readonly Entry[];
  /** Effects to perform in order, once all state that the decision read is committed. */
  readonly whenCommitted: readonly Effect[];
}

/** An input to decide on, with callbacks for its outcomes. */
export interface Decidable<Entry, Effect> {
  decide(): ReplicatedDecision<Entry, Effect>;
  /**
   * Called when the decision is committed, unless it has no effects. `endOffset` is the end of the state that it read,
   * including its own records.
   */
  committed(effects: readonly Effect[], endOffset: Offset): void;
  /**
   * Called if the decision is given up. `rejected`: the append failed, but this node is still the leader. `deposed`:
   * the leadership ended first. `uncertain`: the leadership ended after the records were appended, so they may still be
   * committed.
   */
  abandoned(why: 'rejected' | 'deposed' | 'uncertain'): void;
}

/** The log of one leadership term, together with the state machine that replays it. */
export interface ReplicatedLog<Entry> {
  /** The end offset of the replayed records. */
  readonly endOffset: Offset;
  /** Splits a decision into parts that are each written and replayed in one event-loop iteration. */
  parts(records: readonly Entry[]): (readonly Entry[])[];
  /** Appends the records and replays them immediately. Unless it returns `written`, it has done neither. */
  write(records: readonly Entry[]): 'written' | 'rejected' | 'deposed';
}

export interface ReplicatedMachineOptions<Entry> {
  readonly log: ReplicatedLog<Entry>;
  /** The high watermark when the host is created. */
  readonly committed: Offset;
  readonly clock: Clock;
  readonly timers: Timers;
  /** When `tick` should be called if no other input arrives. */
  nextDeadline(): Instant | undefined;
  /** Called at the deadline, so that the owner can submit the work that is due. */
  tick(): void;
  /** Called when a write reveals that this node is no longer the leader. The owner must close the host. */
  deposed(): void;
}

/**
 * A timer that is this late means that the event loop stalled. Pending messages are then read before any timeout is
 * declared.
 */
const LATE_MS = 50;

interface Writing<Entry> {
  readonly parts: (readonly Entry[])[];
  written(): void;
  readonly abandoned: Decidable<Entry, unknown>['abandoned'];
}

interface Waiting {
  readonly endOffset: Offset;
  release(): void;
  abandon(): void;
}

/**
 * Runs a log-backed state machine for one leadership term. It decides one input at a time, writes and replays its
 * records before the next, and releases the effects when the records are committed.
 */
export class ReplicatedMachineHost<Entry, Effect> {
  readonly #options: ReplicatedMachineOptions<Entry>;
  readonly #inputs: Decidable<Entry, Effect>[] = [];
  #writing: Writing<Entry> | undefined;
  readonly #uncommitted: Waiting[] = [];
  #committed: Offset;
  #timer: Timer | undefined;
  #timerAt: Instant | undefined;
  #busy = false;
  #closed = false;

  constructor(options: ReplicatedMachineOptions<Entry>) {
    this.#options = options;
    this.#committed = options.committed;
  }

  /** Whether all of the state is committed and no input waits, so that the result of a read may be released at once. */
  get isSettled(): boolean {
    return !this.#busy && !this.#closed && this.#options.log.endOffset <= this.#committed;
  }

  /**
   * Queues an input. Inputs run one at a time, because a write can trigger new inputs before its records are replayed.
   */
  submit(input: Decidable<Entry, Effect>): void {
    this.#inputs.push(input);
    this.#run();
  }

  /** Advances the high watermark. */
  committed(offset: Offset): void {
    this.#committed = offset;
    this.#run();
  }

  /** Abandons all pending decisions. */
  close(): void {
    this.#closed = true;
    this.#timer?.cancel();
    this.#writing?.abandoned('deposed');
    this.#writing = undefined;
    for (const waiting of this.#uncommitted.splice(0)) waiting.abandon();
  }

  #run(): void {
    if (this.#busy) return;
    this.#busy = true;
    for (let next = this.#inputs.shift(); next !== undefined; next = this.#inputs.shift()) {
      if (this.#closed) next.abandoned('deposed');
      else this.#decide(next);
      this.#writePart();
      if (this.#writing !== undefined) return this.#writeLater();
    }
    while (!this.#closed && (this.#uncommitted[0]?.endOffset ?? Number.POSITIVE_INFINITY) <= this.#committed) {
      this.#uncommitted.shift()!.release();
    }
    this.#busy = false;
    if (this.#inputs.length > 0) this.#run();
    else this.#schedule();
  }

  /** Inputs and commits wait until the whole decision is written. */
  #writeLater(): void {
    const { clock, timers } = this.#options;
    timers.at(clock.now(), () => {
      this.#writePart();
      if (this.#writing !== undefined) return this.#writeLater();
      this.#busy = false;
      this.#run();
    });
  }

  #decide(input: Decidable<Entry, Effect>): void {
    const { records, whenCommitted } = input.decide();
    const written = () => {
      if (whenCommitted.length === 0) return;
      const { endOffset } = this.#options.log;
      const release = () => input.committed(whenCommitted, endOffset);
      const abandon = () => input.abandoned(records.length > 0 ? 'uncertain' : 'deposed');
      this.#uncommitted.push({ endOffset, release, abandon });
    };
    this.#writing = { parts: this.#options.log.parts(records), written, abandoned: (why) => input.abandoned(why) };
  }

  #writePart(): void {
    const writing = this.#writing;
    if (writing === undefined) return;
    const part = writing.parts.shift();
    const outcome = part === undefined ? 'written' : this.#options.log.write(part);
    if (outcome === 'deposed') return this.#options.deposed();
    if (outcome === 'written' && writing.parts.length > 0) return;
    this.#writing = undefined;
    if (outcome === 'written') writing.written();
    else writing.abandoned(outcome);
  }

  #schedule(): void {
    const { clock, timers } = this.#options;
    const deadline = this.#closed ? undefined : this.#options.nextDeadline();
    if (deadline === this.#timerAt) return;
    this.#timer?.cancel();
    this.#timerAt = deadline;
    if (deadline === undefined) return;
    const tick = () => {
      this.#timerAt = undefined;
      this.#options.tick();
    };
    this.#timer = timers.at(deadline, () => {
      if (clock.now() - deadline <= LATE_MS) tick();
      else this.#timer = timers.at(clock.now(), tick);
    });
  }
}
