import { expect, test } from 'vitest';
import type { HistoryEvent } from './events.ts';
import { findUnread } from './find-unread.ts';

function poll(client: string, partition: string, offset: number): HistoryEvent {
  return { type: 'poll', client, partition, records: [[offset, 'value']] };
}

test('finds the partitions that a consumer stopped reading or never read, whatever other consumers received', () => {
  const events = [poll('tail', 't-0', 2), poll('tail', 't-0', 5), poll('tail', 't-1', 2), poll('other', 't-2', 5)];
  const lastOffsets = ['t-0', 't-1', 't-2'].map((partition) => [partition, 5] as const);
  expect(findUnread(events, 'tail', lastOffsets)).toEqual([
    't-1 is at 2, and its last record at 5',
    't-2 is at -1, and its last record at 5',
  ]);
});
