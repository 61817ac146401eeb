import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';
import { moldau, start } from '../../kit/programs/moldau.ts';

const EXPORT = ['consume', 'orders', '--from-beginning', '--timeout'];

/** Resolves when the command has printed its first record. */
async function startPrinting(words: string[], bootstrap: string) {
  const child = start(words, bootstrap);
  const closed = once(child, 'exit');
  await once(child.stdout!, 'readable');
  return { result: Promise.all([closed.then(([code]) => code), text(child.stdout!)]) };
}

test('consume --timeout waits for a transaction that was open at its start, and fails if that stays open', async () => {
  await using cluster = await startCluster({ brokers: 1 });
  const client = await cluster.client();
  await client.admin.createTopic({ name: 'orders', partitions: 1 });
  const send = (value: string) => client.producer().send({ topic: 'orders', value });
  const startExport = (timeout: string) => startPrinting([...EXPORT, timeout], cluster.bootstrap);
  await send('before');
  const earlier = await startExport('2s');
  const waiting = await client.producer({ transactionalId: 'slow' }).transaction(async (transaction) => {
    await transaction.send({ topic: 'orders', value: 'open' });
    await send('after');
    const run = (...words: string[]) => moldau(words, '', cluster.bootstrap);
    const held = run(...EXPORT, '200ms');
    expect(await earlier.result).toEqual([0, 'before\n']);
    expect(await run(...EXPORT, '1s', '--isolation', 'read_uncommitted')).toMatchObject({ code: 0 });
    expect(await run('consume', 'orders', '--timeout', '200ms')).toMatchObject({ code: 0 });
    expect(await held).toEqual({
      code: 1,
      stdout: 'before\n',
      stderr: expect.stringMatching(/open transaction.*orders-0/),
    });
    return await startExport('1ms');
  });
  expect(await waiting.result).toEqual([0, 'before\nopen\nafter\n']);
});

test('so does consume --queue, unless the queue reads uncommitted records', async () => {
  await using cluster = await startCluster({ brokers: 1 });
  const client = await cluster.client();
  await client.admin.createTopic({ name: 'orders', partitions: 1 });
  for (const group of ['earlier', 'held', 'waiting', 'uncommitted']) {
    const isolation = group === 'uncommitted' ? 'read_uncommitted' : 'read_committed';
    await client.admin.createQueue({ group, topics: ['orders'], isolation });
  }
  const send = (value: string) => client.producer().send({ topic: 'orders', value });
  const drain = (queue: string, timeout: string) => ['consume', 'orders', '--queue', queue, '--timeout', timeout];
  const run = (queue: string) => moldau(drain(queue, '200ms'), '', cluster.bootstrap);
  await send('before');
  const earlier = await startPrinting(drain('earlier', '2s'), cluster.bootstrap);
  const waiting = await client.producer({ transactionalId: 'slow' }).transaction(async (transaction) => {
    await transaction.send({ topic: 'orders', value: 'open' });
    await send('after');
    const held = run('held');
    expect(await earlier.result).toEqual([0, 'before\n']);
    expect(await run('uncommitted')).toMatchObject({ code: 0, stdout: 'before\nopen\nafter\n' });
    expect(await held).toEqual({
      code: 1,
      stdout: 'before\n',
      stderr: expect.stringMatching(/open transaction.*orders-0/),
    });
    return await startPrinting(drain('waiting', '1ms'), cluster.bootstrap);
  });
  expect(await waiting.result).toEqual([0, 'before\nopen\nafter\n']);
});
