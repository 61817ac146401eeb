import type { Offset } from '@moldau/core';
import { nextOffset } from '@moldau/records';
import { scaled } from '@moldau/test-kit';
import { describe, expect, test } from 'vitest';
import { FakeMachine } from '../testing/fake-machine.ts';
import { createRiver, RIVER_PATH, reopened } from '../testing/sample-log.ts';
import { TransactionFaults } from '../testing/transaction-faults.ts';
import {
  committedRecords,
  readCommitted,
  type SeenRecord,
  TransactionHistory,
} from '../testing/transaction-history.ts';

const SMALL = { 'segment.bytes': 1500, 'file.delete.delay.ms': 0 } as const;

/** Corrupts transaction indexes, which the log must then rebuild. */
function corruptIndexes(machine: FakeMachine): void {
  for (const name of machine.names(RIVER_PATH)) {
    if (!/\.txn(index|check)$/.test(name) || machine.random(2) === 0) continue;
    const path = `${RIVER_PATH}/${name}`;
    const bytes = Buffer.from(machine.file(path));
    const harm = machine.random(3);
    if (harm === 0 || bytes.length === 0) machine.replace(path, undefined);
    else if (harm === 1) machine.replace(path, bytes.subarray(0, bytes.length - Math.min(34, bytes.length)));
    else {
      bytes[machine.random(bytes.length)]! ^= 1 << machine.random(8);
      machine.replace(path, bytes);
    }
  }
}

describe.each(Array.from({ length: 40 }, (_, seed) => seed))('readers of committed transactions (%i)', (seed) => {
  test('see all of them and no other, from wherever they begin', async () => {
    const machine = new FakeMachine(SMALL, seed);
    // Depending on the seed, either the indexes or the batches are evicted first.
    const memory = seed % 2 === 0 ? { indexBytesMax: 400 } : { cacheBytesMax: 2000 };
    const open = () => machine.open(memory);
    let log = createRiver(await open(), machine);
    const history = new TransactionHistory(machine);
    history.write(log);
    await machine.run();
    const any = (from: number, to: number) => (from + machine.random(to - from + 1)) as Offset;
    /** The next offset of a random batch in the log. */
    const anyEnd = (from: Offset) => {
      const ends = [from, ...history.batches.map((batch) => nextOffset(batch)).filter((end) => end > from)];
      return ends[machine.random(ends.length)]!;
    };
    for (let round = 0; round < 12; round++) {
      for (let i = machine.random(30); i > 0; i--) history.write(log);
      if (machine.random(2) === 0) await machine.run();
      else await machine.steps(machine.random(20));
      log.setHighWatermark(anyEnd(log.highWatermark));
      const harm = machine.random(8);
      if (harm === 0) {
        log.truncateTo(anyEnd(log.highWatermark));
        history.truncateTo(log.endOffset);
      } else if (harm === 1) log.raiseStartOffset(any(log.startOffset, log.highWatermark));
      else if (harm <= 3) {
        if (harm === 2) await machine.run();
        const { highWatermark } = log;
        machine.crash(() => (['kept', 'lost', 'torn'] as const)[machine.random(3)]!);
        if (harm === 3) corruptIndexes(machine);
        log = reopened(await open(), machine);
        // The crash undoes a truncation that was not on disk yet.
        await history.followLog(log);
        log.setHighWatermark(highWatermark);
      }
      const { lastStableOffset, records } = committedRecords(history.batches, log.startOffset, log.highWatermark);
      expect([round, log.lastStableOffset]).toEqual([round, lastStableOffset]);
      for (const from of [log.startOffset, any(log.startOffset, lastStableOffset)]) {
        const seen = await readCommitted(machine, log, from);
        expect([round, from, seen]).toEqual([round, from, records.filter(({ offset }) => offset >= from)]);
      }
    }
  });
});

test.each(Array.from({ length: scaled(100, 5000) }, (_, seed) => seed))(
  'transaction indexes stay correct through truncations, failed saves, evictions, moves and restarts (%i)',
  (seed) => new TransactionFaults(seed).run(),
);

function newest(records: readonly SeenRecord[]): Map<string, string> {
  const last = new Map(records.map((record) => [record.key, record]));
  const left = [...last.values()].filter(({ value }) => value !== undefined);
  return new Map(left.map(({ key, offset, value }): [string, string] => [key, `${offset} ${value}`]).sort());
}

describe.each(Array.from({ length: 20 }, (_, seed) => seed))('a compacted log (%i)', (seed) => {
  test('has the same newest values for readers of committed transactions', async () => {
    const compacted = { 'cleanup.policy': ['compact'], 'delete.retention.ms': 0 } as const;
    const machine = new FakeMachine({ ...SMALL, 'segment.bytes': 400, ...compacted }, seed);
    const cleaner: Record<string, unknown> = {
      'log.cleaner.enable': true,
      'log.cleaner.threads': 1,
      'log.cleaner.backoff.ms': 500,
    };
    const open = () => machine.open({ cleanerSetting: ((name: string) => cleaner[name] ?? 1 << 20) as never });
    let log = createRiver(await open(), machine);
    const history = new TransactionHistory(machine);
    let cleanings = 0;
    for (let round = 0; round < 10; round++) {
      for (let i = machine.random(40); i > 0; i--) history.write(log);
      await machine.run();
      log.setHighWatermark(log.endOffset);
      log.allHave = log.flushedOffset;
      await machine.advance(machine.random(3000));
      if (log.cleaned.cleanedTo > 0) cleanings++;
      if (machine.random(4) === 0) {
        await machine.run();
        machine.crash(() => 'kept');
        corruptIndexes(machine);
        log = reopened(await open(), machine);
        log.setHighWatermark(log.endOffset);
      }
      const { lastStableOffset, records } = committedRecords(history.batches, log.startOffset, log.highWatermark);
      expect([round, log.lastStableOffset]).toEqual([round, lastStableOffset]);
      const seen = await readCommitted(machine, log, log.startOffset);
      expect([round, newest(seen)]).toEqual([round, newest(records)]);
    }
    expect(cleanings).toBeGreaterThan(0);
  });
});
