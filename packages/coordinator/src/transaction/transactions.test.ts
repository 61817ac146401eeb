import { Errors, type ProducerId } from '@moldau/core';
import { describe, expect, test } from 'vitest';
import { DrivenTransactions } from './driven-transactions.ts';

const ID = 'payments-1';

test('a producer gets an id, a transaction, and the epoch of the next one', () => {
  const driven = new DrivenTransactions();
  const producer = driven.init(ID);
  expect(producer).toEqual({ errorCode: 0, producerId: 100, producerEpoch: 0 });
  expect(driven.add(ID, producer)).toBe(Errors.NONE);
  expect(driven.add(ID, producer, 2, 'other')).toBe(Errors.NONE);
  const next = driven.end(ID, producer, true);
  expect(next).toEqual({ errorCode: 0, producerId: 100, producerEpoch: 1 });
  expect(driven.state(ID)).toBe('PrepareCommit');
  expect(driven.add(ID, next)).toBe(Errors.CONCURRENT_TRANSACTIONS);
  expect(driven.complete()).toMatchObject({ producerEpoch: 1, committed: true, coordinatorEpoch: 1, version: 2 });
  expect(driven.state(ID)).toBe('CompleteCommit');
  expect(driven.add(ID, next)).toBe(Errors.NONE);
});

test('former clients keep their epoch from one transaction to the next', () => {
  const driven = new DrivenTransactions();
  const producer = driven.init(ID);
  for (const committed of [true, false]) {
    driven.add(ID, producer, 1);
    expect(driven.end(ID, producer, committed, 1)).toEqual(producer);
    expect(driven.complete()).toMatchObject({ producerEpoch: 0, committed, version: 1 });
    expect(driven.end(ID, producer, committed, 1).errorCode).toBe(Errors.NONE);
    expect(driven.end(ID, producer, !committed, 1).errorCode).toBe(Errors.INVALID_TXN_STATE);
  }
});

describe('a request whose answer was lost is asked again', () => {
  test('the end of a transaction', () => {
    const driven = new DrivenTransactions();
    const producer = driven.init(ID);
    driven.add(ID, producer);
    const next = driven.end(ID, producer, true);
    driven.complete();
    driven.failOver();
    expect(driven.end(ID, producer, true)).toEqual(next);
    expect(driven.end(ID, producer, false).errorCode).toBe(Errors.INVALID_TXN_STATE);
  });

  test('an empty one, too', () => {
    const driven = new DrivenTransactions();
    const producer = driven.init(ID);
    for (const committed of [true, false]) {
      const next = driven.end(ID, producer, committed);
      expect(next.producerEpoch).toBe(producer.producerEpoch + 1);
      expect(driven.end(ID, producer, committed)).toEqual(next);
      Object.assign(producer, next);
    }
  });

  test('the epoch that follows an error', () => {
    const driven = new DrivenTransactions();
    const producer = driven.init(ID);
    const next = driven.init(ID, producer);
    expect(next.producerEpoch).toBe(1);
    expect(driven.init(ID, producer)).toEqual(next);
  });
});

describe('a zombie', () => {
  test('gets neither the epoch of its successor nor a transaction', () => {
    const driven = new DrivenTransactions();
    const zombie = driven.init(ID);
    const successor = driven.init(ID);
    expect(successor.producerEpoch).toBe(1);
    expect(driven.init(ID, zombie).errorCode).toBe(Errors.PRODUCER_FENCED);
    expect(driven.add(ID, zombie)).toBe(Errors.PRODUCER_FENCED);
    expect(driven.end(ID, zombie, true).errorCode).toBe(Errors.PRODUCER_FENCED);
    driven.add(ID, successor);
    expect(driven.init(ID, zombie).errorCode).toBe(Errors.PRODUCER_FENCED);
    expect(driven.end(ID, zombie, false).errorCode).toBe(Errors.PRODUCER_FENCED);
    expect(driven.state(ID)).toBe('Ongoing');
  });

  test('leaves a transaction that its successor has aborted first', () => {
    const driven = new DrivenTransactions();
    const zombie = driven.init(ID);
    driven.add(ID, zombie);
    expect(driven.init(ID).errorCode).toBe(Errors.CONCURRENT_TRANSACTIONS);
    expect(driven.init(ID).errorCode).toBe(Errors.CONCURRENT_TRANSACTIONS);
    expect(driven.complete()).toMatchObject({ producerEpoch: 1, committed: false });
    expect(driven.init(ID)).toMatchObject({ errorCode: 0, producerEpoch: 2 });
    expect(driven.init(ID, zombie).errorCode).toBe(Errors.PRODUCER_FENCED);
  });
});

test('a producer that asks for a new epoch in its own transaction gets one, raised once', () => {
  const driven = new DrivenTransactions();
  const producer = driven.init(ID);
  driven.add(ID, producer);
  expect(driven.init(ID, producer).errorCode).toBe(Errors.CONCURRENT_TRANSACTIONS);
  driven.complete();
  expect(driven.init(ID, producer)).toMatchObject({ errorCode: 0, producerEpoch: 1 });
});

describe('a transaction that is open for too long', () => {
  test('is aborted with a new epoch; its producer may abort it itself, and go on', () => {
    const driven = new DrivenTransactions();
    const producer = driven.init(ID);
    driven.add(ID, producer);
    driven.pass(59_999);
    expect(driven.state(ID)).toBe('Ongoing');
    driven.pass(1);
    expect(driven.state(ID)).toBe('PrepareAbort');
    expect(driven.complete()).toMatchObject({ producerEpoch: 1, committed: false });
    expect(driven.end(ID, producer, true).errorCode).toBe(Errors.TRANSACTION_ABORTABLE);
    expect(driven.end(ID, producer, false)).toMatchObject({ errorCode: 0, producerEpoch: 1 });
  });

  test('has its whole time again after a failover, and counts from its own beginning', () => {
    const driven = new DrivenTransactions();
    const producer = driven.init(ID);
    driven.add(ID, producer);
    const next = driven.end(ID, producer, true);
    driven.complete();
    driven.pass(50_000);
    driven.add(ID, next);
    driven.pass(50_000);
    expect(driven.state(ID)).toBe('Ongoing');
    driven.failOver();
    driven.pass(50_000);
    expect(driven.state(ID)).toBe('Ongoing');
    driven.pass(10_000);
    expect(driven.state(ID)).toBe('PrepareAbort');
  });

  test('is aborted later when no replica takes the record', () => {
    const driven = new DrivenTransactions();
    driven.add(ID, driven.init(ID));
    driven.refuses = true;
    driven.now = (driven.now + 60_000) as typeof driven.now;
    driven.shard.tick({ now: driven.now, wall: 0 as never, retentionTime: 0 as never });
    driven.refuses = false;
    driven.pass(0);
    expect(driven.state(ID)).toBe('PrepareAbort');
  });
});

test('another coordinator sends the markers of a decision again, under its own epoch', () => {
  const driven = new DrivenTransactions();
  const producer = driven.init(ID);
  driven.add(ID, producer);
  driven.end(ID, producer, true);
  driven.failOver();
  expect(driven.complete()).toMatchObject({ producerEpoch: 1, committed: true, coordinatorEpoch: 2 });
  expect(driven.state(ID)).toBe('CompleteCommit');
});

test('word of an older round ends nothing', () => {
  const driven = new DrivenTransactions();
  const producer = driven.init(ID);
  driven.add(ID, producer);
  const next = driven.end(ID, producer, true);
  const old = driven.complete();
  driven.add(ID, next);
  driven.end(ID, next, false);
  driven.call('completeTransaction', old);
  expect(driven.state(ID)).toBe('PrepareAbort');
});

describe('when all epochs of a producer id are used up', () => {
  const used = (driven: DrivenTransactions) => {
    let producer = driven.init(ID);
    while (producer.producerEpoch < 32_766) producer = driven.end(ID, producer, true);
    return producer;
  };

  test('the transaction ends under the old id and the producer goes on with a new one', () => {
    const driven = new DrivenTransactions();
    const last = used(driven);
    driven.add(ID, last);
    driven.lacksIds = true;
    expect(driven.end(ID, last, true).errorCode).toBe(Errors.COORDINATOR_LOAD_IN_PROGRESS);
    driven.lacksIds = false;
    const next = driven.end(ID, last, true);
    expect(next).toEqual({ errorCode: 0, producerId: 101, producerEpoch: 0 });
    expect(driven.complete()).toMatchObject({ producerId: 100, producerEpoch: 32_767 });
    driven.failOver();
    expect(driven.end(ID, last, true)).toEqual(next);
    expect(driven.init(ID, last)).toEqual(next);
    expect(driven.add(ID, next)).toBe(Errors.NONE);
  });

  test('so it does after a timeout, and without a transaction', () => {
    const driven = new DrivenTransactions();
    driven.add(ID, used(driven));
    driven.pass(60_000);
    expect(driven.complete()).toMatchObject({ producerId: 100, producerEpoch: 32_767 });
    const next = driven.init(ID);
    expect(next).toEqual({ errorCode: 0, producerId: 101, producerEpoch: 1 });
    const other = new DrivenTransactions();
    const last = used(other);
    expect(other.init(ID, last)).toEqual({ errorCode: 0, producerId: 101, producerEpoch: 0 });
    expect(other.init(ID, last)).toEqual({ errorCode: 0, producerId: 101, producerEpoch: 0 });
  });
});

test('partitions are verified against the open transaction', () => {
  const driven = new DrivenTransactions();
  const producer = driven.init(ID);
  const verify = (partition: number, epoch = producer.producerEpoch) =>
    driven.call('verifyPartitions', {
      transactionalId: ID,
      producerId: producer.producerId,
      producerEpoch: epoch,
      partitions: [{ topic: 'topic', partitionIds: [partition] }],
    }).errorCode;
  expect(verify(0)).toBe(Errors.TRANSACTION_ABORTABLE);
  driven.add(ID, producer, 1);
  expect([verify(0), verify(1), verify(0, 7)]).toEqual([
    0,
    Errors.TRANSACTION_ABORTABLE,
    Errors.INVALID_PRODUCER_EPOCH,
  ]);
});

test('ids nobody uses are forgotten, but never with something open', () => {
  const driven = new DrivenTransactions({ 'transactional.id.expiration.ms': 10_000_000 });
  for (let i = 0; i < 2_500; i++) driven.init(`idle-${i}`);
  const producer = driven.call('initProducerId', {
    transactionalId: ID,
    timeoutMs: 900_000,
    producerId: -1 as ProducerId,
    producerEpoch: -1,
  });
  driven.pass(9_000_000);
  expect(driven.state('idle-0')).toBe('Empty');
  driven.add(ID, producer);
  driven.pass(800_000);
  expect(driven.state(ID)).toBe('Ongoing');
  driven.pass(10_000_000);
  expect([driven.state('idle-0'), driven.state('idle-2499')]).toEqual(['', '']);
  expect(driven.state(ID)).toBe('PrepareAbort');
});

test('a timeout that the broker does not allow is refused', () => {
  const driven = new DrivenTransactions();
  const asked = { transactionalId: ID, producerId: -1 as ProducerId, producerEpoch: -1 };
  for (const timeoutMs of [0, -1, 900_001])
    expect(driven.call('initProducerId', { ...asked, timeoutMs }).errorCode).toBe(Errors.INVALID_TRANSACTION_TIMEOUT);
});

test('what the log does not take changes nothing', () => {
  const driven = new DrivenTransactions();
  const producer = driven.init(ID);
  driven.refuses = true;
  expect(driven.init(ID).errorCode).toBe(Errors.COORDINATOR_NOT_AVAILABLE);
  expect(driven.add(ID, producer)).toBe(Errors.COORDINATOR_NOT_AVAILABLE);
  driven.refuses = false;
  expect(driven.add(ID, producer)).toBe(Errors.NONE);
});
