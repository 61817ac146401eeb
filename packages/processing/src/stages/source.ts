import type { ConsumerRecord, Topic, TopicPartition, TypedRecord } from '@moldau/client';
import { decodeRecord } from '@moldau/client/internal';
import { toBinary } from '../state/binary.ts';
import type { CatchUp } from '../task/catch-up.ts';
import type { Input } from '../task/input.ts';
import type { InputQueue } from '../task/input-queue.ts';
import type { TopicProgress } from '../task/task-records.ts';
import type { Batch, Item, Progress } from '../topology/item.ts';
import type { SourceStep } from '../topology/step.ts';
import type { SenderPosition } from './repartition-record.ts';
import type { RowLookAhead } from './row-look-ahead.ts';
import type { StageHost } from './stage.ts';

/** The next record of a channel, decoded as far as is needed to order it. */
export interface Head {
  /** With NO_TIME it waits for no other channel. */
  readonly sortTime: number;
  readonly isReport?: boolean;
  readonly isUnreadable?: boolean;
  /** Advances the channel's watermark to the sort time of the record that is taken next, which may be another's. */
  advance?(sortTime: number): void;
  take(order: number): void;
}

/** A sequence of records that is in order by itself: a partition, or one sender's records in a partition. */
export interface Channel {
  readonly input: Input;
  readonly queue: InputQueue;
  readonly step: SourceStep;
  /** A table has it if its times are timestamps. */
  readonly lookAhead?: RowLookAhead | undefined;
  /** Takes a row that `lookAhead` has returned, just before the record of this sort time and order. */
  takeEarly?(row: ConsumerRecord, sortTime: number, order: number): Promise<void>;
  read(record: ConsumerRecord): Head | Promise<Head>;
  /** Returns a partition that has not been processed up to its end in `catchUp`, if there is one. */
  behindIn(catchUp: CatchUp): TopicPartition | undefined;
}

/** Turns the records of one topic into items. `SourceMerge` decides when each is taken. */
export abstract class Source<Of extends SourceStep = SourceStep> {
  abstract readonly channels: readonly Channel[];
  readonly step: Of;
  protected readonly host: StageHost;
  #items: Item[] = [];

  constructor(host: StageHost, step: Of) {
    this.host = host;
    this.step = step;
  }

  /** The offsets below which all records have been taken. */
  abstract get offsets(): SenderPosition['offsets'];

  /** Adds what the task commits for this source, and passes to the constructor after a restore. */
  abstract save(progress: Map<string, TopicProgress>): void;

  takeBatch(): Batch {
    const items = this.#items;
    this.#items = [];
    return { ...this.progress(), items };
  }

  protected abstract progress(): Progress;

  protected decode(topic: Topic, record: ConsumerRecord): TypedRecord | Promise<TypedRecord> {
    return this.host.convert(() => decodeRecord(topic, record, this.host.environment.ports.warn));
  }

  protected add({ key, value, time, streamTime, sortTime, watermark, order, origin }: Omit<Item, 'keyBytes'>): void {
    const keyBytes = origin.key && toBinary(origin.key);
    this.#items.push({ key, keyBytes, value, time, streamTime, sortTime, watermark, order, origin });
  }
}
