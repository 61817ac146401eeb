import type { Instant } from './ids.ts';
import type { Clock, Timer, Timers } from './ports.ts';

/**
 * A deterministic state machine: inputs and effects are data, and time is an argument. `handle` never throws, whatever
 * a peer sent.
 */
export interface Machine<Input, Effect> {
  handle(input: Input, now: Instant): void;
  /** Returns the pending effects in order, and clears them. */
  takeEffects(): Effect[];
  /** When the machine needs a `{ type: 'tick' }` if no other input arrives. */
  nextDeadline(): Instant | undefined;
}

/**
 * Drives a machine: it feeds inputs one at a time, performs the effects in order, and keeps a timer for the next
 * deadline. An input that arrives during an effect is queued, so the machine is never reentered.
 */
export class MachineHost<Input, Effect> {
  readonly #machine: Machine<Input | { type: 'tick' }, Effect>;
  readonly #clock: Clock;
  readonly #timers: Timers;
  readonly #perform: (effect: Effect) => void;
  readonly #inputs: (Input | { type: 'tick' })[] = [];
  #timer: Timer | undefined;
  #timerAt: Instant | undefined;
  #running = false;
  #closed = false;

  constructor(
    machine: Machine<Input | { type: 'tick' }, Effect>,
    ports: { clock: Clock; timers: Timers },
    perform: (effect: Effect) => void,
  ) {
    this.#machine = machine;
    this.#clock = ports.clock;
    this.#timers = ports.timers;
    this.#perform = perform;
  }

  handle(input: Input | { type: 'tick' }): void {
    if (this.#closed) return;
    this.#inputs.push(input);
    if (this.#running) return;
    this.#running = true;
    try {
      for (let next = this.#inputs.shift(); next !== undefined && !this.#closed; next = this.#inputs.shift()) {
        this.#machine.handle(next, this.#clock.now());
        for (const effect of this.#machine.takeEffects()) this.#perform(effect);
      }
    } finally {
      this.#running = false;
    }
    this.#schedule();
  }

  /** No input is handled and no timer runs afterwards. */
  close(): void {
    this.#closed = true;
    this.#timer?.cancel();
  }

  #schedule(): void {
    const deadline = this.#machine.nextDeadline();
    if (this.#closed || deadline === this.#timerAt) return;
    this.#timer?.cancel();
    this.#timerAt = deadline;
    this.#timer =
      deadline === undefined
        ? undefined
        : this.#timers.at(deadline, () => {
            this.#timerAt = undefined;
            this.handle({ type: 'tick' });
          });
  }
}
