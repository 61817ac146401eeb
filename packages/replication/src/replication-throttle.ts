import type { Configuration, NodeId, TopicConfiguration } from '@moldau/core';
import { type ClusterImage, nodeSetting } from '@moldau/metadata';
import type { CopyLimits } from './leader/copy-throttle.ts';
import { ReplicationQuota } from './replication-quota.ts';

type Side = 'leader' | 'follower';

/**
 * This broker's replication quotas (KIP-73). They apply to the replicas that a topic's config lists, and only while
 * those lack committed records, so they never delay an acknowledgment.
 */
export class ReplicationThrottle implements CopyLimits {
  readonly leader = new ReplicationQuota();
  readonly follower = new ReplicationQuota();
  readonly allCopies = new ReplicationQuota();
  bytesPerSecondPerCopy = Number.POSITIVE_INFINITY;
  readonly #nodeId: NodeId;
  readonly #configuration: Configuration;

  constructor(nodeId: NodeId, configuration: Configuration) {
    this.#nodeId = nodeId;
    this.#configuration = configuration;
  }

  /** Reads the rates from the dynamic broker configs. */
  configure(image: ClusterImage): void {
    for (const side of ['leader', 'follower'] as const) {
      const name = `${side}.replication.throttled.rate` as const;
      this[side].bytesPerSecond = nodeSetting(image.configs, this.#configuration, name, this.#nodeId);
    }
    const rate = nodeSetting(image.configs, this.#configuration, 'balancer.rate');
    this.allCopies.bytesPerSecond = rate;
    this.bytesPerSecondPerCopy = rate / nodeSetting(image.configs, this.#configuration, 'balancer.moves.per.broker');
  }
}

/** Whether the topic's config lists this broker's replica of `partition`, as `partition:broker` or `*`. */
export function isThrottled(settings: TopicConfiguration, side: Side, partition: number, nodeId: NodeId): boolean {
  const named = settings[`${side}.replication.throttled.replicas`];
  return named.length > 0 && (named.includes('*') || named.includes(`${partition}:${nodeId}`));
}
