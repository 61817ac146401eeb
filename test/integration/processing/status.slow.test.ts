// What applications report, and the state that a reader derives from it, on the simulator's clock.
import { Cluster, json, text, topic } from '@moldau/client';
import { RetriableError, resetSource, runSink, runSource, type Source } from '@moldau/connectors';
import { type Ports, type StatusReport, sleep } from '@moldau/core';
import { KafkaTransport } from '@moldau/kafka-transport';
import { type ApplicationLookup, consequencesOf, describeApplication, listApplications } from '@moldau/operations';
import { Scheduler, Topology, type TopologyRunOptions } from '@moldau/processing';
import { expect, test } from 'vitest';
import { applicationLookup } from '../../../packages/cli/src/client/application-lookup.ts';
import { MemoryStateDirectory } from '../../../packages/processing/src/state/memory-state-directory.ts';
import { CLIENT_PORT, PEER_PORT } from '../../../packages/simulator/src/cluster/node-options.ts';
import { ScriptedNodes } from '../../../packages/simulator/src/cluster/scripted-nodes.ts';
import { NumberSink, NumberSource, upTo } from '../../kit/connectors/runners.ts';

const MINUTE = 60_000;
const codecs = { key: text, value: json<number>() };
const [input, output] = [topic('in', codecs), topic('out', codecs)];
const inMemory = async () => new MemoryStateDirectory();
const SETTINGS = {
  'node.id': 1,
  'controller.quorum.voters': `1@a:${PEER_PORT}`,
  'offsets.topic.num.partitions': 1,
  'offsets.topic.replication.factor': 1,
  'transaction.state.log.num.partitions': 1,
  'transaction.state.log.replication.factor': 1,
  'transaction.state.log.min.isr': 1,
};

function overKafka(ports: Ports): Cluster {
  const bootstrap = [`a:${CLIENT_PORT}`];
  const settings = { bootstrapServers: bootstrap, requestTimeoutMs: 30_000 };
  const transport = new KafkaTransport(ports, { settings, idleMs: MINUTE, metadataMaxAgeMs: 30_000 });
  return new Cluster({ bootstrap }, { ...ports, transport, isKafka: true });
}

async function startNode() {
  const nodes = new ScriptedNodes();
  nodes.start('a', SETTINGS);
  await nodes.ready('a');
  const as = <Result>(work: (client: Cluster, ports: Ports) => Promise<Result>) => nodes.asClient('a', work);
  await as(({ admin }) => admin.createTopics(['in', 'out', 'letters'].map((name) => ({ name, partitions: 2 }))));
  const read = <Result>(work: (lookup: ApplicationLookup) => Promise<Result>) =>
    as((client, { clock }) =>
      work({ ...applicationLookup(client), signal: new AbortController().signal, now: () => clock.wall() }),
    );
  const describe = (name = 'app') => read((lookup) => describeApplication(lookup, name));
  /** Resolves to the first description with this state, and fails if that takes longer. */
  const reaches = async (state: string, withinMs: number) => {
    for (const until = nodes.scheduler.now + withinMs; ; await nodes.pass(5000)) {
      const described = await describe().catch(() => undefined);
      if (described?.state === state) return described;
      if (nodes.scheduler.now >= until) expect.unreachable(`it is ${described?.state}: ${described?.cause}`);
    }
  };
  const ends: string[] = [];
  const start = (machine: string, run: (client: Cluster, signal: AbortSignal, ports: Ports) => Promise<void>) => {
    const ending = new AbortController();
    nodes.startClient(machine, ['a'], (client, ports) =>
      run(client, ending.signal, ports).then(
        () => ends.push('stopped'),
        (error) => ends.push(error.message),
      ),
    );
    return ending;
  };
  const run = (machine: string, app: Topology, options: TopologyRunOptions = {}) =>
    start(machine, (client, signal) => app.run(client, { stateDir: 'state', signal, ...options }));
  const send = (...values: number[]) =>
    as((client) => client.producer().sendMany(values.map((value) => ({ topic: input, key: 'k', value }))));
  const topics = async () => (await as(({ admin }) => admin.metadata())).topics.map(({ name }) => name);
  return { nodes, as, read, describe, reaches, start, run, send, ends, topics };
}

/** It fails at a negative number. */
function checking(): Topology {
  const app = new Topology('app', inMemory);
  const check = (value: number) => {
    if (value < 0) throw new RangeError(`secret ${value}`);
    return value;
  };
  app.stream(input).map(check).to(output);
  return app;
}

function hanging(timeoutMs: number): Topology {
  const app = new Topology('app', inMemory);
  app
    .stream(input)
    .mapAsync(() => new Promise<number>(() => {}), { timeoutMs })
    .to(output);
  return app;
}

test('a topology reports its steps, and has no lag while it is idle', async () => {
  const { nodes, as, run, reaches, describe } = await startNode();
  const app = new Topology('app', inMemory);
  const count = { state: codecs.value, initial: () => 0, add: (total: number) => total + 1 };
  app
    .stream(input)
    .map((value) => value)
    .map((value) => Number(BigInt(value)))
    .keyBy('all', () => 'all', codecs)
    .window('per-second', { sizeMs: 1000, ...count })
    .map(({ value }) => value)
    .to(output);
  run('one', app, { deadLetterTopic: 'letters' });
  await reaches('running', MINUTE);
  const send = (value: number, ageMs: number) =>
    as((client, { clock }) =>
      client.producer().send({ topic: input, key: 'k', value, timestamp: clock.wall() - ageMs }),
    );
  for (const value of [1, 2, 0.5]) await send(value, 0);
  await nodes.pass(21_000);
  expect((await describe()).steps[0]!.rate).toBeCloseTo(3 / 20, 1);
  await send(4, 10 * MINUTE);
  await nodes.pass(6 * MINUTE);
  const described = await describe();
  expect(described).toMatchObject({ kind: 'topology', state: 'running', cause: null, members: 1, lag: 0, jobs: null });
  expect(described.counts).toEqual({ processed: 4, late: 1, deadLetters: 1 });
  expect(described.tasks.map(({ task, state, lag }) => `${task} ${state} ${lag}`)).toEqual([
    '0 running 0',
    '1 running 0',
  ]);
  expect(
    described.steps.map(
      (step) => `${step.kind} ${step.parents} ${step.records} ${step.rate} ${step.late} ${step.deadLetters}`,
    ),
  ).toEqual([
    'stream  4 0 0 0',
    'transform 0 4 0 0 0',
    'transform 1 3 0 0 1',
    'send 2 3 0 0 0',
    'receive 3 3 0 0 0',
    'stateful 4 1 0 1 0',
    'transform 5 1 0 0 0',
    'sink 6 1 0 0 0',
  ]);
  expect(described.steps[5]!.watermark).toBeGreaterThan(described.reportedAt! - MINUTE);
  expect(described.topics.map(({ topic, role }) => `${topic} ${role}`)).toEqual([
    'in input',
    'app.all.repartition internal',
    'app.per-second.changelog internal',
    'out output',
    'app.tasks internal',
    'app.late late',
    'letters dead-letters',
    'app.moldau-status internal',
  ]);
});

test('a failure is shown with its cause, stays among the errors, and ends with a reset', async () => {
  const { nodes, as, run, send, reaches, describe, ends, topics } = await startNode();
  await send(-1);
  run('one', checking());
  const failed = await reaches('failed', 2 * MINUTE);
  expect(failed).toMatchObject({ cause: ends[0], members: 0, errors: [{ code: 'INVALID_RECORD', message: ends[0] }] });
  expect(failed.cause).toContain('secret -1');
  const ending = run('two', checking(), { deadLetterTopic: 'letters' });
  await reaches('running', MINUTE);
  await nodes.pass(5 * MINUTE);
  expect((await describe()).errors).toEqual(failed.errors);
  ending.abort();
  expect(await reaches('stopped', 10_000)).toMatchObject({ tasks: [], steps: [{ rate: null }, {}, {}] });
  await as((client) => checking().reset(client));
  expect(await topics()).toEqual(['in', 'letters', 'out']);
});

test('an application can report only the codes of its errors, or nothing', async () => {
  const { nodes, run, send, reaches, ends, topics } = await startNode();
  await send(-1);
  run('one', checking(), { status: false });
  await nodes.until('the run has failed', () => ends.length > 0);
  expect(await topics()).not.toContain('app.moldau-status');
  run('two', checking(), { status: { errors: 'codes' } });
  const failed = await reaches('failed', MINUTE);
  expect(failed).toMatchObject({ cause: 'INVALID_RECORD', errors: [{ message: null }] });
  expect(JSON.stringify(failed)).not.toContain('secret');
});

test('a run that fails its checks creates no topic', async () => {
  const { nodes, run, ends, topics } = await startNode();
  run('one', checking(), { deadLetterTopic: 'missing' });
  await nodes.until('the run has failed', () => ends.length > 0);
  expect(await topics()).toEqual(['in', 'letters', 'out']);
});

test.for(['topology', 'sink'])('a %s is running only while every member reports', async (kind) => {
  const { nodes, start, run, reaches, describe } = await startNode();
  const join = (machine: string, status?: false) =>
    kind === 'sink'
      ? start(machine, (client, signal) => runSink(client, 'app', ['in'], new NumberSink(), { signal, status }))
      : run(machine, checking(), { status });
  for (const machine of ['one', 'two', 'standby']) join(machine);
  await nodes.pass(MINUTE);
  expect(await describe()).toMatchObject({ kind, state: 'running', members: 3 });
  const silent = join('silent', false);
  await nodes.pass(5000);
  for (let check = 0; check < 12; check++, await nodes.pass(7000))
    expect(await describe()).toMatchObject({ state: 'unknown', members: 4, requests: [] });
  silent.abort();
  await reaches('running', MINUTE);
});

test.for(['moldau', 'kafka'])("a member is never judged by its predecessor's report, over %s", async (protocol) => {
  const { nodes, as, start, reaches, describe } = await startNode();
  const member = async () => (await as(({ admin }) => admin.describeGroups(['app'])))[0]!.members[0]?.id;
  const join = (machine: string, status?: false) =>
    start(machine, (own, signal, ports) => {
      const client = protocol === 'kafka' ? overKafka(ports) : own;
      return runSink(client, 'app', ['in'], new NumberSink(), { signal, status, instanceId: 'pod' });
    });
  join('one');
  const { reportedAt } = await reaches('running', MINUTE);
  const killed = await member();
  nodes.machine('one').crash('process');
  const silent = join('two', false);
  while ([killed, undefined].includes(await member())) await nodes.pass(1000);
  expect(await describe()).toMatchObject({ state: 'unknown', members: 1, tasks: [] });
  expect(await as(async (_, { clock }) => clock.wall() - reportedAt!)).toBeLessThan(MINUTE);
  silent.abort();
  await nodes.pass(5000);
  const third = join('three');
  await reaches('running', MINUTE);
  third.abort();
  await nodes.pass(2000);
  expect((await describe()).state).toBe('stopped');
  join('four', false);
  await nodes.pass(5000);
  expect(await describe()).toMatchObject({ state: 'unknown', members: 1 });
});

test('the last report of a process does not describe the members that continue', async () => {
  const { nodes, start, reaches, describe } = await startNode();
  const join = (machine: string, instanceId?: string) =>
    start(machine, (client, signal) => runSink(client, 'app', ['in'], new NumberSink(), { signal, instanceId }));
  const [first] = [join('one'), join('two')];
  await nodes.pass(MINUTE);
  first.abort();
  await nodes.pass(25_000);
  const third = join('three', 'pod');
  for (let check = 0; check < 20; check++, await nodes.pass(1000)) expect((await describe()).state).not.toBe('stopped');
  await reaches('running', MINUTE);
  // The group keeps the partitions of a static member that has left.
  third.abort();
  await nodes.pass(2000);
  expect(await describe()).toMatchObject({ state: 'unknown', members: 2 });
});

test('a sink that knows its member id is not held up by the failed transactions of its client', async () => {
  const { nodes, start, reaches } = await startNode();
  const sink = new NumberSink();
  start('one', async (client, signal, ports) => {
    void runSink(client, 'app', ['in'], sink, { signal, lingerMs: 5000 });
    const [plain, producer] = [client.producer(), client.producer({ transactionalId: 'own' })];
    await producer.transaction((tx) => tx.send({ topic: 'out', value: '1' }));
    await sleep(ports, 10_000);
    for (let value = 0; ; value++, await sleep(ports, 200)) {
      await plain.send({ topic: 'in', partition: 0, value: String(value) });
      await sleep(ports, 20);
      await producer.transaction(() => Promise.reject(new Error('declined'))).catch(() => {});
    }
  });
  await nodes.pass(MINUTE);
  expect(sink.numbers[0]!.length).toBeGreaterThan(150);
  expect(sink.numbers[0]).toEqual(upTo(sink.numbers[0]!.length));
  await reaches('running', 0);
});

test('a killed source is stopped, and one for which the other system retains too much is behind', async () => {
  const { nodes, as, start, reaches, topics } = await startNode();
  const numbers = new NumberSource('out', 3);
  start('one', (client, signal) => runSource(client, 'app', numbers, { signal }));
  await reaches('running', MINUTE);
  numbers.reads[0]!.retains!(2 ** 30);
  expect(await reaches('behind', 20_000)).toMatchObject({
    kind: 'source',
    cause: 'the other system retains 1074 MB for the source',
    lag: null,
    counts: { processed: 3 },
    tasks: [{ retainedBytes: 2 ** 30, committedAt: expect.any(Number) }],
  });
  nodes.machine('one').crash('power');
  expect(await reaches('stopped', 2 * MINUTE)).toMatchObject({ cause: 'its group has no members' });
  await as((client) => resetSource(client, 'app'));
  expect(await topics()).toEqual(['in', 'letters', 'out']);
});

test('a source that cannot reach the other system says so, also while it starts', async () => {
  const { nodes, start, reaches, describe } = await startNode();
  const fail = async () => Promise.reject(new RetriableError('the database is down'));
  const source: Source<number> = { read: () => ({ [Symbol.asyncIterator]: () => ({ next: fail }) }) };
  const ending = start('one', (client, signal) => runSource(client, 'app', source, { signal }));
  expect((await reaches('stalled', MINUTE)).cause).toContain('the database is down');
  ending.abort();
  start('two', (client, signal) => runSource(client, 'app', { ...source, check: fail }, { signal }));
  await nodes.pass(MINUTE);
  expect(await describe()).toMatchObject({ state: 'stopped', cause: expect.stringContaining('the database is down') });
});

test('a hung sink is stalled until its write returns', async () => {
  const { nodes, start, send, reaches, read } = await startNode();
  const [sink, hanging] = [new NumberSink(), Promise.withResolvers<void>()];
  start('one', (client, signal) => runSink(client, 'app', ['in'], sink, { signal }));
  await send(1);
  await nodes.pass(6 * MINUTE);
  expect(await reaches('running', 0)).toMatchObject({ kind: 'sink', lag: 0, counts: { processed: 1 } });
  sink.beforeWrite = () => hanging.promise;
  await send(2, 3);
  const stalled = await reaches('stalled', 2 * MINUTE - 5000);
  expect(stalled).toMatchObject({ cause: expect.stringMatching(/write of in-\d has not returned for 6\d s/), lag: 2 });
  expect(stalled.tasks.map(({ state }) => state).sort()).toEqual(['running', 'stalled']);
  hanging.resolve();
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

test('a run neither fails nor waits long while its reports cannot be written, and sends none of them later', async () => {
  const { nodes, as, run, send, reaches, ends, describe } = await startNode();
  const second = { ...SETTINGS, 'node.id': 2, 'process.roles': 'broker' };
  const app = checking();
  await as((client) =>
    client.producer({ transactionalId: 'first' }).transaction((tx) => tx.send({ topic: 'out', value: '1' })),
  );
  await as(({ admin }) => admin.groupOffsets('app'));
  await as(({ admin }) =>
    admin.createTopic({ name: 'app.tasks', partitions: 2, configs: { 'cleanup.policy': 'compact' } }),
  );
  nodes.start('b', second);
  await nodes.ready('b');
  await as(({ admin }) => admin.createTopic({ name: 'app.moldau-status', assignment: [[2], [2]] }));
  const ending = run('one', app);
  await reaches('running', MINUTE);
  nodes.machine('b').crash('process');
  await nodes.pass(2 * MINUTE);
  await send(1);
  await nodes.until('the record is processed', () => app.status().processed === 1);
  expect(await describe()).toMatchObject({ state: 'unknown', cause: expect.stringContaining('status is unavailable') });
  const since = nodes.scheduler.now;
  ending.abort();
  await nodes.until('the run has ended', () => ends.length === 1);
  expect([ends[0], nodes.scheduler.now - since <= 600]).toEqual(['stopped', true]);
  nodes.start('b', second);
  await nodes.pass(30_000);
  const { reportedAt } = await describe();
  expect(await as(async (_, { clock }) => clock.wall() - reportedAt!)).toBeGreaterThan(2 * MINUTE);
});

test('stale reports, those of another cluster, and other records say nothing', async () => {
  const { nodes, as, run, reaches, describe, read } = await startNode();
  const first = run('one', checking());
  await reaches('running', MINUTE);
  const range = { topic: 'app.moldau-status', partition: 0, from: 0, to: 1 };
  const report: StatusReport = JSON.parse((await read((lookup) => lookup.records(range)))[0]!.value);
  first.abort();
  run('two', checking(), { status: false });
  await reaches('unknown', MINUTE);
  const member = (await as(({ admin }) => admin.describeGroups(['app'])))[0]!.members[0]!.id;
  const write = (value: unknown, to = range.topic) =>
    as((client) => client.producer().send({ topic: to, partition: 0, key: 'process/x', value: JSON.stringify(value) }));
  const own = { ...report, member };
  for (const other of [
    { ...own, cluster: 'other' },
    { ...own, format: 2 },
    { ...own, state: 'fine' },
    { ...own, more: 'x'.repeat(300_000) },
    null,
    'text',
  ]) {
    await write(other);
    expect((await describe()).state).toBe('unknown');
  }
  await write({
    ...own,
    tasks: [null, { task: 'x'.repeat(5000), lag: 'many' }],
    steps: [{ parents: [0, 7, -1], watermark: 1e99 }],
    topics: 7,
  });
  expect(await describe()).toMatchObject({
    state: 'running',
    tasks: [{ task: '' }, { task: 'x'.repeat(1000), lag: null }],
    steps: [{ parents: [], watermark: null }],
  });
  await nodes.pass(MINUTE);
  expect(await describe()).toMatchObject({ state: 'unknown', tasks: [] });
  await as(({ admin }) => admin.createTopic({ name: 'mirrored.moldau-status', partitions: 2 }));
  await write({ ...own, cluster: 'other' }, 'mirrored.moldau-status');
  expect((await read(listApplications)).applications.map(({ name }) => name)).toEqual(['app']);
});

test('a deleted status topic returns, and an unusable one gets one warning and an attempt every hour', async () => {
  const { nodes, as, reaches } = await startNode();
  const warnings: string[] = [];
  nodes.machine('one').start((ports) => {
    const client = new Cluster({ bootstrap: [`a:${CLIENT_PORT}`] }, { ...ports, warn: (text) => warnings.push(text) });
    return runSink(client, 'app', ['in'], new NumberSink());
  });
  const name = 'app.moldau-status';
  await reaches('running', MINUTE);
  await as(({ admin }) => admin.deleteTopics([name]));
  await reaches('running', MINUTE);
  expect(warnings).toEqual([]);
  const limit = (bytes: string) =>
    as(({ admin }) => admin.alterConfigs({ type: 'topic', name }, { set: { 'max.message.bytes': bytes } }));
  await limit('100');
  await reaches('unknown', 2 * MINUTE);
  await limit('1000000');
  await nodes.pass(55 * MINUTE);
  await reaches('unknown', 0);
  await reaches('running', 6 * MINUTE);
  expect(warnings).toEqual([expect.stringContaining(`runs without reporting its status to ${name}`)]);
});
