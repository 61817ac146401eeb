import { type IoDone, type LeaderEpoch, NO_EPOCH, type Offset, type Uuid } from '@moldau/core';
import type { SeededRandom, VirtualTime } from '@moldau/test-kit';
import type { SnapshotId } from '../messages.ts';
import type { QuorumVote, VoteStore } from '../vote-store.ts';

/** One record: its epoch, its value, and a digest of the log up to and including it. */
export interface Entry {
  readonly epoch: LeaderEpoch;
  readonly value: number;
  readonly digest: number;
}

/** A snapshot of a log of numbers is its digest, and the value of its last VotersRecord or 0. */
export interface Snapshot extends SnapshotId {
  readonly digest: number;
  readonly voters: number;
}

export const EMPTY: Snapshot = { endOffset: 0 as Offset, epoch: NO_EPOCH, digest: 0, voters: 0 };

/** The state of one node that survives a crash. */
export class MemoryDisk {
  readonly id: Uuid;
  /** The snapshot that precedes the first entry. */
  base: Snapshot = EMPTY;
  entries: Entry[] = [];
  snapshots: Snapshot[] = [];
  vote: QuorumVote | undefined;
  /** An occasional checkpoint of the offset that is both committed and flushed here. */
  committedOffset = 0 as Offset;

  constructor(id: string) {
    this.id = id as Uuid;
  }
}

/** A crash loses any suffix of the writes not yet flushed. */
export class MemoryVoteStore implements VoteStore {
  readonly #disk: MemoryDisk;
  readonly #time: VirtualTime;
  readonly #random: SeededRandom;
  #latest: QuorumVote | undefined;
  #flushedAt = 0;
  #crashed = false;

  constructor(disk: MemoryDisk, time: VirtualTime, random: SeededRandom) {
    this.#disk = disk;
    this.#time = time;
    this.#random = random;
    this.#latest = disk.vote;
  }

  read(): QuorumVote | undefined {
    return this.#latest;
  }

  write(vote: QuorumVote, flushed: IoDone): void {
    this.#latest = vote;
    // Writes are flushed in order.
    this.#flushedAt = Math.max(this.#flushedAt, this.#time.now() + this.#random.next() * 5);
    this.#time.at(this.#flushedAt as ReturnType<VirtualTime['now']>, () => {
      if (this.#crashed) return;
      this.#disk.vote = vote;
      flushed(null);
    });
  }

  crash(): void {
    this.#crashed = true;
  }
}
