import { randomBytes, randomInt } from 'node:crypto';
import { type Random, uuidFromBytes } from '@moldau/core';

const STEPS = 2 ** 47;

export const systemRandom: Random = {
  next: () => randomInt(STEPS) / STEPS,
  integer: (bound) => randomInt(bound),
  bytes: (length) => randomBytes(length),
  uuid() {
    // Like Kafka, avoid ids that begin with a dash, which look like command-line options.
    for (;;) {
      const uuid = uuidFromBytes(randomBytes(16));
      if (!uuid.startsWith('-')) return uuid;
    }
  },
};
