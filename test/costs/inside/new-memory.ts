import { intercept } from './intercept.ts';
import type { Tally } from './tally.ts';

/** More than the start of a request can take before its size is trusted. */
const LARGE_BYTES = 512 * 1024;

/** Counts the large buffers that are made. */
export function watchMemory(memory: Tally): void {
  for (const name of ['alloc', 'allocUnsafe', 'allocUnsafeSlow'])
    intercept(Buffer, name, (call, [bytes]) => {
      if (bytes >= LARGE_BYTES) memory.add('large buffers');
      return call();
    });
}
