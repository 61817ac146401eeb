import {
  type Clock,
  Errors,
  type Halt,
  type IoDone,
  type IoError,
  type LeaderEpoch,
  NO_EPOCH,
  type NodeId,
  type Offset,
  ZERO_UUID,
} from '@moldau/core';
import { decodeVotersBatch, encodeVotersBatch, type QuorumVoter, SnapshotHead } from '@moldau/metadata';
import {
  type EpochEnd,
  type RaftLog,
  type SnapshotId,
  type SnapshotWriter,
  VoterHistory,
  VoterSet,
} from '@moldau/raft';
import {
  baseOffset,
  batchBytes,
  decodeControlRecord,
  encodeControlBatch,
  isControl,
  nextOffset,
} from '@moldau/records';
import type { Log } from '@moldau/storage';
import type { SnapshotFiles } from './snapshot-files.ts';

const LOAD_BYTES = 64 * 1024;
const SCAN_BYTES = 1024 * 1024;
/**
 * The bytes applied to the image in one event-loop iteration. The quorum leader writes about the same amount per
 * iteration.
 */
const APPLY_BYTES = 16 * 1024;
const DISPLAY_BYTES = 8 * 1024;

/** The Raft log: an ordinary Log named `__cluster_metadata-0`, with snapshots in the same directory. */
export class MetadataLog implements RaftLog {
  readonly voterHistory = new VoterHistory();
  readonly #log: Log;
  readonly #snapshots: SnapshotFiles;
  readonly #clock: Clock;
  readonly #halt: Halt;
  /** The voters in each snapshot that may still replace the log, by its end offset. */
  readonly #snapshotVoters = new Map<Offset, readonly QuorumVoter[] | undefined>();

  constructor(log: Log, snapshots: SnapshotFiles, clock: Clock, halt: Halt) {
    this.#log = log;
    this.#snapshots = snapshots;
    this.#clock = clock;
    this.#halt = halt;
    // A broker without its metadata log would keep leading with stale metadata and acknowledge nothing. If it halts,
    // others take over.
    log.owner = {
      onFailed: (_, { message }) => halt(`the disk has failed: ${message}; check the disk, then start this node again`),
    };
  }

  get startOffset(): Offset {
    return this.#log.startOffset;
  }
  get endOffset(): Offset {
    return this.#log.endOffset;
  }
  get flushedOffset(): Offset {
    return this.#log.flushedOffset;
  }
  get committedOffset(): Offset {
    return this.#log.highWatermark;
  }
  get lastEpoch(): LeaderEpoch {
    return Math.max(this.#log.lastEpoch, this.#epochBefore) as LeaderEpoch;
  }
  get latestSnapshot(): SnapshotId | undefined {
    return this.#snapshots.latest;
  }

  endOffsetForEpoch(epoch: LeaderEpoch): EpochEnd {
    const held = this.#log.endOffsetForEpoch(epoch);
    const before = this.#epochBefore;
    const isBefore = held.epoch === NO_EPOCH && before !== NO_EPOCH && before <= epoch;
    return isBefore ? { epoch: before, endOffset: this.startOffset } : held;
  }

  /**
   * The epoch of the record before the log start. It comes from the snapshot that ends there, because the log may have
   * lost it in a crash.
   */
  get #epochBefore(): LeaderEpoch {
    return this.#snapshots.endingAt(this.startOffset)?.epoch ?? NO_EPOCH;
  }

  /** Returns the voters in the last LeaderChange record, or undefined if that is no longer in the log. */
  async latestVoters(): Promise<readonly NodeId[] | undefined> {
    const { endOffset: epochStart } = this.#log.endOffsetForEpoch((this.#log.lastEpoch - 1) as LeaderEpoch);
    if (epochStart >= this.endOffset) return undefined;
    const batch = (await this.#log.reader.readFromDisk(epochStart, 1))?.bytes;
    const record = batch !== undefined && isControl(batch) ? decodeControlRecord(batch) : undefined;
    return record?.type === 'leader-change' ? record.voters.map(({ voterId }) => voterId) : undefined;
  }

  /** Reads the voter sets of the latest snapshot and of all later records. Call it before the quorum opens (R16). */
  async restoreVoters(): Promise<void> {
    const { latest } = this.#snapshots;
    if (latest !== undefined) {
      const head = new SnapshotHead();
      head.add((await this.#snapshots.readWhole(latest)) ?? Buffer.alloc(0));
      this.#snapshotVoters.set(latest.endOffset, head.voters);
      this.#resetVoters(latest.endOffset);
    }
    let from = Math.max(this.startOffset, latest?.endOffset ?? 0) as Offset;
    while (from < this.endOffset) {
      const batches = (await this.#log.reader.readFromDisk(from, SCAN_BYTES))?.bytes;
      if (batches === undefined)
        this.#halt(`the metadata log cannot be read at offset ${from}; check the disk, then start this node again`);
      from = this.#addVoters(batches, from);
    }
  }

  /** Adds the VotersRecords from offset `from` on to the history. Returns the offset after the batches. */
  #addVoters(batches: Buffer, from: Offset): Offset {
    let next = from;
    for (let at = 0; at < batches.length; at += batchBytes(batches, at)) {
      const offset = baseOffset(batches, at);
      const voters = isControl(batches, at) && offset >= from ? decodeVotersBatch(batches, at) : undefined;
      if (voters !== undefined) this.voterHistory.add(offset, new VoterSet(voters));
      next = nextOffset(batches, at);
    }
    return next;
  }

  #resetVoters(snapshotEnd: Offset): void {
    const voters = this.#snapshotVoters.get(snapshotEnd);
    this.voterHistory.resetTo(snapshotEnd, voters && new VoterSet(voters));
  }

  appendBatch(batch: Buffer, epoch: LeaderEpoch): Offset {
    const append = this.#log.appendAsLeader(batch, epoch, this.#clock.wall(), 'node');
    // The disk has failed, or has been full for so long that the write buffer is exhausted. Halt, so that another voter
    // leads.
    if (append.error !== Errors.NONE)
      this.#halt(`the metadata log cannot be written: ${append.message}; check the disk, then start this node again`);
    return (append.nextOffset - 1) as Offset;
  }

  appendLeaderChange(
    epoch: LeaderEpoch,
    leaderId: NodeId,
    voters: readonly NodeId[],
    grantingVoters: readonly NodeId[],
  ): Offset {
    const batch = encodeControlBatch({
      type: 'leader-change',
      leaderId,
      voters: voters.map(withoutDirectoryId),
      grantingVoters: grantingVoters.map(withoutDirectoryId),
      timestamp: this.#clock.wall(),
    });
    return this.appendBatch(batch, epoch);
  }

  appendVoters(epoch: LeaderEpoch, voters: VoterSet): Offset {
    const recorded = voters.voters.map(({ id, directoryId = ZERO_UUID, address = '' }) => ({
      id,
      directoryId,
      address,
    }));
    const offset = this.appendBatch(encodeVotersBatch(recorded, this.#clock.wall()), epoch);
    this.voterHistory.add(offset, voters);
    return offset;
  }

  appendFetched(batches: Buffer): string | undefined {
    const from = this.endOffset;
    const { error, message } = this.#log.appendAsFollower(batches);
    if (error === Errors.NONE) this.#addVoters(batches, from);
    return error === Errors.NONE ? undefined : (message ?? `error ${error}`);
  }

  read(from: Offset, maxBytes: number): Buffer | undefined {
    return this.#read(from, this.endOffset, maxBytes);
  }

  /** Like `read`, but returns only committed batches. Also updates the log's high watermark. */
  readCommitted(from: Offset, highWatermark: Offset): Buffer | undefined {
    this.#log.setHighWatermark(highWatermark);
    return this.#read(from, highWatermark, APPLY_BYTES);
  }

  /** Reads for display only. It does not fill the cache, and a failure does not halt the node. */
  async readBatches(from: number): Promise<Buffer | undefined> {
    const read = this.#log.reader.read(from as Offset, this.endOffset, DISPLAY_BYTES, true);
    if (read.kind === 'cold') return (await this.#log.reader.readFromDisk(from as Offset, DISPLAY_BYTES))?.bytes;
    if (read.kind === 'error') return undefined;
    const copy = Buffer.concat(read.batches);
    for (const hold of read.holds ?? []) hold.release();
    return copy;
  }

  #read(from: Offset, upTo: Offset, maxBytes: number): Buffer | undefined {
    const read = this.#log.reader.read(from, upTo, maxBytes, true);
    if (read.kind === 'cold') return undefined;
    if (read.kind === 'error')
      this.#halt(`the metadata log cannot be read at offset ${from}; check the disk, then start this node again`);
    return read.batches.length === 1 ? read.batches[0] : Buffer.concat(read.batches);
  }

  load(from: Offset, done: IoDone): void {
    this.#log.reader.load(from, LOAD_BYTES, done);
  }

  truncateTo(offset: Offset): void {
    this.#log.truncateTo(offset);
    this.voterHistory.truncateTo(this.endOffset);
  }

  onFlushed(listener: () => void): void {
    this.#log.owner = { ...this.#log.owner, onAdvanced: listener };
  }

  readSnapshot(
    id: SnapshotId,
    position: number,
    maxBytes: number,
    done: (error: IoError | null, part?: { readonly size: number; readonly bytes: Buffer }) => void,
  ): void {
    this.#snapshots.read(id, position, maxBytes, done);
  }

  writeSnapshot(id: SnapshotId): SnapshotWriter {
    const file = this.#snapshots.write(id);
    const head = new SnapshotHead();
    return {
      append: (bytes, done) => {
        head.add(bytes);
        file.append(bytes, done);
      },
      finish: (done) => {
        this.#snapshotVoters.set(id.endOffset, head.voters);
        file.finish(done);
      },
      abandon: () => file.abandon(),
    };
  }

  resetToSnapshot({ endOffset, epoch }: SnapshotId): void {
    this.#log.resetTo(endOffset);
    this.#log.beginEpoch(epoch); // so that the log knows the epoch that it continues from
    this.#resetVoters(endOffset);
  }

  deleteBefore(offset: Offset): void {
    this.#log.raiseStartOffset(offset);
    this.#snapshots.deleteBefore(offset);
    for (const end of this.#snapshotVoters.keys()) if (end < offset) this.#snapshotVoters.delete(end);
  }
}

/** A LeaderChange record names only the ids. The keys are in the VotersRecord. */
function withoutDirectoryId(voterId: NodeId) {
  return { voterId, voterDirectoryId: ZERO_UUID };
}
