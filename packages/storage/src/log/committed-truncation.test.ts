import { Errors, type LeaderEpoch, type Offset, type ProducerId, type Timestamp } from '@moldau/core';
import { encodeBatch, encodeControlBatch } from '@moldau/records';
import { expect, test } from 'vitest';
import { fileName } from '../segment/segment-files.ts';
import { FakeMachine } from '../testing/fake-machine.ts';
import { createRiver, RIVER_PATH, reopened } from '../testing/sample-log.ts';
import { readCommitted } from '../testing/transaction-history.ts';

const timestamp = 0 as Timestamp;
const records = [{ timestamp, key: null, value: Buffer.from('value') }];
const transactionalProducer = { producerId: 1 as ProducerId, producerEpoch: 0 };

function plain(count: number): Buffer[] {
  return Array.from({ length: count }, () => encodeBatch({ records }));
}

function idempotent(baseSequence: number): Buffer {
  return encodeBatch({ records, producerId: 2 as ProducerId, producerEpoch: 0, baseSequence });
}

function transactional(baseSequence = 0): Buffer {
  return encodeBatch({ records, ...transactionalProducer, baseSequence, transactional: true });
}

function marker(type: 'abort' | 'commit', producerEpoch = 0): Buffer {
  return encodeControlBatch({ type, coordinatorEpoch: 1, timestamp, ...transactionalProducer, producerEpoch });
}

async function replicaWith(...batches: Buffer[]) {
  const machine = new FakeMachine({ 'segment.bytes': 600 });
  let logs = await machine.open();
  const replica = {
    machine,
    log: createRiver(logs, machine),
    async commit(...added: Buffer[]): Promise<void> {
      for (const batch of added) {
        expect(this.log.appendAsLeader(batch, 1 as LeaderEpoch, timestamp, 'node').error).toBe(Errors.NONE);
        await machine.run();
        this.log.setHighWatermark(this.log.endOffset);
      }
    },
    async restart(after: 'shutdown' | 'crash'): Promise<void> {
      if (after === 'crash') machine.crash(() => 'kept');
      else await machine.run(logs.close());
      logs = await machine.open();
      this.log = reopened(logs, machine);
    },
    async truncateTo(offset: number): Promise<void> {
      expect(this.log.tryTruncateTo(offset as Offset)).toBe(false);
      await machine.run();
      expect(this.log.tryTruncateTo(offset as Offset)).toBe(true);
    },
  };
  await replica.commit(...batches);
  return replica;
}

test('the rebuilt state detects a retry of a batch that is not the last in its snapshot', async () => {
  const replica = await replicaWith(transactional(), marker('commit'), ...[0, 1, 2].map(idempotent));
  await replica.restart('shutdown');
  await replica.commit(...plain(2));
  await replica.truncateTo(6);
  expect(replica.log.producers.check(idempotent(1), 0)).toMatchObject({ lastOffset: 3 });
});

test('the rebuilt state keeps the producers whose batches are below the log start offset', async () => {
  const replica = await replicaWith(transactional(), idempotent(0), ...plain(3));
  replica.log.raiseStartOffset(2 as Offset);
  await replica.truncateTo(4);
  expect(replica.log.lastStableOffset).toBe(2);
  expect(replica.log.producers.check(idempotent(0), 0)).toMatchObject({ lastOffset: 1 });
});

test('a high watermark that a crash has lowered leads to no snapshot that lacks an open transaction', async () => {
  const replica = await replicaWith(...plain(1), transactional(), ...plain(1));
  await replica.restart('shutdown');
  await replica.commit(marker('commit', 1), ...plain(9));
  await replica.restart('crash');
  await replica.restart('shutdown');
  await replica.truncateTo(3);
  await replica.commit(marker('abort'), ...plain(1));
  const seen = await readCommitted(replica.machine, replica.log, 0 as Offset);
  expect(seen.map(({ offset }) => offset)).toEqual([0, 2, 4]);
});

test('a corrupt batch that no other replica has does not prevent the truncation', async () => {
  const replica = await replicaWith(...plain(1), transactional(), marker('commit'), ...plain(3));
  await replica.restart('shutdown');
  const lastByteOfFirstBatch = plain(1)[0]!.length - 1;
  replica.machine.file(`${RIVER_PATH}/${fileName(0 as Offset, 'log')}`)![lastByteOfFirstBatch]! ^= 1;
  replica.log.owner = { hasOtherCopy: () => false };
  await replica.truncateTo(5);
  expect(replica.log.endOffset).toBe(5);
  expect(replica.machine.warnings.join()).toContain('the log is corrupt below a truncation');
});

test('the rebuilt state keeps the sequence of a producer of which the log has only a marker', async () => {
  const replica = await replicaWith(transactional(), marker('commit'), ...plain(3));
  replica.log.raiseStartOffset(1 as Offset);
  await replica.truncateTo(4);
  expect(replica.log.producers.check(transactional(1), 0)).toBe(Errors.NONE);
});

test('a transaction that ended below the log start offset stays ended without the .producers file', async () => {
  const replica = await replicaWith(transactional(), marker('commit', 1), ...plain(4));
  replica.log.raiseStartOffset(3 as Offset);
  await replica.restart('shutdown');
  replica.machine.replace(`${RIVER_PATH}/${fileName(6 as Offset, 'producers')}`, undefined);
  await replica.restart('shutdown');
  await replica.truncateTo(5);
  expect(replica.log.lastStableOffset).toBe(5);
});
