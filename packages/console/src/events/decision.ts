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

/**
 * The part of a metadata record that may be shown as an event. It never contains setting values, ACLs or credentials.
 */
export type Decision = Content & { readonly offset: number; readonly time: number };

/** Returns the decisions in these batches, oldest first. Records that are not shown as events are omitted. */
export function decisionsIn(batches: Buffer): Decision[] {
  return [...stepThrough(batches)].filter((decision) => decision !== undefined);
}

/** Like `decisionsIn`, but yields once per record, so that the caller can pause within a batch of thousands. */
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
    yield undefined; // lets the caller pause before the batch is decoded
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
  const brokerEvent = (broker: number, words: string): Content => ({ what: 'broker', broker, words });
  switch (record.type) {
    case 'RegisterBrokerRecord':
      return brokerEvent(record.brokerId, 'registered');
    case 'UnregisterBrokerRecord':
      return brokerEvent(record.brokerId, 'unregistered');
    case 'FenceBrokerRecord':
      return brokerEvent(record.id, 'fenced');
    case 'UnfenceBrokerRecord':
      return brokerEvent(record.id, 'active');
    case 'BrokerRegistrationChangeRecord':
      if (record.fenced !== 0) return brokerEvent(record.brokerId, record.fenced === 1 ? 'fenced' : 'active');
      return record.inControlledShutdown === 1 ? brokerEvent(record.brokerId, 'is leaving') : undefined;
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

/** Drops the decisions of aborted metadata transactions (KIP-868). Input and output are newest first. */
export function withoutAborted(decisions: readonly Decision[]): Decision[] {
  let isAborted = false;
  return decisions.filter(({ what }) => {
    if (what !== 'abort' && what !== 'begin') return !isAborted;
    isAborted = what === 'abort';
    return false;
  });
}
