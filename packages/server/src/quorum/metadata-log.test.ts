import { type Clock, Errors, type FileSystem, type LeaderEpoch, type Offset } from '@moldau/core';
import type { Log } from '@moldau/storage';
import { expect, test } from 'vitest';
import { MetadataLog } from './metadata-log.ts';
import { SnapshotFiles } from './snapshot-files.ts';

const epoch = (value: number) => value as LeaderEpoch;
const clock = { wall: () => 0 } as Clock;
const halt = (reason: string) => {
  throw new Error(reason);
};

/** A log that begins at 100, where a snapshot of epoch 3 ends; after a crash it knows no epoch but those of its records. */
async function restored(records: { epoch: number; endOffset: number } | undefined): Promise<MetadataLog> {
  const names = ['00000000000000000100-0000000003.checkpoint', '00000000000000000150-0000000005.checkpoint'];
  const files = { list: () => Promise.resolve(names) } as unknown as FileSystem;
  const log = {
    startOffset: 100 as Offset,
    lastEpoch: epoch(records?.epoch ?? -1),
    appendAsLeader: () => ({ error: Errors.KAFKA_STORAGE_ERROR, message: 'no space left on device' }),
    endOffsetForEpoch: (requested: LeaderEpoch) =>
      records !== undefined && records.epoch <= requested ? records : { epoch: epoch(-1), endOffset: 100 as Offset },
  } as unknown as Log;
  return new MetadataLog(log, await SnapshotFiles.open(files, '/metadata'), clock, halt);
}

test('the epoch before the log start is that of the snapshot it follows', async () => {
  const log = await restored({ epoch: 5, endOffset: 170 });
  expect(log.endOffsetForEpoch(epoch(5))).toEqual({ epoch: 5, endOffset: 170 });
  expect(log.endOffsetForEpoch(epoch(4))).toEqual({ epoch: 3, endOffset: 100 });
  expect(log.endOffsetForEpoch(epoch(2))).toEqual({ epoch: -1, endOffset: 100 });
  expect(log.lastEpoch).toBe(5);
});

test('an empty log has the last epoch of its snapshot', async () => {
  expect((await restored(undefined)).lastEpoch).toBe(3);
});

test('a leader that cannot write halts its node, and names the remedy', async () => {
  const log = await restored(undefined);
  expect(() => log.appendBatch(Buffer.alloc(0), epoch(5))).toThrow('no space left on device; check the disk');
});
