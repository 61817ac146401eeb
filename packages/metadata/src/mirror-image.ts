import { type TopicId, type Uuid, unpooledCopy } from '@moldau/core';
import { type MetadataRecordOf, metadataRecord } from '@moldau/kafka-protocol';
import type { ImageDelta } from './image-delta.ts';

type NoOpRecord = MetadataRecordOf<'NoOpRecord'>;

/** A source cluster, and what to copy from it. It is immutable. */
export interface Mirror {
  readonly name: string;
  /** Differs from that of an earlier mirror with the same name. */
  readonly id: Uuid;
  readonly sourceClusterId: string;
  readonly bootstrapServers: readonly string[];
  /** The Kafka client settings that are not secret. */
  readonly settings: readonly { readonly name: string; readonly value: string }[];
  /** The encrypted passwords and keys, or empty if there are none. */
  readonly sealedSecrets: Buffer;
  /** Patterns that match whole names on the source. */
  readonly topics: readonly string[];
  readonly excludedTopics: readonly string[];
  readonly groups: readonly string[];
  readonly excludedGroups: readonly string[];
  /** A topic's name in this cluster is the prefix and its name on the source. */
  readonly prefix: string;
  /** -1 for `default.replication.factor`. */
  readonly replicationFactor: number;
  /** The limit for each broker, or 0 for none. */
  readonly maxBytesPerSecond: number;
  /** The ListOffsets timestamp at which the partitions of a new topic begin. */
  readonly start: number;
}

/** The position of a state is its code in the metadata log. */
const topicStates = ['mirroring', 'paused', 'promoted'] as const;
export type MirrorTopicState = (typeof topicStates)[number];

/** A topic of a mirror. It is immutable. */
export interface MirrorTopic {
  readonly topicId: TopicId;
  /** The mirror's name. */
  readonly mirror: string;
  readonly sourceName: string;
  /** ZERO_UUID if the source has no topic ids. */
  readonly sourceTopicId: Uuid;
  readonly state: MirrorTopicState;
}

/** The mirrors and their topics. The state of each partition is part of its registration. */
export class MirrorImage {
  #mirrors = new Map<string, Mirror>();
  #topics = new Map<TopicId, MirrorTopic>();

  /** By name. */
  get all(): ReadonlyMap<string, Mirror> {
    return this.#mirrors;
  }

  topic(topicId: TopicId): MirrorTopic | undefined {
    return this.#topics.get(topicId);
  }

  topics(): Iterable<MirrorTopic> {
    return this.#topics.values();
  }

  topicsOf(name: string): MirrorTopic[] {
    return [...this.#topics.values()].filter(({ mirror }) => mirror === name);
  }

  replay({ mirror, mirrorTopic, removedMirror }: NoOpRecord, delta: ImageDelta | undefined): void {
    if (mirror !== null) {
      // The decoded bytes are part of a batch, whose memory may be reused.
      this.#mirrors.set(mirror.name, { ...mirror, sealedSecrets: unpooledCopy(mirror.sealedSecrets) });
      delta?.noteMirror(mirror.name);
    }
    if (mirrorTopic !== null) {
      const topicId = mirrorTopic.topicId as TopicId;
      this.removeTopic(topicId, delta);
      this.#topics.set(topicId, { ...mirrorTopic, topicId, state: topicStates[mirrorTopic.state]! });
      delta?.noteMirror(mirrorTopic.mirror);
    }
    if (removedMirror !== '') {
      this.#mirrors.delete(removedMirror);
      for (const { topicId } of this.topicsOf(removedMirror)) this.#topics.delete(topicId);
      delta?.noteMirror(removedMirror);
    }
  }

  removeTopic(topicId: TopicId, delta: ImageDelta | undefined): void {
    const topic = this.#topics.get(topicId);
    if (topic === undefined) return;
    this.#topics.delete(topicId);
    delta?.noteMirror(topic.mirror);
  }

  copy(): MirrorImage {
    const copy = new MirrorImage();
    copy.#mirrors = new Map(this.#mirrors);
    copy.#topics = new Map(this.#topics);
    return copy;
  }
}

export function changesMirrors({ mirror, mirrorTopic, removedMirror }: NoOpRecord): boolean {
  return mirror !== null || mirrorTopic !== null || removedMirror !== '';
}

/** The record that creates a mirror or replaces its definition. It needs `mirror.version` 1. */
export function mirrorToRecord(mirror: Mirror): NoOpRecord {
  return metadataRecord('NoOpRecord', { mirror });
}

export function mirrorTopicToRecord(topic: MirrorTopic): NoOpRecord {
  return metadataRecord('NoOpRecord', { mirrorTopic: { ...topic, state: topicStates.indexOf(topic.state) } });
}

export function removeMirrorRecord(name: string): NoOpRecord {
  return metadataRecord('NoOpRecord', { removedMirror: name });
}
