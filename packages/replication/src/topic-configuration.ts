import {
  type Configuration,
  type NodeId,
  nodeSettings,
  resolveTopicConfiguration,
  type Setting,
  type TopicConfiguration,
} from '@moldau/core';
import { type ClusterImage, isInternalTopic, ResourceType } from '@moldau/metadata';

/** Brokers keep promises by them, whatever anybody has set (P2). */
const ofInternalTopics = Object.entries({
  'log.durability': 'fsync',
  'cleanup.policy': 'compact',
  'compression.type': 'producer',
  'message.timestamp.type': 'CreateTime',
});

/** What holds for a topic on this broker: its own settings, else the broker's, the cluster's, the node's file. */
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
  if (isInternalTopic(topicName)) for (const [name, value] of ofInternalTopics) overrides.set(name, value);
  return resolveTopicConfiguration(configuration, overrides);
}
