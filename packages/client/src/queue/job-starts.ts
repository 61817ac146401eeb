import type { Instant, Timer } from '@moldau/core';
import type { ClientPorts } from '../client-ports.ts';
import { Fifo } from '../producer/fifo.ts';
import type { Lock } from './queue-partition.ts';

/** The parts of the queue that `JobStarts` uses. */
export interface JobStarter {
  /** When the worker next sends its acknowledgements and renewals. */
  readonly nextTick: () => Instant | undefined;
  readonly start: (lock: Lock) => void;
  /** Gives up a record whose job will not start. */
  readonly skip: (lock: Lock) => void;
}

/** Jobs start without a pause until a tick is this late, so that short ones still share their requests. */
const TICK_DELAY_MAX_MS = 20;

/**
 * Starts jobs, and lets the event loop run between two of them when a tick is overdue. Otherwise handlers that compute
 * synchronously would follow each other without a break, and no lock would be renewed or acknowledged meanwhile.
 */
export class JobStarts {
  readonly #ports: Pick<ClientPorts, 'clock' | 'timers'>;
  readonly #starter: JobStarter;
  readonly #waiting = new Fifo<Lock>();
  #pause: Timer | undefined;
  #isStopped = true;

  constructor(ports: Pick<ClientPorts, 'clock' | 'timers'>, starter: JobStarter) {
    this.#ports = ports;
    this.#starter = starter;
  }

  begin(): void {
    this.#isStopped = false;
  }

  add(lock: Lock): void {
    if (this.#isStopped) return this.#starter.skip(lock);
    this.#waiting.push(lock);
    if (this.#pause === undefined) this.#startWaiting(false);
  }

  /** Skips the jobs that have not started, and all later ones until `begin`. */
  stop(): void {
    this.#isStopped = true;
    this.#pause?.cancel();
    this.#pause = undefined;
    while (this.#waiting.length > 0) this.#starter.skip(this.#waiting.shift()!);
  }

  /** After a pause one job starts in any case, because other code may keep every tick late. */
  #startWaiting(hasPaused: boolean): void {
    const { clock, timers } = this.#ports;
    for (let mayPause = !hasPaused; this.#waiting.length > 0 && this.#pause === undefined; mayPause = true) {
      const now = clock.now();
      if (mayPause && now > (this.#starter.nextTick() ?? now) + TICK_DELAY_MAX_MS)
        this.#pause = timers.at(now, this.#resume);
      else this.#starter.start(this.#waiting.shift()!);
    }
  }

  readonly #resume = (): void => {
    this.#pause = undefined;
    this.#startWaiting(true);
  };
}
