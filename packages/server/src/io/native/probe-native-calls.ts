// Decides at startup which native system calls a node uses (docs/operations/native-calls.md).
import { closeSync, ftruncateSync, openSync, rmSync, writeSync } from 'node:fs';
import { constants } from 'node:os';
import { join } from 'node:path';
import { getSystemErrorName } from 'node:util';
import type { Configuration } from '@moldau/core';
import { type PageCache, SystemPages } from '../disk/system-pages.ts';
import { fatalCalls, NATIVE_CALLS, type NativeCall } from './fatal-calls.ts';
import { CACHESTAT, type Libc, libc } from './libc.ts';

export interface NativeCalls {
  /** Undefined when `sendfile` is not in use. */
  readonly pageCache?: PageCache | undefined;
  /** Undefined when `accept4` is not in use. */
  readonly accepting?: Libc | undefined;
  /** Undefined when `setsockopt` is not in use. */
  readonly socketOptions?: Libc | undefined;
  /** The reason for each call that is not in use. */
  readonly notInUse: Readonly<Reasons>;
}

type Reasons = Partial<Record<NativeCall, string>>;

const PROBE_FILE = 'page-cache.probe';
/**
 * Large enough that the file's last byte is not in the same huge page as its first, so writing one does not cache the
 * other.
 */
const PROBE_FILE_BYTES = 8 * 1024 * 1024;

/** Each call with an invalid argument, and the error that shows that the kernel has executed it. */
const INVALID_CALLS: Record<NativeCall, readonly [call: (calls: Libc) => number, errno: number]> = {
  sendfile: [(calls) => calls.sendfile(-1, -1, new BigInt64Array(1), 0), constants.errno.EBADF],
  cachestat: [
    (calls) => calls.syscall(CACHESTAT, -1, new BigUint64Array(2), new BigUint64Array(5), 0),
    constants.errno.EBADF,
  ],
  mincore: [(calls) => calls.mincore(1, 0, new Uint8Array(1)), constants.errno.EINVAL],
  accept4: [(calls) => calls.accept4(-1, null, null, 0), constants.errno.EBADF],
  setsockopt: [(calls) => calls.setsockopt(-1, 0, 0, new Int32Array(1), 0), constants.errno.EBADF],
};

/** Never rejects. The node must hold the lock of `directory`, where this creates a file and removes it at once. */
export async function probeNativeCalls(configuration: Configuration, directory: string): Promise<NativeCalls> {
  if (!configuration['native.calls.enable']) return none('native.calls.enable is false');
  try {
    const fatal = await fatalCalls();
    const calls = libc();
    const notInUse: Reasons = {};
    for (const name of NATIVE_CALLS) {
      const reason = fatal.includes(name) ? 'the seccomp filter kills the process for it' : failureOf(name, calls);
      if (reason !== undefined) notInUse[name] = reason;
    }
    if (!configuration['log.regions.enable']) notInUse.sendfile = 'log.regions.enable is false';
    const pageCache = choosePageCache(calls, directory, notInUse);
    const ifInUse = (name: NativeCall) => (notInUse[name] === undefined ? calls : undefined);
    return { pageCache, accepting: ifInUse('accept4'), socketOptions: ifInUse('setsockopt'), notInUse };
  } catch (error) {
    return none((error as Error).message);
  }
}

function none(reason: string): NativeCalls {
  return { notInUse: Object.fromEntries(NATIVE_CALLS.map((name) => [name, reason])) };
}

function failureOf(name: NativeCall, calls: Libc): string | undefined {
  const [call, expected] = INVALID_CALLS[name];
  const errno = call(calls) < 0 ? calls.errno() : expected;
  return errno === expected ? undefined : `it fails with ${getSystemErrorName(-errno)}`;
}

/** `sendfile` is safe only together with a correct query of the page cache (S3). Adds its findings to `notInUse`. */
function choosePageCache(calls: Libc, directory: string, notInUse: Reasons): PageCache | undefined {
  let chosen: PageCache | undefined;
  for (const query of ['cachestat', 'mincore'] as const) {
    if (notInUse[query] !== undefined) continue;
    const candidate = { libc: calls, query };
    const reason =
      (notInUse.sendfile && 'it is needed only for sendfile') ??
      (chosen && `${chosen.query} is used instead`) ??
      faultOf(candidate, directory);
    if (reason === undefined) chosen = candidate;
    else notInUse[query] = reason;
  }
  if (chosen === undefined) notInUse.sendfile ??= 'it needs cachestat or mincore';
  return chosen;
}

/** In a sparse file, a page that was just written must be reported present, and a hole absent. */
function faultOf(pageCache: PageCache, directory: string): string | undefined {
  const path = join(directory, PROBE_FILE);
  let fd: number | undefined;
  try {
    rmSync(path, { force: true });
    fd = openSync(path, 'wx+');
    rmSync(path);
    writeSync(fd, 'x');
    ftruncateSync(fd, PROBE_FILE_BYTES);
    const pages = new SystemPages(pageCache, fd);
    if (pages.has(PROBE_FILE_BYTES - 1, 1)) return 'it reports a page as cached that was never read';
    return pages.has(0, 1) ? undefined : `it finds no cached pages on the file system of ${directory}`;
  } catch (error) {
    return `its probe failed: ${(error as Error).message}`;
  } finally {
    if (fd !== undefined) closeSync(fd);
  }
}
