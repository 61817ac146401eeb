import type { Configuration, NodeId, TopicConfiguration } from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';
import { withoutOwnRetention } from './mirror/mirror-roles.ts';
import { withoutOwnCleanup } from './remote/remote-log.ts';
import { topicConfiguration } from './topic-configuration.ts';

/** The config of a topic's logs: the topic's own, without what a mirror or tiered storage does in their place. */
export function logSettings(
  image: ClusterImage,
  nodeId: NodeId,
  configuration: Configuration,
  topicName: string,
): TopicConfiguration {
  const settings = withoutOwnRetention(topicConfiguration(image, nodeId, configuration, topicName), image, topicName);
  return withoutOwnCleanup(settings, image, topicName);
}
