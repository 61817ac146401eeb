// Takes the place of `@moldau/testing`, so that the SDK's integration tests run on Apache Kafka. Kafka is slow to start,
// so the tests share one cluster of each kind, which is emptied for each of them.
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Cluster, connect } from '@moldau/client';
import { getOrCreate } from '../../../packages/core/src/index.ts';
import type { TestClusterOptions } from '../../../packages/testing/src/start-cluster.ts';
import { TestCluster } from '../../../packages/testing/src/test-cluster.ts';
import { SHORT_SESSIONS } from '../../kit/client-protocol.ts';
import { type KafkaNodes, type KafkaVersion, startKafkaNodes } from '../../kit/clusters/apache-kafka.ts';
import { Peer } from '../../kit/protocol/peer.ts';
import { until } from '../../kit/until.ts';

const version = process.env.CLIENT_SUITE_TARGET as KafkaVersion;

/** A test that sets only these gets a shared cluster, with these values. */
const SHARED_SETTINGS = {
  ...SHORT_SESSIONS,
  'auto.leader.rebalance.enable': false,
  'group.initial.rebalance.delay.ms': 0,
  'log.cleaner.backoff.ms': 200,
  'offsets.topic.num.partitions': 3,
  'transaction.state.log.num.partitions': 3,
  'transaction.abort.timed.out.transaction.cleanup.interval.ms': 200,
};

const shared = new Map<number, Promise<KafkaNodes>>();

// vitest ends its worker with this signal, which runs no exit handlers.
process.once('SIGTERM', async (signal) => {
  await Promise.allSettled(Array.from(shared.values(), async (kafka) => (await kafka).stop()));
  process.kill(process.pid, signal);
});

/** Returns an empty cluster of Apache Kafka. It has three nodes unless the test needs exactly one. */
export async function startCluster({ brokers = 3, settings = {} }: TestClusterOptions = {}): Promise<TestCluster> {
  const count = brokers === 1 ? 1 : 3;
  const own = Object.entries(settings).filter(([name]) => !(name in SHARED_SETTINGS));
  const start = () => startKafkaNodes(count, { version, settings: { ...SHARED_SETTINGS, ...Object.fromEntries(own) } });
  if (own.length > 0) return new KafkaCluster(await start(), false);
  const kafka = await getOrCreate(shared, count, start);
  await Promise.all(kafka.nodes.filter(({ isRunning }) => !isRunning).map((node) => node.start(count)));
  await using client = await connect({ bootstrap: kafka.bootstrap, protocol: 'kafka' });
  await abortTransactions(client);
  await deleteGroups(client, kafka);
  const { topics } = await client.admin.metadata();
  if (topics.length > 0) await client.admin.deleteTopics(topics.map(({ name }) => name));
  return new KafkaCluster(kafka, true);
}

/** Kafka cannot delete a transactional id, but a new producer aborts its transaction. */
async function abortTransactions(client: Cluster): Promise<void> {
  for (const { transactionalId } of await client.admin.listTransactions({ states: ['Ongoing'] }))
    await client.producer({ transactionalId }).transaction(() => {});
}

/** Removes the members of killed programs, which would stay until their sessions end. */
async function deleteGroups({ admin }: Cluster, { nodes }: KafkaNodes): Promise<void> {
  await until('the groups of earlier tests are deleted', async () => {
    const names = (await admin.listGroups()).map(({ group }) => group);
    if (names.length === 0) return true;
    for (const { group: groupId, coordinator, members } of await admin.describeGroups(names)) {
      if (members.length === 0) continue;
      const peer = new Peer('the coordinator', nodes[coordinator - 1]!.bootstrap);
      const request = { groupId, members: members.map(({ id }) => ({ memberId: id })) };
      await peer.request('leaveGroup', request).finally(() => peer.close());
    }
    await admin.deleteGroups(names);
    return false;
  });
}

class KafkaCluster extends TestCluster {
  readonly #kafka: KafkaNodes;
  readonly #isShared: boolean;

  constructor(kafka: KafkaNodes, isShared: boolean) {
    super(kafka.bootstrap, [], mkdtempSync(join(tmpdir(), 'moldau-')));
    this.#kafka = kafka;
    this.#isShared = isShared;
  }

  override kill(id: number): Promise<void> {
    return this.#kafka.nodes[id - 1]!.kill();
  }

  override async restart(id: number): Promise<void> {
    const { nodes } = this.#kafka;
    await nodes[id - 1]!.kill('SIGTERM');
    await nodes[id - 1]!.start(nodes.length);
  }

  override async stop(): Promise<void> {
    await super.stop();
    if (!this.#isShared) await this.#kafka.stop();
  }
}
