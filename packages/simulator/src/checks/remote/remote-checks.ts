import { NO_EPOCH, ReplicaMap, type TopicId } from '@moldau/core';
import { type ClusterImage, hasRemoteRecords, type ImageDelta, ownedIds } from '@moldau/metadata';
import { nextOffset, splitBatches } from '@moldau/records';
import type { Partition } from '@moldau/replication';
import { parseKey } from '@moldau/tiering';
import type { FaultContext } from '../../faults/fault-context.ts';
import type { ClusterMonitor } from '../cluster-monitor.ts';
import type { PartitionCheck } from '../partition/partition-check.ts';
import { fail } from '../violation.ts';
import { CommittedHistory } from './committed-history.ts';
import { CommittedManifests } from './committed-manifests.ts';
import { ElectionsNeedNoStore, OnlyUploadedIsDeleted, ProducersBelowLocalStart } from './replica-checks.ts';
import type { LostTopic } from './restore-checks.ts';

type World = Pick<FaultContext, 'store' | 'image' | 'observed'> & { readonly monitor: ClusterMonitor };

/** Installs the checks of tiered storage, before any node has started. It is the check of TS4 itself. */
export class RemoteChecks {
  readonly name = 'TS4 only what no manifest needs is deleted';
  compared = 0;
  readonly #world: World;
  readonly #manifests: CommittedManifests;
  readonly #histories = new ReplicaMap<CommittedHistory>();
  readonly #turnedOff = new Set<TopicId>();
  /** The remote ids in whose prefixes this cluster may delete. */
  readonly #ownIds = new Set<string>();
  /** Those of them that a recovery of the quorum has left to the operator. */
  readonly #givenUpIds = new Set<string>();
  readonly #remoteIds = new Map<TopicId, string>();

  /** `isFollowed` selects the topics whose replicas are checked. They must not lose committed records. */
  constructor(world: World, isFollowed: (topic: string) => boolean) {
    this.#world = world;
    this.#manifests = new CommittedManifests(world.store, ({ topicId, partition }) =>
      this.historyOf(topicId, partition),
    );
    const manifests = this.#manifests;
    const ofImage = {
      name: manifests.name,
      get compared() {
        return manifests.compared;
      },
      changed: (image: ClusterImage, delta: ImageDelta) => {
        this.#observeTopics(image, delta);
        return manifests.changed(image, delta);
      },
    };
    world.monitor.addChecks(ofImage, (partition) => (isFollowed(partition.topicName) ? this.#checksOf(partition) : []));
    world.store.onChange = (key, bytes) => {
      const what = bytes === undefined ? this.#checkDeletion(key) : this.#checkWrite(key, bytes);
      if (what !== undefined) fail(this, what);
    };
  }

  historyOf(topicId: TopicId, partition: number): CommittedHistory | undefined {
    return this.#histories.get(topicId, partition);
  }

  wasTurnedOff(topicId: TopicId): boolean {
    return this.#turnedOff.has(topicId);
  }

  /** Describes a manifest that is outdated, or an object of this cluster that no manifest needs. There is none at rest. */
  get leftover(): string | undefined {
    const { image, store } = this.#world;
    for (const { topicId, remoteId } of image.remote.topics.values()) {
      const { name, partitions } = image.topics.get(topicId)!;
      for (const { partition } of partitions) {
        const pointer = image.remote.pointer(topicId, partition);
        if (pointer === undefined || !this.#manifests.isCurrent(pointer, remoteId, partitions.length))
          return `the manifest of ${name}-${partition} is outdated`;
      }
    }
    const needed = this.#neededKeys();
    const key = store.objects.keys().find((each) => !needed.has(each) && this.mayDelete(each));
    return key && `the store still has ${key}`;
  }

  /** Whether the object is in a prefix of this cluster that no recovery has given up, and that no drill keeps. */
  mayDelete(key: string): boolean {
    const { remote } = this.#world.image;
    const id = parseKey(key)?.remoteId;
    if (id === undefined || !this.#ownIds.has(id) || this.#givenUpIds.has(id)) return false;
    return !remote.deletions.has(id) || remote.dueDeletions.includes(id);
  }

  /** The objects that retention, DeleteRecords or the deletion of a topic has given up, and that the store still has. */
  expiredKeys(): string[] {
    const { image, store } = this.#world;
    const ofPointers = [...image.remote.pointers()].flatMap((pointer) => {
      const owned = ownedIds(image.remote.topics.get(pointer.topicId)!);
      return this.#manifests.expiredKeys(pointer).filter((key) => owned.includes(parseKey(key)!.remoteId));
    });
    const ofTopics = image.remote.dueDeletions.flatMap((id) => store.keys(`topics/${id}/`));
    return [...ofPointers, ...ofTopics].filter((key) => store.objects.has(key));
  }

  /** What a restore must bring back. The batches of a topic that the checks do not follow are those in its segments. */
  lostTopics(): LostTopic[] {
    const { image, store } = this.#world;
    const storedBatches = (keys: readonly string[]) =>
      keys
        .filter((key) => key.endsWith('.log'))
        .flatMap((key) => splitBatches(store.objects.get(key) ?? Buffer.alloc(0)));
    return Array.from(image.remote.topics.values(), ({ topicId, remoteId }) => {
      const { name, partitions } = image.topics.get(topicId)!;
      const lost = partitions.map(({ partition }) => {
        const pointer = image.remote.pointer(topicId, partition);
        const { startOffset = 0, endOffset = 0 } = pointer ?? {};
        const keys = hasRemoteRecords(pointer) ? this.#manifests.neededKeys(pointer) : [];
        const all = this.historyOf(topicId, partition)?.batches ?? storedBatches(keys);
        return {
          partition,
          startOffset,
          endOffset,
          keys,
          batches: all.filter((each) => nextOffset(each) > startOffset),
        };
      });
      return { name, remoteId, partitions: lost };
    });
  }

  #neededKeys(): Set<string> {
    return new Set([...this.#world.image.remote.pointers()].flatMap((pointer) => this.#manifests.neededKeys(pointer)));
  }

  #observeTopics({ remote }: ClusterImage, delta: ImageDelta): void {
    for (const topicId of delta.remoteTopics) {
      const topic = remote.topics.get(topicId);
      if (topic === undefined) {
        this.#turnedOff.add(topicId);
        continue;
      }
      for (const id of ownedIds(topic)) this.#ownIds.add(id);
      if (topic.borrowedIds.includes(this.#remoteIds.get(topicId) as never))
        for (const id of topic.borrowedIds) this.#givenUpIds.add(id);
      this.#remoteIds.set(topicId, topic.remoteId);
    }
  }

  #checksOf({ topicId, partition }: Partition): PartitionCheck[] {
    const { image } = this.#world;
    if ((image.remote.topics.get(topicId)?.restoredEpoch ?? NO_EPOCH) !== NO_EPOCH) return [];
    const history = new CommittedHistory();
    this.#histories.set(topicId, partition, history);
    const onReset = () => this.#world.observed('start at the remote end');
    const context = { image, history, wasTurnedOff: () => this.wasTurnedOff(topicId), onReset };
    return [
      history,
      new OnlyUploadedIsDeleted(context),
      new ProducersBelowLocalStart(context),
      new ElectionsNeedNoStore(context),
    ];
  }

  #checkDeletion(key: string): string | undefined {
    this.compared++;
    const { image } = this.#world;
    const parsed = parseKey(key);
    if (parsed === undefined) return key.endsWith(image.remote.storeId ?? '/') ? 'the marker is deleted' : undefined;
    const topic = image.remote.ownerOf(parsed.remoteId);
    if (topic === undefined) {
      const isBorrowed = image.remote.topics.values().some(({ borrowedIds }) => borrowedIds.includes(parsed.remoteId));
      return isBorrowed && !this.#ownIds.has(parsed.remoteId) ? `the borrowed object ${key} is deleted` : undefined;
    }
    const pointer = image.remote.pointer(topic.topicId, parsed.partition);
    return pointer && this.#manifests.neededKeys(pointer).includes(key)
      ? `${key} is deleted, but is still needed`
      : undefined;
  }

  #checkWrite(key: string, bytes: Buffer): string | undefined {
    return this.#world.store.objects.get(key)?.equals(bytes) === false
      ? `${key} is overwritten with other bytes`
      : undefined;
  }
}
