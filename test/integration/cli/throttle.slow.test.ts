// A reassignment removes its own throttle, and leaves an operator's alone.
import { type Cluster, connect } from '@moldau/client';
import { startCluster, type TestCluster } from '@moldau/testing';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { moldau } from '../../kit/programs/moldau.ts';

const LEADER_RATE = 'leader.replication.throttled.rate';
const FOLLOWER_RATE = 'follower.replication.throttled.rate';
const LEADERS = 'leader.replication.throttled.replicas';
const FOLLOWERS = 'follower.replication.throttled.replicas';
const RESOURCES = [
  { type: 'broker', name: '' },
  { type: 'topic', name: 'archive' },
  { type: 'topic', name: 'web' },
] as const;

/** By the name of the topic; the empty name has the defaults of all brokers. */
type Throttles = Readonly<Record<string, Readonly<Record<string, string>>>>;

const OPERATORS: Throttles = { '': { [LEADER_RATE]: '50000000' }, archive: { [LEADERS]: '*' } };

let cluster: TestCluster;
/** One for each broker, because each learns of a change by itself. */
let clients: Cluster[];

beforeAll(async () => {
  cluster = await startCluster({ brokers: 2 });
  clients = await Promise.all(cluster.bootstrap.split(',').map((bootstrap) => connect({ bootstrap })));
  for (const name of ['archive', 'web'])
    await clients[0]!.admin.createTopic({ name, assignment: [[1]], configs: { 'min.insync.replicas': '1' } });
});

afterEach(async () => {
  for (const resource of RESOURCES) {
    const remove = resource.type === 'broker' ? [LEADER_RATE, FOLLOWER_RATE] : [LEADERS, FOLLOWERS];
    await clients[0]!.admin.alterConfigs(resource, { remove });
  }
  await expectThrottles({});
});

afterAll(async () => {
  await Promise.all(clients.map((client) => client.close()));
  await cluster.stop();
});

const run = (line: string) => moldau(line.split(' '), '', cluster.bootstrap);

async function throttles({ admin }: Cluster): Promise<Throttles> {
  const described = (await admin.describeConfigs(RESOURCES)).flatMap(({ name, entries }) => {
    const set = entries.filter((entry) => entry.name.includes('throttled') && /^(?:topic|cluster)$/.test(entry.source));
    return set.length === 0 ? [] : [[name, Object.fromEntries(set.map((entry) => [entry.name, entry.value]))]];
  });
  return Object.fromEntries(described);
}

async function expectThrottles(expected: Throttles): Promise<void> {
  for (const client of clients) await expect.poll(() => throttles(client)).toEqual(expected);
}

async function setThrottles(wanted: Throttles): Promise<void> {
  for (const [name, set] of Object.entries(wanted))
    await clients[0]!.admin.alterConfigs({ type: name === '' ? 'broker' : 'topic', name }, { set });
  await expectThrottles(wanted);
}

/** The broker that does not have `web`. */
async function otherBroker(): Promise<number> {
  const replicas = async ({ admin }: Cluster) =>
    (await admin.metadata({ topics: ['web'] })).topics[0]!.partitions[0]!.replicas;
  const agree = async () => String(await Promise.all(clients.map(replicas)));
  await expect.poll(agree).toMatch(/^(\d),\1$/);
  return 3 - (await replicas(clients[0]!))[0]!;
}

async function api(method: string, body: object) {
  const response = await fetch(`http://${cluster.http[0]}/api/v1/reassignments`, {
    method,
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(body),
  });
  return { status: response.status, text: await response.text() };
}

test("reassign wait, reassign cancel and the console keep an operator's throttle", async () => {
  await setThrottles(OPERATORS);
  expect(await run('reassign wait')).toEqual({
    code: 0,
    stdout: 'no reassignment is in progress\n',
    stderr: expect.stringContaining(`moldau configs alter broker --remove ${LEADER_RATE}`),
  });
  expect(await run('reassign cancel')).toMatchObject({ code: 0 });
  expect(await api('DELETE', {})).toMatchObject({ status: 200 });
  await expectThrottles(OPERATORS);
});

test("the throttle that an earlier release's reassignment left is removed, and printed", async () => {
  await setThrottles({
    '': { [LEADER_RATE]: '1000', [FOLLOWER_RATE]: '1000' },
    web: { [LEADERS]: '0:1', [FOLLOWERS]: '' },
  });
  expect((await run('reassign wait')).stdout).toBe(
    `removed ${LEADER_RATE} and ${FOLLOWER_RATE} from all brokers\nremoved ${LEADERS} and ${FOLLOWERS} from topic web\nno reassignment is in progress\n`,
  );
  await expectThrottles({});
});

test.each([
  ['that a topic depends on', OPERATORS],
  ['alone', { '': OPERATORS['']! }],
])("a reassignment replaces an operator's rate %s, and restores it", async (_, before) => {
  await setThrottles(before);
  expect(await run(`reassign topic web --replicas-to ${await otherBroker()} --throttle 20MB --execute --wait`)).toEqual(
    {
      code: 0,
      stdout: expect.stringContaining(`restored ${LEADER_RATE}=50000000`),
      stderr: expect.stringContaining(`moldau configs alter broker --set ${LEADER_RATE}=50000000`),
    },
  );
  await expectThrottles(before);
  const target = await otherBroker();
  const reassignments = [{ topic: 'web', partition: 0, replicas: [target] }];
  expect(await api('POST', { reassignments, throttle: 2e7 })).toMatchObject({ status: 200 });
  await expect.poll(otherBroker).toBe(3 - target);
  await expectThrottles(before);
});

test("without --wait the new rate applies, and a warning has the command that restores the operator's", async () => {
  await setThrottles(OPERATORS);
  const target = await otherBroker();
  const { code, stderr } = await run(`reassign topic web --replicas-to ${target} --throttle 20MB --execute`);
  expect(code).toBe(0);
  await expectThrottles({
    ...OPERATORS,
    '': { [LEADER_RATE]: '20000000', [FOLLOWER_RATE]: '20000000' },
    web: { [LEADERS]: `0:${3 - target}`, [FOLLOWERS]: `0:${target}` },
  });
  await run('reassign wait');
  await run(/moldau (configs .*)/.exec(stderr)![1]!);
  await expectThrottles(OPERATORS);
});

test("a later command removes only the reassignment's part of the throttle", async () => {
  await setThrottles(OPERATORS);
  const target = await otherBroker();
  expect(await run(`reassign topic web --replicas-to ${target} --throttle 50MB --execute`)).toMatchObject({ code: 0 });
  await expectThrottles({
    ...OPERATORS,
    '': { [LEADER_RATE]: '50000000', [FOLLOWER_RATE]: '50000000' },
    web: { [LEADERS]: `0:${3 - target}`, [FOLLOWERS]: `0:${target}` },
  });
  expect((await run('reassign wait')).stdout).toContain(`removed ${FOLLOWER_RATE} from all brokers`);
  await expectThrottles(OPERATORS);
});

test("the console keeps an operator's * on the topic that it moves, and removes its own rates", async () => {
  await setThrottles({ web: { [LEADERS]: '*' } });
  const target = await otherBroker();
  const reassignments = [{ topic: 'web', partition: 0, replicas: [target] }];
  expect(await api('POST', { reassignments, throttle: 2e7 })).toMatchObject({ status: 200 });
  await expect.poll(otherBroker).toBe(3 - target);
  await expectThrottles({ web: { [LEADERS]: '*' } });
});
