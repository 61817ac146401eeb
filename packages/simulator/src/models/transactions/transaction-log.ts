import { type ErrorCode, Errors, type LeaderEpoch, type Offset, type ProducerId, type Timestamp } from '@moldau/core';
import { encodeBatch, encodeControlBatch } from '@moldau/records';
import type { LeaderAppend, ReplicaLog } from '@moldau/replication';
import { ProducerState } from '@moldau/storage';

/** One record, or the end of a transaction. */
export interface Entry {
  readonly producerId: ProducerId;
  readonly producerEpoch: number;
  /** The transaction that the record was meant for. */
  readonly transaction?: string;
  readonly sequence?: number;
  readonly end?: 'commit' | 'abort';
  readonly coordinatorEpoch?: number;
}

const AT_ONCE = 0 as Timestamp;

/** The log of a partition in memory, with what storage remembers of its producers. All is flushed at once. */
export class TransactionLog {
  readonly entries: Entry[] = [];
  readonly topicName = 'topic';
  readonly startOffset = 0 as Offset;
  highWatermark = 0 as Offset;
  readonly producers = new ProducerState();
  /** What is appended next. */
  next: Entry | undefined;

  constructor(found: readonly Entry[]) {
    for (const entry of found) this.#write(entry, encodeEntry(entry, this.endOffset));
    this.highWatermark = this.endOffset;
  }

  get endOffset(): Offset {
    return this.entries.length as Offset;
  }
  get writtenOffset(): Offset {
    return this.endOffset;
  }
  get flushedOffset(): Offset {
    return this.endOffset;
  }

  appendAsLeader(
    batch: Buffer,
    _epoch: LeaderEpoch,
    _wall: Timestamp,
    origin: 'client' | 'marker',
    version: number,
  ): LeaderAppend {
    const verdict =
      origin === 'marker' ? this.producers.checkMarker(batch, version) : this.producers.check(batch, 0, version);
    if (verdict === Errors.NONE) {
      const baseOffset = this.endOffset;
      this.#write(this.next!, encodeEntry(this.next!, baseOffset));
      return answer(Errors.NONE, baseOffset, false);
    }
    return typeof verdict === 'number' ? answer(verdict, -1 as Offset, false) : answer(Errors.NONE, verdict.at, true);
  }

  beginEpoch(): void {}
  setHighWatermark(offset: Offset): void {
    this.highWatermark = offset;
  }

  /** For a partition that asks for no more than this. */
  get asReplicaLog(): ReplicaLog {
    return this as unknown as ReplicaLog;
  }

  #write(entry: Entry, batch: Buffer): void {
    this.entries.push(entry);
    this.producers.replay(batch, 0);
  }
}

function answer(error: ErrorCode, baseOffset: Offset, duplicate: boolean): LeaderAppend {
  return { error, baseOffset, nextOffset: (baseOffset + 1) as Offset, logAppendTime: -1 as Timestamp, duplicate };
}

export function encodeEntry(entry: Entry, baseOffset: Offset): Buffer {
  const { producerId, producerEpoch, sequence = 0, end, coordinatorEpoch = 0 } = entry;
  const place = { baseOffset, producerId, producerEpoch };
  if (end !== undefined) return encodeControlBatch({ ...place, type: end, coordinatorEpoch, timestamp: AT_ONCE });
  const records = [{ timestamp: AT_ONCE, value: null }];
  return encodeBatch({ ...place, records, baseSequence: sequence, transactional: true });
}
