import type { Clock, Instant, Logger, StateStore, Timestamp } from '@moldau/core';

const MINUTE = 60 * 1000;
const HOUR = 60 * MINUTE;
const JUMP_MS = MINUTE;
/** Between two lives nobody knows what is a jump: a node may have been off for long. */
const JUMP_AT_START_MS = 24 * HOUR;
/** Time for somebody to notice. After the sleep of a laptop, which is a jump as well, deletion soon goes on. */
const STEADY_MS = HOUR;
const LAST_STEADY = 'last-steady-time';
const NOTHING_IS_OLD = 0 as Timestamp;

interface Ports {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly state: StateStore;
}

/** The time that tells how old records are: a wall clock that jumps ahead would have all of them deleted at once (N14). */
export class RetentionClock {
  readonly #ports: Ports;
  /** Between the wall clock and the one that only counts. */
  #lead: number;
  #steadyAt = 0 as Instant;

  constructor(ports: Ports) {
    const { clock, state } = ports;
    this.#ports = ports;
    this.#lead = clock.wall() - clock.now();
    const last = state.get(LAST_STEADY) as Timestamp | undefined;
    if (last !== undefined) this.#heed(clock.wall() - last, JUMP_AT_START_MS);
  }

  /** To be called every second or so. */
  look(): void {
    const { clock } = this.#ports;
    const lead = clock.wall() - clock.now();
    this.#heed(lead - this.#lead, JUMP_MS);
    this.#lead = lead;
  }

  /** For the next start. */
  note(): void {
    const { clock, state } = this.#ports;
    if (clock.now() >= this.#steadyAt) state.write([[LAST_STEADY, clock.wall()]]);
  }

  /** As of the last look. */
  get time(): Timestamp {
    const { clock } = this.#ports;
    return clock.now() < this.#steadyAt ? NOTHING_IS_OLD : clock.wall();
  }

  #heed(jumpMs: number, limitMs: number): void {
    if (Math.abs(jumpMs) < limitMs) return;
    const { clock, logger } = this.#ports;
    this.#steadyAt = (clock.now() + STEADY_MS) as Instant;
    logger.warn('the time jumped, or this node was off: for an hour no records are deleted by age', { jumpMs });
  }
}
