import { intercept } from './intercept.ts';
import type { Tally } from './tally.ts';

/** Counts the calls that go past Node. */
export async function watchLibcCalls(calls: Tally): Promise<void> {
  const { libc } = await import('../../../packages/server/src/io/libc.ts');
  const own = libc();
  if (own === undefined) throw new Error('koffi is not installed for this machine, and the limits count on sendfile');
  // Not mmap, mincore and munmap: they follow a cachestat where kernel or file system give it no answer, so machines differ.
  const names = { sendfile: 'sendfile', syscall: 'cachestat' };
  for (const [name, counted] of Object.entries(names))
    intercept(own, name, (call) => {
      calls.add(counted);
      return call();
    });
}
