import type { TopicId } from '@moldau/core';
import { groupRecords } from '@moldau/kafka-protocol';
import type { TopicImage } from '@moldau/metadata';
import { type DecodedRecord, decodeBatch, isControl } from '@moldau/records';
import type { ClusterMonitor } from '../../checks/cluster-monitor.ts';
import { CommittedBatches } from '../../checks/partition/committed-batches.ts';
import type { PartitionCheck } from '../../checks/partition/partition-check.ts';
import type { ClusterWorld } from '../../cluster/cluster-world.ts';
import { type CommittedRecords, valueText } from '../../history/committed-records.ts';
import type { QueueHistory, QueueLetter } from '../../history/queue-history.ts';

export interface ObservedQueue {
  readonly group: string;
  readonly topics: readonly string[];
  readonly deadLetterTopic: string;
}

/** Reports to the history what the cluster commits to the group's topics, to its state and to its dead letters. */
export function observeQueue(world: ClusterWorld, queue: ObservedQueue, history: QueueHistory): void {
  const { monitor } = world;
  observeQueueState(world, queue.group, history, ({ name }) => name);
  const lettersCommitted = (batch: Buffer) => {
    for (const record of decodeBatch(batch)) history.lettered(letterOf(record));
  };
  monitor.addChecks(undefined, ({ topicName: topic, partition }) => {
    if (topic === queue.deadLetterTopic) return [new CommittedBatches(lettersCommitted)];
    if (!queue.topics.includes(topic)) return [];
    const records = history.recordsOf({ topic, partition });
    return [new CommittedBatches((batch) => records.add(batch)), logStartWatcher(monitor, records)];
  });
}

/** Reports the group's committed state in the topics that still exist. `labelOf` names a topic in the history. */
export function observeQueueState(
  { monitor, pairs }: ClusterWorld,
  group: string,
  history: QueueHistory,
  labelOf: (topic: TopicImage) => string,
): void {
  const committed = (batch: Buffer) => {
    for (const { key, value } of isControl(batch) ? [] : decodeBatch(batch)) {
      const record = groupRecords.decode(key, value);
      if (record?.type !== 'ShareSnapshot' && record?.type !== 'ShareUpdate') continue;
      const { groupId, topicId, partition } = record.key;
      const topic = monitor.image.topics.get(topicId as TopicId);
      if (groupId !== group || topic === undefined) continue;
      if (record.type === 'ShareUpdate') pairs.acted('queues', topic.id, partition);
      history.stored({ topic: labelOf(topic), partition }, record.value!, record.type === 'ShareSnapshot');
    }
  };
  monitor.addChecks(undefined, ({ topicName }) =>
    topicName === '__consumer_offsets' ? [new CommittedBatches(committed)] : [],
  );
}

function letterOf({ headers, value }: DecodedRecord): QueueLetter {
  const header = (name: string) => String(headers.find(([each]) => each === `__dlq.errors.${name}`)![1]);
  return {
    topic: header('topic'),
    partition: Number(header('partition')),
    offset: Number(header('offset')),
    deliveryCount: Number(header('delivery.count')),
    value: header('message').includes('not included') ? undefined : valueText(value),
  };
}

/** The log of a tiered topic starts where the committed metadata says, whatever its leader has on disk. */
function logStartWatcher(monitor: ClusterMonitor, records: CommittedRecords): PartitionCheck {
  const watcher = {
    name: 'Q1 the log start excuses the records below it',
    compared: 0,
    leading: ({ memory, partition: { topicId, partition } }: Parameters<NonNullable<PartitionCheck['leading']>>[0]) => {
      watcher.compared++;
      const { remote } = monitor.image;
      const start = remote.topics.has(topicId) ? remote.pointer(topicId, partition)?.startOffset : memory.startOffset;
      records.deletedTo = Math.max(records.deletedTo, start ?? 0);
      return undefined;
    },
  };
  return watcher;
}
