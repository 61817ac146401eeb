import { closeSync, fsync, open } from 'node:fs';
import { promisify } from 'node:util';
import { withIoError } from './io-error.ts';

interface Flushes {
  readonly running: Promise<void>;
  /** The flush for callers that came after `running` began, which may have missed their changes. */
  next?: Promise<void>;
}

const [openFile, flushFile] = [promisify(open), promisify(fsync)];
const byPath = new Map<string, Flushes>();

/**
 * Makes the entries of a directory durable. Concurrent calls share flushes, so creating a thousand replicas needs only
 * a few.
 */
export function syncDirectory(path: string): Promise<void> {
  // Windows cannot flush a directory, and orders such changes itself.
  if (process.platform === 'win32') return Promise.resolve();
  const flushes = byPath.get(path);
  if (flushes === undefined) return begin(path);
  const again = () => begin(path);
  flushes.next ??= flushes.running.then(again, again);
  return flushes.next;
}

function begin(path: string): Promise<void> {
  const flushes: Flushes = {
    running: withIoError(flush(path)).finally(() => {
      if (flushes.next === undefined) byPath.delete(path);
    }),
  };
  byPath.set(path, flushes);
  return flushes.running;
}

async function flush(path: string): Promise<void> {
  const fd = await openFile(path, 'r');
  try {
    await flushFile(fd);
  } finally {
    closeSync(fd);
  }
}
