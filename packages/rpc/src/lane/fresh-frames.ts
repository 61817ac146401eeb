import type { FrameMemory } from '@moldau/core';

/** A shorter frame usually arrives in one read. */
const BYTES_MIN = 64 * 1024;

/**
 * Frame memory for a process that cannot pool, because the application keeps the records. A large frame is allocated in
 * full once enough of it has arrived, so it is not copied as it grows. The memory is never reused.
 */
export const freshFrames: FrameMemory = {
  take: (bytes) =>
    bytes < BYTES_MIN ? undefined : { bytes: Buffer.allocUnsafeSlow(bytes), finish() {}, release() {} },
  hold: () => undefined,
};
