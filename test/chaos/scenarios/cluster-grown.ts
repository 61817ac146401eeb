import assert from 'node:assert/strict';
import type { Cluster } from '@moldau/client';
import { AcceptanceLoad } from '../../kit/load/acceptance-load.ts';
import { until } from '../../kit/until.ts';
import type { ServerProcesses } from '../kit/server-processes.ts';
import type { Scenario } from '../scenario.ts';

/** The targets are for two idle cores. A scenario fails only beyond this multiple. */
const ALLOWANCE = 3;
const VOTERS_MS = 10_000;
const REPLICAS_MS = 60_000;
const STALL_MS = 5000;

const hasThreeVoters = async ({ admin }: Cluster) => (await admin.describeQuorum()).voters.length === 3;

/** One node under load gains two that know only its address. Then the first one is killed. */
export const clusterGrown: Scenario = {
  name: 'cluster-grown',
  async run(context) {
    const servers = context.servers();
    void servers.start(1);
    await servers.ready(1);
    // The load's client knows only the first node, and must learn of the others by itself.
    await using load = await AcceptanceLoad.start(await servers.client(1), {
      replicationFactor: 1,
      ...(context.quick && { storedBytes: 20e6 }),
    });
    context.log('the first node runs under load');
    const operator = await servers.client(1);
    const started = performance.now();
    const elapsed = () => Math.round(performance.now() - started);
    for (const machine of [2, 3]) void servers.start(machine, [], ['--join', servers.peer(1)]);
    await until('three nodes vote', () => hasThreeVoters(operator), ALLOWANCE * VOTERS_MS);
    const votersMs = elapsed();
    context.log(`three nodes vote after ${votersMs} ms`);
    const raise = ['configs', 'alter', 'broker', '--set', 'balancer.min.replication.factor=3'];
    await run(servers, 1, [...raise, '--bootstrap', servers.clientAddress(1)]);
    const isReplicated = async () => {
      const { topics } = await operator.admin.metadata({ internal: true });
      assert(topics.some(({ name }) => name === '__consumer_offsets'));
      return topics.every(({ partitions }) =>
        partitions.every(({ isr, adding }) => isr.length === 3 && adding.length === 0),
      );
    };
    await until('all partitions have three replicas in sync', isReplicated, ALLOWANCE * REPLICAS_MS, 500);
    const replicasMs = elapsed() - votersMs;
    context.log(`all partitions have three replicas after another ${replicasMs} ms`);
    load.takeLongestStallMs();
    await servers.kill(1);
    const goal = load.ledger.acknowledged + 20_000;
    await until('writes resume', () => load.ledger.acknowledged >= goal);
    const stallMs = load.takeLongestStallMs();
    context.log(`writes have resumed after ${stallMs} ms`);
    await load.finish();
    assert(stallMs <= ALLOWANCE * STALL_MS, `writes stalled for ${stallMs} ms after the first node was killed`);
    return `${load.ledger.acknowledged} records; three voters after ${votersMs} ms, three replicas ${replicasMs} ms later; longest stall ${stallMs} ms`;
  },
};

/** Nodes with the default listeners join from other machines, and clients reach them from any machine. */
export const joinedAcrossMachines: Scenario = {
  name: 'joined-across-machines',
  async run(context) {
    const servers = context.servers(3);
    const joining = ['--join', servers.peer(1)];
    const advertised = (machine: number) => [`advertised.peer.listener=${servers.peer(machine)}`];
    void servers.start(1);
    await servers.ready(1);
    assert.equal(await servers.start(2, [], joining), 2);
    assert.match(servers.logOf(2), /this node advertises the peer address 127\.0\.0\.1:9093, .*advertised\.listeners/);
    assert.equal(await servers.start(2, advertised(2), joining), 2);
    assert.match(servers.logOf(2), /node 1 at \S+ advertises the peer address 127\.0\.0\.1:9093/);

    await servers.kill(1);
    void servers.start(1, advertised(1));
    void servers.start(2, advertised(2), joining);
    void servers.start(3, [`advertised.listeners=PLAINTEXT://${servers.clientAddress(3)}`], joining);
    await servers.ready(1, 2, 3);
    const client = await servers.client(1);
    await until('three nodes vote', () => hasThreeVoters(client));
    await using load = await AcceptanceLoad.start(client, { storedBytes: 5e6 });
    await client.admin.createTopic({ name: 'local', partitions: 6, replicationFactor: 3 });
    const lines = Array.from({ length: 600 }, (_, index) => `key-${index}\t${index}\n`).join('');
    await run(servers, 2, ['produce', 'local', '--key-separator', '\t', '--bootstrap', 'localhost:9092'], lines);
    await servers.kill(1);
    const goal = load.ledger.acknowledged + 10_000;
    await until('writes resume', () => load.ledger.acknowledged >= goal);
    await load.finish();
    return `${load.ledger.acknowledged} records; both loopback addresses were rejected`;
  },
};

/**
 * A controller and a broker share a machine, with the roles, listeners and seeds that the sample files of Apache Kafka 4
 * give them. The controller has the port after the broker's, which is the broker's default peer port.
 */
export const kafkaSamples: Scenario = {
  name: 'kafka-samples',
  async run(context) {
    const servers = context.servers();
    const [broker, controller] = [servers.clientAddress(1), servers.peer(1)].map((address) =>
      address.replace('127.0.0.1', 'localhost'),
    );
    const common = [`controller.quorum.bootstrap.servers=${controller}`, 'controller.listener.names=CONTROLLER'];
    const listeners = [`listeners=PLAINTEXT://${broker}`, `advertised.listeners=PLAINTEXT://${broker}`];
    void servers.start(1, [...common, 'process.roles=broker', 'node.id=2', ...listeners]);
    void servers.start(2, [
      ...common,
      'process.roles=controller',
      'node.id=1',
      `listeners=CONTROLLER://${controller!.replace('localhost', '')}`,
      `advertised.listeners=CONTROLLER://${controller}`,
    ]);
    const client = await until('the broker serves clients', () => servers.client(1));
    await using load = await AcceptanceLoad.start(client, { replicationFactor: 1, storedBytes: 1e6 });
    await load.finish();
    const { voters, observers } = await client.admin.describeQuorum();
    assert.deepEqual([voters.map(({ id }) => id), observers.map(({ id }) => id)], [[1], [2]]);
    return `${load.ledger.acknowledged} records`;
  },
};

async function run(servers: ServerProcesses, machine: number, words: readonly string[], input = ''): Promise<void> {
  const { code, output } = await servers.command(machine, words, input);
  assert.equal(code, 0, `moldau ${words.join(' ')}: ${output}`);
}
