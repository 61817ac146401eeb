import { partitionName, runAfter } from '@moldau/core';
import type { ClientPorts } from '../../client-ports.ts';
import type { ConsumerRecord, TopicPartition } from '../../record.ts';
import type { HeldPartitions } from './held-partitions.ts';
import type { Generation, PartitionProgress } from './partition-progress.ts';
import type { PollTimer } from './poll-timer.ts';
import { RecordOrigin } from './record-origin.ts';

/**
 * How long a rebalance waits for the records that are in a stream. A stage may hold records until more arrive, so the
 * wait must be short.
 */
const REVOKE_WAIT_MS = 5000;
/** A record that this many later ones have overtaken was probably dropped by the application. */
const OVERTAKEN_WARNING = 10_000;

/** The records that a stream has taken from one partition since its assignment or the last seek. */
interface Streamed {
  readonly generation: Generation;
  /** The offsets that `commitLater` has not named yet. */
  readonly open: Set<number>;
  /** The offset after the last record. */
  end: number;
  /** The number of records that have finished since the oldest open one became the oldest. */
  overtaking: number;
}

/** Tracks each record of `consumer.stream()` until `commitLater` names it. No commit passes an unnamed record. */
export class StreamedRecords {
  readonly #ports: ClientPorts;
  readonly #held: HeldPartitions;
  readonly #pollTimer: PollTimer;
  readonly #current = new Map<PartitionProgress, Streamed>();
  readonly #origins = new WeakMap<ConsumerRecord, Streamed>();
  /** By partition name, the offset below which stages may still hold records that are no longer tracked. */
  readonly #abandonedBelow = new Map<string, number>();
  /** True from the first record of a stream until the consumer is read in another way. */
  #isLatestReader = false;

  constructor(ports: ClientPorts, held: HeldPartitions, pollTimer: PollTimer) {
    this.#ports = ports;
    this.#held = held;
    this.#pollTimer = pollTimer;
  }

  get isLatestReader(): boolean {
    return this.#isLatestReader;
  }

  /** The number of records that `commitLater` has yet to name. */
  get open(): number {
    return this.#current.values().reduce((sum, each) => sum + (each.generation.isCurrent ? each.open.size : 0), 0);
  }

  hasOpen(partition: TopicPartition): boolean {
    const streamed = this.#current.get(this.#held.get(partition)!);
    return streamed?.generation.isCurrent === true && streamed.open.size > 0;
  }

  /** It must be called synchronously after the records are taken, or an automatic commit could cover them. */
  add(records: readonly ConsumerRecord[]): void {
    for (const record of records) {
      this.#isLatestReader = true;
      const held = this.#held.get(record);
      if (held === undefined) continue;
      let streamed = this.#current.get(held);
      if (streamed?.generation !== held.generation) {
        streamed = { generation: held.generation, open: new Set(), end: 0, overtaking: 0 };
        for (const earlier of this.#current.keys())
          if (earlier === held || earlier.state === 'gone') this.#forget(earlier);
        this.#current.set(held, streamed);
      }
      held.deliverToStream(record.offset);
      if (streamed.open.size === 0) held.beginWork();
      streamed.open.add(record.offset);
      streamed.end = record.offset + 1;
      this.#origins.set(record, streamed);
    }
  }

  /** Marks one record as processed. Returns false if it did not come from a stream. */
  finish(record: ConsumerRecord): boolean {
    const origin = this.#origins.get(record);
    if (origin === undefined && !this.#isLatestReader) return this.#mayBeAbandonedCopy(record);
    // A copy of a record is recognized by its offset.
    const streamed = origin ?? this.#current.get(this.#held.get(record)!);
    if (streamed === undefined || !streamed.generation.isCurrent || !streamed.open.delete(record.offset)) return true;
    const { generation, open } = streamed;
    const held = generation.progress;
    const oldest = held.firstUnfinished;
    held.finishStreamed(record.offset, streamed.end);
    this.#pollTimer.progressed();
    streamed.overtaking = held.firstUnfinished === oldest ? streamed.overtaking + 1 : 0;
    if (streamed.overtaking === OVERTAKEN_WARNING)
      this.#ports.warn?.(
        `offset ${oldest} of ${partitionName(held)} holds back the commits of ${OVERTAKEN_WARNING} later records; call commitLater() for every record of a stream, including those that a stage drops`,
      );
    if (open.size === 0) this.#held.stopWork(generation);
    return true;
  }

  /** Limits the time for which the revocation of these partitions waits. Returns the function to call after it. */
  releasing(partitions: readonly PartitionProgress[]): () => void {
    const leaving = partitions.flatMap((held) => this.#current.get(held) ?? []);
    if (leaving.length === 0) return () => {};
    const timer = runAfter(this.#ports, REVOKE_WAIT_MS, () => {
      for (const { generation } of leaving) this.#held.stopWork(generation);
    });
    return () => {
      timer.cancel();
      for (const { generation } of leaving) this.#forget(generation.progress);
    };
  }

  /** Called before the consumer is read again. Seeks back to the records that an earlier stream has left unfinished. */
  rewind(): void {
    if (!this.#isLatestReader) return;
    this.#isLatestReader = false;
    for (const [held, { generation }] of this.#current) {
      const first = held.firstUnfinished;
      if (!generation.isCurrent || first === undefined) continue;
      this.#held.stopWork(generation);
      if (held.state === 'held') this.#held.rewind(held, first);
    }
    for (const held of this.#current.keys()) this.#forget(held);
  }

  #forget(held: PartitionProgress): void {
    const streamed = this.#current.get(held);
    this.#current.delete(held);
    if (streamed === undefined || streamed.open.size === 0) return;
    const name = partitionName(held);
    this.#abandonedBelow.set(name, Math.max(streamed.end, this.#abandonedBelow.get(name) ?? 0));
  }

  /** Ignoring such a copy only delays a commit. Taking it for a record of a loop would commit all earlier records. */
  #mayBeAbandonedCopy(record: ConsumerRecord): boolean {
    if (this.#abandonedBelow.size === 0 || RecordOrigin.of(record) !== undefined) return false;
    return record.offset < (this.#abandonedBelow.get(partitionName(record)) ?? 0);
  }
}
