import { closeSync, fdatasync, openSync, rmSync, writevSync } from 'node:fs';
import type { Offset } from '@moldau/core';
import { baseOffset, nextOffset, writeInt64 } from '@moldau/records';

export interface BarePartition {
  /** The offset of the next record that arrives. */
  next: Offset;
  /** The end of the flushed batches. */
  flushed: Offset;
  /** The flushed batches that a reader still needs. */
  readonly batches: Buffer[];
  /** The fetch offset of each connection that reads this partition. */
  readonly readers: Map<object, number>;
}

/** A topic of the bare server. All partitions share one file, and one flush covers all batches that wait for it. */
export class BareTopic {
  readonly partitions: readonly BarePartition[];
  /** The functions to call once, after the next flush. */
  readonly waitingReaders = new Set<() => void>();
  readonly #path: string;
  readonly #file: number;
  #arrived: [BarePartition, Buffer][] = [];
  #acknowledgements: (() => void)[] = [];
  #isFlushing = false;

  constructor(path: string, partitions: number) {
    this.#path = path;
    this.#file = openSync(path, 'w');
    const start = 0 as Offset;
    this.partitions = Array.from({ length: partitions }, () => ({
      next: start,
      flushed: start,
      batches: [],
      readers: new Map(),
    }));
  }

  /** Assigns offsets to the batch, and returns the first. The batch is written with the next flush. */
  append(index: number, batch: Buffer): Offset {
    const partition = this.partitions[index]!;
    writeInt64(batch, partition.next, 0);
    partition.next = nextOffset(batch);
    this.#arrived.push([partition, batch]);
    return baseOffset(batch);
  }

  /** Calls `acknowledge` when all batches so far are on the disk. */
  afterFlush(acknowledge: () => void): void {
    this.#acknowledgements.push(acknowledge);
    if (!this.#isFlushing) setImmediate(() => this.#flush());
    this.#isFlushing = true;
  }

  /** Returns the batches from an offset, up to the one that reaches `maxBytes`. Drops those that all readers have passed. */
  read(index: number, reader: object, offset: number, maxBytes: number): Buffer[] {
    const { batches, readers } = this.partitions[index]!;
    const slowest = Math.min(...readers.set(reader, offset).values());
    while (batches.length > 0 && nextOffset(batches[0]!) <= slowest) batches.shift();
    const read: Buffer[] = [];
    let bytes = 0;
    for (const batch of batches) {
      if (bytes >= maxBytes) break;
      if (nextOffset(batch) <= offset) continue;
      read.push(batch);
      bytes += batch.length;
    }
    return read;
  }

  delete(): void {
    closeSync(this.#file);
    rmSync(this.#path);
  }

  #flush(): void {
    const [arrived, acknowledgements] = [this.#arrived, this.#acknowledgements];
    [this.#arrived, this.#acknowledgements] = [[], []];
    writevSync(
      this.#file,
      arrived.map(([, batch]) => batch),
    );
    fdatasync(this.#file, (error) => {
      if (error !== null) throw error;
      for (const [partition, batch] of arrived) {
        partition.batches.push(batch);
        partition.flushed = nextOffset(batch);
      }
      for (const acknowledge of acknowledgements) acknowledge();
      for (const wake of [...this.waitingReaders]) wake();
      this.#isFlushing = this.#acknowledgements.length > 0;
      if (this.#isFlushing) setImmediate(() => this.#flush());
    });
  }
}
