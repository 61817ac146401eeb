import { Errors } from '@moldau/core';
import type { Script } from '@moldau/kafka-client/testing';
import { expect, it } from 'vitest';
import type { Position } from './checkpoints.ts';
import type { CopyOptions } from './copy-options.ts';
import { CopyState } from './copy-state.ts';
import type { PartitionPlan } from './partition-copy.ts';
import { SourceReader } from './source-reader.ts';
import { recordsAt, resumedCopy, scriptedLogs } from './testing/scripted-logs.ts';

const LOG = [recordsAt({ 0: 'a', 1: 'b', 2: 'c' }), recordsAt({ 3: 'd', 4: 'e' })];

async function read(
  log: Buffer[],
  position: Partial<Position>,
  script: Script = {},
  plan: Partial<PartitionPlan> = {},
  mayMissDeletions = false,
) {
  const { brokers, client } = scriptedLogs([log], script);
  const options = { source: client, clock: brokers.time, mayMissDeletions, notify() {} } as unknown as CopyOptions;
  const [state, copy] = [new CopyState(options), resumedCopy(position, plan)];
  const reader = new SourceReader(options, state, new Map([[copy.name, copy]]));
  const ranges = [];
  for (let polls = 0; polls < 10; polls++)
    ranges.push(...(await brokers.run(reader.poll())).flatMap((batch) => batch.ranges));
  return { ranges, faults: state.faults, position: copy.position.sourceOffset };
}

function epochEndsAt(endOffset: number, leaderEpoch = 5): Script {
  const partitions = [{ errorCode: Errors.NONE, partition: 0, leaderEpoch, endOffset }];
  return { offsetForLeaderEpoch: () => ({ throttleTimeMs: 0, topics: [{ topic: 'orders', partitions }] }) };
}

it('continues when the source still has the last copied batch', async () => {
  expect(await read(LOG, { sourceOffset: 3, sourceEpoch: 5 }, epochEndsAt(3))).toEqual({
    ranges: [{ offset: 3, count: 2 }],
    faults: [],
    position: 5,
  });
});

it('stops when the source was truncated, although it has grown past the position again', async () => {
  expect(await read(LOG, { sourceOffset: 3, sourceEpoch: 5 }, epochEndsAt(2))).toEqual({
    ranges: [],
    faults: [expect.stringContaining('orders-0 stops at offset 3: the source has truncated its log to offset 2')],
    position: 3,
  });
});

it('stops when the source has lost the whole epoch of the last copied batch', async () => {
  expect(await read(LOG, { sourceOffset: 3, sourceEpoch: 5 }, epochEndsAt(5, 4))).toMatchObject({
    ranges: [],
    faults: [expect.stringContaining('orders-0 stops at offset 3: the source has truncated its log')],
  });
});

it('stops, unless that is accepted, if a compacted source has neither that epoch nor a batch in its place', async () => {
  const [position, plan] = [{ sourceOffset: 3, sourceEpoch: 5 }, { isSourceCompacted: true }];
  expect(await read([LOG[1]!], position, epochEndsAt(3, 4), plan)).toMatchObject({
    faults: [expect.stringMatching(/may have truncated its log.*--accept-missed-deletions/)],
    position: 3,
  });
  expect(await read([LOG[1]!], position, epochEndsAt(3, 4), plan, true)).toMatchObject({ faults: [], position: 5 });
});

it.each([
  ['a wrong checksum', 30, 'the checksum does not match'],
  ['an old message format', 16, 'message format v1 is not supported'],
])('copies up to a batch with %s, and stops there', async (_, at, cause) => {
  const damaged = Buffer.from(LOG[1]!);
  damaged[at] = 1;
  expect(await read([LOG[0]!, damaged], {})).toEqual({
    ranges: [{ offset: 0, count: 3 }],
    faults: [expect.stringMatching(new RegExp(`^orders-0 stops at offset 3: .*${cause}`))],
    position: 3,
  });
});

it.for([
  ['stops at a gap if it is behind by more than delete.retention.ms', [recordsAt({ 4: 'e' })], -2000, 3],
  ['passes a gap if it is not', [recordsAt({ 4: 'e' })], 0, 5],
  ['continues without a gap, however old its position is', LOG, -2000, 5],
] as const)('the copy of a compacted topic %s', async ([, log, sinceMs, position]) => {
  const now = scriptedLogs([[]]).brokers.time.wall();
  const plan = { isSourceCompacted: true, deleteRetentionMs: 1000, plannedAt: now + 1 };
  const result = await read([...log], { sourceOffset: 3, syncedAt: now + sinceMs }, {}, plan);
  expect([result.position, result.faults.length]).toEqual([position, position === 3 ? 1 : 0]);
});
