import type { Configuration, NodeId, TopicConfiguration } from '@moldau/core';
import { type ClusterImage, nodeSetting } from '@moldau/metadata';
import { ReplicationQuota } from './replication-quota.ts';

type Side = 'leader' | 'follower';

/**
 * Limits of this broker on copying to and from others (KIP-73). They hold for the replicas that a topic's settings name,
 * and only while those lack committed records: nobody waits for them then.
 */
export class ReplicationThrottle {
  readonly leader = new ReplicationQuota();
  readonly follower = new ReplicationQuota();
  readonly #nodeId: NodeId;
  readonly #configuration: Configuration;

  constructor(nodeId: NodeId, configuration: Configuration) {
    this.#nodeId = nodeId;
    this.#configuration = configuration;
  }

  /** The settings of brokers may have changed. */
  configure(image: ClusterImage): void {
    for (const side of ['leader', 'follower'] as const) {
      const name = `${side}.replication.throttled.rate` as const;
      this[side].bytesPerSecond = nodeSetting(image.configs, this.#configuration, name, this.#nodeId);
    }
  }
}

/** Whether a topic's settings name the replica of `partition` on this broker, as `partition:broker` or by `*`. */
export function isThrottled(settings: TopicConfiguration, side: Side, partition: number, nodeId: NodeId): boolean {
  const named = settings[`${side}.replication.throttled.replicas`];
  return named.length > 0 && (named.includes('*') || named.includes(`${partition}:${nodeId}`));
}
