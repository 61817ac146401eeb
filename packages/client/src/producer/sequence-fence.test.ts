import { Errors, type MoldauError } from '@moldau/core';
import { expect, test } from 'vitest';
import { startHarness } from '../testing/client-harness.ts';

const SEEDS = 300;
const BURSTS = 12;

/**
 * Sends numbered records to a partition that delays attempts at random, rejects a changing record, and loses responses.
 * Like the brokers of older releases, it validates a batch before it detects a duplicate.
 */
async function run(seed: number) {
  const { world, brokers, cluster } = startHarness({ retryBackoffMs: 1, retryBackoffMaxMs: 5 }, seed);
  const partition = brokers.create('web', 1)[0]!;
  const { random } = world.ports;
  const append = partition.append.bind(partition);
  const delayed: Buffer[] = [];
  const outcomes: (number | MoldauError | undefined)[] = [];
  const deliverDelayed = () => {
    partition.poison = undefined;
    for (const bytes of delayed) if (random.integer(4) > 0) append(bytes, partition.leader);
  };
  let invalid = 0;
  partition.append = (bytes, broker) => {
    if (random.integer(5) === 0) deliverDelayed();
    if (random.integer(4) === 0) invalid = outcomes.indexOf(undefined) + random.integer(3);
    if (random.integer(20) === 0) brokers.elect(partition, 1 + random.integer(3));
    partition.poison = String(invalid);
    if (random.integer(3) > 0) return append(bytes, broker);
    delayed.push(Buffer.from(bytes));
    return { error: Errors.REQUEST_TIMED_OUT, baseOffset: -1 };
  };
  // In every other run, batches also fail because they have used up their retries.
  const producer = cluster.producer(seed % 2 === 0 ? { retries: 3 } : {});
  for (let burst = 0; burst < BURSTS; burst++) {
    for (let left = 1 + random.integer(4); left > 0; left--) {
      const number = outcomes.push(undefined) - 1;
      producer.enqueue({ topic: 'web', value: String(number) }, (error, at) => {
        outcomes[number] = error ?? at!.offset;
      });
    }
    const flushed = producer.flush();
    if (random.integer(4) === 0) await world.settle(flushed);
  }
  await world.settle(producer.close());
  deliverDelayed();
  return { outcomes, log: partition.records.map(({ value }) => Number(String(value))) };
}

test('delayed attempts of rejected batches neither duplicate, reorder nor lose a record', async () => {
  const kinds = new Set<string>();
  for (let seed = 1; seed <= SEEDS; seed++) {
    const { outcomes, log } = await run(seed);
    expect(log, `seed ${seed}`).toEqual([...new Set(log)].sort((a, b) => a - b));
    const misplaced = outcomes.filter((outcome, number) => typeof outcome !== 'object' && log[outcome!] !== number);
    expect(misplaced, `seed ${seed}`).toEqual([]);
    for (const outcome of outcomes) {
      if (typeof outcome !== 'object') kinds.add('acknowledged');
      else kinds.add(outcome.message.includes('outcome unknown') ? 'outcome unknown' : outcome.error);
    }
  }
  expect([...kinds]).toEqual(expect.arrayContaining(['acknowledged', 'INVALID_RECORD', 'outcome unknown']));
});

test('a written batch fails with an unknown outcome if the broker keeps rejecting its retry', async () => {
  const { world, brokers, cluster } = startHarness({ requestTimeoutMs: 2000 });
  const partition = brokers.create('web', 1)[0]!;
  const producer = cluster.producer();
  await world.settle(producer.send({ topic: 'web', value: '0' }));
  brokers.holdResponses(1);
  const sent = ['a', 'b'].map((value) => producer.send({ topic: 'web', value }).catch((error: MoldauError) => error));
  await world.until(() => partition.endOffset === 3);
  partition.poison = 'b';
  brokers.elect(partition, 2);
  const unknown = { error: 'REQUEST_TIMED_OUT', cause: { error: 'INVALID_RECORD' } };
  expect(await world.settle(Promise.all(sent))).toMatchObject([unknown, unknown]);
  await world.settle(producer.send({ topic: 'web', value: 'c' }));
  expect(partition.records.map(({ value }) => String(value))).toEqual(['0', 'a', 'b', 'c']);
});
