import { getOrCreate, type NodeId, type TopicId } from '@moldau/core';
import type { BrokerRegistration } from './broker-registration.ts';
import type { ConfigResource } from './configuration-image.ts';
import type { PartitionRegistration } from './partition-registration.ts';
import type { TopicImage } from './topic-image.ts';

/** The previous and the current state. Undefined means that the entity did not exist, or no longer exists. */
export interface Changed<State> {
  readonly before: State | undefined;
  readonly after: State | undefined;
}

const NO_NAMES: ReadonlySet<string> = new Set();
const NO_NODES: ReadonlySet<NodeId> = new Set();
const NO_TOPICS: ReadonlySet<TopicId> = new Set();

type PartitionId = Pick<PartitionRegistration, 'topicId' | 'partition'>;

/**
 * The changes to an image since it was last published, so that listeners need not compare images. Several changes to
 * one entity make one entry, with the state before the first and after the last.
 */
export class ImageDelta {
  readonly #brokers = new Map<NodeId, Changed<BrokerRegistration>>();
  readonly #topics = new Map<TopicId, Changed<TopicImage>>();
  readonly #partitions = new Map<TopicId, Map<number, Changed<PartitionRegistration>>>();
  readonly #configs = new Map<string, ConfigResource>();
  #credentials: Set<string> | undefined;
  #nodeGoals: Set<NodeId> | undefined;
  #mirrors: Set<string> | undefined;
  #remoteTopics: Set<TopicId> | undefined;
  #remotePointers: PartitionId[] | undefined;
  #grownTopics: Set<TopicId> | undefined;
  #clusterChanged = false;

  get brokers(): ReadonlyMap<NodeId, Changed<BrokerRegistration>> {
    return this.#brokers;
  }

  /** Created and deleted topics; `before` of a deleted one is its last state. */
  get topics(): ReadonlyMap<TopicId, Changed<TopicImage>> {
    return this.#topics;
  }

  /** Resources with at least one setting changed. */
  get configs(): Iterable<ConfigResource> {
    return this.#configs.values();
  }

  /** The users whose credentials were created, changed or removed. */
  get credentials(): ReadonlySet<string> {
    return this.#credentials ?? NO_NAMES;
  }

  /** The nodes whose goals changed. */
  get nodeGoals(): ReadonlySet<NodeId> {
    return this.#nodeGoals ?? NO_NODES;
  }

  /** The names of the mirrors whose definition or topics changed. */
  get mirrors(): ReadonlySet<string> {
    return this.#mirrors ?? NO_NAMES;
  }

  /** Whether something changed that belongs to no other part of the delta, such as a feature level. */
  get clusterChanged(): boolean {
    return this.#clusterChanged;
  }

  /** The topics whose tiered storage was turned on or off, or may have changed in any other way. */
  get remoteTopics(): ReadonlySet<TopicId> {
    return this.#remoteTopics ?? NO_TOPICS;
  }

  /** The partitions that have a new remote pointer. */
  get remotePointers(): readonly PartitionId[] {
    return this.#remotePointers ?? [];
  }

  /** Every partition that changed, those of created and deleted topics included. */
  *partitions(): Generator<Changed<PartitionRegistration>> {
    for (const partitions of this.#partitions.values()) yield* partitions.values();
  }

  /** The topics that have new partitions. The result is cached, because each shard of the group coordinator reads it. */
  get grownTopics(): ReadonlySet<TopicId> {
    if (this.#grownTopics !== undefined) return this.#grownTopics;
    this.#grownTopics = new Set();
    for (const [id, partitions] of this.#partitions)
      if (partitions.values().some(({ before }) => before === undefined)) this.#grownTopics.add(id);
    return this.#grownTopics;
  }

  get partitionCount(): number {
    let count = 0;
    for (const { size } of this.#partitions.values()) count += size;
    return count;
  }

  /** Splits this delta lazily into deltas of at most `partitionsMax` partitions. The first has all other changes. */
  *inParts(partitionsMax: number): Generator<ImageDelta, undefined> {
    let part = new ImageDelta();
    for (const [id, { before, after }] of this.#brokers) part.noteBroker(id, before, after);
    for (const [id, { before, after }] of this.#topics) part.noteTopic(id, before, after);
    for (const resource of this.#configs.values()) part.noteConfig(resource);
    for (const user of this.credentials) part.noteCredential(user);
    for (const id of this.nodeGoals) part.noteGoals(id);
    for (const name of this.mirrors) part.noteMirror(name);
    for (const id of this.remoteTopics) part.noteRemoteTopic(id);
    for (const pointer of this.remotePointers) part.noteRemotePointer(pointer);
    if (this.#clusterChanged) part.noteCluster();
    let remaining = partitionsMax;
    for (const { before, after } of this.partitions()) {
      if (remaining === 0) {
        yield part;
        part = new ImageDelta();
        remaining = partitionsMax;
      }
      part.notePartition(before, after);
      remaining--;
    }
    yield part;
    return undefined;
  }

  isEmpty(): boolean {
    const sizes = this.#brokers.size + this.#topics.size + this.#partitions.size + this.#configs.size;
    return sizes === 0 && !this.#clusterChanged;
  }

  noteBroker(id: NodeId, before: BrokerRegistration | undefined, after: BrokerRegistration | undefined): void {
    note(this.#brokers, id, before, after);
  }

  noteTopic(id: TopicId, before: TopicImage | undefined, after: TopicImage | undefined): void {
    note(this.#topics, id, before, after);
  }

  notePartition(before: PartitionRegistration | undefined, after: PartitionRegistration | undefined): void {
    const one = after ?? before;
    if (one === undefined) return;
    this.#grownTopics = undefined;
    const partitions = getOrCreate(this.#partitions, one.topicId, () => new Map());
    note(partitions, one.partition, before, after);
    if (partitions.size === 0) this.#partitions.delete(one.topicId);
  }

  /** Notes a change to features, the next producer id, ACLs, credentials or quotas. */
  noteCluster(): void {
    this.#clusterChanged = true;
  }

  noteCredential(user: string): void {
    this.#credentials ??= new Set();
    this.#credentials.add(user);
  }

  noteGoals(id: NodeId): void {
    this.#nodeGoals ??= new Set();
    this.#nodeGoals.add(id);
    this.noteCluster();
  }

  noteMirror(name: string): void {
    this.#mirrors ??= new Set();
    this.#mirrors.add(name);
    this.noteCluster();
  }

  noteRemoteTopic(id: TopicId): void {
    this.#remoteTopics ??= new Set();
    this.#remoteTopics.add(id);
    this.noteCluster();
  }

  noteRemotePointer(partition: PartitionId): void {
    this.#remotePointers ??= [];
    this.#remotePointers.push(partition);
  }

  noteConfig(resource: ConfigResource): void {
    this.#configs.set(`${resource.type}:${resource.name}`, resource);
  }
}

function note<Key, State>(
  changes: Map<Key, Changed<State>>,
  key: Key,
  before: State | undefined,
  after: State | undefined,
): void {
  const known = changes.get(key);
  const first = known === undefined ? before : known.before;
  if (first === undefined && after === undefined) changes.delete(key);
  else changes.set(key, { before: first, after });
}
