import { type Ports, runAfter, type Timer } from '@moldau/core';
import { call, methods } from '@moldau/rpc';
import type { Seed, SeedState } from './founding-view.ts';

export type CallPorts = Pick<Ports, 'transport' | 'clock' | 'timers'>;

const TIMEOUT_MS = 2000;
/** The delay between calls to one address doubles from the first value to the second. */
const RETRY_MIN_MS = 10;
const RETRY_MAX_MS = 500;

/** Calls Discover once. `hasNews` makes a waiting node query its own seeds at once. */
export function discover(ports: CallPorts, address: string, hasNews: boolean, done: (state: SeedState) => void): void {
  const { transport, clock, timers } = ports;
  const options = { timeoutMs: TIMEOUT_MS, clock, timers };
  call(transport, address, methods.Discovery.Discover, { hasNews }, options, (error, response) =>
    done(response ?? (error?.kind === 'unimplemented' ? 'older' : 'silent')),
  );
}

interface Poll {
  seed: Seed;
  delayMs: number;
  /** Undefined while a call is in flight. */
  timer: Timer | undefined;
  /** Set if news arrived during the call, whose response may therefore be out of date. */
  isStale: boolean;
}

/** Keeps the latest response of each address, and reports every one that arrives. */
export class SeedPoller {
  readonly #ports: CallPorts;
  readonly #changed: () => void;
  readonly #polls = new Map<string, Poll>();
  #isClosed = false;

  constructor(ports: CallPorts, changed: () => void) {
    this.#ports = ports;
    this.#changed = changed;
  }

  get seeds(): Seed[] {
    return [...this.#polls.values()].map(({ seed }) => seed);
  }

  /** Starts to query an address, unless it is known already. */
  add(seed: Omit<Seed, 'state'>): void {
    if (this.#polls.has(seed.address) || this.#isClosed) return;
    const poll: Poll = { seed: { ...seed, state: 'pending' }, delayMs: RETRY_MIN_MS, timer: undefined, isStale: false };
    this.#polls.set(seed.address, poll);
    this.#call(poll);
  }

  remove(address: string): void {
    this.#polls.get(address)?.timer?.cancel();
    this.#polls.delete(address);
  }

  /** Queries all addresses without waiting for their timers. */
  refresh(): void {
    for (const poll of this.#polls.values()) {
      poll.delayMs = RETRY_MIN_MS;
      if (poll.timer === undefined) poll.isStale = true;
      else this.#call(poll);
    }
  }

  close(): void {
    this.#isClosed = true;
    for (const address of [...this.#polls.keys()]) this.remove(address);
  }

  #call(poll: Poll): void {
    const { address } = poll.seed;
    poll.timer?.cancel();
    poll.timer = undefined;
    poll.isStale = false;
    discover(this.#ports, address, poll.seed.state === 'pending', (state) => {
      if (this.#polls.get(address) !== poll) return;
      poll.seed = { ...poll.seed, state };
      if (poll.isStale) this.#call(poll);
      else {
        poll.timer = runAfter(this.#ports, poll.delayMs, () => this.#call(poll));
        poll.delayMs = Math.min(2 * poll.delayMs, RETRY_MAX_MS);
      }
      this.#changed();
    });
  }
}
