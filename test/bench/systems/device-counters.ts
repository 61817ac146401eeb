import { existsSync, readFileSync, statSync } from 'node:fs';

/** The requests that a block device has completed since boot, for all processes. */
export interface DeviceCounters {
  readonly writes: number;
  readonly flushes: number;
}

/** The positions in the kernel's `stat` file of a block device. Flushes are counted since Linux 5.5. */
const FIELDS = { writes: 4, flushes: 15 } as const;

/** Returns a function that reads the counters of the whole disk that holds this directory. */
export function watchDevice(directory: string): () => DeviceCounters {
  const { dev } = statSync(directory, { bigint: true });
  const [major, minor] = [(dev >> 8n) & 0xfffn, (dev & 0xffn) | ((dev >> 12n) & 0xffffff00n)];
  const device = `/sys/dev/block/${major}:${minor}`;
  if (!existsSync(device)) throw new Error(`${directory} is not on a block device; set TMPDIR to a directory on one`);
  // The kernel counts flushes only for the whole disk, which is the parent of a partition.
  const file = existsSync(`${device}/partition`) ? `${device}/../stat` : `${device}/stat`;
  return () => {
    const fields = readFileSync(file, 'utf8').trim().split(/ +/).map(Number);
    return { writes: fields[FIELDS.writes]!, flushes: fields[FIELDS.flushes]! };
  };
}
