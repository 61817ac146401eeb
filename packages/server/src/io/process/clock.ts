import type { Clock, Instant, Timestamp } from '@moldau/core';

export const systemClock: Clock = {
  now: () => performance.now() as Instant,
  wall: () => Date.now() as Timestamp,
};
