import { MoldauError, partitionName } from '@moldau/core';
import type { TopicPartition } from '../../record.ts';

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

const pollTimeouts = {
  poll: ['the application did not poll', 'lower maxPollRecords'],
  run: ['no handler returned', 'add a timeout to the handler'],
  stream: ['the stream was not read and finished no record', 'look for a stage that hangs'],
} as const;

export function pollTimedOut(group: string, intervalMs: number, reader: keyof typeof pollTimeouts): MoldauError {
  const [reason, advice] = pollTimeouts[reader];
  const what = `${reason} for ${intervalMs} ms, so the consumer left group ${group}`;
  return new MoldauError('UNKNOWN_MEMBER_ID', what, { hint: `${advice}, or raise maxPollIntervalMs` });
}

export function unknownOutcome(group: string): MoldauError {
  const what = `the outcome of the last transaction is unknown, so the consumer left group ${group}`;
  return new MoldauError('REQUEST_TIMED_OUT', what, { hint: 'poll again to resume at the committed offsets' });
}
