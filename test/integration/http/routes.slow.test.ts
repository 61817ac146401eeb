import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import type { Cluster } from '@moldau/client';
import type { ClientRow, Finding, ReassignmentRow, TopicRow } from '@moldau/operations/shapes';
import { startCluster, type TestCluster } from '@moldau/testing';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { HttpClient } from '../../kit/http-client.ts';
import { moldau } from '../../kit/programs/moldau.ts';
import { KafkaConversation } from '../../kit/protocol/kafka-conversation.ts';
import { everyRoute } from './every-route.ts';

const LONG_MAX = '9223372036854775807';
let cluster: TestCluster;
let client: Cluster;
let api: HttpClient;

beforeAll(async () => {
  cluster = await startCluster({ settings: { 'offsets.topic.num.partitions': 3 } });
  client = await cluster.client();
  api = new HttpClient(cluster.http[0]!);
  await api.json('POST topics', { name: 'web', partitions: 3, configs: { 'retention.ms': LONG_MAX } });
  const lines = Array.from({ length: 30 }, (_, index) => JSON.stringify({ value: `v${index}`, partition: index % 3 }));
  await api.json('POST topics/web/records', lines.join('\n'));
  await client.admin.alterGroupOffsets(
    'shop',
    [0, 1, 2].map((partition) => ({ topic: 'web', partition, offset: 10 })),
  );
});
afterAll(() => cluster.stop());

const errorOf = async (line: string, body?: unknown) => {
  const { status, json } = await api.send(line, body);
  return `${status} ${[json.error.what, json.error.why, json.error.do].filter(Boolean).join('; ')}`;
};
const cli = (line: string) => moldau(line.split(' '), '', cluster.bootstrap);

test('the command line and the API print the same bytes', async () => {
  const same = async (command: string, line: string, body?: unknown) => {
    const [{ stdout }, { text }] = await Promise.all([cli(`${command} --json`), api.send(line, body)]);
    expect(text).toBe(stdout);
    expect(text.length).toBeGreaterThan(50);
  };
  await same('topics describe web', 'GET topics/web');
  await same('topics offsets web', 'GET topics/web/offsets');
  await same('brokers list', 'GET brokers');
  await same('configs describe topic web --all', 'GET configs/topic/web?all=true');
  await same('groups describe shop', 'GET groups/shop');
  await same('groups reset-offsets shop --all-topics --shift-by -4', 'POST groups/shop/offsets', {
    to: 'shift:-4',
    dryRun: true,
  });
  await same('reassign topic web --replication-factor 2', 'POST reassignments/plan', {
    topic: 'web',
    replicationFactor: 2,
  });
  await api.json('PUT users/alice', { password: 'secret' });
  await same('users list', 'GET users');
  const { stderr } = await cli('topics describe none');
  expect(await errorOf('GET topics/none')).toBe(`404 ${stderr.slice('moldau: '.length, -1)}`);
});

test('a group is behind by the age of the first record that it has not read, in the middle of a batch too', async () => {
  await client.admin.createTopic({ name: 'aged', partitions: 1 });
  const [hour, now] = [3_600_000, Date.now()];
  const producer = client.producer({ compressionType: 'gzip', lingerMs: 20 });
  await Promise.all(
    [3, 2, 1].map((hours) => producer.send({ topic: 'aged', value: 'old', timestamp: now - hours * hour })),
  );
  await client.admin.alterGroupOffsets('late', [{ topic: 'aged', partition: 0, offset: 1 }]);
  const [{ lag, lagMs }] = (await api.json('GET groups/late')).partitions;
  expect([lag, Math.floor(lagMs / hour)]).toEqual([2, 2]);
  expect((await client.admin.groupLag(['late'], { ages: false }))[0]!.partitions).toMatchObject([
    { lag: 2, lagMs: -1 },
  ]);
  await client.admin.deleteGroups(['late']);
  await api.json('DELETE topics/aged');
});

test('the docs name every route', () => {
  const page = readFileSync(new URL('../../../docs/reference/http-api.md', import.meta.url), 'utf8');
  const written = (route: string) => route.replace(/:(\w+)/g, (_, name: string) => name.toUpperCase());
  expect(
    everyRoute('', '')
      .map(({ route }) => written(route))
      .filter((route) => !page.includes(`\`${route}`)),
  ).toEqual([]);
});

describe('topics', () => {
  test('are created, grown and deleted, and validateOnly creates nothing', async () => {
    await api.json('POST topics', { name: 'figures', validateOnly: true });
    expect(await errorOf('GET topics/~figures')).toMatch(/^404 no topic 'figures'/);
    expect(await api.json('POST topics', { name: 'figures', partitions: 2 })).toMatchObject({
      partitions: 2,
      replicationFactor: 3,
    });
    expect(await api.send('POST topics', { name: 'figures' })).toMatchObject({
      status: 409,
      json: { error: { code: 'TOPIC_ALREADY_EXISTS', what: "topic 'figures' exists already", why: '' } },
    });
    expect(await api.json('PATCH topics/~figures', { partitions: 4 })).toMatchObject({ partitions: 4 });
    expect(await api.send('PATCH topics/~figures', { partitions: 1 })).toMatchObject({
      status: 400,
      json: { error: { code: 'INVALID_PARTITIONS' } },
    });
    await api.json('DELETE topics/~figures');
    expect(await errorOf('DELETE topics/~figures')).toMatch(/^404/);
  });

  test('are listed from memory, compressed, and not again while nothing changes', async () => {
    const { headers, bytes } = await api
      .with({ 'accept-encoding': 'gzip' })
      .send('GET topics?after=__consumer_offsets');
    const even = { leaderless: 0, underReplicated: 0, skew: 0, leaderSkew: 0, spread: 100, preferred: 100 };
    const web = {
      name: 'web',
      id: expect.any(String),
      internal: false,
      partitionCount: 3,
      replicationFactor: 3,
      ...even,
    };
    expect(JSON.parse(gunzipSync(bytes).toString()).topics.at(-1)).toEqual(web);
    const again = async () =>
      (await api.with({ 'if-none-match': (await api.send('GET topics')).headers.etag! }).send('GET topics')).status;
    await expect.poll(again).toBe(304);
    await client.admin.createTopic({ name: 'newer' });
    await expect
      .poll(async () => (await api.with({ 'if-none-match': headers.etag! }).send('GET topics')).text)
      .toContain('newer');
  });

  test('are counted as the page lists them, and come in pages of any size', async () => {
    const listed: TopicRow[] = (await api.json('GET topics')).topics;
    const own = listed.filter(({ internal }) => !internal);
    const partitions = own.reduce((sum, { partitionCount }) => sum + partitionCount, 0);
    expect(own.length).toBeLessThan(listed.length);
    expect(await api.json('GET cluster')).toMatchObject({ topics: own.length, partitions });
    expect(await api.json('GET topics?limit=1')).toEqual({ topics: [listed[0]], next: listed[0]!.name });
  });

  test('report their stats, replicas and offsets, whichever broker leads', async () => {
    const [web, none] = await api.json('GET topics/figures?names=web,none');
    expect(web).toMatchObject({
      name: 'web',
      records: 30,
      bytes: expect.any(Number),
      allowed: expect.arrayContaining(['write']),
    });
    expect(none).toMatchObject({ records: null, error: { code: 'UNKNOWN_TOPIC_OR_PARTITION' } });
    const { partitions } = await api.json('GET topics/web/replicas');
    expect(partitions).toMatchObject(
      [0, 1, 2].map((partition) => ({ partition, highWatermark: 10, replicas: { length: 3 } })),
    );
    expect((await api.json('GET topics/web/offsets?at=2020-01-01')).offsets[2]).toEqual({
      topic: 'web',
      partition: 2,
      offset: 0,
    });
    expect(await errorOf('GET topics/web/offsets?at=2026-02-30')).toBe(
      '400 at 2026-02-30: invalid time; 2026-02 has 28 days',
    );
  });

  test('keep every digit of a setting, and take all of a change or nothing', async () => {
    expect((await api.json('GET topics/web')).topics[0].configs).toEqual({ 'retention.ms': LONG_MAX });
    expect(await errorOf('PATCH configs/topic/web', `{"set":{"retention.bytes":${LONG_MAX}}}`)).toMatch(
      /^400 retention.bytes is not a string/,
    );
    expect(
      await errorOf('PATCH configs/topic/web', { set: { 'retention.ms': '5', 'cleanup.policy': 'never' } }),
    ).toMatch(/^400/);
    await api.json('PATCH configs/topic/web', { set: { 'retention.bytes': LONG_MAX } });
    const entries = async () => (await api.json('GET configs/topic/web?defaults=true')).entries;
    await expect
      .poll(entries)
      .toContainEqual(expect.objectContaining({ name: 'retention.bytes', value: LONG_MAX, default: '-1' }));
    expect(await entries()).toContainEqual(expect.objectContaining({ name: 'retention.ms', value: LONG_MAX }));
    await api.json('PATCH configs/broker', { set: { 'max.connections': '5000' } });
    await expect
      .poll(async () => (await api.send('GET configs/broker/3')).text)
      .toContain('"max.connections","value":"5000"');
  });

  test('an invalid request gets an error that names the mistake', async () => {
    expect(await errorOf('POST topics', '{"name":')).toBe('400 the body is not JSON in UTF-8');
    expect(await errorOf('POST topics', { name: 'a', validateonly: true })).toMatch(
      /^400 the body has no "validateonly"; it takes name, /,
    );
    expect(await errorOf('POST topics', { name: 'a', partitions: 2 ** 40 })).toMatch(
      /^400 partitions is not a whole number from 1 to/,
    );
    expect(await errorOf('POST topics', { name: '<script>' })).toBe(
      "400 topic <script>: a topic name may contain only letters, digits, '.', '_' and '-'",
    );
    expect(await errorOf('GET topics/%ff')).toMatch(/^400 a name in the path/);
    expect(await errorOf('PUT topics')).toBe('405 this route does not support the method; use GET, POST');
  });
});

describe('the cluster', () => {
  test('reports its brokers, its quorum and its clients', async () => {
    expect(await api.json('GET cluster')).toMatchObject({ brokers: 3, findings: [] });
    expect((await api.json('GET quorum')).voters).toHaveLength(3);
    const stats = async () => (await api.json('GET brokers/figures')).brokers;
    await expect.poll(stats).toMatchObject([1, 2, 3].map((id) => ({ id, answers: true, bytesIn: expect.any(Number) })));
    const held = (await api.json('GET brokers/2/partitions')).partitions.filter(
      ({ topic }: ReassignmentRow) => topic === 'web',
    );
    expect(held).toMatchObject(Array(3).fill({ bytes: expect.toSatisfy((bytes: number) => bytes > 0), inSync: true }));
    await using consumer = client.consumer({ topics: ['web'], from: 'beginning' });
    await consumer.poll();
    const connected = { principal: 'User:ANONYMOUS', listener: 'PLAINTEXT', protocol: 'grpc' };
    await expect
      .poll(async () => (await api.json('GET clients')).clients)
      .toContainEqual(expect.objectContaining(connected));
  });

  test("a client of Kafka's protocol is listed with its library, until it leaves", async () => {
    const conversation = await KafkaConversation.open(Number(cluster.bootstrap.split(':').at(-1)));
    await conversation.request('apiVersions', { clientSoftwareName: 'kettle', clientSoftwareVersion: '1.2' }, 3);
    const listed = async () =>
      (await api.json('GET clients?broker=3')).clients.filter(({ protocol }: ClientRow) => protocol === 'kafka');
    expect(await listed()).toMatchObject([{ broker: 3, clientId: 'honest', software: 'kettle 1.2', requests: 1 }]);
    conversation.close();
    await expect.poll(listed).toEqual([]);
  });

  test('a stream begins with all rows, and goes on with what changes', async () => {
    using stream = await api.follow('live?views=cluster,brokers,figures,topics,groups,reassignments');
    await expect.poll(() => stream.lines.filter(({ first, error }) => first && !error).length).toBe(6);
    await api.json('POST topics', { name: 'fleeting' });
    const ofTopics = () => stream.lines.filter(({ view, first }) => view === 'topics' && !first);
    await expect
      .poll(() => ofTopics().flatMap(({ set }) => (set as TopicRow[]).map(({ name }) => name)))
      .toContain('fleeting');
    await api.json('DELETE topics/fleeting');
    await expect.poll(() => ofTopics().flatMap(({ gone }) => gone)).toEqual(['fleeting']);
    expect(JSON.stringify(ofTopics())).not.toContain('"web"');
  });

  test('a node serves 64 streams, and frees a slot when one ends', async () => {
    const other = new HttpClient(cluster.http[1]!);
    using all = new DisposableStack();
    const streams = await Promise.all(
      Array.from({ length: 64 }, async () => all.use(await other.follow('live?views=brokers'))),
    );
    expect(streams.map(({ status }) => status)).toEqual(Array(64).fill(200));
    expect(await other.send('GET live?views=brokers')).toMatchObject({ status: 429, headers: { 'retry-after': '1' } });
    streams[0]![Symbol.dispose]();
    await expect.poll(async () => all.use(await other.follow('live?views=brokers')).status).toBe(200);
  });
});

describe('groups', () => {
  const offsets = async (group = 'shop') => (await client.admin.groupOffsets(group)).map(({ offset }) => offset);

  test('a reset shows what it would do, does it, and the lag follows', async () => {
    const { partitions } = await api.json('POST groups/shop/offsets', {
      to: 'earliest',
      topics: ['web:1'],
      dryRun: true,
    });
    expect([partitions, await offsets()]).toEqual([
      [{ topic: 'web', partition: 1, before: 10, offset: 0, note: '' }],
      [10, 10, 10],
    ]);
    await api.json('POST groups/shop/offsets', { to: 'offset:4' });
    await api.json('POST groups/copy/offsets', { to: 'group:shop' });
    await api.json('POST groups/shop/offsets', { to: 'duration:1h', topics: ['web:0'] });
    expect([await offsets(), await offsets('copy')]).toEqual([
      [0, 4, 4],
      [4, 4, 4],
    ]);
    const rows = async () => (await api.json('GET groups?topic=web')).groups;
    await expect.poll(rows).toMatchObject([
      { group: 'copy', lag: 18 },
      { group: 'shop', lag: 22, state: 'Empty', topics: ['web'] },
    ]);
    const trend = await api.json('GET groups/shop/trend');
    expect(trend).toMatchObject({
      partitions: Array(3).fill({ committedAt: expect.any(Number) }),
      allowed: expect.arrayContaining(['read']),
    });
    await api.json('DELETE groups/copy');
    expect(await errorOf('GET groups/copy')).toBe("404 no group 'copy'; see moldau groups list");
    const late = await api.json('POST groups/shop/offsets', { to: 'time:2262-01-01', dryRun: true });
    expect(late.partitions[0].note).toContain('in the future');
  });

  test('one that is in use is not reset, and its members are named', async () => {
    await using consumer = client.consumer({
      group: 'shop',
      topics: ['web'],
      clientId: 'till-7',
      enableAutoCommit: false,
    });
    await consumer.poll();
    expect(await errorOf('POST groups/shop/offsets', { to: 'latest' })).toMatch(
      /^409 group 'shop' has members; till-7 at .*; stop its consumers first$/,
    );
    expect(await errorOf('DELETE groups/shop')).toMatch(/^409 group 'shop' has members/);
    expect(await errorOf('POST groups/shop/offsets', { to: 'time:2026' })).toContain('write the date as 2026-01-01');
    expect(await errorOf('POST groups/shop/offsets', { to: 'time:yesterday' })).toMatch(
      /^400 to yesterday: invalid time; give a time as/,
    );
    expect(await offsets()).toEqual([0, 4, 4]);
  });
});

describe('reassignments', () => {
  const replicas = async (topic: string) =>
    (await api.json(`GET topics/${topic}`)).topics[0].partitions.map((row: ReassignmentRow) => row.replicas);

  test('a leftover throttle is a finding, also in doctor, and its command removes it', async () => {
    await client.admin.alterConfigs(
      { type: 'broker', name: '' },
      { set: { 'leader.replication.throttled.rate': '1000' } },
    );
    await client.admin.alterConfigs(
      { type: 'topic', name: 'web' },
      { set: { 'leader.replication.throttled.replicas': '0:1' } },
    );
    const what = 'no reassignment is running, but a throttle remains on web';
    const left = async () =>
      (await api.json('GET cluster')).findings.find(({ finding }: Finding) => finding === 'throttle-left');
    await expect.poll(left).toMatchObject({ what, command: 'moldau reassign wait' });
    expect(await cli('doctor')).toMatchObject({ code: 1, stdout: expect.stringContaining(what) });
    await cli('reassign wait');
    await expect.poll(left).toBeUndefined();
  });

  test('can be throttled, canceled and completed, and the throttle is removed after the last', async () => {
    await client.admin.createTopic({ name: 'heavy', assignment: [[1]], configs: { 'min.insync.replicas': '1' } });
    const producer = client.producer();
    for (let count = 0; count < 8; count++) await producer.send({ topic: 'heavy', value: Buffer.alloc(900_000) });
    const plan = await api.json('POST reassignments/plan', { topic: 'heavy', replicasTo: [2] });
    expect(plan.reassignments).toMatchObject([
      { adding: [2], removing: [1], bytesLeft: expect.toSatisfy((bytes: number) => bytes > 7e6) },
    ]);
    expect(await api.json('POST reassignments', { ...plan, throttle: 1000 })).toEqual({
      results: [{ topic: 'heavy', partition: 0 }],
    });
    expect((await api.json('GET reassignments')).reassignments).toMatchObject([{ topic: 'heavy', adding: [2] }]);
    await expect.poll(() => api.json('GET reassignments/throttle')).toEqual({ throttle: 1000 });
    await api.json('DELETE reassignments');
    await expect.poll(() => replicas('heavy')).toEqual([[1]]);
    await api.json('POST reassignments', { ...plan, throttle: 1000 });
    await api.json('PUT reassignments/throttle', { throttle: 1e9 });
    await expect.poll(() => replicas('heavy')).toEqual([[2]]);
    await expect.poll(() => api.json('GET reassignments/throttle')).toEqual({ throttle: null });
    await expect.poll(async () => (await api.send('GET configs/topic/heavy')).text).not.toContain('throttled');
  });

  test('a plan with one invalid row starts nothing', async () => {
    const reassignments = [
      { topic: 'heavy', partition: 0, replicas: [3] },
      { topic: 'web', partition: 0, replicas: [9] },
    ];
    expect(await errorOf('POST reassignments', { reassignments })).toBe(
      '409 web-0: there is no broker 9; the cluster has 1, 2, 3; nothing was moved',
    );
    expect(await errorOf('POST reassignments/plan', { drain: [1] })).toMatch(
      /^409 .* needs 3 replicas and only these brokers \(2, 3\) /,
    );
    expect([await api.json('GET reassignments'), await replicas('heavy')]).toEqual([{ reassignments: [] }, [[2]]]);
  });
});

test('a change is applied once if the controller dies during it, and the overview names the dead broker', async () => {
  const { controllerId: gone } = await api.json('GET cluster');
  const other = new HttpClient(cluster.http[gone % 3]!);
  const lines = Array.from({ length: 300 }, (_, index) =>
    JSON.stringify({ value: `late ${index}`, partition: index % 3 }),
  );
  const changes = Promise.all([
    other.json('POST topics', { name: 'amid', replicationFactor: 2 }),
    other.json('POST topics/web/records', lines.join('\n')),
  ]);
  await cluster.kill(gone);
  expect(await changes).toMatchObject([{ name: 'amid' }, { records: 300, failed: 0 }]);
  const findings = async () => (await other.json('GET cluster')).findings;
  await expect.poll(findings).toContainEqual(
    expect.objectContaining({
      finding: 'broker-gone',
      why: expect.stringMatching(/ since 20.* UTC$/),
      command: `moldau node start ${gone}`,
    }),
  );
  const late = async () =>
    (await other.search('web', { from: 'offset:10', limit: 1000 })).records.map(({ value }) => value).sort();
  await expect.poll(late).toEqual(lines.map((line) => JSON.parse(line).value).sort());
  await cluster.restart(gone);
  await expect
    .poll(async () => (await cli('doctor')).stdout)
    .toMatch(/^warning: .* not led by their preferred replica: run moldau elect-leaders/m);
  const elected = async () => (await other.json('POST elections')).elected;
  await expect.poll(elected).toBeGreaterThan(0);
});

test('a read-only console rejects every change and offers none', async () => {
  await using lone = await startCluster({ brokers: 1, settings: { 'console.read.only': true } });
  const reader = new HttpClient(lone.http[0]!);
  for (const { line, body } of everyRoute('web', 'shop').filter(({ changes }) => changes))
    expect([line, (await reader.send(line, body)).json.error.code]).toEqual([line, 'READ_ONLY']);
  expect(await reader.json('GET session')).toMatchObject({ readOnly: true, allowed: ['describe', 'describeConfigs'] });
});
