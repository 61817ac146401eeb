import { Errors, MemoryPool } from '@moldau/core';
import { stampBatch } from '@moldau/records';
import { expect, test } from 'vitest';
import type { Log } from '../log/log.ts';
import { FakeMachine } from '../testing/fake-machine.ts';
import { batchOf } from '../testing/sample-batches.ts';
import { severalDirectories } from '../testing/sample-directories.ts';
import { appendBatches, at, inEpoch, RIVER } from '../testing/sample-log.ts';

const POOL_BYTES = 10_000;
const BYTES = batchOf(1, { bytes: 1000 }).length;

async function node({ machine = new FakeMachine(), isSeveral = false } = {}) {
  const pool = (name: string) => new MemoryPool(name, POOL_BYTES, machine.ports());
  const memory = { writes: pool('writes'), replication: pool('replication') };
  const manager = await machine.open({
    memory,
    directories: isSeveral ? await severalDirectories(machine) : undefined,
  });
  const create = (partition: number, directory?: Log['directory']) =>
    manager.create({ ...RIVER, partition, settings: machine.settings }, false, directory);
  const append = (log: Log, batches = 1) => appendBatches(log, machine, batches, { bytes: 1000 });
  const release = async (call: string) => {
    machine.held.delete(call);
    machine.release(call);
    await machine.run();
  };
  return { machine, manager, create, append, release, ...memory };
}

function replicate(log: Log, kind: 'replication' | 'catchUp') {
  const batch = batchOf(1, { bytes: 1000 });
  stampBatch(batch, 0, log.endOffset, inEpoch(1));
  return log.appendAsFollower(batch, kind).error;
}

test('a slow disk rejects no append, and batches count until they are flushed', async () => {
  const { machine, create, append, release, writes, replication } = await node();
  const [leader, follower] = [create(0), create(1)];
  machine.held.add('writev').add('fdatasync');
  append(leader, 20);
  expect([replicate(follower, 'replication'), replicate(follower, 'catchUp')]).toEqual([Errors.NONE, Errors.NONE]);
  await machine.run();
  expect([writes.usedBytes, replication.usedBytes]).toEqual([20 * BYTES, 2 * BYTES]);
  expect([leader.backlog.directory.catchUp.bytes, leader.backlog.directory.replication.bytes]).toEqual([2 * BYTES, 0]);
  await release('writev');
  expect([leader.writtenOffset, writes.usedBytes, replication.usedBytes]).toEqual([20, 20 * BYTES, 2 * BYTES]);
  await release('fdatasync');
  expect([leader.flushedOffset, writes.usedBytes, replication.usedBytes]).toEqual([20, 0, 0]);
});

test('with log.durability=page-cache, batches count only until they are written', async () => {
  const { machine, create, append, writes } = await node({
    machine: new FakeMachine({ 'log.durability': 'page-cache' }),
  });
  const log = create(0);
  append(log, 3);
  expect(writes.usedBytes).toBe(3 * BYTES);
  await machine.run();
  expect([log.flushedOffset, writes.usedBytes]).toEqual([0, 0]);
});

test('batches in the journal count until their commit', async () => {
  const { machine, manager, create, append, release, writes } = await node();
  const logs = [0, 1, 2].map((partition) => create(partition));
  for (let round = 0; round < 3; round++) {
    for (const log of logs) append(log);
    await machine.run();
  }
  expect(manager.journalBytes).toBeGreaterThan(0);
  machine.held.add('fdatasync');
  for (const log of logs) append(log);
  await machine.run();
  expect(writes.usedBytes).toBe(3 * BYTES);
  await release('fdatasync');
  expect(writes.usedBytes).toBe(0);
});

test('a truncation and a deletion free their bytes, and the metadata log takes none', async () => {
  const { machine, manager, create, append, release, writes } = await node();
  const [metadata, truncated, deleted] = [create(0), create(1), create(2)];
  manager.reserveSpaceFor(metadata);
  machine.held.add('writev');
  for (const log of [metadata, truncated, deleted]) append(log, 3);
  await machine.run();
  expect(writes.usedBytes).toBe(6 * BYTES);
  truncated.truncateTo(at(1));
  expect(writes.usedBytes).toBe(4 * BYTES);
  manager.delete(deleted);
  await release('writev');
  expect([truncated.flushedOffset, writes.usedBytes]).toEqual([1, 0]);
});

test('all directories share one pool, of which a hanging one takes about half', async () => {
  const { machine, manager, create, append, writes } = await node({ isSeveral: true });
  const logs = manager.directories!.all.map((directory, partition) => create(partition, directory));
  machine.held.add('writev');
  for (const log of logs) while (log.backlog.directory.writes.room(1) > 0) append(log);
  expect(logs.map(({ endOffset }) => endOffset)).toEqual([5, 3, 1]);
  expect(writes.usedBytes).toBe(9 * BYTES);
});

test('when the logs of a full disk hold the share, the other logs reject producers too, with the same cause', async () => {
  const { machine, create, append } = await node();
  const [blocked, other] = [create(0), create(1)];
  append(other);
  await machine.run();
  machine.freeBytes = 0;
  append(blocked, 8);
  await machine.run();
  const { error, message } = other.appendAsLeader(batchOf(1), inEpoch(1), machine.clock.wall(), 'client');
  expect([other.backlog.rejectsProducers, error]).toEqual([true, Errors.KAFKA_STORAGE_ERROR]);
  expect(message).toMatch(/space|full/);
});
