import { MoldauError } from '@moldau/core';
import type { TopicPartition } from '../../record.ts';
import { partitionName } from './held-partition.ts';

export function notHeld(
  partition: TopicPartition,
  hint = 'only the member that owns a partition can commit its offsets',
): MoldauError {
  return new MoldauError('UNKNOWN_MEMBER_ID', `${partitionName(partition)} is not assigned to this consumer`, { hint });
}

export function assignmentLost(partition: TopicPartition): MoldauError {
  const what = `the consumer lost ${partitionName(partition)} after it delivered these records`;
  const hint = 'poll again: the group delivers everything that is not committed to this or another member';
  return new MoldauError('UNKNOWN_MEMBER_ID', what, { hint });
}
