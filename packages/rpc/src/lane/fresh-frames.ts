import type { FrameMemory } from '@moldau/core';

/** A shorter frame mostly arrives in one piece. */
const BYTES_MIN = 64 * 1024;

/**
 * For who has no pool, since others keep the records: a long frame that has begun well gets all its memory at once, and is not
 * copied while it grows. That memory is never used again.
 */
export const freshFrames: FrameMemory = {
  take: (bytes) =>
    bytes < BYTES_MIN ? undefined : { bytes: Buffer.allocUnsafeSlow(bytes), finish() {}, release() {} },
  hold: () => undefined,
};
