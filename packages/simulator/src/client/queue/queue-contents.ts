import { decodeBatch } from '@moldau/records';
import { storedBatches } from '../../checks/stored-batches.ts';
import { readTransactions } from '../../checks/transaction-log.ts';
import type { ClusterWorld } from '../../cluster/cluster-world.ts';
import { type QueueContents, type QueueLetter, recordKey } from '../../history/queue-history.ts';
import { COMPACTED_TOPIC } from '../compacted-topic.ts';
import { valueText } from './queue-session.ts';

/** The committed records in the files of a partition's leader. */
function committedRecords({ image, members }: ClusterWorld, topic: string, partition: number) {
  const { leader } = image.topicNamed(topic)!.partitions[partition]!;
  const batches = storedBatches(members[leader - 1]!.machine, `${topic}-${partition}`);
  return readTransactions(batches, () => undefined).counted.flatMap((at) => decodeBatch(batches, at));
}

/** `deletedTo` is the highest log start offset that a leader has ever had. */
export function contentsOf(
  world: ClusterWorld,
  target: Pick<QueueContents, 'topic' | 'partition' | 'finishedTo'>,
  deletedTo: number,
): QueueContents {
  const records = committedRecords(world, target.topic, target.partition);
  const isCompacted = target.topic === COMPACTED_TOPIC;
  const newest = [...new Map(records.map((record) => [String(record.key), record])).values()];
  const lasting = isCompacted ? newest.filter(({ value }) => value !== null) : records;
  return {
    ...target,
    committed: new Map(records.map(({ offset, value }) => [offset, valueText(value)])),
    lasting: lasting.map(({ offset }) => offset).filter((offset) => offset >= deletedTo),
    isComplete: !isCompacted && deletedTo === 0,
  };
}

export function lettersOf(world: ClusterWorld, topic: string): QueueLetter[] {
  const { partitions } = world.image.topicNamed(topic)!;
  return partitions
    .flatMap(({ partition }) => committedRecords(world, topic, partition))
    .map(({ headers, value }) => {
      const header = (name: string) => String(headers.find(([each]) => each === `__dlq.errors.${name}`)![1]);
      const source = {
        topic: header('topic'),
        partition: Number(header('partition')),
        offset: Number(header('offset')),
      };
      const isCopy = !header('message').includes('not included');
      const deliveryCount = Number(header('delivery.count'));
      return { key: recordKey(source), deliveryCount, value: isCopy ? valueText(value) : undefined };
    });
}
