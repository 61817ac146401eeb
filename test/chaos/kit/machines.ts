import { type ProcessCluster, votersSetting } from '../../kit/clusters/process-cluster.ts';
import { SmallDisk } from '../../kit/small-disk.ts';
import { until } from '../../kit/until.ts';
import { ForgetfulDisk } from './forgetful-disk.ts';
import { type Layout, Machine } from './machine.ts';
import { Network } from './network.ts';

/** Each node is broker and controller. */
export const THREE_NODES: Layout = { brokers: [1, 2, 3], controllers: [1, 2, 3] };
/** The machine whose disk can be filled. */
export const SMALL_DISK = 3;
export const SMALL_DISK_MB = 2000;

/** A lagging follower leaves the ISR quickly, so that more happens in a short round. */
const defaults = ['default.replication.factor=3', 'min.insync.replicas=2', 'replica.lag.time.max.ms=3000'];

export function nodeIds({ brokers, controllers }: Layout): number[] {
  return [...new Set([...brokers, ...controllers])].sort((a, b) => a - b);
}

/** Puts each node of a cluster on a machine that can fail independently. */
export class Machines {
  readonly cluster: ProcessCluster;
  readonly all: Machine[] = [];
  readonly #settings: readonly string[];
  readonly #layout: Layout;

  /** `settings` apply to all nodes, as `name=value`. */
  constructor(cluster: ProcessCluster, settings: readonly string[], layout = THREE_NODES) {
    this.cluster = cluster;
    this.#layout = layout;
    this.#settings = [...defaults, ...settings];
  }

  get brokers(): readonly Machine[] {
    return this.all.filter(({ node }) => node.roles.includes('broker'));
  }

  /** Resolves when all brokers are active. Throws `Skipped` if this host cannot provide such machines. */
  async up(): Promise<void> {
    const { cluster } = this;
    const { brokers, controllers } = this.#layout;
    const ids = nodeIds(this.#layout);
    const network = new Network(ids.length);
    cluster.onClose(network.remove);
    const smallDisk = new SmallDisk(cluster, SMALL_DISK, SMALL_DISK_MB);
    cluster.onClose((keep) => (keep ? smallDisk.keep() : smallDisk.remove()));
    const args = this.#settings.flatMap((setting) => ['--set', setting]);
    for (const id of ids) {
      const name = `node-${id}`;
      const roles = [...(brokers.includes(id) ? ['broker'] : []), ...(controllers.includes(id) ? ['controller'] : [])];
      const node = await cluster.add(
        id,
        { 'process.roles': roles.join() },
        { ...network.placement(id), name, roles, args },
      );
      const disk = new ForgetfulDisk(cluster.directory, name);
      this.all.push(
        new Machine(cluster, { node, network, disk, smallDisk: id === SMALL_DISK ? smallDisk : undefined }),
      );
    }
    for (const node of cluster.nodes) node.configure(votersSetting(controllers.map((id) => cluster.node(id))));
    for (const machine of this.all) machine.start();
    const client = await until('a node responds', () => cluster.connect());
    await until('all brokers are active', async () => {
      const metadata = await client.admin.metadata({ topics: [] });
      return metadata.brokers.filter(({ state }) => state === 'active').length === brokers.length;
    });
  }
}
