import { intercept } from './intercept.ts';
import type { Tally } from './tally.ts';

/** More than a node allocates for a request before it trusts the request's size. */
const LARGE_BYTES = 512 * 1024;

/** Counts allocations of large buffers. */
export function watchMemory(memory: Tally): void {
  for (const name of ['alloc', 'allocUnsafe', 'allocUnsafeSlow'])
    intercept(Buffer, name, (call, [bytes]) => {
      if (bytes >= LARGE_BYTES) memory.add('large buffers');
      return call();
    });
}
