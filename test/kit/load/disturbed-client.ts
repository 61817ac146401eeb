import { setTimeout as sleep } from 'node:timers/promises';
import type { Cluster } from '@moldau/client';
import type { Clock, Instant, MessageStream, Timer, Timers, Transport } from '@moldau/core';
import { onTestFinished } from 'vitest';
import { systemClock, systemTimers } from '../../../packages/client/src/io/system-ports.ts';
import { clientOnNetwork } from './client-network.ts';

/** The system's clock and timers, for a client whose waits are too long for a test. */
export class SkippingTime implements Clock, Timers {
  readonly wall = systemClock.wall;
  /** For each timer that has not fired, the function that sets it again. */
  readonly pending = new Set<() => void>();
  #skippedMs = 0;

  now(): Instant {
    return (systemClock.now() + this.#skippedMs) as Instant;
  }

  at(deadline: Instant, callback: () => void): Timer {
    let timer: Timer | undefined;
    const set = () => {
      timer?.cancel();
      timer = systemTimers.at((deadline - this.#skippedMs) as Instant, () => {
        this.pending.delete(set);
        callback();
      });
    };
    this.pending.add(set);
    set();
    return { cancel: () => void (this.pending.delete(set) && timer!.cancel()) };
  }

  /** To the client this looks like an event loop that was blocked for so long. */
  skip(ms: number): void {
    this.#skippedMs += ms;
    for (const set of this.pending) set();
  }

  /** Lets time pass quickly until the work has ended. Resolves to the milliseconds that were skipped. */
  async skipUntil(work: Promise<unknown>): Promise<number> {
    const before = this.#skippedMs;
    const ended = work.then(() => true);
    while (!(await Promise.race([ended, sleep(1, false)]))) this.skip(500);
    return this.#skippedMs - before;
  }
}

/** Returns a client whose streams to the brokers pass through `disturb`. It is closed when the test ends. */
export function connectThrough(
  bootstrap: string,
  disturb: (stream: MessageStream, method: string) => MessageStream,
  time: Clock & Timers = new SkippingTime(),
): Cluster {
  const open =
    (network: Transport): Transport['open'] =>
    (address, method, ...rest) =>
      disturb(network.open(address, method, ...rest), method);
  const client = clientOnNetwork(bootstrap, open, time);
  onTestFinished(() => client.close({ timeoutMs: 200 }));
  return client;
}
