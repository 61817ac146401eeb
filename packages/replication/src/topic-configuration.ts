import {
  type Configuration,
  type NodeId,
  nodeSettings,
  resolveTopicConfiguration,
  type Setting,
  type TopicConfiguration,
} from '@moldau/core';
import { type ClusterImage, isInternalTopic, ResourceType } from '@moldau/metadata';

/** The coordinators' guarantees depend on these values, so they override any config of an internal topic (P2). */
const internalTopicOverrides = Object.entries({
  'log.durability': 'fsync',
  'cleanup.policy': 'compact',
  'compression.type': 'producer',
  'message.timestamp.type': 'CreateTime',
});

/**
 * A topic's effective config. Precedence: topic, dynamic broker config, cluster default, then the node's static config.
 */
export function topicConfiguration(
  image: ClusterImage,
  nodeId: NodeId,
  configuration: Configuration,
  topicName: string,
): TopicConfiguration {
  const overrides = new Map<string, string>();
  const settings: Readonly<Record<string, Setting>> = nodeSettings;
  for (const scope of ['', String(nodeId)]) {
    for (const [name, value] of image.configs.of(ResourceType.BROKER, scope)) {
      const topic = settings[name]?.topic;
      if (topic !== undefined) overrides.set(topic, value);
    }
  }
  for (const [name, value] of image.configs.of(ResourceType.TOPIC, topicName)) overrides.set(name, value);
  if (isInternalTopic(topicName)) for (const [name, value] of internalTopicOverrides) overrides.set(name, value);
  return resolveTopicConfiguration(configuration, overrides);
}
