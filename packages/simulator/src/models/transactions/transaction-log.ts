import { type ErrorCode, Errors, type LeaderEpoch, type Offset, type ProducerId, type Timestamp } from '@moldau/core';
import { encodeBatch, encodeControlBatch } from '@moldau/records';
import type { LeaderAppend, ReplicaLog } from '@moldau/replication';
import { ProducerState } from '@moldau/storage';

/** One record or transaction marker. */
export interface Entry {
  readonly producerId: ProducerId;
  readonly producerEpoch: number;
  /** The transaction for which the producer sent the record. */
  readonly transaction?: string;
  readonly sequence?: number;
  readonly end?: 'commit' | 'abort';
  readonly coordinatorEpoch?: number;
}

const AT_ONCE = 0 as Timestamp;

/** An in-memory partition log with the production producer state. Appends are flushed immediately. */
export class TransactionLog {
  readonly entries: Entry[] = [];
  readonly topicName = 'topic';
  readonly startOffset = 0 as Offset;
  highWatermark = 0 as Offset;
  readonly producers = new ProducerState();
  /** The entry that the next append writes. */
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
    const result =
      origin === 'marker' ? this.producers.checkMarker(batch, version) : this.producers.check(batch, 0, version);
    if (result === Errors.NONE) {
      const baseOffset = this.endOffset;
      this.#write(this.next!, encodeEntry(this.next!, baseOffset));
      return appendResult(Errors.NONE, baseOffset, false);
    }
    return typeof result === 'number'
      ? appendResult(result, -1 as Offset, false)
      : appendResult(Errors.NONE, result.at, true);
  }

  beginEpoch(): void {}
  setHighWatermark(offset: Offset): void {
    this.highWatermark = offset;
  }

  /** This log implements only the part of ReplicaLog that the model's partition uses. */
  get asReplicaLog(): ReplicaLog {
    return this as unknown as ReplicaLog;
  }

  #write(entry: Entry, batch: Buffer): void {
    this.entries.push(entry);
    this.producers.replay(batch, 0);
  }
}

function appendResult(error: ErrorCode, baseOffset: Offset, duplicate: boolean): LeaderAppend {
  return { error, baseOffset, nextOffset: (baseOffset + 1) as Offset, logAppendTime: -1 as Timestamp, duplicate };
}

export function encodeEntry(entry: Entry, baseOffset: Offset): Buffer {
  const { producerId, producerEpoch, sequence = 0, end, coordinatorEpoch = 0 } = entry;
  const header = { baseOffset, producerId, producerEpoch };
  if (end !== undefined) return encodeControlBatch({ ...header, type: end, coordinatorEpoch, timestamp: AT_ONCE });
  const records = [{ timestamp: AT_ONCE, value: null }];
  return encodeBatch({ ...header, records, baseSequence: sequence, transactional: true });
}
