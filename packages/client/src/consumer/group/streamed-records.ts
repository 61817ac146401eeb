import { partitionName, runAfter } from '@moldau/core';
import type { ClientPorts } from '../../client-ports.ts';
import type { ConsumerRecord, TopicPartition } from '../../record.ts';
import type { HeldPartition } from './held-partition.ts';
import type { HeldPartitions } from './held-partitions.ts';
import { RecordOrigin } from './record-origin.ts';
import type { UnfinishedRecords } from './unfinished-records.ts';

/**
 * How long a rebalance waits for the records that are in a stream. A stage may hold records until more arrive, so the
 * wait must be short.
 */
const REVOKE_WAIT_MS = 5000;
/** A record that this many later ones have overtaken was probably dropped by the application. */
const OVERTAKEN_WARNING = 10_000;

/** What `StreamedRecords` needs from the group session. */
export interface StreamSession {
  readonly ports: ClientPorts;
  readonly held: HeldPartitions;
  rewind(held: HeldPartition, offset: number): void;
  /** Lets a waiting rebalance check its partitions again. */
  wake(): void;
  /** Called when a record has finished. */
  progressed(): void;
}

/** The records that a stream has taken from one partition since its assignment or the last seek. */
interface Streamed {
  readonly held: HeldPartition;
  readonly unfinished: UnfinishedRecords;
  /** The offsets that `commitLater` has not named yet. */
  readonly open: Set<number>;
  /** The offset after the last record. */
  end: number;
  /** The number of records that have finished since the oldest open one became the oldest. */
  overtaking: number;
}

/** Tracks each record of `consumer.stream()` until `commitLater` names it. No commit passes an unnamed record. */
export class StreamedRecords {
  readonly #session: StreamSession;
  readonly #current = new Map<HeldPartition, Streamed>();
  readonly #origins = new WeakMap<ConsumerRecord, Streamed>();
  /** By partition name, the offset below which stages may still hold records that are no longer tracked. */
  readonly #abandonedBelow = new Map<string, number>();
  /** True from the first record of a stream until the consumer is read in another way. */
  #isLatestReader = false;

  constructor(session: StreamSession) {
    this.#session = session;
  }

  get isLatestReader(): boolean {
    return this.#isLatestReader;
  }

  /** The number of records that `commitLater` has yet to name. */
  get open(): number {
    return this.#current.values().reduce((sum, each) => sum + (isCurrent(each) ? each.open.size : 0), 0);
  }

  hasOpen(partition: TopicPartition): boolean {
    const streamed = this.#current.get(this.#session.held.get(partition)!);
    return streamed !== undefined && isCurrent(streamed) && streamed.open.size > 0;
  }

  /** It must be called synchronously after the records are taken, or an automatic commit could cover them. */
  add(records: readonly ConsumerRecord[]): void {
    for (const record of records) {
      this.#isLatestReader = true;
      const held = this.#session.held.get(record);
      if (held === undefined) continue;
      let streamed = this.#current.get(held);
      if (streamed?.unfinished !== held.records) {
        streamed = { held, unfinished: held.records, open: new Set(), end: 0, overtaking: 0 };
        for (const earlier of this.#current.keys())
          if (earlier === held || earlier.state === 'gone') this.#forget(earlier);
        this.#current.set(held, streamed);
      }
      if (held.doneTo > record.offset) held.doneTo = -1; // The position has moved back.
      streamed.unfinished.add(record.offset);
      if (streamed.open.size === 0) streamed.unfinished.begin();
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
    const streamed = origin ?? this.#current.get(this.#session.held.get(record)!);
    if (streamed === undefined || !isCurrent(streamed) || !streamed.open.delete(record.offset)) return true;
    const { held, unfinished, open } = streamed;
    const oldest = unfinished.first;
    unfinished.finish(record.offset);
    this.#session.progressed();
    held.doneTo = unfinished.first ?? streamed.end;
    streamed.overtaking = unfinished.first === oldest ? streamed.overtaking + 1 : 0;
    if (streamed.overtaking === OVERTAKEN_WARNING)
      this.#session.ports.warn?.(
        `offset ${oldest} of ${partitionName(held)} holds back the commits of ${OVERTAKEN_WARNING} later records; call commitLater() for every record of a stream, including those that a stage drops`,
      );
    if (open.size === 0) this.#stopWaiting(streamed);
    return true;
  }

  /** Limits the time for which the revocation of these partitions waits. Returns the function to call after it. */
  releasing(partitions: readonly HeldPartition[]): () => void {
    const leaving = partitions.flatMap((held) => this.#current.get(held) ?? []);
    if (leaving.length === 0) return () => {};
    const timer = runAfter(this.#session.ports, REVOKE_WAIT_MS, () => {
      for (const streamed of leaving) this.#stopWaiting(streamed);
    });
    return () => {
      timer.cancel();
      for (const { held } of leaving) this.#forget(held);
    };
  }

  /** Called before the consumer is read again. Seeks back to the records that an earlier stream has left unfinished. */
  rewind(): void {
    if (!this.#isLatestReader) return;
    this.#isLatestReader = false;
    for (const streamed of this.#current.values()) {
      const { first } = streamed.unfinished;
      if (!isCurrent(streamed) || first === undefined) continue;
      this.#stopWaiting(streamed);
      if (streamed.held.state === 'held') this.#session.rewind(streamed.held, first);
    }
    for (const held of this.#current.keys()) this.#forget(held);
  }

  #forget(held: HeldPartition): void {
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

  #stopWaiting({ unfinished }: Streamed): void {
    unfinished.stopAll();
    this.#session.wake();
  }
}

function isCurrent({ held, unfinished }: Streamed): boolean {
  return held.state !== 'gone' && held.records === unfinished;
}
