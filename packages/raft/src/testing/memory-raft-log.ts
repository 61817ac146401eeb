import { type IoDone, type IoError, type LeaderEpoch, NO_EPOCH, type NodeId, type Offset } from '@moldau/core';
import type { SeededRandom, VirtualTime } from '@moldau/test-kit';
import { VoterHistory } from '../membership/voter-history.ts';
import type { VoterSet } from '../membership/voter-set.ts';
import type { EpochEnd, SnapshotId } from '../messages.ts';
import type { RaftLog, SnapshotWriter } from '../raft-log.ts';
import { EMPTY, type Entry, type MemoryDisk, type Snapshot } from './memory-disk.ts';
import type { LogView } from './quorum-rules.ts';

const RECORD_BYTES = 8;
const SNAPSHOT_BYTES = 16;
/** Smaller than a snapshot, so that copying one takes several calls. */
const SNAPSHOT_PART_BYTES = 6;

/** The value of a VotersRecord is this number minus the set's index in `voterSets`. */
const FIRST_VOTERS_VALUE = -1_000;
const voterSets: VoterSet[] = [];

function valueOfVoters(voters: VoterSet | undefined): number {
  if (voters === undefined) return 0;
  if (!voterSets.includes(voters)) voterSets.push(voters);
  return FIRST_VOTERS_VALUE - voterSets.indexOf(voters);
}

function votersOf(value: number): VoterSet | undefined {
  return value > FIRST_VOTERS_VALUE ? undefined : voterSets[FIRST_VOTERS_VALUE - value];
}

function encodeSnapshot({ digest, voters }: Pick<Snapshot, 'digest' | 'voters'>): Buffer {
  const bytes = Buffer.alloc(SNAPSHOT_BYTES);
  bytes.writeInt32LE(digest, 0);
  bytes.writeInt32LE(voters, 4);
  return bytes;
}

/**
 * A log of numbers that flushes after a random delay and loses unflushed records in a crash. Each batch is one record.
 */
export class MemoryRaftLog implements RaftLog, LogView {
  readonly voterHistory = new VoterHistory();
  readonly #disk: MemoryDisk;
  readonly #time: VirtualTime;
  readonly #random: SeededRandom;
  #base: Snapshot;
  #entries: Entry[];
  #flushed: Offset;
  #generation = 0;
  #isFlushing = false;
  #isCrashed = false;
  /** Entries that are truncated in memory, but stay on disk until the next flush. */
  #resurrectable: Entry[] | undefined;
  #onFlushed = () => {};

  constructor(disk: MemoryDisk, time: VirtualTime, random: SeededRandom) {
    this.#disk = disk;
    this.#time = time;
    this.#random = random;
    this.#base = disk.base;
    this.#entries = [...disk.entries];
    this.#flushed = this.endOffset;
    this.voterHistory.resetTo(this.startOffset, votersOf(this.#base.voters));
    for (const [index, { value }] of this.#entries.entries()) this.#noteVoters(this.startOffset + index, value);
  }

  #noteVoters(offset: number, value: number): void {
    const voters = votersOf(value);
    if (voters !== undefined) this.voterHistory.add(offset as Offset, voters);
  }

  /** The content of a snapshot that ends at `end`. */
  snapshotBytes(end: Offset): Buffer {
    return encodeSnapshot({ digest: this.digest(end), voters: valueOfVoters(this.voterHistory.at(end)) });
  }

  get startOffset(): Offset {
    return this.#base.endOffset;
  }

  get endOffset(): Offset {
    return (this.#base.endOffset + this.#entries.length) as Offset;
  }

  get flushedOffset(): Offset {
    return this.#flushed;
  }

  get committedOffset(): Offset {
    return this.#disk.committedOffset;
  }

  /** Checkpoints a committed offset, which may be out of date. */
  noteCommitted(highWatermark: Offset): void {
    const offset = Math.min(highWatermark, this.#flushed) as Offset;
    this.#later(() => {
      this.#disk.committedOffset = offset;
    });
  }

  get lastEpoch(): LeaderEpoch {
    return this.#entries.at(-1)?.epoch ?? this.#base.epoch;
  }

  get latestSnapshot(): SnapshotId | undefined {
    return this.#disk.snapshots.at(-1);
  }

  get snapshotOffset(): Offset | undefined {
    return this.latestSnapshot?.endOffset;
  }

  epochBefore(end: Offset): LeaderEpoch {
    return this.#entries[end - this.startOffset - 1]?.epoch ?? this.#base.epoch;
  }

  digest(end: Offset): number {
    return this.#entries[end - this.startOffset - 1]?.digest ?? this.#base.digest;
  }

  endOffsetForEpoch(epoch: LeaderEpoch): EpochEnd {
    let end = this.endOffset;
    while (end > this.startOffset && this.epochBefore(end) > epoch) end--;
    const held = this.epochBefore(end);
    return held > epoch ? { epoch: NO_EPOCH, endOffset: this.startOffset } : { epoch: held, endOffset: end };
  }

  appendBatch(batch: Buffer, epoch: LeaderEpoch): Offset {
    return this.#append(epoch, batch.readInt32LE(0));
  }

  appendLeaderChange(epoch: LeaderEpoch, leaderId: NodeId): Offset {
    return this.#append(epoch, -1 - leaderId);
  }

  appendVoters(epoch: LeaderEpoch, voters: VoterSet): Offset {
    return this.#append(epoch, valueOfVoters(voters));
  }

  appendFetched(batches: Buffer): undefined {
    for (let at = 0; at < batches.length; at += RECORD_BYTES) {
      this.#append(batches.readInt32LE(at) as LeaderEpoch, batches.readInt32LE(at + 4));
    }
  }

  #append(epoch: LeaderEpoch, value: number): Offset {
    this.#noteVoters(this.endOffset, value);
    const mixed = Math.imul(this.digest(this.endOffset) ^ epoch, 0x85ebca6b) ^ value;
    this.#entries.push({ epoch, value, digest: Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35) });
    this.#flush();
    return (this.endOffset - 1) as Offset;
  }

  read(from: Offset, maxBytes: number): Buffer | undefined {
    // Occasionally simulate a cache miss.
    if (this.#random.oneIn(20)) return undefined;
    const first = from - this.startOffset;
    const entries = this.#entries.slice(first, first + Math.max(1, Math.min(50, Math.floor(maxBytes / RECORD_BYTES))));
    const bytes = Buffer.alloc(entries.length * RECORD_BYTES);
    for (const [index, { epoch, value }] of entries.entries()) {
      bytes.writeInt32LE(epoch, index * RECORD_BYTES);
      bytes.writeInt32LE(value, index * RECORD_BYTES + 4);
    }
    return bytes;
  }

  load(_from: Offset, done: IoDone): void {
    this.#later(() => done(null));
  }

  truncateTo(offset: Offset): void {
    this.#resurrectable ??= this.#entries.slice();
    this.#entries.length = offset - this.startOffset;
    this.voterHistory.truncateTo(offset);
    this.#flushed = Math.min(this.#flushed, offset) as Offset;
    this.#generation++;
  }

  onFlushed(listener: () => void): void {
    this.#onFlushed = listener;
  }

  /** Group commit: appends that arrive during a flush share the next one. */
  #flush(): void {
    if (this.#isFlushing) return;
    this.#isFlushing = true;
    const { endOffset } = this;
    const generation = this.#generation;
    this.#later(() => {
      this.#isFlushing = false;
      if (generation === this.#generation) {
        this.#flushed = endOffset;
        this.#resurrectable = undefined;
        this.#onFlushed();
      }
      if (this.#flushed < this.endOffset) this.#flush();
    });
  }

  readSnapshot(
    id: SnapshotId,
    position: number,
    _maxBytes: number,
    done: (error: IoError | null, part?: { size: number; bytes: Buffer }) => void,
  ): void {
    const snapshot = this.#disk.snapshots.find(({ endOffset }) => endOffset === id.endOffset);
    this.#later(() => {
      if (snapshot === undefined) return done({ code: 'ENOENT', message: 'no such snapshot' });
      const bytes = encodeSnapshot(snapshot);
      done(null, { size: bytes.length, bytes: bytes.subarray(position, position + SNAPSHOT_PART_BYTES) });
    });
  }

  writeSnapshot(id: SnapshotId): SnapshotWriter {
    const parts: Buffer[] = [];
    return {
      append: (bytes, done) => {
        parts.push(bytes);
        this.#later(() => done(null));
      },
      finish: (done) =>
        this.#later(() => {
          const bytes = Buffer.concat(parts);
          this.#disk.snapshots.push({ ...id, digest: bytes.readInt32LE(0), voters: bytes.readInt32LE(4) });
          this.#disk.snapshots.sort((a, b) => a.endOffset - b.endOffset);
          done(null);
        }),
      abandon: () => {},
    };
  }

  resetToSnapshot(id: SnapshotId): void {
    this.#startFrom(id);
    this.voterHistory.resetTo(id.endOffset, votersOf(this.#base.voters));
    this.#entries = [];
    this.#flushed = this.endOffset;
    this.#generation++;
    this.#resurrectable = undefined;
    this.#disk.entries = [];
  }

  deleteBefore(offset: Offset): void {
    if (offset <= this.startOffset) return;
    this.#entries = this.#entries.slice(offset - this.startOffset);
    this.#resurrectable = undefined;
    this.#startFrom({ endOffset: offset, epoch: NO_EPOCH });
    this.#disk.snapshots = this.#disk.snapshots.filter(({ endOffset }) => endOffset >= offset);
  }

  #startFrom({ endOffset }: SnapshotId): void {
    this.#base = this.#disk.snapshots.find((snapshot) => snapshot.endOffset === endOffset) ?? EMPTY;
    this.#disk.base = this.#base;
  }

  #later(callback: () => void): void {
    this.#time.after(this.#random.next() * 4, () => {
      if (!this.#isCrashed) callback();
    });
  }

  /** Keeps the flushed entries and a random part of the rest. A truncation that was not flushed may be undone. */
  crash(): void {
    this.#isCrashed = true;
    const { startOffset, endOffset } = this;
    const kept = this.#flushed + this.#random.integer(endOffset - this.#flushed + 1);
    const cutIsLost = this.#resurrectable !== undefined && kept === this.#flushed && this.#random.oneIn(2);
    this.#disk.entries = cutIsLost ? this.#resurrectable! : this.#entries.slice(0, kept - startOffset);
    this.#disk.base = this.#base;
  }
}
