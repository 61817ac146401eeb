import { closeSync, fsync, open } from 'node:fs';
import { promisify } from 'node:util';
import { withIoError } from './io-error.ts';

interface Flushes {
  readonly running: Promise<void>;
  /** For all who came after `running` began: it may have missed their changes. */
  next?: Promise<void>;
}

const [openFile, flushFile] = [promisify(open), promisify(fsync)];
const byPath = new Map<string, Flushes>();

/** Makes the entries of a directory durable. A thousand replicas that appear in it together share a few flushes. */
export function syncDirectory(path: string): Promise<void> {
  if (process.platform === 'win32') return Promise.resolve(); // it cannot, and orders such changes itself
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
