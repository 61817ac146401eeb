import { createRequire } from 'node:module';

/** A memory address. koffi returns one above 2^53 as a bigint. */
type Address = number | bigint;

/** `cachestat` has no wrapper in libc. It exists from Linux 6.5 on, with the same number on x64 and arm64. */
export const CACHESTAT = 451;

/** The Linux system calls that Node lacks. */
export interface Libc {
  readonly pageBytes: number;
  sendfile(socket: number, file: number, position: BigInt64Array, length: number): number;
  syscall(number: number, file: number, input: BigUint64Array, output: BigUint64Array, flags: number): number;
  mmap(address: Address, length: number, protection: number, flags: number, file: number, position: number): Address;
  mincore(address: Address, length: number, present: Uint8Array): number;
  munmap(address: Address, length: number): number;
  accept4(socket: number, address: null, addressBytes: null, flags: number): number;
  getsockopt(socket: number, level: number, option: number, value: Int32Array, valueBytes: Int32Array): number;
  setsockopt(socket: number, level: number, option: number, value: Int32Array, valueBytes: number): number;
  flock(file: number, operation: number): number;
  /** Returns the free pages of the C heap to the kernel. Undefined with musl, which does that by itself. */
  readonly trimAllocator: (() => void) | undefined;
  /** The errno of the last call. */
  errno(): number;
}

interface Koffi {
  load(path: null): { func<Call>(declaration: string): Call };
  errno(): number;
}

/**
 * The koffi binary for this machine. The wrapper package `koffi` is not used, because it has an install script. Moldau
 * depends on the binaries for x64 and arm64, and the declarations below are correct for both.
 */
const KOFFI = `@koromix/koffi-linux-${process.arch}`;
const ARCHITECTURES = ['x64', 'arm64'];

let loaded: Libc | undefined;

/** The file that `libc` loads. Throws an error that names the cause where there is none for this machine. */
export function koffiPath(): string {
  if (process.platform !== 'linux' || !ARCHITECTURES.includes(process.arch))
    throw new Error('native calls need Linux on x64 or arm64');
  try {
    return createRequire(import.meta.url).resolve(KOFFI);
  } catch {
    throw new Error(`the optional dependency ${KOFFI} is not installed`);
  }
}

/** Loads koffi once for the process, or throws. A sandbox may forbid any of these calls, so use them through `probeNativeCalls`. */
export function libc(): Libc {
  loaded ??= load();
  return loaded;
}

function load(): Libc {
  const koffi = createRequire(import.meta.url)(koffiPath()) as Koffi;
  const own = koffi.load(null); // the libc that this process has loaded, glibc or musl
  return {
    pageBytes: own.func<() => number>('int getpagesize()')(),
    sendfile: own.func('long sendfile(int, int, void *, size_t)'),
    syscall: own.func('long syscall(long, long, void *, void *, long)'),
    mmap: own.func('intptr_t mmap(intptr_t, size_t, int, int, int, long)'),
    mincore: own.func('int mincore(intptr_t, size_t, void *)'),
    munmap: own.func('int munmap(intptr_t, size_t)'),
    accept4: own.func('int accept4(int, void *, void *, int)'),
    getsockopt: own.func('int getsockopt(int, int, int, void *, void *)'),
    setsockopt: own.func('int setsockopt(int, int, int, void *, unsigned int)'),
    flock: own.func('int flock(int, int)'),
    trimAllocator: mallocTrim(own),
    errno: () => koffi.errno(),
  };
}

function mallocTrim(own: ReturnType<Koffi['load']>): (() => void) | undefined {
  try {
    const trim = own.func<(keptBytes: number) => number>('int malloc_trim(size_t)');
    return () => void trim(0);
  } catch {
    return undefined;
  }
}
