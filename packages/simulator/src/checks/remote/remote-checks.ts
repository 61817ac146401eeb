import { NO_EPOCH, ReplicaMap, type TopicId } from '@moldau/core';
import type { ClusterImage, ImageDelta } from '@moldau/metadata';
import type { Partition } from '@moldau/replication';
import { parseKey } from '@moldau/tiering';
import type { FaultContext } from '../../faults/fault-context.ts';
import type { ClusterMonitor } from '../cluster-monitor.ts';
import type { PartitionCheck } from '../partition/partition-check.ts';
import { ViolationError } from '../violation.ts';
import { CommittedHistory } from './committed-history.ts';
import { CommittedManifests } from './committed-manifests.ts';
import { ElectionsNeedNoStore, OnlyUploadedIsDeleted, ProducersBelowLocalStart } from './replica-checks.ts';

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
      if (what !== undefined) throw new ViolationError({ check: this.name, what });
    };
  }

  historyOf(topicId: TopicId, partition: number): CommittedHistory | undefined {
    return this.#histories.get(topicId, partition);
  }

  wasTurnedOff(topicId: TopicId): boolean {
    return this.#turnedOff.has(topicId);
  }

  /** Describes an object in this cluster's prefixes that no manifest needs. There is none at rest. */
  get leftover(): string | undefined {
    const needed = this.#neededKeys();
    const isOwn = (key: string) => this.#ownIds.has(parseKey(key)?.remoteId ?? '');
    const key = [...this.#world.store.objects.keys()].find((each) => !needed.has(each) && isOwn(each));
    return key && `the store still has ${key}`;
  }

  #neededKeys(): Set<string> {
    return new Set([...this.#world.image.remote.pointers()].flatMap((pointer) => this.#manifests.neededKeys(pointer)));
  }

  #observeTopics({ remote }: ClusterImage, delta: ImageDelta): void {
    for (const topicId of delta.remoteTopics) {
      const topic = remote.topics.get(topicId);
      if (topic === undefined) this.#turnedOff.add(topicId);
      else for (const id of [topic.remoteId, ...topic.inheritedIds]) this.#ownIds.add(id);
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
