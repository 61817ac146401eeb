import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';
import { moldau, start } from '../../kit/programs/moldau.ts';

const EXPORT = ['consume', 'orders', '--from-beginning', '--timeout'];

test('consume --timeout waits for a transaction that was open at its start, and fails if that stays open', async () => {
  await using cluster = await startCluster({ brokers: 1 });
  const client = await cluster.client();
  await client.admin.createTopic({ name: 'orders', partitions: 1 });
  const send = (value: string) => client.producer().send({ topic: 'orders', value });
  const startExport = async (timeout: string) => {
    const child = start([...EXPORT, timeout], cluster.bootstrap);
    const closed = once(child, 'exit');
    await once(child.stdout!, 'readable');
    return { result: Promise.all([closed.then(([code]) => code), text(child.stdout!)]) };
  };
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
