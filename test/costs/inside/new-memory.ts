import { intercept } from './intercept.ts';
import type { Tally } from './tally.ts';

/** More than a node allocates for a request before it trusts the request's size. */
const LARGE_BYTES = 512 * 1024;

/** Counts allocations of large buffers in `memory`, and those of all buffers and views of buffers in `allocations`. */
export function watchMemory(memory: Tally, allocations: Tally): void {
  for (const name of ['alloc', 'allocUnsafe', 'allocUnsafeSlow'])
    intercept(Buffer, name, (call, [bytes]) => {
      if (bytes >= LARGE_BYTES) memory.add('large buffers');
      allocations.add('buffers');
      return call();
    });
  const counted = (name: string) => (call: () => Buffer) => {
    allocations.add(name);
    return call();
  };
  for (const name of ['from', 'concat']) intercept(Buffer, name, counted('buffers'));
  for (const name of ['subarray', 'slice']) intercept(Buffer.prototype, name, counted('views'));
}
