import type { ClientConfiguration, Instant } from '@moldau/core';
import type { ClusterView } from '../cluster/cluster-view.ts';
import type { StartingPoint, TopicPartition } from '../record.ts';
import type { GroupPartition } from './group/group-member.ts';
import type { MemoryBudget } from './memory-budget.ts';
import { PartitionReader } from './partition-reader.ts';
import { type PartitionSelection, Pauses } from './pauses.ts';

export interface AssignmentOptions {
  /** Topics of which the consumer reads all partitions. */
  readonly topics: readonly string[];
  readonly partitions: readonly (TopicPartition & { readonly from?: StartingPoint | undefined })[];
  /** The topics that a group member subscribes to. The group decides which of their partitions it reads. */
  readonly shared?: readonly string[];
  readonly from: StartingPoint | undefined;
  /** Whether a topic that the group's pattern matches was created after the consumer had started. */
  readonly isNewTopic?: (topic: string) => boolean;
}

interface Topic {
  /** By partition number. */
  readonly readers: Map<number, PartitionReader>;
  /** The application named the topic, so it gets an error if the topic does not exist. */
  readonly isNamed: boolean;
  /**
   * The topic's partition count when this consumer first saw it. Partitions added later are read from the beginning.
   */
  partitionsBefore: number;
  id: Buffer | undefined;
  missingSince: Instant | undefined;
  /** Whether the application has already got an error because the topic is missing. */
  isReported: boolean;
  wasReplaced?: true;
}

/** Metadata reaches brokers with a delay, so a topic counts as missing only after this long. */
const MISSING_TOPIC_GRACE_MS = 2000;

/**
 * The partitions that a consumer reads: individual ones, whole topics that may grow, or those that its group assigns.
 */
export class Assignment {
  readonly #options: AssignmentOptions;
  readonly #from: StartingPoint;
  /** There is no `from` and `auto.offset.reset` is `none`, so a partition without a committed offset needs a seek. */
  readonly #needsExplicitStart: boolean;
  /** Where to continue after OFFSET_OUT_OF_RANGE. */
  readonly resetTo: 'beginning' | 'end';
  readonly #topics = new Map<string, Topic>();
  readonly #budget: MemoryBudget;
  #readers: PartitionReader[] = [];
  #nextIndex = 0;
  readonly pauses = new Pauses();

  constructor(options: AssignmentOptions, reset: ClientConfiguration['auto.offset.reset'], budget: MemoryBudget) {
    this.#budget = budget;
    this.#options = options;
    this.#from = options.from ?? (reset === 'earliest' ? 'beginning' : 'end');
    this.#needsExplicitStart = options.from === undefined && reset === 'none';
    this.resetTo = reset === 'earliest' || options.from === 'beginning' ? 'beginning' : 'end';
    for (const { topic } of options.partitions) this.#add(topic);
    for (const topic of [...options.topics, ...(options.shared ?? [])]) this.#add(topic);
    for (const topicPartition of options.partitions)
      if (this.get(topicPartition) === undefined) this.#include(topicPartition, topicPartition.from ?? this.#from);
  }

  [Symbol.iterator](): IterableIterator<PartitionReader> {
    return this.#readers.values();
  }

  get size(): number {
    return this.#readers.length;
  }

  get topics(): string[] {
    return [...this.#topics.keys()];
  }

  wasReplaced(topic: string): boolean {
    return this.#topics.get(topic)?.wasReplaced === true;
  }

  get lacksTopics(): boolean {
    for (const { id, isReported, isNamed } of this.#topics.values())
      if (id === undefined && isNamed && !isReported) return true;
    return false;
  }

  /**
   * Whether the consumer waits for this topic to be created again if it is deleted. Group members do, once they have
   * seen it.
   */
  awaits(topic: string): boolean {
    return this.#options.shared !== undefined && this.#topics.get(topic)?.id !== undefined;
  }

  get({ topic, partition }: TopicPartition): PartitionReader | undefined {
    return this.#topics.get(topic)?.readers.get(partition);
  }

  /**
   * Like `get`, but creates a missing reader if the topic is in `options.topics`. Its metadata may not have arrived
   * yet.
   */
  getOrCreate(topicPartition: TopicPartition): PartitionReader | undefined {
    const existing = this.get(topicPartition);
    if (existing !== undefined || !this.#options.topics.includes(topicPartition.topic)) return existing;
    return this.#include(topicPartition, this.#from);
  }

  /**
   * Adds a partition that the group has assigned. Without `from` it starts at the consumer's default position, or at
   * the beginning if the partition was created after the consumer first saw the topic, or the topic after it started.
   */
  add(topicPartition: GroupPartition, from?: StartingPoint): void {
    if (!this.#topics.has(topicPartition.topic)) this.#add(topicPartition.topic, false);
    if (this.get(topicPartition) !== undefined) return;
    const { partitionsBefore, isNamed } = this.#topics.get(topicPartition.topic)!;
    const isNewTopic = !isNamed && this.#options.isNewTopic?.(topicPartition.topic) === true;
    const isNew = isNewTopic || topicPartition.partition >= partitionsBefore;
    const reader = this.#include(topicPartition, from ?? (isNew ? 'beginning' : this.#from));
    reader.isWithheld = true;
    if (topicPartition.topicId.length > 0) reader.assignedTopicId = topicPartition.topicId;
    reader.awaitsTopicId = reader.assignedTopicId !== undefined;
    if (from !== undefined) reader.topicId = topicPartition.topicId;
    reader.isStuck = from === undefined && !isNew && this.#needsExplicitStart;
  }

  setPaused(selections: readonly PartitionSelection[] | undefined, isPaused: boolean): void {
    // During a classic rebalance the assignment is empty, so `resume(consumer.assignment)` names nothing.
    if (!isPaused && selections?.length === 0 && this.size === 0) this.pauses.resumeOwned();
    this.pauses.set(selections, isPaused);
    const named = selections?.flatMap(({ topic, partition }) =>
      partition === undefined
        ? [...(this.#topics.get(topic)?.readers.values() ?? [])]
        : (this.get({ topic, partition }) ?? []),
    );
    for (const reader of named ?? this.#readers) reader.isPaused = this.pauses.has(reader);
  }

  remove(partitions: readonly TopicPartition[]): void {
    for (const { topic, partition } of partitions) this.#topics.get(topic)?.readers.delete(partition);
    this.pauses.left(partitions);
    this.#dropRemoved();
  }

  #dropRemoved(): void {
    for (const reader of this.#readers) if (this.get(reader) !== reader) reader.buffer.clear();
    this.#readers = this.#readers.filter((reader) => this.get(reader) === reader);
  }

  select(partitions: readonly TopicPartition[] | undefined): readonly PartitionReader[] {
    return partitions === undefined
      ? this.#readers
      : partitions.flatMap((topicPartition) => this.get(topicPartition) ?? []);
  }

  /**
   * Visits the readers until `visit` returns false. Each call starts at the next reader, so a busy one cannot starve
   * the others.
   */
  visitRoundRobin(visit: (reader: PartitionReader) => boolean): void {
    const { length } = this.#readers;
    const first = this.#nextIndex++;
    for (let index = 0; index < length; index++) if (!visit(this.#readers[(first + index) % length]!)) return;
  }

  /**
   * Applies the leaders and new partitions of a view received at `seenAt`. Returns, once each, the topics that have
   * been missing for the whole grace period.
   */
  update(view: ClusterView, seenAt: Instant): string[] {
    const missing: string[] = [];
    for (const [name, topic] of this.#topics) {
      const seen = view.topics.get(name);
      if (seen === undefined) continue;
      if (seen.partitions.length === 0) {
        topic.missingSince ??= seenAt;
        const isMissing = seenAt - topic.missingSince >= MISSING_TOPIC_GRACE_MS;
        if (topic.isNamed && !topic.isReported && isMissing && !this.awaits(name)) {
          topic.isReported = true;
          missing.push(name);
        }
        continue;
      }
      this.#found(name, topic, seen.id, seen.partitions.length);
      for (const reader of topic.readers.values()) {
        reader.awaitsTopicId = reader.assignedTopicId?.equals(seen.id) === false;
        const partition = seen.partitions[reader.partition];
        if (partition !== undefined) reader.setLeader(partition.leader, partition.leaderEpoch);
      }
    }
    return missing;
  }

  #add(topic: string, isNamed = true): void {
    const none = {
      partitionsBefore: Number.POSITIVE_INFINITY,
      id: undefined,
      missingSince: undefined,
      isReported: false,
    };
    this.#topics.set(topic, { readers: new Map(), isNamed, ...none });
  }

  #include(topicPartition: TopicPartition, from: StartingPoint): PartitionReader {
    const reader = new PartitionReader(topicPartition, from, this.#budget);
    reader.isPaused = this.pauses.has(reader);
    this.#readers.push(reader);
    this.#topics.get(topicPartition.topic)!.readers.set(topicPartition.partition, reader);
    return reader;
  }

  #found(name: string, topic: Topic, id: Buffer, partitions: number): void {
    const isNew = topic.id === undefined;
    const isWhole = this.#options.topics.includes(name);
    if (!isNew && !topic.id?.equals(id)) {
      // The topic was created again. The consumer has read nothing of the new one, which may have fewer partitions.
      topic.partitionsBefore = 0;
      topic.wasReplaced = true;
      for (const reader of topic.readers.values()) {
        reader.leaderEpoch = -1;
        if (reader.topicId?.equals(id) !== true) reader.seek('beginning');
        if (isWhole && reader.partition >= partitions) topic.readers.delete(reader.partition);
      }
      this.#dropRemoved();
    }
    if (isNew) topic.partitionsBefore = partitions;
    topic.id = id;
    topic.missingSince = undefined;
    topic.isReported = false;
    if (!isWhole) return;
    // A partition that was added later contains only records written after this consumer started.
    const from = isNew ? this.#from : 'beginning';
    for (let partition = 0; partition < partitions; partition++) {
      if (!topic.readers.has(partition)) this.#include({ topic: name, partition }, from);
    }
  }
}
