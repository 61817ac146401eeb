// Test support: several logs that share a journal.
import type { TopicConfiguration } from '@moldau/core';
import { expect } from 'vitest';
import type { LogManagerOptions } from '../directory/log-manager.ts';
import type { Log } from '../log/log.ts';
import { FakeMachine } from './fake-machine.ts';
import { appendBatches, RIVER, readAll } from './sample-log.ts';

export const FIRST_SEGMENT = '00000000000000000000.log';

/** A directory whose logs have each flushed one batch, and share the journal from then on. */
export async function sharedLogs(
  count: number,
  options: Partial<LogManagerOptions> = {},
  topic: Partial<TopicConfiguration> = {},
) {
  const machine = new FakeMachine(topic);
  const manager = await machine.open(options);
  const create = (partition: number) => manager.create({ ...RIVER, partition, settings: machine.settings });
  const logs = Array.from({ length: count }, (_, partition) => create(partition));
  const write = async (batches = 1, bytes = 100, to = logs, timestamp = 1_700_000_000_000) => {
    for (const log of to) appendBatches(log, machine, batches, { bytes, timestamp });
    await machine.run();
  };
  // With flushes on hold, all logs but one find another log flushing.
  machine.held.add('fdatasync');
  await write();
  await resume(machine, 'fdatasync');
  const journalFiles = () => machine.names('/data').filter((name) => name.endsWith('.journal'));
  /** Loses every unflushed write, and returns the end offset of each log after recovery. */
  const losePower = async () => {
    machine.crash(() => 'lost');
    const reopened = await machine.open();
    expect(reopened.lost).toEqual([]);
    const recovered = [...reopened.logs()].sort((a, b) => a.partition - b.partition);
    for (const log of recovered) await readAll(machine, log);
    return recovered.map(({ endOffset }) => endOffset);
  };
  /** The number of flushes that `work` causes. */
  const flushesOf = async (work: () => Promise<unknown>) => {
    const before = machine.calls.fdatasync ?? 0;
    await work();
    return (machine.calls.fdatasync ?? 0) - before;
  };
  return { machine, manager, logs, first: logs[0]!, create, write, journalFiles, losePower, flushesOf };
}

export async function resume(machine: FakeMachine, call: string): Promise<void> {
  machine.held.delete(call);
  machine.release(call);
  await machine.run();
}

export const flushedOffsets = (logs: readonly Log[]) => logs.map(({ flushedOffset }) => flushedOffset);
