import { intercept } from './intercept.ts';
import type { Tally } from './tally.ts';

/** Counts the native calls that bypass Node. */
export async function watchLibcCalls(calls: Tally): Promise<void> {
  const { libc } = await import('../../../packages/server/src/io/native/libc.ts');
  const own = libc();
  // A node uses either cachestat or mincore, depending on the machine. The mmap and munmap around mincore are not counted.
  const names = { sendfile: 'sendfile', syscall: 'page cache query', mincore: 'page cache query' };
  for (const [name, counted] of Object.entries(names))
    intercept(own, name, (call) => {
      calls.add(counted);
      return call();
    });
}
