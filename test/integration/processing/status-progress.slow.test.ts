// An application that makes no progress is not running, whatever holds it up. The tests use the simulator's clock.
import { RetriableError, runSink, runSource } from '@moldau/connectors';
import { sleep } from '@moldau/core';
import { consequencesOf } from '@moldau/operations';
import { Scheduler } from '@moldau/processing';
import { expect, test } from 'vitest';
import { NumberSink, NumberSource } from '../../kit/connectors/runners.ts';
import { checking, hanging, inMemory, input, MINUTE, startNode } from './status-node.ts';

test('a hung sink is stalled until its write returns', async () => {
  const { nodes, start, send, reaches, read } = await startNode();
  const [sink, write] = [new NumberSink(), Promise.withResolvers<void>()];
  start('one', (client, signal) => runSink(client, 'app', ['in'], sink, { signal }));
  await send(1);
  await nodes.pass(6 * MINUTE);
  expect(await reaches('running', 0)).toMatchObject({ kind: 'sink', lag: 0, counts: { processed: 1 } });
  sink.beforeWrite = () => write.promise;
  await send(2, 3);
  const stalled = await reaches('stalled', 2 * MINUTE - 5000);
  expect(stalled).toMatchObject({ cause: expect.stringMatching(/write of in-\d has not returned for 6\d s/), lag: 2 });
  expect(stalled.tasks.map(({ state }) => state).sort()).toEqual(['running', 'stalled']);
  write.resolve();
  await reaches('running', 30_000);
  const consequences = (action: 'reset-offsets' | 'delete-topics', name: string) =>
    read((lookup) => consequencesOf(lookup, { action, names: [name] }));
  expect(await consequences('reset-offsets', 'app')).toMatchObject([{ kind: 'sink', isRejected: false }]);
  expect(await consequences('delete-topics', 'in')).toMatchObject([{ message: "deleting in stops the sink 'app'" }]);
  expect(await consequences('delete-topics', 'out')).toEqual([]);
});

test('the recovery of one partition does not hide the stall of another', async () => {
  const { nodes, as, start, reaches, describe } = await startNode();
  const [sink, failing] = [new NumberSink(), new Set([0, 1])];
  sink.beforeWrite = ({ partition }) => failing.has(partition) && Promise.reject(new RetriableError('locked'));
  start('one', (client, signal) => runSink(client, 'app', ['in'], sink, { signal }));
  await as((client) => client.producer().sendMany([0, 1].map((partition) => ({ topic: 'in', partition, value: '1' }))));
  await reaches('stalled', MINUTE);
  failing.delete(0);
  await nodes.pass(MINUTE);
  expect(await describe()).toMatchObject({ state: 'stalled', tasks: [{ state: 'running' }, { state: 'stalled' }] });
});

test('a slow sink is behind, but one that receives old events at once is not', async () => {
  const { nodes, as, start, reaches, describe } = await startNode();
  const sink = new NumberSink();
  start('one', (client, signal, ports) => {
    sink.beforeWrite = () => sleep(ports, 10_000);
    return runSink(client, 'app', ['in'], sink, { signal, maxRecords: 1, status: { behindMs: MINUTE } });
  });
  await reaches('running', MINUTE);
  const send = (count: number) =>
    as((client, { clock }) => {
      const record = { topic: 'in', partition: 0, value: '1', timestamp: clock.wall() - 60 * MINUTE };
      return client.producer().sendMany(Array.from({ length: count }, () => record));
    });
  await nodes.pass(2 * MINUTE);
  await send(3);
  for (let check = 0; check < 8; check++, await nodes.pass(5000)) expect((await describe()).state).toBe('running');
  await send(30);
  expect((await reaches('behind', 2 * MINUTE)).cause).toMatch(/^records of in-0 have waited for \d+ s$/);
});

test('a topology whose step hangs is behind', async () => {
  const { run, send, reaches } = await startNode();
  run('one', hanging(60 * MINUTE));
  await reaches('running', MINUTE);
  await send(1);
  expect(await reaches('behind', 6 * MINUTE)).toMatchObject({ cause: expect.stringContaining('records of in-') });
});

test.for(['sink', 'topology'])('a %s is behind while an open transaction blocks its input', async (kind) => {
  const { nodes, start, run, send, reaches } = await startNode();
  if (kind === 'topology') run('one', checking());
  else start('one', (client, signal) => runSink(client, 'app', ['in'], new NumberSink(), { signal }));
  await send(1);
  await reaches('running', MINUTE);
  start('open', (client, _, ports) =>
    client.producer({ transactionalId: 'open', transactionTimeoutMs: 15 * MINUTE }).transaction(async (tx) => {
      await tx.send({ topic: input, key: 'k', value: 2 });
      await sleep(ports, 7 * MINUTE);
    }),
  );
  await nodes.pass(4 * MINUTE);
  await reaches('running', 0);
  expect((await reaches('behind', 2 * MINUTE)).cause).toMatch(/^records of in-\d have waited for 3\d\d s$/);
  await reaches('running', 3 * MINUTE);
});

test('a source is behind while the other system retains more and more, and it commits nothing', async () => {
  const { nodes, start, reaches } = await startNode();
  const numbers = new NumberSource('out', 1);
  start('one', (client, signal) => runSource(client, 'app', numbers, { signal, status: { behindMs: MINUTE } }));
  await reaches('running', MINUTE);
  numbers.reads[0]!.retains!(1);
  await nodes.pass(2 * MINUTE);
  await reaches('running', 0);
  for (let bytes = 2; bytes < 16; bytes++, await nodes.pass(5000)) numbers.reads[0]!.retains!(bytes);
  expect((await reaches('behind', 0)).cause).toMatch(/^records of the other system have waited for 6\d s$/);
  numbers.grow(2);
  await reaches('running', 25_000);
});

test('a source is not running while it waits for its position', async () => {
  const { nodes, start, reaches, describe } = await startNode();
  const join = (machine: string) =>
    start(machine, (client, signal) => runSource(client, 'app', new NumberSource('out', 1), { signal }));
  const first = join('one');
  await reaches('running', MINUTE);
  join('two');
  start('open', (client) =>
    client.producer({ transactionalId: 'open', transactionTimeoutMs: 15 * MINUTE }).transaction(async (tx) => {
      await tx.send({ topic: 'app.tasks', partition: 0, key: 'x', value: null });
      await new Promise(() => {});
    }),
  );
  await nodes.pass(30_000);
  first.abort();
  await nodes.pass(MINUTE);
  expect(await describe()).toMatchObject({ state: 'restoring', cause: 'task 0 is reading its position' });
});

test.for(['topology', 'sink'])(
  'a %s that is killed at the same record again and again is never running',
  async (kind) => {
    const { nodes, as, start, run, send, describe } = await startNode();
    const sink = new NumberSink();
    sink.beforeWrite = () => new Promise(() => {});
    await send(1);
    for (const machine of ['one', 'two']) {
      if (kind === 'topology') run(machine, hanging(60 * MINUTE));
      else start(machine, (client, signal) => runSink(client, 'app', ['in'], sink, { signal }));
      await nodes.pass(55_000);
      expect(await describe()).toMatchObject({ state: 'restoring', members: 1 });
      nodes.machine(machine).crash('process');
      await nodes.pass(MINUTE);
    }
    expect((await describe()).reportedAt).not.toBeNull();
    const [healthy] = await as(({ admin }) =>
      admin.listOffsets([{ topic: 'app.moldau-status', partition: 0, at: 'end' }]),
    );
    expect(healthy!.offset).toBe(0);
  },
);

test('a topology in a crash loop is never running', async () => {
  const { nodes, start, send, reaches, describe } = await startNode();
  start('one', async (client) => {
    for (;;)
      await hanging(30_000)
        .run(client, { stateDir: 'state' })
        .catch(() => {});
  });
  await reaches('running', MINUTE);
  await send(1);
  await reaches('failed', MINUTE);
  const seen = new Set<string>();
  for (let check = 0; check < 15; check++, await nodes.pass(7000)) {
    const { state, members } = await describe();
    if (members === 1) seen.add(state);
  }
  // A new process is unknown until its first report.
  expect([...seen].sort()).toEqual(['failed', 'unknown']);
});

test.for([0, 1])(
  'a restarted source stays failed until it commits, or for five minutes (%i records)',
  async (count) => {
    const { nodes, start, reaches } = await startNode();
    const numbers = new NumberSource('out', 0);
    start('one', async (client, signal, ports) => {
      const next = () => sleep(ports, 10_000).then(() => Promise.reject(new Error('unreadable')));
      await runSource(client, 'app', { read: () => ({ [Symbol.asyncIterator]: () => ({ next }) }) }).catch(() => {});
      await runSource(client, 'app', numbers, { signal });
    });
    await nodes.pass(4 * MINUTE);
    expect(await reaches('failed', 0)).toMatchObject({ members: 1, cause: expect.stringContaining('unreadable') });
    numbers.grow(count);
    await reaches('running', count > 0 ? 25_000 : 2 * MINUTE);
  },
);

test('a scheduler counts its jobs, and is behind when one is overdue', async () => {
  const { nodes, as, run, reaches, describe } = await startNode();
  const jobs = new Scheduler('app', { partitions: 2 }, inMemory, () => 0);
  run('one', jobs);
  expect(await reaches('running', MINUTE)).toMatchObject({
    kind: 'scheduler',
    requests: ['run'],
    jobs: { count: 0, firstTimer: null },
  });
  const at = await as(async (client, { clock }) => {
    const producer = client.producer();
    const sender = { send: (record: never) => producer.send(record), now: () => clock.wall() };
    const first = Math.floor(clock.wall()) + 2 * MINUTE;
    for (const [index, id] of ['a', 'b', 'c', 'b', 'd'].entries())
      await jobs.schedule(sender, { id, at: first + index, record: { topic: 'out', value: id } });
    await jobs.cancel(sender, 'd');
    return first;
  });
  for (const waitMs of [21_000, 40_000]) {
    await nodes.pass(waitMs);
    expect(await describe()).toMatchObject({ state: 'running', lag: 0, jobs: { count: 3, firstTimer: at } });
  }
  // A timer waits for the requests before its time, and so for their transaction.
  nodes.startClient('open', ['a'], (client) =>
    client.producer({ transactionalId: 'open', transactionTimeoutMs: 15 * MINUTE }).transaction(async (tx) => {
      for (const partition of [0, 1]) await tx.send({ topic: 'app.requests', partition, key: 'x', value: null });
      await new Promise(() => {});
    }),
  );
  await nodes.pass(MINUTE);
  await reaches('behind', 6 * MINUTE);
  await nodes.pass(MINUTE);
  expect((await describe()).cause).toMatch(/^a job of task \d has been due for 3\d\d s$/);
});
