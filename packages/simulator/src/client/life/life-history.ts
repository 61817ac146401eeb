import type { TopicId } from '@moldau/core';
import { type ImageDelta, type RemotePointer, ResourceType } from '@moldau/metadata';
import { nextOffset } from '@moldau/records';
import { parseKey } from '@moldau/tiering';
import { CommittedBatches } from '../../checks/partition/committed-batches.ts';
import { fail } from '../../checks/violation.ts';
import type { ClusterWorld } from '../../cluster/cluster-world.ts';
import { type CommittedRecord, CommittedRecords, valueText } from '../../history/committed-records.ts';
import { COPIES_TOPIC, isLifeTopic, LIVING_TOPIC, RESTORED_TOPIC } from './life-topics.ts';

/** One partition of one topic id, with all that it has ever committed. */
export interface LifePartition {
  readonly topic: string;
  readonly topicId: TopicId;
  readonly partition: number;
  readonly records: CommittedRecords;
  /** The offset at which a restored partition began, or 0. */
  readonly restoredTo: number;
  endOffset: number;
  /** The offsets that were acknowledged to a producer. Those of a transaction count once its commit is. */
  readonly acknowledged: Set<number>;
  /** The offset of each visible value. The writers never repeat one. */
  readonly offsets: Map<string, number>;
}

/** A record as a client has written or received it. It does not show which topic of that name has it. */
export interface SeenRecord {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
  readonly value: string;
}

export const labelOf = ({ topic, topicId, partition }: LifePartition): string => `${topic}-${partition} of ${topicId}`;
export const encoded = (value: string): string => valueText(Buffer.from(value));
export const decoded = ({ value }: CommittedRecord): string => Buffer.from(value, 'base64').toString();

/** Follows what the life's topics commit, by topic id, and compares it with the responses to their producers. */
export class LifeHistory {
  readonly once = { name: 'I1 a living topic has each record once', compared: 0 };
  readonly kept = { name: 'P1 X3 a living topic keeps what it has acknowledged', compared: 0 };
  readonly onlyCommitted = { name: 'X2 TS3 a living topic delivers only committed records', compared: 0 };
  /** They are called when a record becomes visible to `read_committed` consumers. */
  readonly listeners: ((partition: LifePartition, record: CommittedRecord) => void)[] = [];
  readonly #world: ClusterWorld;
  /** Oldest first, with those of deleted topics. */
  readonly #all: LifePartition[] = [];
  /** The values of the transactions that were reported as aborted. */
  readonly #aborted = new Set<string>();
  /** The topic of each prefix in the store. */
  readonly #owners = new Map<string | undefined, TopicId>();

  constructor(world: ClusterWorld) {
    this.#world = world;
    world.monitor.onDelta((delta) => this.#observe(delta));
    world.monitor.addChecks(undefined, ({ topicId, partition }) => {
      const known = this.find(topicId, partition);
      return known ? [new CommittedBatches((batch) => this.#add(known, batch), known.restoredTo)] : [];
    });
  }

  find(topicId: string, partition: number): LifePartition | undefined {
    return this.#all.find((each) => each.topicId === topicId && each.partition === partition);
  }

  exists({ topicId }: LifePartition): boolean {
    return this.#world.image.topics.has(topicId);
  }

  /** The partitions of the topics that have these names now. */
  partitionsOf(...topics: readonly string[]): LifePartition[] {
    return this.#all.filter((each) => topics.includes(each.topic) && this.exists(each));
  }

  /** The partitions that have this record. There are two if a retry has reached a new topic at the same offset. */
  holdersOf({ topic, partition, offset, value }: SeenRecord): LifePartition[] {
    const text = encoded(value);
    return this.#all.filter(
      (each) => each.topic === topic && each.partition === partition && each.records.at(offset)?.value === text,
    );
  }

  /** Checks a record that `reader` has received. Returns its partition, unless several have it. */
  received(reader: string, record: SeenRecord): LifePartition | undefined {
    const { topic, partition, offset, value } = record;
    const holders = this.holdersOf(record);
    this.onlyCommitted.compared++;
    if (!holders.some(({ records }) => records.valueAt(offset) !== undefined)) {
      const reason = holders.length === 0 ? 'no such record is committed' : 'its transaction is aborted or open';
      fail(this.onlyCommitted, `${reader} gets '${value}' at offset ${offset} of ${topic}-${partition}, but ${reason}`);
    }
    return holders.length === 1 ? holders[0] : undefined;
  }

  /** A producer has received the record's acknowledgement. Returns its partition, unless several have it. */
  acknowledged(record: SeenRecord): LifePartition | undefined {
    const { topic, partition, offset, value } = record;
    this.kept.compared++;
    // The response to a retry may lack the offset.
    const hasValue = (each: LifePartition) => each.partition === partition && each.offsets.has(encoded(value));
    const holders = offset < 0 ? this.#all.filter(hasValue) : this.holdersOf(record);
    if (holders.length === 0)
      fail(this.kept, `'${value}' is acknowledged at offset ${offset} of ${topic}-${partition}, but not committed`);
    if (offset < 0 || holders.length > 1) return undefined;
    holders[0]!.acknowledged.add(offset);
    return holders[0];
  }

  /** The SDK has reported the transaction with this value as aborted. */
  aborted(value: string): void {
    this.#aborted.add(encoded(value));
    const holder = this.#all.find(({ offsets }) => offsets.has(encoded(value)));
    if (holder !== undefined) fail(this.kept, `'${value}' is reported as aborted, but visible in ${labelOf(holder)}`);
  }

  /** All transactions that began below `endOffset` must have ended. */
  checkAcknowledged(partition: LifePartition, endOffset: number): void {
    for (const offset of partition.acknowledged)
      if (offset < endOffset && partition.records.valueAt(offset) === undefined)
        fail(this.kept, `offset ${offset} of ${labelOf(partition)} is reported as committed, but is aborted`);
  }

  #add(partition: LifePartition, batch: Buffer): void {
    partition.endOffset = nextOffset(batch);
    for (const record of partition.records.add(batch)) {
      const { offset, value } = record;
      const first = partition.offsets.get(value);
      const what = () => `${labelOf(partition)} has '${decoded(record)}' at offset ${offset}`;
      this.once.compared++;
      // The copies have a check of their own, which knows whether their input still exists.
      if (first !== undefined && partition.topic !== COPIES_TOPIC) fail(this.once, `${what()} and at ${first}`);
      if (this.#aborted.has(value)) fail(this.kept, `${what()}, which was reported as aborted`);
      partition.offsets.set(value, offset);
      for (const listener of this.listeners) listener(partition, record);
    }
  }

  #observe(delta: ImageDelta): void {
    const { image } = this.#world;
    for (const topicId of delta.remoteTopics) this.#owners.set(image.remote.topics.get(topicId)?.remoteId, topicId);
    for (const { before, after } of delta.partitions()) {
      if (before !== undefined || after === undefined) continue;
      const { topicId, partition } = after;
      const topic = image.topics.get(topicId)!.name;
      if (!isLifeTopic(topic) && topic !== COPIES_TOPIC) continue;
      const records = new CommittedRecords(false);
      const pointer = topic === RESTORED_TOPIC ? image.remote.pointer(topicId, partition) : undefined;
      const restoredTo = pointer?.endOffset ?? 0;
      if (restoredTo > 0) records.inherit(this.#originalOf(pointer!).records, restoredTo);
      const empty = { acknowledged: new Set<number>(), offsets: new Map<string, number>() };
      this.#all.push({ topic, topicId, partition, records, restoredTo, endOffset: restoredTo, ...empty });
    }
    if (image.configs.of(ResourceType.TOPIC, LIVING_TOPIC).get('cleanup.policy') !== 'compact') return;
    for (const { records } of this.partitionsOf(LIVING_TOPIC)) records.isCompacted = true;
  }

  /** The partition in whose prefix the restore has found this manifest. */
  #originalOf({ manifestKey, partition }: RemotePointer): LifePartition {
    return this.find(this.#owners.get(parseKey(manifestKey)!.remoteId)!, partition)!;
  }
}
