// `moldau copy` between two Moldau clusters. Each test has topics and a `--name` of its own, so they run at the same time.
import type { Cluster, ConsumerRecord } from '@moldau/client';
import { type Dial, NameFilter } from '@moldau/core';
import { startCluster, type TestCluster } from '@moldau/testing';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { kafkaClientPorts, openKafkaClient } from '../../../packages/cli/src/client/open-kafka-client.ts';
import { ClusterCopy } from '../../../packages/copy/src/index.ts';
import { KafkaClient } from '../../../packages/kafka-client/src/index.ts';
import { SeededRandom } from '../../../packages/test-kit/src/index.ts';
import { freePorts } from '../../../packages/testing/src/free-ports.ts';
import { CopyProcess } from '../../kit/mirroring/copy-process.ts';
import { recordValue, runKilledCopy } from '../../kit/mirroring/killed-copy.ts';
import { MirrorCommand } from '../../kit/mirroring/mirror-command.ts';
import { moldau } from '../../kit/programs/moldau.ts';
import { until } from '../../kit/until.ts';

const settings = { 'offsets.topic.num.partitions': 2, 'transaction.state.log.num.partitions': 2 };
let source: TestCluster;
let target: TestCluster;
let from: Cluster;
let to: Cluster;

beforeAll(async () => {
  [source, target] = await Promise.all([
    startCluster({ brokers: 1, settings }),
    startCluster({ brokers: 1, settings }),
  ]);
  [from, to] = await Promise.all([source.client(), target.client()]);
});

afterAll(() => Promise.all([source?.stop(), target?.stop()]));

const addresses = () => ['--from', source.bootstrap, '--to', target.bootstrap];
const values = (records: readonly ConsumerRecord[]) => records.map(({ value }) => String(value));
const numbers = (start: number, end: number) => Array.from({ length: end - start }, (_, index) => `${start + index}`);
const contents = (records: readonly ConsumerRecord[]) =>
  records.map(({ partition, key, value, headers, timestamp }) => ({ partition, key, value, headers, timestamp }));

async function copy(name: string, ...words: string[]) {
  const { code, stdout, stderr } = await moldau([
    'copy',
    ...addresses(),
    '--name',
    name,
    '--until-end',
    '--json',
    ...words,
  ]);
  return { code, stderr, report: stdout === '' ? undefined : JSON.parse(stdout) };
}

async function write(client: Cluster, topic: string, texts: readonly string[], partition = 0): Promise<void> {
  await using producer = client.producer();
  await producer.sendMany(texts.map((value) => ({ topic, partition, value })));
}

async function createWith(topic: string, texts: readonly string[], configs = {}): Promise<void> {
  await from.admin.createTopic({ name: topic, partitions: 1, configs });
  await write(from, topic, texts);
}

it('rejects bad input with its cause, and creates nothing', async () => {
  await createWith('taken', ['new']);
  await createWith('free', ['new']);
  await to.admin.createTopic({ name: 'taken', partitions: 1 });
  await write(to, 'taken', ['old']);
  const closed = `127.0.0.1:${(await freePorts(1))[0]}`;
  const cases = [
    [[...addresses(), '--topics', 'free,taken'], 2, /taken-0 on the target already holds records.*--prefix.*--append/],
    [[...addresses(), '--topics', '*'], 2, /'\*' is not a valid pattern.*write '\.\*'/],
    [[...addresses(), '--topics', 'fre'], 2, /'fre' selects no topic of the source/],
    [['--from', source.bootstrap, '--to', source.bootstrap, '--topics', 'free'], 2, /are the same cluster/],
    [
      ['--from', source.bootstrap, '--to', closed, '--topics', 'free'],
      2,
      /the target: cannot connect to .*connection refused/,
    ],
    [['--from', source.bootstrap, '--topics', 'free'], 64, /--to is required/],
    [[...addresses(), '--topics', 'free', '--prefix', 'eu/'], 64, /--prefix 'eu\/' may contain only/],
    [addresses(), 64, /--topics is required/],
    [[...addresses(), '--topics', 'free', '--after-promotion'], 2, /the source has no mirror/],
  ] as const;
  for (const [words, code, cause] of cases) {
    const result = await moldau(['copy', ...words]);
    expect(result).toMatchObject({ code, stderr: expect.stringMatching(cause) });
    expect(result.stderr.trimEnd().split('\n')).toHaveLength(1);
  }
  expect((await to.admin.metadata()).topics.map(({ name }) => name)).toEqual(['taken']);
});

describe.concurrent('a copy', () => {
  it('keeps partitions, keys, headers, tombstones, timestamps and configs, and follows added partitions', async () => {
    const configs = { 'cleanup.policy': 'compact', 'retention.ms': '-1' };
    await from.admin.createTopic({ name: 'shapes', partitions: 2, configs });
    for (const compressionType of ['none', 'gzip', 'snappy', 'lz4', 'zstd'] as const) {
      await using producer = from.producer({ compressionType });
      const random = new SeededRandom(1);
      for (const [partition, value] of [random.bytes(70_000), 'small', null, ''].entries())
        await producer.send({
          topic: 'shapes',
          partition: partition % 2,
          key: `${compressionType} ${partition}`,
          value,
          timestamp: 1000 - partition,
          headers: [['h', 'v']],
        });
    }
    const first = await copy('shapes', '--topics', 'shapes', '--prefix', 'eu.');
    expect(first).toMatchObject({
      code: 0,
      report: { topics: [{ topic: 'shapes', targetTopic: 'eu.shapes', records: 20, lag: 0 }] },
    });
    await from.admin.createPartitions('shapes', 3);
    await using producer = from.producer();
    await until('the partition exists', () =>
      producer.send({ topic: 'shapes', partition: 2, key: 'k', value: 'added' }),
    );
    const second = await copy('shapes', '--topics', 'shapes', '--prefix', 'eu.');
    expect(second).toMatchObject({ code: 0, report: { topics: [{ partitions: 3, records: 1 }] } });
    expect(contents(await target.records('eu.shapes'))).toEqual(contents(await source.records('shapes')));
    const described = await moldau(['configs', 'describe', 'topic', 'eu.shapes'], '', target.bootstrap);
    expect(described.stdout).toMatch(/cleanup\.policy +compact[\s\S]*retention\.ms +-1/);
  });

  it('delivers each record once when it is killed, and each group resumes at its next record', async () => {
    const scenario = { source: from, from: source.bootstrap, to: target.bootstrap, topic: 'killed' };
    const next = await runKilledCopy({ ...scenario, partitions: 2, records: 6000, kills: 2 });
    const copied = await target.records('killed');
    expect(values(copied)).toEqual(
      [0, 1].flatMap((partition) => numbers(0, 3000).map((n) => recordValue(partition, Number(n)))),
    );
    for (const [group, expected] of next) {
      const resumed = (await to.admin.groupOffsets(group)).map(({ partition, offset }) =>
        Number(copied.find((record) => record.partition === partition && record.offset >= offset)?.key),
      );
      expect(resumed, group).toEqual(expected);
    }
  });

  it('delivers each record once when connections break and responses are lost', async () => {
    await createWith('lossy', []);
    const random = new SeededRandom(7);
    let breaks = 0;
    const dial: Dial = (address, tls) => {
      const stream = kafkaClientPorts.dial(address, tls);
      const write = stream.write.bind(stream);
      stream.write = (parts) => {
        const hasRoom = write(parts);
        if (running.progress() !== undefined && random.oneIn(15)) {
          breaks++;
          stream.pause(); // The broker handles the request, but its response never arrives.
          setTimeout(() => stream.destroy(), 20);
        }
        return hasRoom;
      };
      return stream;
    };
    const open = ({ bootstrap }: TestCluster) =>
      new KafkaClient({ ...kafkaClientPorts, dial }, { bootstrapServers: [bootstrap] });
    const clients = { source: open(source), target: open(target) };
    const running: ClusterCopy = new ClusterCopy({
      ...clients,
      ...kafkaClientPorts,
      name: 'lossy',
      topics: new NameFilter(['lossy'], []),
      groups: undefined,
      prefix: '',
      replicationFactor: undefined,
      mayAppend: false,
      untilEnd: undefined,
      notify() {},
    });
    const ended = running.run().then(() => 'stopped', String);
    let written = 0;
    while (breaks < 12 || (running.progress()?.records ?? 0) === 0) {
      await write(from, 'lossy', numbers(written, written + 5));
      written += 5;
      expect(await Promise.race([ended, clients.source.sleep(30)])).toBeUndefined();
    }
    await until('all records are copied', async () => (await target.records('lossy')).length >= written, 250_000, 500);
    clients.source.close();
    clients.target.close();
    await ended;
    expect(values(await target.records('lossy'))).toEqual(numbers(0, written));
  });

  it('is taken over by a second process, which SIGTERM then ends', async () => {
    await createWith('twice', numbers(0, 10));
    const words = [...addresses(), '--topics', 'twice', '--name', 'twice'];
    using first = new CopyProcess(words);
    await until('the first has copied', async () => (await target.records('twice')).length === 10, 250_000, 500);
    using second = new CopyProcess(words);
    let written = 10;
    while (!first.hasEnded && !second.hasEnded) {
      await write(from, 'twice', numbers(written, ++written));
      await Promise.race([first.ended, new Promise((resolve) => setTimeout(resolve, 500))]);
    }
    const [loser, winner] = first.hasEnded ? [first, second] : [second, first];
    expect(await loser.ended).toMatchObject({ code: 1, stderr: expect.stringMatching(/taken over.*--name/) });
    await until('all records are copied', async () => (await target.records('twice')).length >= written, 250_000, 500);
    expect(await winner.kill('SIGTERM')).toMatchObject({ code: 0, stdout: expect.stringMatching(/twice +twice +1 /) });
    expect(values(await target.records('twice'))).toEqual(numbers(0, written));
  });

  it('moves group offsets only forward, and leaves a group with members alone', async () => {
    await createWith('moves', numbers(0, 10));
    const commit = (client: Cluster, group: string, offset: number) =>
      client.admin.alterGroupOffsets(group, [{ topic: 'moves', partition: 0, offset }]);
    await copy('moves', '--topics', 'moves');
    await Promise.all([commit(from, 'moves.ahead', 3), commit(to, 'moves.ahead', 8), commit(from, 'moves.busy', 3)]);
    await using member = to.consumer({
      group: 'moves.busy',
      topics: ['moves'],
      from: 'beginning',
      enableAutoCommit: false,
    });
    await until('the member reads', async () => (await member.poll({ timeoutMs: 100 })).length > 0);
    expect(await copy('moves', '--topics', 'moves', '--groups', 'moves\\..*')).toMatchObject({
      code: 1,
      report: {
        groups: [
          { group: 'moves.ahead', problem: expect.stringContaining('is at offset 8 of moves-0 on the target') },
          { group: 'moves.busy', problem: 'it has members on the target' },
        ],
      },
    });
    expect(await to.admin.groupOffsets('moves.ahead')).toMatchObject([{ offset: 8 }]);
  });

  it('stops at the records of another producer, and with --append translates no offsets', async () => {
    await createWith('shared', ['a']);
    await copy('shared', '--topics', 'shared');
    await write(to, 'shared', ['from elsewhere']);
    await write(from, 'shared', ['b']);
    await from.admin.alterGroupOffsets('shared', [{ topic: 'shared', partition: 0, offset: 2 }]);
    expect(await copy('shared', '--topics', 'shared')).toMatchObject({
      code: 1,
      report: { faults: [expect.stringMatching(/^shared-0 stops at offset 1: another producer.*--append/)] },
    });
    const { code, report } = await copy('shared', '--topics', 'shared', '--groups', 'shared', '--append');
    expect([code, report.groups[0].problem]).toEqual([1, 'another producer writes to shared-0 on the target']);
    expect(await to.admin.groupOffsets('shared')).toEqual([]);
    expect(await copy('shared-too', '--topics', 'shared', '--append')).toMatchObject({ code: 0 });
    expect(values(await target.records('shared'))).toEqual(['a', 'from elsewhere', 'b', 'a', 'b']);
  });

  it('stops a topic that was created again, continues with the others, and starts over on request', async () => {
    await Promise.all([createWith('again.a', ['old']), createWith('again.b', ['one'])]);
    await copy('again', '--topics', 'again\\..');
    await from.admin.deleteTopics(['again.a']);
    await Promise.all([createWith('again.a', ['new 1', 'new 2']), write(from, 'again.b', ['two'])]);
    const stopped = await copy('again', '--topics', 'again\\..');
    expect(stopped).toMatchObject({
      code: 1,
      stderr: expect.stringContaining("'again.a' was deleted and created again"),
    });
    expect([values(await target.records('again.a')), values(await target.records('again.b'))]).toEqual([
      ['old'],
      ['one', 'two'],
    ]);
    expect(await copy('again', '--topics', 'again.a', '--prefix', 'new.')).toMatchObject({ code: 0 });
    expect(values(await target.records('new.again.a'))).toEqual(['new 1', 'new 2']);
    await to.admin.deleteTopics(['again.a']);
    expect(await copy('again', '--topics', 'again\\..')).toMatchObject({ code: 0 });
    expect(values(await target.records('again.a'))).toEqual(['new 1', 'new 2']);
  });

  it('does not succeed if the configs of the target remove records sooner, unless that is accepted', async () => {
    await createWith('short', ['a'], { 'retention.ms': '-1' });
    await to.admin.createTopic({ name: 'short', partitions: 1 });
    const stderr = expect.stringMatching(/has retention\.ms=604800000.* set retention\.ms=-1 there/);
    expect(await copy('short', '--topics', 'short')).toMatchObject({ code: 2, stderr });
    expect(await target.records('short')).toEqual([]);
    expect(await copy('short', '--topics', 'short', '--accept-target-configs')).toMatchObject({ code: 0 });
    await write(from, 'short', ['b']);
    expect(await copy('short', '--topics', 'short')).toMatchObject({ code: 1, stderr });
    expect(values(await target.records('short'))).toEqual(['a', 'b']);
  });

  it('keeps the timestamps of a topic with LogAppendTime, and names the configs that it does not copy', async () => {
    await createWith('stamped', ['a'], { 'message.timestamp.type': 'LogAppendTime', 'segment.ms': '3600000' });
    const { code, stderr } = await copy('stamped', '--topics', 'stamped');
    expect(stderr).toMatch(/'stamped' is created without .*segment\.ms=3600000/);
    expect(stderr).toContain('set message.timestamp.type=LogAppendTime there');
    expect([code, contents(await target.records('stamped'))]).toEqual([0, contents(await source.records('stamped'))]);
  });

  it('splits batches for a smaller limit, and stops before a record that the target rejects', async () => {
    const texts = [...numbers(0, 40).map((number) => number.padEnd(400)), 'x'.repeat(5000), 'behind'];
    await createWith('tight', texts);
    await to.admin.createTopic({ name: 'tight', partitions: 1, configs: { 'max.message.bytes': '2000' } });
    const { code, report } = await copy('tight', '--topics', 'tight');
    expect([code, report.faults]).toEqual([
      1,
      [expect.stringMatching(/^tight-0 stops at offset 40: .*MESSAGE_TOO_LARGE/)],
    ]);
    expect(values(await target.records('tight'))).toEqual(texts.slice(0, 40));
    await to.admin.alterConfigs({ type: 'topic', name: 'tight' }, { set: { 'max.message.bytes': '10000' } });
    expect(await copy('tight', '--topics', 'tight')).toMatchObject({ code: 0 });
    expect(values(await target.records('tight'))).toEqual(texts);
  });

  it('returns to the source of a promoted mirror with only the records since the promotion', async () => {
    await to.admin.createTopic({ name: 'return', partitions: 1 });
    await write(to, 'return', numbers(0, 5));
    const mirror = (...words: string[]) => moldau(['mirror', ...words], '', source.bootstrap);
    const back = () => copy('return', '--topics', 'old\\.return', '--groups', 'return\\..*', '--after-promotion');
    const selection = ['--topics', 'return', '--groups', 'return\\..*', '--prefix', 'old.'];
    expect(await mirror('create', 'old', '--source', target.bootstrap, ...selection, '--wait')).toMatchObject({
      code: 0,
    });
    expect(await back()).toMatchObject({ code: 2, stderr: expect.stringContaining('promote it first') });
    expect(await mirror('promote', 'old', '--all')).toMatchObject({ code: 0 });
    await write(from, 'old.return', numbers(5, 9));
    for (const [group, offset] of [
      ['return.before', 2],
      ['return.after', 7],
    ] as const)
      await from.admin.alterGroupOffsets(group, [{ topic: 'old.return', partition: 0, offset }]);
    expect(await back()).toMatchObject({ code: 0, report: { topics: [{ targetTopic: 'return', records: 4 }] } });
    expect(values(await target.records('return'))).toEqual(numbers(0, 9));
    expect(await to.admin.groupOffsets('return.before')).toMatchObject([{ topic: 'return', offset: 2 }]);
    expect(await to.admin.groupOffsets('return.after')).toMatchObject([{ topic: 'return', offset: 7 }]);
  });

  it('returns with partitions that were added after the promotion', async () => {
    await to.admin.createTopic({ name: 'grown', partitions: 1 });
    const mirror = new MirrorCommand(source);
    await mirror.ok(`create grown --source ${target.bootstrap} --topics grown`);
    await mirror.ok('promote grown --all');
    await from.admin.createPartitions('grown', 2);
    await write(from, 'grown', ['added'], 1);
    expect(await copy('grown', '--topics', 'grown', '--after-promotion')).toMatchObject({ code: 0 });
    expect(values(await target.records('grown'))).toEqual(['added']);
    expect(await mirror.ok('verify grown')).toContain('no differences');
  });

  it('returns with the whole topic if the former source has lost it', async () => {
    await to.admin.createTopic({ name: 'whole', partitions: 1 });
    await write(to, 'whole', numbers(0, 3));
    const mirror = new MirrorCommand(source);
    await mirror.ok(`create whole --source ${target.bootstrap} --topics whole --groups whole --wait`);
    await mirror.ok('promote whole --all');
    await write(from, 'whole', numbers(3, 5));
    const back = async () => (await copy('whole', '--topics', 'whole', '--after-promotion')).stderr;
    await to.admin.deleteTopics(['whole']);
    await to.admin.createTopic({ name: 'whole', partitions: 1 });
    expect(await back()).toMatch(/below its promotion offset 3; delete the topic.* without --after-promotion/);
    await to.admin.deleteTopics(['whole']);
    expect(await back()).toMatch(/no longer has topic 'whole'.* without --after-promotion/);
    expect(await copy('whole', '--topics', 'whole')).toMatchObject({ code: 0 });
    expect(values(await target.records('whole'))).toEqual(numbers(0, 5));
  });

  it('returns a second time, after a second promotion', async () => {
    await to.admin.createTopic({ name: 'retry', partitions: 1 });
    const mirror = new MirrorCommand(source);
    for (const round of [0, 1]) {
      await write(to, 'retry', [`${round}`]);
      await mirror.ok(`create retry --source ${target.bootstrap} --topics retry --adopt --yes`);
      await mirror.ok('promote retry --all');
      expect(await copy('retry', '--topics', 'retry', '--after-promotion')).toMatchObject({ code: 0 });
      await mirror.ok('delete retry');
    }
    expect(values(await target.records('retry'))).toEqual(['0', '1']);
  });

  it('reports a pattern that selects no group', async () => {
    await createWith('typo', ['a']);
    const { code, stderr } = await copy('typo', '--topics', 'typo', '--groups', 'biling');
    expect(stderr).toContain("'biling' selects no group of the source");
    expect([code, (await copy('typo', '--topics', 'typo', '--groups', 'bil.*')).code]).toEqual([1, 0]);
  });

  it('reports the offsets that the source deleted before they were copied', async () => {
    await createWith('expired', numbers(0, 3));
    await copy('expired', '--topics', 'expired');
    await write(from, 'expired', numbers(3, 9));
    const client = openKafkaClient({ bootstrapServers: [source.bootstrap] });
    const topics = [{ name: 'expired', partitions: [{ partitionIndex: 0, offset: 7 }] }];
    await client.request('deleteRecords', { topics, timeoutMs: 25_000 }).finally(() => client.close());
    expect(await copy('expired', '--topics', 'expired')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('expired-0: the source deleted offsets 3 to 6 before they were copied'),
      report: { skippedOffsets: 4 },
    });
    expect(values(await target.records('expired'))).toEqual(['0', '1', '2', '7', '8']);
  });
});
