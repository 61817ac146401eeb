import { NO_EPOCH, type TopicConfiguration } from '@moldau/core';
import { type ClusterImage, type PartitionRegistration, readOnlyReason } from '@moldau/metadata';
import type { Partition } from '../partition.ts';
import { MirrorReplica } from './mirror-replica.ts';

interface LeadershipConfirmer {
  confirmLeadership(partition: Partition, done: (leads: boolean) => void): void;
}

interface MirrorRolesHost {
  /** Applies the topic's current config to the partition. */
  configure(partition: Partition): void;
  /** Applies the partition's current registration, if this broker still has that replica. */
  onCut(partition: Partition): void;
}

/** Prepares the replicas of mirror partitions for the roles that the metadata gives them. */
export class MirrorRoles {
  readonly #image: ClusterImage;
  readonly #broker: LeadershipConfirmer;
  readonly #host: MirrorRolesHost;
  readonly #cutting = new Set<Partition>();

  constructor(image: ClusterImage, broker: LeadershipConfirmer, host: MirrorRolesHost) {
    this.#image = image;
    this.#broker = broker;
    this.#host = host;
  }

  /** A cut that ends after this call gives its replica no role. */
  close(): void {
    this.#cutting.clear();
  }

  /**
   * Gives the replica the partition's mirror state. Returns false if it must stay offline until it has applied a cut,
   * after which the host applies the registration again.
   */
  prepare(partition: Partition, { mirror: state, topicId }: PartitionRegistration): boolean {
    if (state === undefined) return true;
    const wasReadOnly = partition.mirror?.isReadOnly;
    partition.mirror ??= new MirrorReplica(partition, state, {
      readOnlyReason: () => readOnlyReason(this.#image, topicId),
      confirmLeadership: (done) => this.#broker.confirmLeadership(partition, done),
    });
    const { mirror } = partition;
    const { log } = mirror;
    mirror.state = state;
    if (mirror.isReadOnly !== wasReadOnly) this.#host.configure(partition);
    if (!mirror.isReadOnly) log.promote(state.promotedEpoch);
    if (this.#cutting.has(partition)) return false;
    const cut = state.cuts.find(({ leaderEpoch }) => leaderEpoch > (log.cutEpoch ?? NO_EPOCH));
    log.awaitsCut = cut !== undefined || (mirror.isReadOnly && state.fault?.reason === 'diverged');
    if (cut === undefined) return true;
    this.#cutting.add(partition);
    // The cut begins after the caller has ended the replica's role. A log that fails meanwhile reports that itself.
    void Promise.resolve()
      .then(() => log.cut(cut))
      .then(
        () => this.#cutting.delete(partition) && this.#host.onCut(partition),
        () => this.#cutting.delete(partition),
      );
    return false;
  }
}

/** A read-only topic follows the source's log start offset instead of its own retention (MI3). */
export function withoutOwnRetention(
  settings: TopicConfiguration,
  image: ClusterImage,
  topicName: string,
): TopicConfiguration {
  const topic = image.mirrors.all.size === 0 ? undefined : image.topicNamed(topicName);
  if (topic === undefined || readOnlyReason(image, topic.id) === undefined) return settings;
  return { ...settings, 'retention.ms': -1, 'retention.bytes': -1 };
}
