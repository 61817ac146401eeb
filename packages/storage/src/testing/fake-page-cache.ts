// Test support: a fake page cache for one file.
import type { FilePages } from '@moldau/core';

const PAGE_BYTES = 4096;
/** A large read-ahead, as on a disk array. */
const READ_AHEAD_BYTES = 8 * 1024 * 1024;

export class FakePageCache implements FilePages {
  /** The number of calls of `has`. */
  queries = 0;
  readonly #file: { readonly live: Buffer };
  #absent: number[] = [];

  constructor(file: { readonly live: Buffer }) {
    this.#file = file;
  }

  /** Evicts the page that contains this byte. */
  evict(position: number): void {
    this.#absent.push(position - (position % PAGE_BYTES));
  }

  /** Evicts the page and flips one bit on disk. */
  corrupt(position: number, bit = 0): void {
    this.evict(position);
    this.#file.live[position]! ^= 1 << bit;
  }

  bringIn(position: number, length: number, ahead = READ_AHEAD_BYTES): void {
    this.#absent = this.#absent.filter((page) => !overlaps(page, position, length + ahead));
  }

  has(position: number, length: number): boolean {
    this.queries++;
    return !this.#absent.some((page) => overlaps(page, position, length));
  }

  read(into: Uint8Array, position: number): number {
    return this.#file.live.subarray(position).copy(into);
  }
}

function overlaps(page: number, position: number, length: number): boolean {
  return page < position + length && page + PAGE_BYTES > position;
}
