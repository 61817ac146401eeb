import type { ClientConfiguration, Instant } from '@moldau/core';
import type { ClusterView } from '../cluster/cluster-view.ts';
import type { StartingPoint, TopicPartition } from '../record.ts';
import type { GroupPartition } from './group/held-partition.ts';
import { PartitionReader } from './partition-reader.ts';

export interface AssignmentOptions {
  /** All partitions of these. */
  readonly topics: readonly string[];
  readonly partitions: readonly (TopicPartition & { readonly from?: StartingPoint })[];
  /** Topics whose partitions a group gives out. */
  readonly shared?: readonly string[];
  readonly from: StartingPoint | undefined;
}

interface Topic {
  /** By partition. */
  readonly readers: Map<number, PartitionReader>;
  /** By the user, who wants to know when it does not exist. */
  readonly isNamed: boolean;
  /** How many partitions it had when this consumer first saw it. */
  partitionsBefore: number;
  id: Buffer | undefined;
  missingSince: Instant | undefined;
  /** The user has been told that it does not exist. */
  told: boolean;
}

/** A topic made a moment ago may be news to the broker that was asked. */
const MISSING_TOPIC_PATIENCE_MS = 2000;

/** The partitions of a consumer, given one by one or as whole topics that may grow. */
export class Assignment {
  readonly #options: AssignmentOptions;
  readonly #from: StartingPoint;
  /** Where to begin: nobody has said it. */
  readonly #mustBeTold: boolean;
  /** Where to go on when an offset is gone. */
  readonly refuge: 'beginning' | 'end';
  readonly #topics = new Map<string, Topic>();
  #readers: PartitionReader[] = [];
  #turn = 0;
  /** All, later ones too. */
  isPaused = false;

  constructor(options: AssignmentOptions, reset: ClientConfiguration['auto.offset.reset']) {
    this.#options = options;
    this.#from = options.from ?? (reset === 'earliest' ? 'beginning' : 'end');
    this.#mustBeTold = options.from === undefined && reset === 'none';
    this.refuge = reset === 'earliest' || options.from === 'beginning' ? 'beginning' : 'end';
    for (const { topic } of options.partitions) this.#add(topic);
    for (const topic of [...options.topics, ...(options.shared ?? [])]) this.#add(topic);
    for (const place of options.partitions)
      if (this.get(place) === undefined) this.#include(place, place.from ?? this.#from);
  }

  [Symbol.iterator](): IterableIterator<PartitionReader> {
    return this.#readers.values();
  }

  get topics(): string[] {
    return [...this.#topics.keys()];
  }

  get lacksTopics(): boolean {
    for (const { id, told, isNamed } of this.#topics.values()) if (id === undefined && isNamed && !told) return true;
    return false;
  }

  /** Members of a group that have seen a topic wait when it is deleted, and get the next one of its name. */
  awaits(topic: string): boolean {
    return this.#options.shared !== undefined && this.#topics.get(topic)?.id !== undefined;
  }

  get({ topic, partition }: TopicPartition): PartitionReader | undefined {
    return this.#topics.get(topic)?.readers.get(partition);
  }

  /** Also of a topic whose partitions are not known yet. */
  obtain(place: TopicPartition): PartitionReader | undefined {
    const present = this.get(place);
    if (present !== undefined || !this.#options.topics.includes(place.topic)) return present;
    return this.#include(place, this.#from);
  }

  /** From the group. Without `from`: as for whole topics. */
  add(place: GroupPartition, from?: StartingPoint): void {
    if (!this.#topics.has(place.topic)) this.#add(place.topic, false);
    if (this.get(place) !== undefined) return;
    const isNew = place.partition >= this.#topics.get(place.topic)!.partitionsBefore;
    const reader = this.#include(place, from ?? (isNew ? 'beginning' : this.#from));
    reader.isWithheld = true;
    if (from !== undefined) reader.topicId = place.topicId;
    reader.isStuck = from === undefined && !isNew && this.#mustBeTold;
  }

  remove(places: readonly TopicPartition[]): void {
    for (const { topic, partition } of places) this.#topics.get(topic)?.readers.delete(partition);
    this.#readers = this.#readers.filter((reader) => this.get(reader) === reader);
  }

  select(places: readonly TopicPartition[] | undefined): readonly PartitionReader[] {
    return places === undefined ? this.#readers : places.flatMap((place) => this.get(place) ?? []);
  }

  /** Visits all until one answers false, each time beginning with another: a busy one does not keep the others waiting. */
  inTurn(visit: (reader: PartitionReader) => boolean): void {
    const { length } = this.#readers;
    const first = this.#turn++;
    for (let index = 0; index < length; index++) if (!visit(this.#readers[(first + index) % length]!)) return;
  }

  /**
   * Takes note of leaders and new partitions, as of `seenAt`. Answers topics that are missing for so long that it must be true,
   * once.
   */
  update(view: ClusterView, seenAt: Instant): string[] {
    const missing: string[] = [];
    for (const [name, topic] of this.#topics) {
      const seen = view.topics.get(name);
      if (seen === undefined) continue;
      if (seen.partitions.length === 0) {
        topic.missingSince ??= seenAt;
        const isSure = seenAt - topic.missingSince >= MISSING_TOPIC_PATIENCE_MS;
        if (topic.isNamed && !topic.told && isSure && !this.awaits(name)) {
          topic.told = true;
          missing.push(name);
        }
        continue;
      }
      this.#found(name, topic, seen.id, seen.partitions.length);
      for (const reader of topic.readers.values()) {
        const partition = seen.partitions[reader.partition];
        if (partition !== undefined) reader.lead(partition.leader, partition.leaderEpoch);
      }
    }
    return missing;
  }

  #add(topic: string, isNamed = true): void {
    const none = { partitionsBefore: Number.POSITIVE_INFINITY, id: undefined, missingSince: undefined, told: false };
    this.#topics.set(topic, { readers: new Map(), isNamed, ...none });
  }

  #include(place: TopicPartition, from: StartingPoint): PartitionReader {
    const reader = new PartitionReader(place, from);
    reader.isPaused = this.isPaused;
    this.#readers.push(reader);
    this.#topics.get(place.topic)!.readers.set(place.partition, reader);
    return reader;
  }

  #found(name: string, topic: Topic, id: Buffer, partitions: number): void {
    const isNew = topic.id === undefined;
    const isWhole = this.#options.topics.includes(name);
    if (!isNew && !topic.id?.equals(id)) {
      // Another topic of the same name: this consumer has read nothing of it, and it may have fewer partitions.
      topic.partitionsBefore = 0;
      for (const reader of topic.readers.values()) {
        reader.leaderEpoch = -1;
        if (reader.topicId?.equals(id) !== true) reader.seek('beginning');
        if (isWhole && reader.partition >= partitions) topic.readers.delete(reader.partition);
      }
      this.#readers = this.#readers.filter((reader) => this.get(reader) === reader);
    }
    if (isNew) topic.partitionsBefore = partitions;
    topic.id = id;
    topic.missingSince = undefined;
    topic.told = false;
    if (!isWhole) return;
    // What is in a partition that came later was written after this consumer began.
    const from = isNew ? this.#from : 'beginning';
    for (let partition = 0; partition < partitions; partition++) {
      if (!topic.readers.has(partition)) this.#include({ topic: name, partition }, from);
    }
  }
}
