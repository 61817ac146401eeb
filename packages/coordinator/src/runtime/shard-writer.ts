import { type Clock, type ErrorCode, Errors, NO_PRODUCER, type Offset, type ReplicatedLog } from '@moldau/core';
import { type Compression, encodeBatch } from '@moldau/records';
import type { ShardEntry, TransactionalProducer } from './coordinator-shard.ts';
import type { RecordFormat } from './shard-loader.ts';
import type { ShardLog } from './shard-log.ts';

/** Maps append errors to the errors that make a client find the coordinator again or retry later. */
const clientErrors = new Map<ErrorCode, ErrorCode>([
  [Errors.UNKNOWN_TOPIC_OR_PARTITION, Errors.COORDINATOR_NOT_AVAILABLE],
  [Errors.REQUEST_TIMED_OUT, Errors.COORDINATOR_NOT_AVAILABLE],
  [Errors.NOT_ENOUGH_REPLICAS, Errors.COORDINATOR_NOT_AVAILABLE],
  [Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND, Errors.COORDINATOR_NOT_AVAILABLE],
  // The disk may only be full for now. If the log has failed, the partition gets another leader.
  [Errors.KAFKA_STORAGE_ERROR, Errors.COORDINATOR_NOT_AVAILABLE],
  [Errors.NOT_LEADER_OR_FOLLOWER, Errors.NOT_COORDINATOR],
  [Errors.FENCED_LEADER_EPOCH, Errors.NOT_COORDINATOR],
  // For transactional records: the producer is fenced, its transaction has ended, or the previous one is still
  // completing.
  [Errors.INVALID_PRODUCER_EPOCH, Errors.INVALID_PRODUCER_EPOCH],
  [Errors.INVALID_TXN_STATE, Errors.INVALID_TXN_STATE],
  [Errors.CONCURRENT_TRANSACTIONS, Errors.COORDINATOR_LOAD_IN_PROGRESS],
]);

interface Encoded<Entry> {
  readonly record: Entry;
  /** The producer whose transaction the record belongs to, if any. It is the same for all records of one batch. */
  readonly producer: TransactionalProducer | undefined;
  readonly key: Buffer;
  readonly value: Buffer | null;
}

export interface ShardWriterOptions<Entry> {
  readonly log: ShardLog;
  readonly format: RecordFormat<Entry>;
  readonly clock: Clock;
  readonly compression: Compression;
  replay(entry: ShardEntry<Entry>): void;
}

/** Upper bounds on the bytes of a record besides its key and value, and of a batch besides its records. */
const RECORD_OVERHEAD = 40;
const BATCH_OVERHEAD = 100;

/** Appends a coordinator's records to its partition, and replays them into its state at once, before they commit. */
export class ShardWriter<Entry> implements ReplicatedLog<Encoded<Entry>> {
  readonly #options: ShardWriterOptions<Entry>;
  /** The error that clients get for the last failed append. */
  appendError: ErrorCode = Errors.COORDINATOR_NOT_AVAILABLE;

  constructor(options: ShardWriterOptions<Entry>) {
    this.#options = options;
  }

  get endOffset(): Offset {
    return this.#options.log.endOffset;
  }

  encode(record: Entry, producer?: TransactionalProducer): Encoded<Entry> {
    return { record, producer, ...this.#options.format.encode(record) };
  }

  /** Splits the records into batches, keeping their order. */
  parts(records: readonly Encoded<Entry>[]): Encoded<Entry>[][] {
    const parts: Encoded<Entry>[][] = [];
    let remaining = 0;
    for (const record of records) {
      const bytes = bytesOf(record);
      if (parts.length === 0 || bytes > remaining) {
        parts.push([]);
        remaining = this.#options.log.maxBytes - BATCH_OVERHEAD;
      }
      parts.at(-1)!.push(record);
      remaining -= bytes;
    }
    return parts;
  }

  write(records: readonly Encoded<Entry>[]): 'written' | 'rejected' | 'deposed' {
    const { log, clock, compression, replay } = this.#options;
    const timestamp = clock.wall();
    const first = log.endOffset;
    const producer = records[0]?.producer;
    const error = log.append(
      encodeBatch({
        records: records.map(({ key, value }) => ({ timestamp, key, value })),
        compression,
        ...(producer !== undefined && { ...producer, transactional: true }),
      }),
    );
    if (error !== Errors.NONE) {
      this.appendError = coordinatorError(error);
      return this.appendError === Errors.NOT_COORDINATOR ? 'deposed' : 'rejected';
    }
    for (const [i, { record }] of records.entries())
      replay({
        type: 'record',
        offset: (first + i) as Offset,
        record,
        producerId: producer?.producerId ?? NO_PRODUCER,
      });
    return 'written';
  }
}

export function bytesOf({ key, value }: Encoded<unknown>): number {
  return key.length + (value?.length ?? 0) + RECORD_OVERHEAD;
}

function coordinatorError(appendError: ErrorCode): ErrorCode {
  return clientErrors.get(appendError) ?? Errors.UNKNOWN_SERVER_ERROR;
}
