import { connect } from '@moldau/client';
import { Errors } from '@moldau/core';
import { ProcessCluster } from '../kit/clusters/process-cluster.ts';
import { KafkaConversation } from '../kit/protocol/kafka-conversation.ts';
import { percentile, spread } from '../kit/statistics.ts';
import { until } from '../kit/until.ts';

const GROUP = 'billing';
const TOPIC = 'orders';
const PARTITIONS = 100;
/** Consecutive commits of one partition each. */
const TIMED_COMMITS = 5000;
const LOADS = 5;
const AT_A_TIME = 8;
const NEWEST_WITH_NAMES = 9;
const SETTINGS = ['log.cleaner.enable=false'].flatMap((setting) => ['--set', setting]);

/** Measures offset commit latency on three nodes, and how long a new coordinator takes to load `commits` commits. */
export async function measureGroups(commits: number): Promise<string> {
  const cluster = await ProcessCluster.up(SETTINGS);
  try {
    const client = await connect({ bootstrap: cluster.bootstrap });
    const { error } = await client.admin.createTopic({ name: TOPIC, partitions: PARTITIONS });
    await client.close();
    if (error !== undefined) throw error;
    const port = await coordinatorPort(cluster);
    const delays = await timeCommits(port);
    await writeCommits(port, commits);
    const loads: number[] = [];
    while (loads.length < LOADS) loads.push(Math.round(await restart(cluster)));
    const { median, min, max } = spread(loads);
    const [p50, p99] = [0.5, 0.99].map((part) => percentile(delays, part).toFixed(1));
    return `commit p50 ${p50} ms, p99 ${p99} ms; ${commits} commits loaded in ${median} ms (${min}-${max})`;
  } finally {
    await cluster.close();
  }
}

/** Restarts all nodes, and returns the load time of the slowest coordinator. */
async function restart(cluster: ProcessCluster): Promise<number> {
  const ids = cluster.nodes.map(({ id }) => String(id));
  for (const id of ids) await cluster.command('node', 'stop', id);
  await Promise.all(ids.map((id) => cluster.command('node', 'start', id)));
  await until('the group is served', async () => {
    const member = await KafkaConversation.open(await coordinatorPort(cluster));
    await commit(member, 0, 1).finally(() => member.close());
    return true;
  });
  return await until('all coordinators have loaded', () => longestLoad(cluster));
}

async function coordinatorPort(cluster: ProcessCluster): Promise<number> {
  const any = await KafkaConversation.open(cluster.node(1).port);
  const found = await until('the group has a coordinator', async () => {
    const { coordinators } = await any.request('findCoordinator', { keyType: 0, coordinatorKeys: [GROUP] });
    return coordinators[0]?.errorCode === Errors.NONE && coordinators[0];
  });
  any.close();
  return found.port;
}

async function timeCommits(port: number): Promise<number[]> {
  const member = await KafkaConversation.open(port);
  await until('the coordinator has loaded', () => commit(member, 0, 1).then(() => true));
  const delays: number[] = [];
  for (let i = 0; i < TIMED_COMMITS; i++) {
    const start = performance.now();
    await commit(member, i, 1);
    delays.push(performance.now() - start);
  }
  member.close();
  return delays;
}

async function writeCommits(port: number, count: number): Promise<void> {
  let left = count;
  const write = async () => {
    const member = await KafkaConversation.open(port);
    while (left > 0) {
      left -= PARTITIONS;
      await commit(member, left, PARTITIONS);
    }
    member.close();
  };
  await Promise.all(Array.from({ length: AT_A_TIME }, write));
}

async function commit(member: KafkaConversation, committedOffset: number, partitions: number): Promise<void> {
  const topic = {
    name: TOPIC,
    partitions: Array.from({ length: partitions }, (_, partitionIndex) => ({
      partitionIndex,
      committedOffset: Math.max(committedOffset, 0),
      committedMetadata: null,
    })),
  };
  const { topics } = await member.request(
    'offsetCommit',
    { groupId: GROUP, memberId: '', topics: [topic] },
    NEWEST_WITH_NAMES,
  );
  const failed = topics[0]?.partitions.find(({ errorCode }) => errorCode !== Errors.NONE);
  if (failed !== undefined) throw new Error(`a commit failed with error ${failed.errorCode}`);
}

/** Returns false while any coordinator is still loading. */
async function longestLoad(cluster: ProcessCluster): Promise<number | false> {
  const loads: number[] = [];
  for (const { http } of cluster.nodes) {
    const page = await (await fetch(`http://${http}/metrics`)).text();
    const read = (name: string) => Number(new RegExp(`^moldau_${name} (.+)$`, 'm').exec(page)?.[1]);
    if (read('group_coordinators_loading') !== 0) return false;
    loads.push(read('group_coordinator_load_ms'));
  }
  return Math.max(...loads);
}
