// The commands for queues, and the console's routes, against a real broker.
import { startCluster, type TestCluster } from '@moldau/testing';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { HttpClient } from '../../kit/http-client.ts';
import { moldau, type Result, runAsProcess } from '../../kit/programs/moldau.ts';
import { until } from '../../kit/until.ts';

let cluster: TestCluster;

const run = (line: string, input = ''): Promise<Result> => moldau(line.split(' '), input, cluster.bootstrap);
const json = async (line: string) => JSON.parse((await run(`${line} --json`)).stdout);

async function create(name: string, options = ''): Promise<void> {
  await run(`topics create ${name} --partitions 1`);
  await run(`produce ${name}`, 'a\nb\nc\n');
  expect(await run(`queues create ${name} --topic ${name}${options}`)).toMatchObject({ code: 0, stderr: '' });
}

beforeAll(async () => {
  cluster = await startCluster({ brokers: 1, settings: { 'offsets.topic.num.partitions': 1 } });
});
afterAll(() => cluster.stop());

test('consume accepts exactly the records that it prints, and a reset brings them back', async () => {
  await create('mail', ' --max-attempts 3 --lock 20s --jitter 0.1');
  expect(await json('queues describe mail')).toMatchObject({ maxAttempts: 3, lockMs: 20_000, lag: 3, isStalled: true });
  expect((await run('queues describe mail')).stdout).toMatch(/no workers.*\nmail +0 +0 +3 +3 +0 +0 +0 /s);
  expect(await run('consume mail --queue mail --max-messages 2')).toMatchObject({ code: 0, stdout: 'a\nb\n' });
  expect(await run('consume mail --queue mail --timeout 1ms')).toMatchObject({ code: 0, stdout: 'c\n' });
  expect(await run('consume mail --queue mail --timeout 1ms --max-messages 1')).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('0 of 1'),
  });
  expect((await run('queues reset mail --all-topics --to-offset 1')).stdout).toMatch(
    /mail +0 +3 +1\n.*nothing was changed/s,
  );
  expect(await json('queues describe mail')).toMatchObject({ lag: 0 });
  expect(await json('queues reset mail --topic mail --to-earliest --execute')).toMatchObject({
    partitions: [{ before: 3, offset: 0 }],
  });
  expect(await json('queues describe mail')).toMatchObject({ lag: 3 });
  expect((await run('groups list --type share')).stdout).toMatch(/mail +share +Empty/);
  expect((await run('queues delete-offsets mail --topic mail')).code).toBe(0);
  expect((await run('groups delete mail')).stdout).toBe('deleted mail\n');
  expect((await run('queues delete mail')).stdout).toBe('deleted mail and its settings\n');
});

test('the command and the console show who holds a record, and a redrive brings a dead letter back', async () => {
  await create('held');
  const client = await cluster.client({ clientId: 'mailer' });
  await using queue = client.queue({ group: 'held', topics: ['held'] });
  const job = (await queue[Symbol.asyncIterator]().next()).value!;
  const records = [{ topic: 'held', partition: 0, offset: 0, attempt: 1, clientId: 'mailer', host: '127.0.0.1' }];
  expect(await json('queues inflight held')).toMatchObject({ records });
  expect((await run('queues inflight held')).stdout).toMatch(/held +0 +0 +1 .* mailer/);
  const http = new HttpClient(cluster.http[0]!);
  expect((await http.send('GET groups/held/inflight')).json).toMatchObject({ records });
  const described = async () => (await http.send('GET groups/held/queue')).json;
  await expect.poll(described).toMatchObject({
    ready: 2,
    inflight: 1,
    oldestAgeMs: expect.any(Number),
  });
  expect((await http.send('GET groups/none/queue')).status).toBe(404);
  await until('the list has the lag', async () => (await http.send('GET groups?topic=held')).json.groups[0]?.lag === 3);
  for (const line of [
    'queues reset held --all-topics --to-latest --execute',
    'queues delete-offsets held --topic held',
  ])
    expect(await run(line)).toMatchObject({ code: 2, stderr: expect.stringContaining('has workers') });

  await job.reject('no such address');
  await until('the dead letter is written', async () => (await json('queues describe held')).deadLetters === 1);
  expect(await run('redrive dlq.held --execute')).toMatchObject({
    code: 0,
    stderr: expect.stringMatching(/every group that reads held.*not only held/),
  });
  expect((await cluster.records('held')).map(({ value }) => String(value))).toEqual(['a', 'b', 'c', 'a']);
});

test.concurrent.each(['groups delete NAME', 'queues delete-offsets NAME --topic NAME'])(
  '%s drops waiting dead letters only with its flag',
  async (command) => {
    const name = `owing-${command.split(' ')[0]}`;
    await create(name);
    await run(`configs alter group ${name} --set errors.deadletterqueue.topic.name=dlq.missing`);
    await using queue = (await cluster.client()).queue({ group: name, topics: [name] });
    await (await queue[Symbol.asyncIterator]().next()).value!.reject('no such address');
    await queue.close();
    const line = command.replaceAll('NAME', name);
    const remedy = expect.stringContaining('--discard-dead-letters');
    expect(
      await Promise.all([run(line), new HttpClient(cluster.http[0]!).send(`DELETE groups/${name}`)]),
    ).toMatchObject([
      { code: 2, stderr: remedy },
      { status: 409, text: remedy },
    ]);
    expect(await json(`queues describe ${name}`)).toMatchObject({ archiving: 1 });
    expect(await run(`${line} --discard-dead-letters`)).toMatchObject({ code: 0 });
  },
);

test('list shows each queue with its backlog, and no consumer group', async () => {
  await create('listed');
  await run('groups reset-offsets readers --topic listed --to-earliest --execute');
  const { code, stdout } = await run('queues list');
  expect([code, stdout.includes('readers')]).toEqual([0, false]);
  expect(stdout).toMatch(/^listed +0 +3 +0 +0 +0 +0 +stalled$/m);
  expect((await json('queues list')).queues).toContainEqual(expect.objectContaining({ group: 'listed', ready: 3 }));
});

test('create warns of a longest delay below the first, and creates the queue', async () => {
  await run('topics create capped --partitions 1');
  const line = `queues create capped --topic capped --backoff 5m --max-backoff 1m --bootstrap ${cluster.bootstrap}`;
  const stderr = expect.stringContaining('the delay stays at 300000 ms');
  expect(await runAsProcess(line.split(' '))).toMatchObject({ code: 0, stderr });
});

test('a reset to the end stops at an open transaction if it is known that the readers wait for it', async () => {
  await create('open');
  await run('queues create dirty --topic open --isolation read_uncommitted');
  const client = await cluster.client();
  await client.producer({ transactionalId: 'open' }).transaction(async (tx) => {
    await tx.send({ topic: 'open', value: 'debit' });
    for (const [command, offset, note] of [
      ['queues reset open --to-latest', 3, /^a transaction is open here.*ends at 4/],
      ['queues reset open --to-offset 4', 4, /^$/],
      ['queues reset dirty --to-latest', 4, /open transaction.*offset 3/],
      ['groups reset-offsets readers --to-latest', 4, /open transaction.*offset 3/],
      ['groups reset-offsets readers --to-current', 4, /open transaction.*offset 3/],
    ] as const) {
      const { partitions } = await json(`${command} --topic open`);
      expect.soft(partitions, command).toMatchObject([{ offset, note: expect.stringMatching(note) }]);
    }
  });
});

test('each mistake is named with its remedy', async () => {
  await create('wrong');
  await run('groups reset-offsets billing --topic wrong --to-earliest --execute');
  const mistakes: [string, RegExp][] = [
    ['queues create new', /add --topic/],
    ['queues create new --topic missing', /moldau topics create missing/],
    ['queues create new --topic wrong --dead-letter-topic failed', /must begin with 'dlq.'/],
    ['queues create new --topic wrong --lock soon', /--lock soon: expected a duration/],
    ['queues create new --topic wrong --jitter 20%', /--jitter 20%: expected a number from 0 to 1/],
    ['queues create billing --topic wrong', /'billing' is a consumer group/],
    ['queues describe billing', /'billing' is a consumer group/],
    ['queues inflight new', /no queue 'new'/],
    ['queues reset wrong --all-topics', /exactly one of/],
    ['queues reset wrong --to-latest', /--all-topics/],
    ['consume wrong --queue new', /moldau queues create new/],
    ['consume wrong --queue wrong --from-beginning', /moldau queues reset wrong --topic wrong --to-earliest/],
    ['consume wrong --queue wrong --group billing', /--group cannot be combined/],
    ['groups reset-offsets wrong --all-topics --to-latest', /moldau queues reset wrong/],
    ['groups delete-offsets wrong --topic wrong', /moldau queues delete-offsets wrong/],
  ];
  for (const [line, cause] of mistakes) {
    const { code, stderr } = await run(line);
    expect.soft([code !== 0, stderr], line).toEqual([true, expect.stringMatching(cause)]);
  }
  expect(await run('groups describe wrong')).toMatchObject({
    code: 0,
    stderr: expect.stringContaining('moldau queues describe wrong'),
  });
});

test('doctor names a queue that cannot write its dead letters', async () => {
  await create('blocked');
  await run('topics delete dlq.blocked');
  await using queue = (await cluster.client()).queue({ group: 'blocked', topics: ['blocked'] });
  await (await queue[Symbol.asyncIterator]().next()).value!.reject('no such address');
  await expect.poll(async () => (await run('doctor')).stdout).toContain("queue 'blocked' cannot write its dead");
});
