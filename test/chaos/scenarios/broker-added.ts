import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { moldau, type RealCluster } from '../../kit/clusters/real-cluster.ts';
import { AcceptanceLoad } from '../../kit/load/acceptance-load.ts';
import { until } from '../../kit/until.ts';
import { BALANCER_OPTIONS, balanceOutput, expectNoMove, partitionsOf } from '../kit/balancer-checks.ts';
import type { Scenario } from '../scenario.ts';

const QUIET_MS = 60_000;

/** A fourth broker joins, and gets its share of all replicas except the pinned ones. */
export const brokerAdded: Scenario = {
  name: 'broker-added',
  async run(context) {
    const cluster = context.cluster({ options: ['--nodes', '3', ...BALANCER_OPTIONS] });
    await cluster.up();
    const client = await cluster.client();
    await client.admin.createTopic({ name: 'pinned', partitions: 4, replicationFactor: 3 });
    await client.admin.alterPartitionReassignments(
      [0, 1, 2, 3].map((partition) => ({ topic: 'pinned', partition, replicas: [3, 2, 1] })),
    );
    await using load = await AcceptanceLoad.start(client);
    const before = await partitionsOf(client);

    await using _fourth = joinNode(cluster);
    await until('broker 4 is active', async () =>
      (await client.admin.metadata()).brokers.some(({ id, state }) => id === 4 && state === 'active'),
    );
    const started = performance.now();
    await balanceOutput(cluster, '--wait');
    const seconds = Math.round((performance.now() - started) / 1000);

    const after = await partitionsOf(client);
    const share = (3 * before.length) / 4;
    const tolerance = Math.max(1, share / 10);
    const loads = [1, 2, 3, 4].map((id) => after.filter(({ replicas }) => replicas.includes(id)).length);
    if (loads.some((count) => Math.abs(count - share) > tolerance)) throw new Error(`the replica counts are ${loads}`);
    const moves = cluster.nodes.flatMap(
      ({ id }) => cluster.logOf(id).match(/the balancer started a move/g) ?? [],
    ).length;
    const fewest = Math.ceil(share - tolerance);
    if (moves === 0 || moves > 1.2 * fewest) throw new Error(`${moves} moves were made where ${fewest} suffice`);
    const strayed = after.find(({ topic, replicas }) => topic === 'pinned' && String(replicas) !== '3,2,1');
    if (strayed !== undefined) throw new Error(`pinned-${strayed.partition} has moved to ${strayed.replicas}`);
    await expectNoMove(client, QUIET_MS);
    await load.finish();
    return `${load.ledger.acknowledged} records, replica counts ${loads.join(' ')} after ${moves} moves and ${seconds} s`;
  },
};

/** Starts a broker with `moldau server --join`, on ports halfway between those of the first two nodes. */
function joinNode(cluster: RealCluster): AsyncDisposable {
  const { client, peer, http } = cluster.node(1);
  const beside = (address: string) => address.replace(/\d+$/, (port) => String(Number(port) + 50));
  const settings = [
    `log.dirs=${join(cluster.directory, 'joined')}`,
    `listeners=PLAINTEXT://${beside(client)}`,
    `peer.listener=${beside(peer)}`,
    `http.listener=${beside(http)}`,
  ];
  const words = ['server', '--join', peer, ...BALANCER_OPTIONS, ...settings.flatMap((setting) => ['--set', setting])];
  const child = spawn(moldau, words, { stdio: 'ignore' });
  const exited = once(child, 'exit');
  return {
    async [Symbol.asyncDispose]() {
      child.kill('SIGKILL');
      await exited;
    },
  };
}
