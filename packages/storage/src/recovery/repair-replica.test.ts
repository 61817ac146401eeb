import { MiB, type ProducerId, type Timestamp } from '@moldau/core';
import { encodeBatch, encodeControlBatch } from '@moldau/records';
import { describe, expect, test } from 'vitest';
import type { LogManager } from '../directory/log-manager.ts';
import { flushed, type ReplicaCheckpoint } from '../directory/replica-checkpoints.ts';
import type { Log } from '../log/log.ts';
import { type AbortedTransaction, TransactionIndex } from '../producers/transaction-index.ts';
import { writeTransactionIndex } from '../producers/transaction-index-files.ts';
import { batchesOf, lastValues } from '../testing/compaction-history.ts';
import { FakeMachine } from '../testing/fake-machine.ts';
import { at, createRiver, inEpoch, RIVER, RIVER_PATH, reopened } from '../testing/sample-log.ts';
import { readCommitted } from '../testing/transaction-history.ts';

const KEY = `replica/${RIVER.topicId}/0`;
const timestamp = 0 as Timestamp;

function append(log: Log, batch: Buffer): void {
  expect(log.appendAsLeader(batch, inEpoch(1), timestamp, 'node').error).toBe(0);
}

function storedCheckpoint(machine: FakeMachine): ReplicaCheckpoint {
  return machine.ports().state.get(KEY) as ReplicaCheckpoint;
}

/** Stops the node, and leaves the checkpoint as version 0.1.0 would have written it. */
async function leaveAsFormer(
  machine: FakeMachine,
  logs: LogManager,
  fields: Partial<ReplicaCheckpoint>,
): Promise<void> {
  await machine.run(logs.close());
  const { repaired: _, ...checkpoint } = storedCheckpoint(machine);
  await machine.run(flushed(machine.ports().state, [[KEY, { ...checkpoint, ...fields }]]));
}

function riverOf(logs: LogManager, machine: FakeMachine): Log {
  const log = reopened(logs, machine);
  log.setHighWatermark(log.endOffset);
  return log;
}

describe('aborted transactions that the indexes of an earlier release lack', () => {
  const records = [{ timestamp, key: null, value: Buffer.alloc(100) }];

  /** Offsets 0 and 1 are an aborted transaction, and so are 22 and 23. */
  async function written(machine: FakeMachine): Promise<LogManager> {
    const logs = await machine.open();
    const log = createRiver(logs, machine);
    for (const id of [1, 2]) {
      const producer = { producerId: id as ProducerId, producerEpoch: 0 };
      append(log, encodeBatch({ records, ...producer, baseSequence: 0, transactional: true }));
      append(log, encodeControlBatch({ type: 'abort', coordinatorEpoch: 0, timestamp, ...producer }));
      for (let count = 0; count < 20; count++) append(log, encodeBatch({ records }));
    }
    await machine.run();
    log.setHighWatermark(log.endOffset);
    return logs;
  }

  async function emptyFirstIndex(machine: FakeMachine): Promise<void> {
    const { files } = machine.ports();
    const name = `${RIVER_PATH}/${'0'.repeat(20)}`;
    await machine.run(files.replaceFile(`${name}.txnindex`, Buffer.alloc(0)));
    await machine.run(files.replaceFile(`${name}.txncheck`, Buffer.alloc(4)));
  }

  test.each([
    ['a truncation below its first transaction', { transactionsFrom: at(22) }],
    ['a save that missed a marker', {}],
    ['the cut of a mirror', { cutEpoch: inEpoch(1) }],
  ])('are hidden again after %s', async (_, fields) => {
    const machine = new FakeMachine({ 'segment.bytes': 1000 }, 1);
    await leaveAsFormer(machine, await written(machine), fields);
    await emptyFirstIndex(machine);
    for (let start = 0; start < 2; start++) {
      const seen = await readCommitted(machine, riverOf(await machine.open(), machine), at(0));
      expect([seen.length, seen[0]!.offset]).toEqual([40, 2]);
      machine.crash(() => 'kept');
    }
    expect(storedCheckpoint(machine)).toMatchObject({ repaired: true, transactionsFrom: 0 });
  });

  test.each([
    [
      'has replaced the abort marker',
      [
        { firstOffset: 0, lastOffset: 1 },
        { firstOffset: 2, lastOffset: 3 },
      ],
    ],
    ['lies within an entry', [{ firstOffset: 0, lastOffset: 3 }]],
  ])('records are visible again if their commit marker %s', async (_, entries) => {
    const machine = new FakeMachine();
    const logs = await machine.open();
    const log = createRiver(logs, machine);
    const producer = { producerId: 1 as ProducerId, producerEpoch: 0 };
    for (const [baseSequence, type] of (['commit', 'abort'] as const).entries()) {
      append(log, encodeBatch({ records, ...producer, baseSequence, transactional: true }));
      append(log, encodeControlBatch({ type, coordinatorEpoch: 0, timestamp, ...producer }));
    }
    log.setHighWatermark(log.endOffset);
    await leaveAsFormer(machine, logs, {});
    const stale = new TransactionIndex();
    for (const entry of entries)
      stale.add({ producerId: 1, ...entry, lastStableOffset: entry.lastOffset + 1 } as AbortedTransaction);
    await machine.run(writeTransactionIndex(machine.ports().files, RIVER_PATH, at(0), stale.encode()));
    expect(await readCommitted(machine, riverOf(await machine.open(), machine), at(0))).toMatchObject([{ offset: 0 }]);
  });

  test('a marker without records before the first transaction causes no rebuild', async () => {
    const machine = new FakeMachine();
    const logs = await machine.open();
    const log = createRiver(logs, machine);
    const producer = { producerId: 1 as ProducerId, producerEpoch: 0 };
    append(log, encodeControlBatch({ type: 'abort', coordinatorEpoch: 0, timestamp, ...producer }));
    append(log, encodeBatch({ records, ...producer, baseSequence: 0, transactional: true }));
    await leaveAsFormer(machine, logs, {});
    await machine.open();
    expect(machine.warnings).toEqual([]);
  });

  test('an intact log keeps its indexes', async () => {
    const machine = new FakeMachine({ 'segment.bytes': 1000 }, 1);
    await leaveAsFormer(machine, await written(machine), {});
    const names = machine.names(RIVER_PATH);
    await machine.open();
    expect(machine.names(RIVER_PATH)).toEqual(names);
  });

  test.each([
    [1, 0],
    [101, 1],
  ])('a scan of %i MiB before the first transaction logs %i lines, and is not repeated', async (mebibytes, count) => {
    const machine = new FakeMachine({ 'segment.bytes': 4 * MiB, 'max.message.bytes': 2 * MiB }, 1);
    const logs = await machine.open();
    const log = createRiver(logs, machine);
    for (let index = 0; index < mebibytes; index++) {
      append(log, encodeBatch({ records: [{ timestamp, key: null, value: Buffer.alloc(MiB) }] }));
      await machine.run();
    }
    const producer = { producerId: 1 as ProducerId, producerEpoch: 0 };
    append(log, encodeBatch({ records, ...producer, baseSequence: 0, transactional: true }));
    await machine.run();
    const { bytes } = log;
    await leaveAsFormer(machine, logs, {});
    for (let start = 0; start < 2; start++) await machine.run((await machine.open()).close());
    const lines = machine.infos.filter(({ message }) => message.includes('a log of an earlier release'));
    expect(lines.map(({ fields }) => fields)).toEqual(Array(count).fill({ path: RIVER_PATH, bytes }));
  });
});

describe('a first dirty offset that an earlier release has left too high', () => {
  const settings = {
    'cleanup.policy': ['compact'],
    'segment.bytes': 400,
    'file.delete.delay.ms': 0,
    'delete.retention.ms': 0,
    'min.cleanable.dirty.ratio': 0,
  } as const;
  const cleaner = {
    'log.cleaner.enable': true,
    'log.cleaner.threads': 1,
    'log.cleaner.dedupe.buffer.size': 1 << 20,
    'log.cleaner.io.buffer.size': 1000,
    'log.cleaner.io.max.bytes.per.second': Number.POSITIVE_INFINITY,
    'log.cleaner.backoff.ms': 1000,
  };

  function put(log: Log, key: string, value: string | null): void {
    const record = { timestamp, key: Buffer.from(key), value: value === null ? null : Buffer.from(value) };
    append(log, encodeBatch({ records: [record] }));
  }

  /** Starts on a log that begins with these records and claims to be clean, and lets the cleaner pass three times. */
  async function upgraded(first: readonly (readonly [string, string | null])[], goneTo: number) {
    const machine = new FakeMachine(settings);
    const former = await machine.open();
    const old = createRiver(former, machine);
    for (const [key, value] of first) put(old, key, value);
    for (let i = 0; i < 20; i++) put(old, `old${i}`, 'v');
    await machine.run();
    await leaveAsFormer(machine, former, { cleanedTo: at(15), goneTo: at(goneTo) });
    const logs = await machine.open({ cleanerSetting: (name) => cleaner[name] });
    const log = riverOf(logs, machine);
    for (const round of ['a', 'b', 'c']) {
      for (let i = 0; i < 20; i++) put(log, `${round}${i}`, 'v');
      await machine.run();
      log.setHighWatermark(log.endOffset);
      log.allHave = log.flushedOffset;
      await machine.advance(5000);
    }
    return { machine, logs, log };
  }

  test('no longer brings a deleted key back', async () => {
    const deletion = [
      ['deleted', 'v'],
      ['deleted', null],
    ] as const;
    const { machine, log } = await upgraded(deletion, 0);
    expect(log.cleaned.goneTo).toBe(2);
    expect(lastValues(await batchesOf(machine, log)).has('deleted')).toBe(false);
    expect(log.cleaned.mayHaveDeletedKeys).toBeUndefined();
  });

  test('marks the replica if tombstones are gone already, until it is copied again', async () => {
    const superseded = [
      ['key', '1'],
      ['key', '2'],
    ] as const;
    const { machine, logs } = await upgraded(superseded, 9);
    await machine.run(logs.close());
    const log = riverOf(await machine.open(), machine);
    expect(log.cleaned.mayHaveDeletedKeys).toBe(true);
    log.resetTo(at(0));
    expect(log.cleaned.mayHaveDeletedKeys).toBeUndefined();
  });

  test('does not mark a replica that was clean', async () => {
    const { log } = await upgraded([['a0', 'superseded later']], 9);
    expect(log.cleaned.cleanedTo).toBeGreaterThan(60);
    expect(log.cleaned.mayHaveDeletedKeys).toBeUndefined();
  });
});
