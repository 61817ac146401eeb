import type { Instant, Offset } from './ids.ts';
import type { Clock, Timer, Timers } from './ports.ts';

/** Nothing has changed yet: only the replay of `records` changes anything. */
export interface ReplicatedDecision<Entry, Effect> {
  readonly records: readonly Entry[];
  /** In order, once everything the decision has seen is committed. */
  readonly whenCommitted: readonly Effect[];
}

/** Something to decide, and the ways in which that can end. */
export interface Decidable<Entry, Effect> {
  decide(): ReplicatedDecision<Entry, Effect>;
  /** Not called where the decision has no effects. `endOffset`: of what it has seen, its own records included. */
  committed(effects: readonly Effect[], endOffset: Offset): void;
  /**
   * `rejected`: the log took no records, though this node still leads. `deposed`: the leadership ended before. `uncertain`: the
   * same, but the records are in the log, and may yet count.
   */
  abandoned(why: 'rejected' | 'deposed' | 'uncertain'): void;
}

/** The log of one leadership, together with the machine whose state follows from it. */
export interface ReplicatedLog<Entry> {
  /** End of what the machine has replayed. */
  readonly endOffset: Offset;
  /** Splits a decision into what is written and replayed within one turn of the loop each. */
  parts(records: readonly Entry[]): (readonly Entry[])[];
  /** Appends and replays at once; when it does not answer `written` neither has happened. */
  write(records: readonly Entry[]): 'written' | 'rejected' | 'deposed';
}

export interface ReplicatedMachineOptions<Entry> {
  readonly log: ReplicatedLog<Entry>;
  /** Everything below is committed. */
  readonly committed: Offset;
  readonly clock: Clock;
  readonly timers: Timers;
  /** When `tick` is wanted if nothing else happens. */
  nextDeadline(): Instant | undefined;
  /** The deadline has come: submit what it asks for. */
  tick(): void;
  /** A write showed that this node does not lead any more: close the host. */
  deposed(): void;
}

/** A timer this late means that the loop stood still: what came meanwhile is heard before anybody is found silent. */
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
 * One leadership of a machine whose state follows from a replicated log: decides one thing at a time, writes and replays the
 * records before the next, and speaks when they are committed.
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

  /** Taken one at a time: writing may bring news of the log while a decision is not yet replayed. */
  submit(input: Decidable<Entry, Effect>): void {
    this.#inputs.push(input);
    this.#run();
  }

  /** Everything below is committed. */
  committed(offset: Offset): void {
    this.#committed = offset;
    this.#run();
  }

  /** What still waits is abandoned. */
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
