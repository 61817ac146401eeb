import { randomBytes, randomInt } from 'node:crypto';
import { type Clock, type Instant, type Random, type Timer, type Timers, uuidFromBytes } from '@moldau/core';

/** What setTimeout takes; it would run a longer one at once. */
const LONGEST_MS = 2 ** 31 - 1;
const CHANCES = 2 ** 47;

export const systemClock: Clock = {
  now: () => performance.now() as Instant,
  wall: () => Date.now() as ReturnType<Clock['wall']>,
};

export const systemRandom: Random = {
  next: () => randomInt(CHANCES) / CHANCES,
  integer: (bound) => randomInt(bound),
  bytes: (length) => randomBytes(length),
  uuid: () => uuidFromBytes(randomBytes(16)),
};

/** Deadlines over setTimeout, and over setImmediate when they are now: setTimeout(0) waits a whole millisecond. */
export const systemTimers: Timers = {
  at(deadline, callback) {
    let cancel = () => {};
    const wait = () => {
      const ms = deadline - systemClock.now();
      if (ms <= 0) {
        const immediate = setImmediate(callback);
        cancel = () => clearImmediate(immediate);
      } else {
        const timeout = setTimeout(ms > LONGEST_MS ? wait : callback, Math.min(Math.ceil(ms), LONGEST_MS));
        cancel = () => clearTimeout(timeout);
      }
    };
    wait();
    return { cancel: () => cancel() } satisfies Timer;
  },
};
