// Which topics and records a mirror takes, and which of this cluster's it may replace. Each test has topics of its own.
import type { Cluster } from '@moldau/client';
import { startCluster, type TestCluster } from '@moldau/testing';
import { afterAll, beforeAll, describe, it } from 'vitest';
import { openKafkaClient } from '../../../packages/cli/src/client/open-kafka-client.ts';
import { MirrorCommand } from '../../kit/mirroring/mirror-command.ts';

const settings = { 'offsets.topic.num.partitions': 1 };
let [first, second] = [] as unknown as [TestCluster, TestCluster];
let [one, two] = [] as unknown as [Cluster, Cluster];
let [onFirst, onSecond] = [] as unknown as [MirrorCommand, MirrorCommand];

beforeAll(async () => {
  [first, second] = await Promise.all([startCluster({ brokers: 1, settings }), startCluster({ brokers: 1, settings })]);
  [one, two] = await Promise.all([first.client(), second.client()]);
  [onFirst, onSecond] = [new MirrorCommand(first), new MirrorCommand(second)];
});

afterAll(() => Promise.all([first?.stop(), second?.stop()]));

async function send(client: Cluster, topic: string, ...texts: string[]): Promise<void> {
  await using producer = client.producer();
  await producer.sendMany(texts.map((value) => ({ topic, partition: 0, value })));
}

async function createWith(name: string, ...texts: string[]): Promise<void> {
  await one.admin.createTopic({ name, partitions: 1 });
  await send(one, name, ...texts);
}

const values = async (cluster: TestCluster, topic: string) =>
  (await cluster.records(topic)).map(({ value }) => String(value));

describe.concurrent('a mirror', () => {
  it('applies --start only to the topics that a command selects, and copies later ones whole', async ({ expect }) => {
    await Promise.all([createWith('late-old', 'skipped'), createWith('added', 'skipped')]);
    await onSecond.ok(`create late --source ${first.bootstrap} --topics late-.* --start latest --wait`);
    await createWith('late-a', 'a');
    await onSecond.ok('alter late --topics late-.*,added');
    await createWith('late-b', 'b');
    await onSecond.ok('promote late --all');
    const copied = await Promise.all(['late-old', 'added', 'late-a', 'late-b'].map((name) => values(second, name)));
    expect(copied).toEqual([[], [], ['a'], ['b']]);
  });

  it('stops copying its own copies when two clusters mirror each other', async ({ expect }) => {
    await createWith('ring', 'r');
    await onSecond.ok(`create ring --source ${first.bootstrap} --topics .*ring --prefix a.`);
    await onFirst.ok(`create ring --source ${second.bootstrap} --topics .*ring --prefix b.`);
    // Each `alter` looks for new topics, as the brokers do every 30 s.
    for (let round = 0; round < 3; round++) for (const side of [two, one]) await side.admin.alterMirror('ring', {});
    expect((await onSecond.describe('ring')).topics.map(({ name }) => name)).toEqual(['a.b.a.ring', 'a.ring']);
    expect((await onSecond.run('alter ring')).stderr).toContain('the clusters mirror each other');
  });

  it('leaves out the checkpoints of moldau copy', async ({ expect }) => {
    await Promise.all([createWith('_moldau-copy', 'position'), createWith('_schemas', 'schema')]);
    const plan = await onSecond.ok(`create internal --source ${first.bootstrap} --topics _.* --dry-run --json`);
    expect(JSON.parse(plan).topics).toMatchObject([{ name: '_schemas' }]);
  });

  it("prompts before an adoption deletes the records below the source's log start", async ({ expect }) => {
    await createWith('history', 'old 1', 'old 2');
    await onSecond.ok(`create history --source ${first.bootstrap} --topics history --start latest --wait`);
    await send(one, 'history', 'new');
    await onSecond.ok('promote history --all');
    const adopt = `create history --source ${second.bootstrap} --topics history --adopt --wait`;
    expect(await onFirst.rejected(adopt)).toMatch(/deletes .* history-0 offsets 0 to 1.*add --yes/);
    expect((await onFirst.run(adopt.replace('--wait', '--dry-run'))).stderr).toContain('history-0 offsets 0 to 1');
    expect(await values(first, 'history')).toHaveLength(3);
    await onFirst.ok(`${adopt} --yes`);
    await expect.poll(() => values(first, 'history')).toEqual(['new']);
  });

  it("keeps an adopted log that ends below the source's log start until a resync", async ({ expect }) => {
    await createWith('unique', 'only here');
    await two.admin.createTopic({ name: 'unique', partitions: 1 });
    await send(two, 'unique', 'x', 'y', 'z');
    const client = openKafkaClient({ bootstrapServers: [second.bootstrap] });
    const topics = [{ name: 'unique', partitions: [{ partitionIndex: 0, offset: 2 }] }];
    await client.request('deleteRecords', { topics, timeoutMs: 25_000 }).finally(() => client.close());
    const mirror = { name: 'unique', bootstrapServers: [second.bootstrap], topics: ['unique'] };
    await one.admin.createMirror(mirror, { adopt: true });
    const state = async () => (await onFirst.partitions('unique')).map(({ fault, endOffset }) => [fault, endOffset]);
    await expect.poll(state).toEqual([['diverged', 1]]);
    expect(await onFirst.ok('resync unique unique --yes')).toMatch(/^unique +0 +0 to 0$/m);
    await expect.poll(state).toEqual([['', 3]]);
    expect(await values(first, 'unique')).toEqual(['z']);
  });
});
