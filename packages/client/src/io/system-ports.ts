import { randomBytes, randomInt } from 'node:crypto';
import { type Clock, INT32_MAX, type Instant, type Random, type Timer, type Timers, uuidFromBytes } from '@moldau/core';

const RANDOM_RANGE = 2 ** 47;

export const systemClock: Clock = {
  now: () => performance.now() as Instant,
  wall: () => Date.now() as ReturnType<Clock['wall']>,
};

export const systemRandom: Random = {
  next: () => randomInt(RANDOM_RANGE) / RANDOM_RANGE,
  integer: (bound) => randomInt(bound),
  bytes: (length) => randomBytes(length),
  uuid: () => uuidFromBytes(randomBytes(16)),
};

/** Uses setTimeout, or setImmediate for a deadline that has passed, because setTimeout(0) waits a whole millisecond. */
export const systemTimers: Timers = {
  at(deadline, callback) {
    let cancel = () => {};
    const wait = () => {
      const ms = deadline - systemClock.now();
      if (ms <= 0) {
        const immediate = setImmediate(callback);
        cancel = () => clearImmediate(immediate);
      } else {
        const timeout = setTimeout(ms > INT32_MAX ? wait : callback, Math.min(Math.ceil(ms), INT32_MAX));
        cancel = () => clearTimeout(timeout);
      }
    };
    wait();
    return { cancel: () => cancel() } satisfies Timer;
  },
};
