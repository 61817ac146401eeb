import type { TopicId } from '@moldau/core';
import type { ClusterImage } from './cluster-image.ts';

const MIRRORED_CONFIG =
  /^(?:cleanup\.policy|(?:delete\.)?retention\.ms|retention\.bytes|(?:min|max)\.compaction\.lag\.ms|max\.message\.bytes|message\.timestamp\..+|compression\.type)$/;

/** Whether a topic config follows the source until the topic is promoted. */
export function isMirroredConfig(name: string): boolean {
  return MIRRORED_CONFIG.test(name);
}

/** The error message for a change that only a topic's mirror may make, or undefined if the topic is writable. */
export function readOnlyReason(image: ClusterImage, topicId: TopicId): string | undefined {
  const topic = image.mirrors.topic(topicId);
  if (topic === undefined || topic.state === 'promoted') return undefined;
  const { name } = image.topics.get(topicId)!;
  return `topic '${name}' is read-only, because mirror '${topic.mirror}' copies it; make the change on the source, or run moldau mirror promote ${topic.mirror} ${name}`;
}

/** The note in a mirror's description with groups, until all coordinators have copied the offsets of their groups. */
export const GROUPS_UNKNOWN_NOTE = 'it is not known yet whether the offsets of all groups are copied';
