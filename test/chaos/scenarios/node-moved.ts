import { type ClusterNode, changeCluster } from '../../../packages/cli/src/cluster/cluster-file.ts';
import type { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import { Ledger } from '../../kit/load/ledger.ts';
import { NumberedLoad } from '../../kit/load/numbered-load.ts';
import { verify } from '../../kit/load/verify.ts';
import { compareReplicas } from '../../kit/replica-bytes.ts';
import { until } from '../../kit/until.ts';
import type { Scenario } from '../scenario.ts';

const PARTITIONS = 3;
const STEP = 5000;
const MOVED = 2;

/** A broker restarts with its data on other ports. Running clients must find it. */
export const nodeMoved: Scenario = {
  name: 'node-moved',
  async run(context) {
    // The voters have fixed addresses, so only a broker can move.
    const cluster = context.cluster({ options: ['--brokers', '3', '--controllers', '1'] });
    await cluster.up();
    const client = await cluster.connect();
    await client.admin.createTopic({ name: 'web', partitions: PARTITIONS });
    const ledger = new Ledger('web', PARTITIONS);
    const load = new NumberedLoad(client, ledger);
    const progress = async () => {
      const goal = load.acknowledged + STEP;
      await until('the load makes progress', () => load.acknowledged >= goal);
    };
    await progress();
    await cluster.stop(MOVED);
    await progress();
    move(cluster, MOVED);
    const { client: address } = cluster.node(MOVED);
    await cluster.start(MOVED);
    await until('the broker leads again at its new address', async () => {
      await client.admin.electLeaders();
      const { brokers, topics } = await client.admin.metadata();
      const { port } = brokers.find(({ id }) => id === MOVED)!;
      return address.endsWith(`:${port}`) && topics[0]!.partitions.some(({ leader }) => leader === MOVED);
    });
    await progress();
    await load.stop();
    const { failed, longestGapMs } = load.producer.metrics;
    if (failed > 0) throw new Error(`${failed} records failed: ${[...load.failures.keys()]}`);
    const bytes = await compareReplicas(cluster, client, 'web');
    await verify(client, ledger);
    return `${ledger.acknowledged} records, longest gap ${Math.round(longestGapMs)} ms, ${bytes} bytes equal`;
  },
};

/** Gives a stopped node other ports, halfway to those of the next node. */
function move({ directory }: ProcessCluster, id: number): void {
  const elsewhere = (address: string) => address.replace(/\d+$/, (port) => String(Number(port) + 50));
  const change = (node: ClusterNode) =>
    node.id === id
      ? { ...node, client: elsewhere(node.client), peer: elsewhere(node.peer), http: elsewhere(node.http) }
      : node;
  changeCluster(directory, (cluster) => ({ ...cluster!, nodes: cluster!.nodes.map(change) }));
}
