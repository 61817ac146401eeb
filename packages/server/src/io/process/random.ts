import { randomBytes, randomInt } from 'node:crypto';
import { type Random, uuidFromBytes } from '@moldau/core';

const STEPS = 2 ** 47;

export const systemRandom: Random = {
  next: () => randomInt(STEPS) / STEPS,
  integer: (bound) => randomInt(bound),
  bytes: (length) => randomBytes(length),
  uuid() {
    // As Kafka does: an id that begins with a dash looks like an option on a command line.
    for (;;) {
      const uuid = uuidFromBytes(randomBytes(16));
      if (!uuid.startsWith('-')) return uuid;
    }
  },
};
