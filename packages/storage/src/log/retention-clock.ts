import { type Clock, type Instant, instantAfter, type Logger, type StateStore, type Timestamp } from '@moldau/core';

const MINUTE = 60 * 1000;
const HOUR = 60 * MINUTE;
const JUMP_MS = MINUTE;
/** The smallest difference that counts as a clock jump at startup. It is large because downtime looks the same. */
const JUMP_AT_START_MS = 24 * HOUR;
/**
 * How long retention by age pauses after a jump. An operator has time to notice, and deletion soon resumes after a
 * harmless jump, such as a laptop waking up.
 */
const STEADY_MS = HOUR;
const LAST_STEADY = 'last-steady-time';
const NOTHING_IS_OLD = 0 as Timestamp;

interface Ports {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly state: StateStore;
}

/** The wall clock for retention. It distrusts a clock that has jumped, which could expire all records at once (N14). */
export class RetentionClock {
  readonly #ports: Ports;
  /** The wall clock minus the monotonic clock. */
  #skew: number;
  #steadyAt = 0 as Instant;

  constructor(ports: Ports) {
    const { clock, state } = ports;
    this.#ports = ports;
    this.#skew = clock.wall() - clock.now();
    const last = state.get(LAST_STEADY) as Timestamp | undefined;
    if (last !== undefined) this.#checkJump(clock.wall() - last, JUMP_AT_START_MS);
  }

  /** Checks for a clock jump. Call it about once a second. */
  refresh(): void {
    const { clock } = this.#ports;
    const skew = clock.wall() - clock.now();
    this.#checkJump(skew - this.#skew, JUMP_MS);
    this.#skew = skew;
  }

  /** Stores the current time, if it is trusted, so that the next startup can detect a jump. */
  persist(): void {
    const { clock, state } = this.#ports;
    if (clock.now() >= this.#steadyAt) state.write([[LAST_STEADY, clock.wall()]]);
  }

  /** The wall-clock time, or 0 while it is not trusted, so that no record counts as old. */
  get time(): Timestamp {
    const { clock } = this.#ports;
    return clock.now() < this.#steadyAt ? NOTHING_IS_OLD : clock.wall();
  }

  #checkJump(jumpMs: number, limitMs: number): void {
    if (Math.abs(jumpMs) < limitMs) return;
    const { clock, logger } = this.#ports;
    this.#steadyAt = instantAfter(clock.now(), STEADY_MS);
    logger.warn('the clock jumped or this node was down; retention by age is paused for one hour', { jumpMs });
  }
}
