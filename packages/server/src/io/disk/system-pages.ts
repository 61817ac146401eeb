import { readSync } from 'node:fs';
import { constants } from 'node:os';
import type { FilePages } from '@moldau/core';
import { CACHESTAT, type Libc } from '../native/libc.ts';

const PROT_READ = 1;
const MAP_SHARED = 1;
const MAP_FAILED = -1;

// Shared arguments of the system calls. Reusing them is safe, because the calls are synchronous and keep no pointer to
// them.
/** `struct cachestat_range`: offset and length. */
const range = new BigUint64Array(2);
/** `struct cachestat`. Its first field is the number of cached pages. */
const counts = new BigUint64Array(5);
const offset = new BigInt64Array(1);
/** The result of `mincore`: one byte for each page, whose lowest bit is set if the page is cached. */
const present = new Uint8Array(4096);

/** The system calls with which a node queries the page cache, and which of the two queries works. */
export interface PageCache {
  readonly libc: Libc;
  readonly query: 'cachestat' | 'mincore';
}

/** The page cache of Linux, for one open file. */
export class SystemPages implements FilePages {
  readonly #libc: Libc;
  readonly #query: PageCache['query'];
  readonly #fd: number;

  constructor({ libc, query }: PageCache, fd: number) {
    this.#libc = libc;
    this.#query = query;
    this.#fd = fd;
  }

  /** A query that fails counts as a missing page. */
  has(position: number, length: number): boolean {
    const { pageBytes } = this.#libc;
    const first = Math.floor(position / pageBytes);
    const pages = Math.ceil((position + length) / pageBytes) - first;
    return this.#query === 'cachestat' ? this.#counted(position, length) === pages : this.#areMapped(first, pages);
  }

  read(into: Uint8Array, position: number): number {
    try {
      return readSync(this.#fd, into, 0, into.length, position);
    } catch {
      return 0;
    }
  }

  /**
   * Sends a range of the file with `sendfile`. Returns the bytes sent, or 0 if the socket is full. Returns undefined
   * for a truncated file or a broken connection; the caller then copies instead, which reports the error.
   */
  sendTo(socket: number, position: number, length: number): number | undefined {
    offset[0] = BigInt(position);
    const sent = this.#libc.sendfile(socket, this.#fd, offset, length);
    if (sent > 0) return sent;
    return sent < 0 && this.#libc.errno() === constants.errno.EAGAIN ? 0 : undefined;
  }

  /** Checks with `mincore` whether `pages` pages from `first` on are cached. The mapping is never accessed. */
  #areMapped(first: number, pages: number): boolean {
    const { mmap, mincore, munmap, pageBytes } = this.#libc;
    for (let done = 0; done < pages; done += present.length) {
      const count = Math.min(pages - done, present.length);
      const address = mmap(0, count * pageBytes, PROT_READ, MAP_SHARED, this.#fd, (first + done) * pageBytes);
      if (address === MAP_FAILED) return false;
      const failed = mincore(address, count * pageBytes, present);
      munmap(address, count * pageBytes);
      if (failed) return false;
      for (let page = 0; page < count; page++) if ((present[page]! & 1) === 0) return false;
    }
    return true;
  }

  #counted(position: number, length: number): number | undefined {
    range[0] = BigInt(position);
    range[1] = BigInt(length);
    return this.#libc.syscall(CACHESTAT, this.#fd, range, counts, 0) === 0 ? Number(counts[0]) : undefined;
  }
}
