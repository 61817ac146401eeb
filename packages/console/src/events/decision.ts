import type { TopicId } from '@moldau/core';
import { decodeMetadataRecord, type MetadataRecord } from '@moldau/kafka-protocol';
import { changeFromRecord, type PartitionChange, ResourceType } from '@moldau/metadata';
import {
  baseOffset,
  batchBytes,
  decodeBatch,
  decodeControlRecord,
  isControl,
  leaderEpochOf,
  maxTimestamp,
} from '@moldau/records';

type Content =
  | { readonly what: 'controller'; readonly node: number; readonly epoch: number }
  | { readonly what: 'broker'; readonly broker: number; readonly words: string }
  | { readonly what: 'topic'; readonly topicId: TopicId; readonly name: string }
  | { readonly what: 'deletion'; readonly topicId: TopicId }
  | { readonly what: 'partition'; readonly topicId: TopicId; readonly partition: number; readonly leader: number }
  | { readonly what: 'change'; readonly topicId: TopicId; readonly partition: number; readonly change: PartitionChange }
  | { readonly what: 'settings'; readonly of: 'topic' | 'broker'; readonly name: string }
  | { readonly what: 'begin' | 'abort' };

/** What may be told of a record of the metadata log. Values of settings, rights and credentials never are. */
export type Decision = Content & { readonly offset: number; readonly time: number };

/** Oldest first. Records without content are left out. */
export function decisionsIn(batches: Buffer): Decision[] {
  return [...stepThrough(batches)].filter((decision) => decision !== undefined);
}

/** The same with a step for each record, as a batch may have thousands. */
export function* stepThrough(batches: Buffer): Generator<Decision | undefined> {
  for (let at = 0; at < batches.length; at += batchBytes(batches, at)) {
    const time = maxTimestamp(batches, at);
    if (isControl(batches, at)) {
      const record = decodeControlRecord(batches.subarray(at, at + batchBytes(batches, at)));
      if (record?.type !== 'leader-change') continue;
      const epoch = leaderEpochOf(batches, at);
      yield { what: 'controller', node: record.leaderId, epoch, offset: baseOffset(batches, at), time };
      continue;
    }
    yield undefined; // unfolding a batch is a step of its own
    const records = decodeBatch(batches, at);
    yield undefined;
    for (const { offset, value } of records) {
      const record = decodeMetadataRecord(value ?? Buffer.alloc(0));
      const content = ofBroker(record) ?? ofTopic(record);
      yield content && { ...content, offset, time };
    }
  }
}

function ofBroker(record: MetadataRecord): Content | undefined {
  const told = (broker: number, words: string): Content => ({ what: 'broker', broker, words });
  switch (record.type) {
    case 'RegisterBrokerRecord':
      return told(record.brokerId, 'registered');
    case 'UnregisterBrokerRecord':
      return told(record.brokerId, 'unregistered');
    case 'FenceBrokerRecord':
      return told(record.id, 'fenced');
    case 'UnfenceBrokerRecord':
      return told(record.id, 'active');
    case 'BrokerRegistrationChangeRecord':
      if (record.fenced !== 0) return told(record.brokerId, record.fenced === 1 ? 'fenced' : 'active');
      return record.inControlledShutdown === 1 ? told(record.brokerId, 'is leaving') : undefined;
    default:
      return undefined;
  }
}

function ofTopic(record: MetadataRecord): Content | undefined {
  switch (record.type) {
    case 'TopicRecord':
      return { what: 'topic', topicId: record.topicId as TopicId, name: record.name };
    case 'RemoveTopicRecord':
      return { what: 'deletion', topicId: record.topicId as TopicId };
    case 'PartitionRecord':
      return {
        what: 'partition',
        topicId: record.topicId as TopicId,
        partition: record.partitionId,
        leader: record.leader,
      };
    case 'PartitionChangeRecord': {
      const change = changeFromRecord(record);
      if ((change.leader ?? change.isr ?? change.replicas) === undefined) return undefined;
      return { what: 'change', topicId: record.topicId as TopicId, partition: record.partitionId, change };
    }
    case 'ConfigRecord':
      if (record.resourceType === ResourceType.TOPIC)
        return { what: 'settings', of: 'topic', name: record.resourceName };
      if (record.resourceType !== ResourceType.BROKER) return undefined;
      return { what: 'settings', of: 'broker', name: record.resourceName };
    case 'BeginTransactionRecord':
      return { what: 'begin' };
    case 'AbortTransactionRecord':
      return { what: 'abort' };
    default:
      return undefined;
  }
}

/** Newest first, in and out: without what an aborted transaction of the metadata log would have done (KIP-868). */
export function withoutAborted(decisions: readonly Decision[]): Decision[] {
  let isAborted = false;
  return decisions.filter(({ what }) => {
    if (what !== 'abort' && what !== 'begin') return !isAborted;
    isAborted = what === 'abort';
    return false;
  });
}
