import type { LeaderEpoch, ProducerId, Timestamp } from '@moldau/core';
import { baseOffset, decodeBatch, encodeBatch, encodeControlBatch, filterRecords } from '@moldau/records';
import { scaled, scaledStride } from '@moldau/test-kit';
import { describe, expect, test } from 'vitest';
import type { LogManager } from '../directory/log-manager.ts';
import type { Log } from '../log/log.ts';
import { batchesOf, CompactionHistory, lastValues } from '../testing/compaction-history.ts';
import { FakeMachine, type Survival } from '../testing/fake-machine.ts';
import { at, createRiver, inEpoch, RIVER_PATH, reopened } from '../testing/sample-log.ts';
import { readCommitted } from '../testing/transaction-history.ts';
import type { CleanerSetting, CleanerSettings } from './log-cleaner.ts';

const COMPACT = { 'cleanup.policy': ['compact'], 'segment.bytes': 400, 'file.delete.delay.ms': 0 } as const;

const usual: CleanerSettings = {
  'log.cleaner.enable': true,
  'log.cleaner.threads': 1,
  'log.cleaner.dedupe.buffer.size': 1 << 20,
  'log.cleaner.io.buffer.size': 1000,
  'log.cleaner.io.max.bytes.per.second': Number.POSITIVE_INFINITY,
  'log.cleaner.backoff.ms': 1000,
};

function openCleaning(machine: FakeMachine, settings: Partial<CleanerSettings> = {}): Promise<LogManager> {
  return machine.open({ cleanerSetting: (name) => ({ ...usual, ...settings })[name] });
}

/** Opens a log manager whose cleaner is disabled once it has begun `passesMax` passes. */
async function openForPasses(machine: FakeMachine, passesMax: number, settings: Partial<CleanerSettings> = {}) {
  let passes = 0;
  const cleanerSetting: CleanerSetting = (name) => {
    // Each pass reads this setting once.
    if (name === 'log.cleaner.io.buffer.size') passes++;
    return { ...usual, ...settings, 'log.cleaner.enable': passes < passesMax }[name];
  };
  return { manager: await machine.open({ cleanerSetting }), passes: () => passes };
}

function put(log: Log, machine: FakeMachine, key: string, value: string | null): void {
  const time = machine.clock.wall();
  const records = [{ timestamp: time, key: Buffer.from(key), value: value === null ? null : Buffer.from(value) }];
  const { error, message } = log.appendAsLeader(encodeBatch({ records }), inEpoch(1), time);
  if (error !== 0) throw new Error(message);
}

/** Marks the whole log as committed and flushed on every replica. */
async function commit(log: Log, machine: FakeMachine): Promise<void> {
  await machine.run();
  log.setHighWatermark(log.endOffset);
  log.allHave = log.flushedOffset;
}

test("a follower keeps the highest of its leaders' removed tombstones, apart from their markers", async () => {
  const machine = new FakeMachine(COMPACT);
  const log = createRiver(await openCleaning(machine), machine);
  const afterLeader = (goneTo: number, tombstonesGoneTo: number) => {
    log.expectGaps(at(50), at(goneTo), at(tombstonesGoneTo));
    return log.cleaned.tombstonesGoneTo;
  };
  expect([afterLeader(30, 0), afterLeader(20, 20), afterLeader(40, 10)]).toEqual([0, 20, 20]);
  await machine.run();
});

test('the last value of each key is retained at its offset, also after a restart', async () => {
  const machine = new FakeMachine(COMPACT);
  const manager = await openCleaning(machine);
  const log = createRiver(manager, machine);
  for (let i = 0; i < 40; i++) put(log, machine, `k${i % 4}`, `v${i}`);
  await commit(log, machine);
  const files = machine.names(RIVER_PATH).length;
  expect(log.compaction).toMatchObject({ cleanBytes: 0, lastAt: -1, savedBytes: 0, error: '' });
  const { dirtyBytes } = log.compaction!;
  await machine.advance(5000);
  const { cleanBytes, savedBytes, lastAt } = log.compaction!;
  expect(cleanBytes + savedBytes).toBe(dirtyBytes);
  expect(lastAt).toBeGreaterThan(0);
  expect(log.cleaned.cleanedTo).toBeGreaterThan(30);
  expect(machine.names(RIVER_PATH).length).toBeLessThan(files / 2);
  const left = await batchesOf(machine, log);
  expect(left.length).toBeLessThan(15);
  expect([...lastValues(left)]).toEqual([
    ['k0', '36 v36'],
    ['k1', '37 v37'],
    ['k2', '38 v38'],
    ['k3', '39 v39'],
  ]);
  await machine.run(manager.close());
  expect(await batchesOf(machine, reopened(await openCleaning(machine), machine))).toEqual(left);
  expect(machine.warnings).toEqual([]);
});

test.each([
  ['is being quarantined', (log: Log) => log.closeAndRename(`${RIVER_PATH}-stray`), 0],
  ['has a closed segment file', (log: Log) => log.segments[0]!.file.retire(), 5],
])('the cleaner does not block the event loop on a log that %s', async (_, close, passesMax) => {
  const machine = new FakeMachine(COMPACT);
  const { manager, passes } = await openForPasses(machine, 100);
  const log = createRiver(manager, machine);
  for (let i = 0; i < 40; i++) put(log, machine, `k${i % 4}`, `v${i}`);
  await commit(log, machine);
  await machine.run(close(log));
  await machine.advance(5000);
  expect(passes()).toBeLessThanOrEqual(passesMax);
});

describe('a pass whose key map is full right after an aborted batch', () => {
  async function cleanOnce() {
    const machine = new FakeMachine(COMPACT);
    const { manager } = await openForPasses(machine, 1, { 'log.cleaner.dedupe.buffer.size': 1 });
    const log = createRiver(manager, machine);
    const timestamp = machine.clock.wall();
    const producerId = 1 as ProducerId;
    const append = (batch: Buffer) => expect(log.appendAsLeader(batch, inEpoch(1), timestamp, 'node').error).toBe(0);
    const records = [{ timestamp, key: Buffer.from('k'), value: Buffer.from('aborted') }];
    const send = (baseSequence: number) =>
      append(encodeBatch({ records, producerId, producerEpoch: 0, baseSequence, transactional: true }));
    put(log, machine, 'fits', 'v');
    send(0);
    put(log, machine, 'does not fit', 'v');
    // The cleaner retains the last five committed batches of a producer.
    for (let sequence = 1; sequence <= 6; sequence++) send(sequence);
    await commit(log, machine);
    append(encodeControlBatch({ type: 'abort', coordinatorEpoch: 0, timestamp, producerId, producerEpoch: 1 }));
    for (let i = 0; i < 10; i++) put(log, machine, 'other', `v${i}`);
    await commit(log, machine);
    await machine.advance(5000);
    expect(log.gapsBelow).toBe(2);
    return { machine, manager, log };
  }
  const firstOffsets = async (machine: FakeMachine, log: Log) =>
    (await batchesOf(machine, log)).slice(0, 3).map((batch) => baseOffset(batch));

  test.each([
    ['below', 1, [0, 1], [0]],
    ['at', 2, [2, 3], [0, 1, 2]],
  ])('leaves a log that can be truncated %s the end of the pass', async (_, offset, [end, next], offsets) => {
    const { machine, manager, log } = await cleanOnce();
    log.truncateTo(at(offset));
    await machine.run();
    expect(await firstOffsets(machine, log)).toEqual(offsets.slice(0, -1));
    await machine.run(manager.close());
    const restarted = await machine.open();
    const follower = reopened(restarted, machine);
    expect(follower.endOffset).toBe(end);
    // This batch is so large that it begins a new segment.
    const records = [{ timestamp: machine.clock.wall(), key: Buffer.from('k'), value: Buffer.alloc(400) }];
    const batch = encodeBatch({ records, baseOffset: follower.endOffset, leaderEpoch: inEpoch(2) });
    expect(follower.appendAsFollower(batch).error).toBe(0);
    await machine.run(restarted.close());
    const recovered = reopened(await machine.open(), machine);
    expect([recovered.endOffset, await firstOffsets(machine, recovered)]).toEqual([next, offsets]);
    expect(machine.warnings).toEqual([]);
  });

  test('left a gap in earlier releases, which a follower, its recovery and a read accept', async () => {
    const leader = await cleanOnce();
    const batches = (await batchesOf(leader.machine, leader.log)).filter((batch) => baseOffset(batch) !== 1);
    const machine = new FakeMachine(COMPACT);
    const manager = await machine.open();
    const log = createRiver(manager, machine);
    log.expectGaps(leader.log.gapsBelow, at(0));
    expect(log.appendAsFollower(Buffer.concat(batches.slice(0, 3))).error).toBe(0);
    await machine.run();
    await machine.run(manager.abandon());
    expect(await firstOffsets(machine, reopened(await machine.open(), machine))).toEqual([0, 2, 3]);
  });
});

test('a pass whose key map is full retains the later empty batches, with which a mirror fills gaps', async () => {
  const machine = new FakeMachine(COMPACT);
  const { manager } = await openForPasses(machine, 1, { 'log.cleaner.dedupe.buffer.size': 1 });
  const log = createRiver(manager, machine);
  for (const key of ['fits', 'fits', 'does not fit']) put(log, machine, key, 'v');
  const empty = encodeBatch({ records: [], baseOffset: at(3), leaderEpoch: inEpoch(1), lastOffsetDelta: 1 });
  expect(log.appendAsFollower(empty).error).toBe(0);
  for (let i = 0; i < 10; i++) put(log, machine, 'other', `v${i}`);
  await commit(log, machine);
  await machine.advance(5000);
  expect(log.gapsBelow).toBe(2);
  expect((await batchesOf(machine, log)).slice(1, 5).map((batch) => baseOffset(batch))).toEqual([1, 2, 3, 5]);
});

test('an aborted transaction replaces no value while its marker is committed but not written here', async () => {
  const machine = new FakeMachine(COMPACT);
  const log = createRiver(await openCleaning(machine), machine);
  const timestamp = machine.clock.wall();
  const producer = { producerId: 1 as ProducerId, producerEpoch: 0 };
  const append = (batch: Buffer) => expect(log.appendAsLeader(batch, inEpoch(1), timestamp, 'node').error).toBe(0);
  put(log, machine, 'k', 'stays');
  const records = [{ timestamp, key: Buffer.from('k'), value: Buffer.from('aborted') }];
  append(encodeBatch({ records, ...producer, baseSequence: 0, transactional: true }));
  for (let i = 0; i < 10; i++) put(log, machine, 'other', `v${i}`);
  await commit(log, machine);
  machine.held.add('writev');
  append(encodeControlBatch({ type: 'abort', coordinatorEpoch: 0, timestamp, ...producer }));
  await commit(log, machine);
  machine.held.clear();
  await machine.advance(5000);
  machine.release('writev');
  await machine.advance(5000);
  expect(log.cleaned.cleanedTo).toBeGreaterThan(1);
  const seen = await readCommitted(machine, log, log.startOffset);
  expect(seen.filter(({ key }) => key === 'k').map(({ value }) => value)).toEqual(['stays']);
});

/** Different moments during a slow cleaning pass. */
const moments = Array.from({ length: 20 }, (_, i) => 2500 + i * 125);

test.each(moments)('a segment that is active again after a truncation is not treated as closed (%i ms)', async (ms) => {
  const machine = new FakeMachine({ ...COMPACT, 'min.compaction.lag.ms': 1 });
  const former = await machine.open();
  const before = createRiver(former, machine);
  for (let i = 0; i < 40; i++) put(before, machine, `k${i % 4}`, `v${i}`);
  await machine.run();
  before.setHighWatermark(at(22));
  await machine.run(former.close());
  const slow = { 'log.cleaner.io.max.bytes.per.second': 1000 };
  const manager = await openCleaning(machine, slow);
  const log = reopened(manager, machine);
  log.allHave = at(22);
  machine.held.add('remove');
  log.truncateTo(at(22));
  await machine.advance(2000); // The cleaner starts and waits for I/O.
  machine.held.clear();
  machine.release('remove');
  await machine.advance(ms);
  for (let i = 22; i < 30; i++) put(log, machine, `k${i % 4}`, `n${i}`);
  await commit(log, machine);
  await machine.advance(10_000);
  await machine.run(manager.close());
  expect([...lastValues(await batchesOf(machine, reopened(await machine.open(), machine)))].sort()).toEqual([
    ['k0', '28 n28'],
    ['k1', '29 n29'],
    ['k2', '26 n26'],
    ['k3', '27 n27'],
  ]);
});

describe('a tombstone deletes its key although it is written where the log had been compacted', () => {
  const EAGER = { ...COMPACT, 'delete.retention.ms': 0, 'min.cleanable.dirty.ratio': 0 };

  async function fill(log: Log, machine: FakeMachine, keyOf: (index: number) => string): Promise<void> {
    for (let i = 0; i < 20; i++) put(log, machine, keyOf(i), 'v');
    await commit(log, machine);
    await machine.advance(5000);
  }

  async function expectDeletion(log: Log, machine: FakeMachine): Promise<void> {
    put(log, machine, 'deleted', 'v');
    put(log, machine, 'deleted', null);
    for (const prefix of ['a', 'b', 'c']) await fill(log, machine, (i) => `${prefix}${i}`);
    expect(lastValues(await batchesOf(machine, log)).get('deleted')).toBeUndefined();
  }

  test('after a truncation of records that a pass has left unchanged', async () => {
    const machine = new FakeMachine(EAGER);
    const log = createRiver(await openCleaning(machine), machine);
    await fill(log, machine, (i) => `old${i}`);
    expect(log.cleaned).toMatchObject({ gapsBelow: 0, cleanedTo: 15 });
    log.truncateTo(at(2));
    await expectDeletion(log, machine);
  });

  test('after a reset during a swap of segments', async () => {
    const machine = new FakeMachine(EAGER);
    const log = createRiver(await openCleaning(machine), machine);
    for (let i = 0; i < 20; i++) put(log, machine, 'old', 'v');
    await commit(log, machine);
    machine.held.add('rename');
    await machine.advance(5000);
    expect(log.cleanup.swapping).toBeDefined();
    log.resetTo(at(0));
    machine.held.clear();
    machine.release('rename');
    await expectDeletion(log, machine);
  });
});

test('a truncation just before a swap of segments cancels it', async () => {
  const machine = new FakeMachine(COMPACT);
  const log = createRiver(await openCleaning(machine), machine);
  for (let i = 0; i < 20; i++) put(log, machine, 'same', `v${i}`);
  await commit(log, machine);
  machine.held.add('list');
  await machine.advance(5000);
  log.truncateTo(at(2));
  machine.held.clear();
  machine.release('list');
  await machine.run();
  expect([log.endOffset, log.gapsBelow, lastValues(await batchesOf(machine, log)).get('same')]).toEqual([2, 0, '1 v1']);
});

test.each(['read', 'rename'] as const)(
  'a pass that waits for a %s ends when the log is no longer compacted',
  async (call) => {
    const machine = new FakeMachine(COMPACT);
    const log = createRiver(await openCleaning(machine), machine);
    for (let i = 0; i < 200; i++) put(log, machine, `k${i % 150}`, 'v');
    await commit(log, machine);
    machine.held.add(call);
    await machine.advance(5000);
    // A swap that has begun is finished.
    const keptFrom = log.cleanup.swapping?.upTo ?? 0;
    log.configure({ ...log.settings, 'cleanup.policy': ['delete'] });
    machine.held.clear();
    machine.release(call);
    await machine.advance(5000);
    const offsets = (await batchesOf(machine, log)).map((batch) => baseOffset(batch));
    expect(offsets.filter((offset) => offset >= keptFrom)).toHaveLength(200 - keptFrom);
    expect(log.cleaned.cleanedTo).toBe(keptFrom);
  },
);

test('the largest timestamp is found after compaction removed other records of its batch', async () => {
  const machine = new FakeMachine(COMPACT);
  const log = createRiver(await openCleaning(machine), machine);
  const now = machine.clock.wall();
  const record = (key: string, age: number) => ({
    timestamp: (now - age) as Timestamp,
    key: Buffer.from(key),
    value: Buffer.from('v'),
  });
  const append = (...records: ReturnType<typeof record>[]) =>
    log.appendAsLeader(encodeBatch({ records }), inEpoch(1), now, 'node');
  append(record('replaced', 10), record('stays', 20));
  for (let i = 0; i < 10; i++) append(record('replaced', 100 + i));
  await commit(log, machine);
  await machine.advance(3000);
  expect(log.cleaned.cleanedTo).toBeGreaterThan(2);
  const found = new Promise((resolve) => log.reader.offsetForTimestamp('largest', (_, fields) => resolve(fields)));
  expect(await machine.run(found)).toMatchObject({ offset: 1, timestamp: now - 20 });
});

test('a tombstone from a compacted leader log is retained as long as a local one', async () => {
  const machine = new FakeMachine({ ...COMPACT, 'delete.retention.ms': 3000 });
  const log = createRiver(await openCleaning(machine), machine);
  const time = machine.clock.wall();
  const batchOf = (baseOffset: number, key: string, value: string | null) =>
    encodeBatch({
      records: [{ timestamp: time, key: Buffer.from(key), value: value === null ? null : Buffer.from(value) }],
      baseOffset: at(baseOffset),
      leaderEpoch: inEpoch(1),
    });
  const expired = filterRecords(batchOf(1, 'k', null), 0, () => true, (time - 1) as Timestamp);
  const others = Array.from({ length: 10 }, (_, i) => batchOf(2 + i, 'other', `v${i}`));
  for (const batch of [batchOf(0, 'k', 'v'), expired, ...others])
    expect(log.appendAsFollower(batch)).toEqual({ error: 0 });
  await commit(log, machine);
  await machine.advance(2000);
  // A consumer that read the value before compaction can still read its tombstone.
  const left = (await batchesOf(machine, log)).flatMap((batch) => decodeBatch(batch));
  expect(left.slice(0, 1)).toMatchObject([{ offset: 1, key: Buffer.from('k'), value: null }]);
});

describe('a tombstone', () => {
  /** Writes a value and a tombstone for `k`, then other keys, so that both can be compacted. */
  async function deleted(settings: object = {}) {
    const machine = new FakeMachine({ ...COMPACT, 'delete.retention.ms': 3000, ...settings });
    const log = createRiver(await openCleaning(machine), machine);
    put(log, machine, 'k', 'v');
    put(log, machine, 'k', null);
    const more = async () => {
      for (let i = 0; i < 10; i++) put(log, machine, 'other', `v${i}`);
      await commit(log, machine);
    };
    await more();
    const isThere = async () =>
      (await batchesOf(machine, log)).flatMap((batch) => decodeBatch(batch)).some(({ key }) => String(key) === 'k');
    return { machine, log, more, isThere };
  }

  test('is removed once its horizon has passed and every replica has flushed it', async () => {
    const { machine, log, more, isThere } = await deleted();
    await machine.advance(2000);
    expect(await isThere()).toBe(true);
    log.allHave = at(1);
    for (let round = 0; round < 3; round++) {
      await more();
      log.allHave = at(1);
      await machine.advance(4000);
    }
    expect([await isThere(), log.cleaned.goneTo]).toEqual([true, 0]);
    await more();
    await machine.advance(4000);
    expect([await isThere(), log.cleaned.goneTo]).toEqual([false, 2]);
  });

  test('is retained while the log is pinned', async () => {
    const { machine, log, more, isThere } = await deleted({ 'delete.retention.ms': 0 });
    await machine.advance(2000);
    log.pinned++;
    await more();
    await machine.advance(10_000);
    expect(await isThere()).toBe(true);
    log.pinned--;
    await machine.advance(5000);
    expect(await isThere()).toBe(false);
  });
});

const STRIDE = scaledStride();
const HISTORIES = scaled(20, 200);

/** `change` is the index of the unflushed change. */
const survivals: Record<string, (machine: FakeMachine, change: number) => Survival> = {
  everything: () => 'kept',
  'nothing that was not flushed': () => 'lost',
  'the first, the third and so on': (_, change) => (change % 2 === 0 ? 'kept' : 'lost'),
  'the second, the fourth and so on': (_, change) => (change % 2 === 1 ? 'kept' : 'lost'),
  'any part': (machine) => (['kept', 'lost', 'torn'] as const)[machine.random(3)]!,
};

test.each(Object.entries(survivals))(
  'a crash during a compaction that leaves %s loses no value, and brings none back',
  async (_, survival) => {
    let isDone = false;
    for (let calls = 0; !isDone; calls += STRIDE) {
      const always = { 'min.cleanable.dirty.ratio': 0, 'delete.retention.ms': 1000 };
      const machine = new FakeMachine({ ...COMPACT, ...always }, calls);
      let log = createRiver(await openCleaning(machine), machine);
      // Keys that are never overwritten fill the first segments, so that the pass performs several swaps.
      for (let i = 0; i < 6; i++) put(log, machine, `for ever ${i}`, 'v'.padEnd(80));
      for (let i = 0; i < 12; i++) put(log, machine, `k${i % 4}`, i % 5 === 4 ? null : `v${i}`.padEnd(80));
      await commit(log, machine);
      await machine.advance(999);
      const wanted = lastValues(await batchesOf(machine, log));
      machine.callsLeft = calls;
      await machine.advance(900);
      isDone = log.cleaned.cleanedTo > 14;
      let changes = 0;
      machine.crash(() => survival(machine, changes++));
      log = reopened(await openCleaning(machine), machine);
      expect([calls, log.endOffset, lastValues(await batchesOf(machine, log))]).toEqual([calls, 18, wanted]);
      expect(machine.warnings).toEqual([]);
      // Later passes remove the tombstones once their delete horizon has passed.
      for (let round = 0; round < 3; round++) {
        for (let i = 0; i < 6; i++) put(log, machine, 'k0', `v${i}`.padEnd(80));
        await commit(log, machine);
        await machine.advance(3000);
      }
      const left = lastValues(await batchesOf(machine, log));
      for (const values of [left, wanted]) values.delete('k0');
      expect([calls, left]).toEqual([calls, wanted]);
    }
  },
);

/** The state that compaction must not change. */
function known(log: Log, batches: readonly Buffer[], epochs: LeaderEpoch): unknown {
  return {
    values: lastValues(batches),
    producers: [...log.producers.lastBatches(log.endOffset)].sort(([a], [b]) => a - b),
    epochs: Array.from({ length: epochs + 1 }, (_, epoch) => log.endOffsetForEpoch(epoch as LeaderEpoch)),
    end: log.endOffset,
  };
}

describe.each(Array.from({ length: HISTORIES }, (_, seed) => seed))('a random history (%i)', (seed) => {
  test('gives a reader the same state whenever it is compacted', async () => {
    const machine = new FakeMachine({ ...COMPACT, 'delete.retention.ms': seed % 2 === 0 ? 3000 : 0 }, seed);
    // The offset map holds only a few keys, so a pass can end anywhere in the log.
    const settings = seed % 3 === 0 ? { 'log.cleaner.dedupe.buffer.size': 24 * 4 } : {};
    let log = createRiver(await openCleaning(machine, settings), machine);
    const history = new CompactionHistory(machine);
    for (let round = 0; round < 8; round++) {
      for (let i = machine.random(25); i > 0; i--) history.write(log);
      await commit(log, machine);
      if (machine.random(3) > 0) await machine.advance(machine.random(5000));
      else await machine.steps(machine.random(200));
      if (machine.random(4) > 0) continue;
      machine.crash(() => (['kept', 'lost', 'torn'] as Survival[])[machine.random(3)]!);
      log = reopened(await openCleaning(machine, settings), machine);
      expect(log.endOffset).toBe(history.endOffset);
    }
    history.settle(log);
    await commit(log, machine);
    // Later passes remove tombstones and markers once their delete horizon has passed.
    for (let round = 0; round < 3; round++) {
      for (let i = 0; i < 10; i++) history.writePlain(log);
      await commit(log, machine);
      await machine.advance(5000);
    }
    const wanted = known(log, history.batches, history.epoch);
    const left = await batchesOf(machine, log);
    expect(known(log, left, history.epoch)).toEqual(wanted);
    expect(left.length).toBeLessThan(history.batches.length);
    expect(machine.warnings).toEqual([]);

    // Recovery must reach the same state from the batches alone.
    machine.crash(() => 'kept');
    for (const name of machine.names(RIVER_PATH)) {
      if (!name.endsWith('.log')) machine.replace(`${RIVER_PATH}/${name}`, undefined);
    }
    const rebuilt = reopened(await machine.open(), machine);
    expect(known(rebuilt, await batchesOf(machine, rebuilt), history.epoch)).toEqual(wanted);
  });
});
