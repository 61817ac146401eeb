import { type BrokerEpoch, Errors, type Timestamp, type TopicId } from '@moldau/core';
import { describe, expect, test } from 'vitest';
import type { Log } from '../log/log.ts';
import { FakeMachine } from '../testing/fake-machine.ts';
import { batchOf } from '../testing/sample-batches.ts';
import {
  appendBatches,
  at,
  createRiver,
  inEpoch,
  load,
  RIVER,
  RIVER_PATH,
  readAll,
  replicaNames,
} from '../testing/sample-log.ts';
import type { LogManager } from './log-manager.ts';

const file = (base: number, kind: string) => `${RIVER_PATH}/${String(base).padStart(20, '0')}.${kind}`;
const river = (manager: LogManager) => manager.get(RIVER.topicId, 0);

const START = 1_700_000_000_000;

/** A cleanly shut down machine with 40 records of 100 bytes, a millisecond apart, in several segments. */
async function stopped(): Promise<FakeMachine> {
  const machine = new FakeMachine({ 'segment.bytes': 2500, 'index.interval.bytes': 300 });
  const manager = await machine.open();
  const log = createRiver(manager, machine);
  for (let i = 0; i < 40; i++) appendBatches(log, machine, 1, { bytes: 100, timestamp: START + i });
  await machine.run();
  log.setHighWatermark(at(40));
  await machine.run(manager.close({ brokerEpoch: 17 as BrokerEpoch }));
  return machine;
}

function flip(machine: FakeMachine, path: string, position: number): void {
  const bytes = Buffer.from(machine.file(path));
  bytes[position]! ^= 0x20;
  machine.replace(path, bytes);
}

describe('a directory', () => {
  test('reports the broker epoch of a clean shutdown, once', async () => {
    const machine = await stopped();
    expect((await machine.open()).cleanShutdownEpoch).toBe(17);
    machine.crash(() => 'kept');
    expect((await machine.open()).cleanShutdownEpoch).toBeUndefined();
  });

  test.each([1, 7, 20, 39])(
    'shuts down cleanly although a replica is committed only up to %i',
    async (highWatermark) => {
      const machine = new FakeMachine({ 'index.interval.bytes': 300 });
      const manager = await machine.open();
      const log = createRiver(manager, machine);
      for (let i = 0; i < 40; i++) appendBatches(log, machine, 1, { timestamp: (START + i) as Timestamp });
      await machine.run();
      log.setHighWatermark(at(highWatermark));
      await machine.run(manager.close());
      const cut = (await machine.open()).get(RIVER.topicId, 0)!;
      expect(cut.endOffset).toBe(40);
      cut.truncateTo(at(highWatermark));
      await machine.run();
      machine.crash(() => 'kept');
      expect((await machine.open()).get(RIVER.topicId, 0)?.endOffset).toBe(highWatermark);
      expect(machine.warnings).toEqual([]);
    },
  );

  test('shuts down cleanly although a replica was reset and has no segment yet', async () => {
    const machine = new FakeMachine();
    const manager = await machine.open();
    createRiver(manager, machine).resetTo(at(100));
    await machine.run();
    await machine.run(manager.close({ brokerEpoch: 17 as BrokerEpoch }));
    const again = await machine.open();
    expect([again.cleanShutdownEpoch, river(again)?.endOffset]).toEqual([17, 100]);
  });

  test('treats nothing unflushed as committed after a crash (S12)', async () => {
    const machine = new FakeMachine({ 'log.durability': 'page-cache' });
    const manager = await machine.open();
    const log = createRiver(manager, machine);
    appendBatches(log, machine, 3);
    await machine.run();
    log.setHighWatermark(at(3));
    manager.checkpoint();
    await machine.run();
    machine.crash(() => 'kept');
    const again = river(await machine.open())!;
    expect([again.endOffset, again.highWatermark]).toEqual([3, 0]);
  });

  test.each(['truncateTo', 'resetTo'] as const)(
    'checkpoints a log that has grown back to its former end after %s',
    async (shorten) => {
      const machine = await stopped();
      const manager = await machine.open();
      const log = river(manager)!;
      log[shorten](at(0));
      await machine.run();
      appendBatches(log, machine, 40);
      await machine.run();
      log.setHighWatermark(at(40));
      await machine.run(manager.close());
      expect(river(await machine.open())!.highWatermark).toBe(40);
    },
  );

  test('reads only the ends of the logs after a clean shutdown', async () => {
    const machine = await stopped();
    machine.calls.read = 0;
    await machine.open();
    const segments = machine.names(RIVER_PATH).filter((name) => name.endsWith('.log')).length;
    expect(segments).toBeGreaterThan(2);
    expect(machine.calls.read).toBeLessThanOrEqual(3);
  });

  test('frees the disk space and the name of a deleted topic', async () => {
    const machine = await stopped();
    const manager = await machine.open();
    manager.delete(river(manager)!);
    const heir = manager.create({ ...RIVER, topicId: 'AAAAAAAAAAAAAAAAAAAACA' as TopicId, settings: machine.settings });
    appendBatches(heir, machine, 2);
    await machine.run();
    expect(heir.flushedOffset).toBe(2);
    await machine.advance(machine.settings['file.delete.delay.ms']);
    expect(machine.names('/data')).toEqual(['river-0']);
    machine.crash(() => 'lost');
    const again = await machine.open();
    expect([river(again), again.get(heir.topicId, 0)?.endOffset]).toEqual([undefined, 2]);
  });

  test('removes the files of a deleted topic, at whichever step a crash interrupted its first write', async () => {
    for (let calls = 0; calls < 12; calls++) {
      const machine = new FakeMachine({ 'file.delete.delay.ms': 0 });
      const log = createRiver(await machine.open(), machine);
      await machine.run();
      appendBatches(log, machine, 1);
      await machine.steps(calls);
      machine.crash(() => 'kept');
      const manager = await machine.open();
      const found = river(manager);
      if (found !== undefined) manager.delete(found);
      await machine.run();
      await machine.advance(1000);
      const left = machine.names('/data').flatMap((name) => machine.names(`/data/${name}`));
      expect(
        left.filter((name) => /^partition\.metadata$|\.log$/.test(name)),
        `after ${calls} calls`,
      ).toEqual([]);
    }
  });

  test('leaves no timer running, and leaves delayed removals to the next startup', async () => {
    const machine = await stopped();
    const manager = await machine.open();
    const heir = manager.create({ ...RIVER, partition: 1, settings: machine.settings });
    for (let i = 0; i < 40; i++) appendBatches(heir, machine, 1, { bytes: 100 });
    await machine.run();
    heir.setHighWatermark(at(40));
    heir.raiseStartOffset(at(40));
    manager.delete(river(manager)!);
    await machine.run();
    expect(machine.timers).toBeGreaterThan(2);
    await machine.run(manager.close());
    expect(machine.timers).toBe(0);
    await machine.open();
    expect(machine.names('/data')).toEqual(['river-1']);
    expect(machine.names('/data/river-1').filter((name) => name.endsWith('.deleted'))).toEqual([]);
  });

  test.each([
    ['stateFlush', 'ENOSPC'],
    ['rename', 'ENOSPC'],
    ['syncDirectory', 'EMFILE'],
  ])('delays a deletion until there is disk space, and serves the other logs: %s %s', async (call, code) => {
    const machine = await stopped();
    const manager = await machine.open();
    machine.failures.set(call, code);
    manager.delete(river(manager)!);
    await machine.advance(machine.settings['file.delete.delay.ms'] + 3000);
    expect([manager.failure, machine.names('/data')]).toEqual([undefined, []]);
  });

  test('can shut down while a deletion waits for space and a topic of that name waits for the deletion', async () => {
    const machine = new FakeMachine();
    const manager = await machine.open();
    const log = createRiver(manager, machine);
    appendBatches(log, machine, 2);
    await machine.run();
    machine.failures.set('stateFlush', 'ENOSPC');
    manager.delete(log);
    const topicId = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;
    const heir = manager.create({ ...RIVER, topicId, settings: machine.settings });
    appendBatches(heir, machine, 2);
    await machine.run();
    await machine.run(manager.close());
    expect((await machine.open()).get(topicId, 0)?.endOffset).toBe(2);
  });

  test('gives a name to the latest topic when topics of that name are created and deleted', async () => {
    const machine = new FakeMachine();
    const manager = await machine.open();
    const named = (id: string) => manager.create({ ...RIVER, topicId: id as TopicId, settings: machine.settings });
    const first = named('first');
    appendBatches(first, machine, 3); // It is still creating its directory when it is deleted.
    manager.delete(first);
    manager.delete(named('second'));
    const last = named('last');
    appendBatches(last, machine, 2);
    await machine.run();
    expect([manager.failure, last.flushedOffset]).toEqual([undefined, 2]);
    expect(machine.names(RIVER_PATH)).toContain(`${String(0).padStart(20, '0')}.log`);
  });

  test('deletes a log that has not made its directory yet without waiting for itself', async () => {
    const machine = new FakeMachine();
    const manager = await machine.open();
    const log = createRiver(manager, machine);
    log.resetTo(at(10));
    appendBatches(log, machine, 1);
    manager.delete(log);
    const heir = manager.create({ ...RIVER, topicId: 'heir' as TopicId, settings: machine.settings });
    appendBatches(heir, machine, 2);
    await machine.run();
    expect([manager.failure, heir.flushedOffset]).toEqual([undefined, 2]);
  });

  test.each([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12])(
    'reports nothing as flushed that is deleted before its flush: after %i calls',
    async (calls) => {
      const machine = new FakeMachine();
      const log = createRiver(await machine.open(), machine);
      appendBatches(log, machine, 3);
      await machine.steps(calls);
      const { flushedOffset } = log;
      await machine.run(log.closeAndRename('/data/river-0.1-stray'));
      expect(log.flushedOffset).toBe(flushedOffset);
    },
  );

  test('deletes several topics whose names have the maximum length and are nearly equal', async () => {
    const machine = new FakeMachine();
    const manager = await machine.open();
    const logs = ['a', 'b'].map((end) => {
      const topic = { topicId: end as TopicId, topicName: 'n'.repeat(248) + end };
      return manager.create({ ...topic, partition: 0, settings: machine.settings });
    });
    for (const log of logs) appendBatches(log, machine, 1);
    await machine.run();
    for (const log of logs) manager.delete(log);
    await machine.run();
    expect(replicaNames(machine).map((name) => [name.length <= 255, name.endsWith('-delete')])).toEqual([
      [true, true],
      [true, true],
    ]);
  });
});

describe('indexes, snapshots and checkpoints are rebuilt with one warning (S7)', () => {
  const noise = Buffer.from(Array.from({ length: 96 }, (_, i) => (i * 7919) & 0xff));
  const damages: [string, (bytes: Buffer) => Buffer | undefined][] = [
    ['missing', () => undefined],
    ['short', (bytes) => bytes.subarray(0, bytes.length / 2)],
    ['empty', () => Buffer.alloc(0)],
    ['noise', () => noise],
  ];
  const kinds = ['index', 'timeindex', 'snapshot', 'leader-epoch-checkpoint'];

  test.each(kinds.flatMap((kind) => damages.map(([name, corrupt]) => ({ kind, name, corrupt }))))(
    '$kind $name',
    async ({ kind, name, corrupt }) => {
      const machine = await stopped();
      const path = `${RIVER_PATH}/${machine.names(RIVER_PATH).findLast((name) => name.endsWith(kind))}`;
      machine.replace(path, corrupt(machine.file(path)));
      const manager = await machine.open();
      expect(manager.lost).toEqual([]);
      const log = river(manager)!;
      expect(await readAll(machine, log)).toHaveLength(40);
      expect(log.endOffsetForEpoch(inEpoch(1))).toEqual({ epoch: 1, endOffset: 40 });
      // A missing snapshot goes unnoticed, because recovery uses an older one.
      const warnings = kind === 'snapshot' && name === 'missing' ? 0 : 1;
      expect(machine.warnings).toHaveLength(warnings);
      await machine.run(manager.close());
      await readAll(machine, river(await machine.open())!);
      expect(machine.warnings).toHaveLength(warnings);
    },
  );

  test('an offset index without checksums, whose entry points at the next batch', async () => {
    const machine = await stopped();
    const path = file(0, 'index');
    const bytes = Buffer.from(machine.file(path));
    const wanted = bytes.readInt32BE(0) - 1;
    bytes.writeInt32BE(wanted, 0);
    machine.replace(path, bytes);
    machine.replace(file(0, 'indexcheck'), undefined);
    const batches = await readAll(machine, river(await machine.open())!, at(wanted));
    expect(batches).toHaveLength(40 - wanted);
    expect(machine.warnings).toHaveLength(1);
  });

  test.each([
    { what: 'time', byte: 1 },
    { what: 'offset', byte: 11 },
  ])('one bit of the $what of the newest batch', async ({ byte }) => {
    const machine = await stopped();
    const newestOf = async () => {
      const { segments } = river(await machine.open())!;
      await machine.run();
      return segments.map(({ maxTimestamp }) => maxTimestamp);
    };
    const newest = await newestOf();
    await machine.run((await machine.open()).close());
    const path = `${RIVER_PATH}/${machine.names(RIVER_PATH).findLast((name) => name.endsWith('timeindex'))}`;
    flip(machine, path, machine.file(path).length - 12 + byte);
    expect(await newestOf()).toEqual(newest);
    expect(machine.warnings).toHaveLength(1);
  });

  test('a time index without its last entries, of a segment that ends with older records', async () => {
    const machine = new FakeMachine({ 'index.interval.bytes': 0 });
    const manager = await machine.open();
    const log = createRiver(manager, machine);
    for (const later of [0, 1, 9, 0, 0]) appendBatches(log, machine, 1, { timestamp: (START + later) as Timestamp });
    await machine.run();
    log.setHighWatermark(log.endOffset);
    await machine.run(manager.close());
    const path = file(0, 'timeindex');
    machine.replace(path, machine.file(path).subarray(0, 12));
    expect(river(await machine.open())!.segments[0]!.maxTimestamp).toBe(START + 9);
    expect(machine.warnings).toHaveLength(1);
  });

  test('one bit that moves the last entry of a time index beyond its closed segment', async () => {
    const machine = new FakeMachine({ 'index.interval.bytes': 0 });
    const manager = await machine.open();
    const log = createRiver(manager, machine);
    for (const later of [0, 1, 9, 0, 5]) appendBatches(log, machine, 1, { timestamp: (START + later) as Timestamp });
    await machine.run();
    log.cleanup.rollSegment();
    appendBatches(log, machine, 1);
    await machine.run();
    log.setHighWatermark(log.endOffset);
    await machine.run(manager.close());
    const path = file(0, 'timeindex');
    flip(machine, path, machine.file(path).length - 3);
    const { cleanup, segments } = river(await machine.open())!;
    await machine.run(cleanup.loadTimeIndex(segments[0]!));
    expect(segments[0]!.maxTimestamp).toBe(START + 9);
    expect(machine.warnings).toHaveLength(1);
  });

  test('one bit of a timestamp in the middle, which would make a search skip its result', async () => {
    const machine = await stopped();
    const path = file(0, 'timeindex');
    const bytes = Buffer.from(machine.file(path));
    const [entry, wanted] = [12, Number(bytes.readBigInt64BE(12))];
    expect(wanted - Number(bytes.readBigInt64BE(0))).toBeGreaterThan(1);
    bytes.writeBigInt64BE(BigInt(wanted - 1), entry);
    machine.replace(path, bytes);
    const log = river(await machine.open())!;
    const search = new Promise((resolve) =>
      log.reader.offsetForTimestamp(wanted as Timestamp, (...result) => resolve(result)),
    );
    expect(await machine.run(search)).toMatchObject([null, { offset: wanted - START }]);
    expect(machine.warnings).toHaveLength(1);
  });

  const uses = {
    read: async (machine: FakeMachine, log: Log, offset: number) => {
      expect(await load(machine, log, offset)).toBeNull();
      expect((await readAll(machine, log, at(offset)))[0]).toEqual([offset, offset + 1]);
    },
    truncation: async (machine: FakeMachine, log: Log, offset: number) => {
      log.truncateTo(at(offset));
      await machine.run();
      expect(await readAll(machine, log)).toHaveLength(offset);
    },
    'search by time': async (machine: FakeMachine, log: Log, offset: number) => {
      const wanted = (START + offset + 1) as Timestamp;
      const search = new Promise((resolve) => log.reader.offsetForTimestamp(wanted, (...result) => resolve(result)));
      expect(await machine.run(search)).toMatchObject([null, { offset: offset + 1 }]);
    },
  };

  test.each(
    (['read', 'truncation', 'search by time'] as const).flatMap((use) => [
      { use, whither: 'astray' },
      { use, whither: 'to the next batch' },
    ]),
  )('an index entry that leads a $use $whither', async ({ use, whither }) => {
    const machine = await stopped();
    const path = file(0, 'index');
    const bytes = Buffer.from(machine.file(path));
    const position = bytes.readInt32BE(4);
    const batchBytes = machine.file(file(0, 'log')).readInt32BE(position + 8) + 12;
    bytes.writeInt32BE(position + (whither === 'astray' ? 3 : batchBytes), 4);
    machine.replace(path, bytes);
    await uses[use](machine, river(await machine.open())!, bytes.readInt32BE(0));
    expect(machine.warnings).toHaveLength(1);
  });
});

describe('a corrupt log is not served, and is reported as lost (S3)', () => {
  test('when a flushed byte has changed: at the first read', async () => {
    const machine = await stopped();
    flip(machine, file(0, 'log'), 900);
    const manager = await machine.open();
    const log = river(manager)!;
    const failures: string[] = [];
    log.owner = { ...log.owner, onFailed: (_, { code }) => failures.push(code) };
    await expect(readAll(machine, log)).rejects.toThrow('corrupt');
    expect(log.reader.read(at(0), at(40), 1000, true)).toEqual({ kind: 'error', error: Errors.KAFKA_STORAGE_ERROR });
    expect(log.appendAsLeader(batchOf(1), inEpoch(1), machine.clock.wall()).error).toBe(Errors.KAFKA_STORAGE_ERROR);
    expect([failures, manager.failure]).toEqual([['EBADMSG'], undefined]);
    await machine.run(manager.close());
    expect((await machine.open()).lost).toMatchObject([{ topicId: RIVER.topicId, partition: 0 }]);
  });

  test.each([
    ['base offset', 7],
    ['leader epoch', 15],
  ])('when a %s has changed, which no checksum covers', async (_, position) => {
    const machine = await stopped();
    flip(machine, file(0, 'log'), position);
    await expect(readAll(machine, river(await machine.open())!)).rejects.toThrow('corrupt');
  });

  test('when a segment in the middle is missing: no read skips the gap', async () => {
    const machine = await stopped();
    const named = (ending: string) => machine.names(RIVER_PATH).filter((name) => name.endsWith(ending));
    // Without a snapshot, recovery scans all segments and takes the next one as the end of the gap.
    for (const name of [named('.log')[1], ...named('.snapshot')]) machine.replace(`${RIVER_PATH}/${name}`, undefined);
    const log = river(await machine.open())!;
    await expect(readAll(machine, log)).rejects.toThrow('corrupt');
  });

  test.each([
    ['its directory is gone', (machine: FakeMachine) => machine.replace(RIVER_PATH, undefined)],
    ['its first segment is gone', (machine: FakeMachine) => machine.replace(file(0, 'log'), undefined)],
    ['its end is gone', (machine: FakeMachine) => cutLast(machine, 100)],
  ])('when %s: at startup', async (_, corrupt) => {
    const machine = await stopped();
    corrupt(machine);
    const manager = await machine.open();
    expect(manager.lost).toMatchObject([{ topicId: RIVER.topicId, partition: 0 }]);
    expect(river(manager)).toBeUndefined();
    expect(machine.names('/data').filter((name) => !name.endsWith('-stray'))).toEqual([]);
  });

  test('and may be deleted like any other', async () => {
    const machine = await stopped();
    flip(machine, file(0, 'log'), 900);
    const manager = await machine.open();
    await expect(readAll(machine, river(manager)!)).rejects.toThrow('corrupt');
    manager.delete(river(manager)!);
    await machine.run();
    expect(manager.failure).toBeUndefined();
  });
});

function cutLast(machine: FakeMachine, bytes: number): void {
  const path = `${RIVER_PATH}/${machine.names(RIVER_PATH).findLast((name) => name.endsWith('.log'))}`;
  machine.replace(path, machine.file(path).subarray(0, -bytes));
}

describe('the metadata log', () => {
  const restore = (manager: LogManager, machine: FakeMachine) =>
    manager.restore({ ...RIVER, settings: machine.settings });

  test('is the existing one, or a new one on a new disk', async () => {
    const fresh = new FakeMachine();
    expect(restore(await fresh.open(), fresh).endOffset).toBe(0);
    const machine = await stopped();
    expect(restore(await machine.open(), machine).endOffset).toBe(40);
  });

  test('is never replaced by an empty one: every startup fails (R13)', async () => {
    const machine = await stopped();
    cutLast(machine, 100);
    for (let start = 0; start < 3; start++) {
      const manager = await machine.open();
      expect(() => restore(manager, machine)).toThrow(/river-0 cannot be used: .*while all other voters run/);
      await machine.run(manager.close());
    }
  });

  test('prevents startup if the state store was lost but the log was not', async () => {
    const machine = await stopped();
    machine.forget();
    for (let start = 0; start < 2; start++) {
      const manager = await machine.open();
      expect(() => restore(manager, machine)).toThrow(/has no checkpoint for it.*restore the directory from a backup/);
      await machine.run(manager.close());
    }
  });
});
