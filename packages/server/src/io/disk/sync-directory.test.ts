import { tmpdir } from 'node:os';
import { WAIT } from '@moldau/test-kit';
import { expect, test, vi } from 'vitest';
import { syncDirectory } from './sync-directory.ts';

/** Flushes that the kernel has begun; the test ends them. */
const flushes = vi.hoisted((): ((error: Error | null) => void)[] => []);

vi.mock('node:fs', async (importOriginal) => ({
  ...(await importOriginal<typeof import('node:fs')>()),
  fsync: (_fd: number, done: (error: Error | null) => void) => flushes.push(done),
}));

const begun = (count: number) => vi.waitFor(() => expect(flushes.length).toBe(count), WAIT);

test('calls during a flush share the next flush and its result', async () => {
  const outcomes: string[] = [];
  const sync = (name: string) =>
    syncDirectory(tmpdir()).then(
      () => outcomes.push(name),
      ({ code }) => outcomes.push(`${name} ${code}`),
    );
  const first = sync('a');
  await begun(1);
  const later = [sync('b'), sync('c')];
  flushes[0]!(null);
  await Promise.all([first, begun(2)]);
  expect(outcomes).toEqual(['a']);
  const last = sync('d');
  flushes[1]!(Object.assign(new Error('broken'), { code: 'EIO' }));
  await Promise.all([...later, begun(3)]);
  flushes[2]!(null);
  await last;
  expect(outcomes).toEqual(['a', 'b EIO', 'c EIO', 'd']);
});
