import { spawnSync } from 'node:child_process';
import type { NodeProcess } from '../../kit/clusters/node-process.ts';
import type { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import { Skipped } from '../../kit/skipped.ts';

/** A group id that no other process should have. */
const GROUP = 64_917;

const drop = (...match: string[]) => [...match, '-j', 'DROP'];
const peerPort = (node: { readonly peer: string }) => node.peer.split(':')[1]!;

/** Firewall rules that separate one node from the others, while clients still reach every node. */
export class NodeFirewall {
  readonly #rules: readonly (readonly string[])[];

  /** Throws `Skipped` if iptables is unavailable. */
  private constructor(node: NodeProcess, others: readonly NodeProcess[]) {
    const { error, status } = spawnSync('iptables', ['-w', '-L', 'INPUT', '-n']);
    if (error !== undefined || status !== 0) throw new Skipped('needs root and iptables');
    this.#rules = [
      drop('INPUT', '-i', 'lo', '-p', 'tcp', '--dport', peerPort(node)),
      ...others.map((other) =>
        drop('OUTPUT', '-o', 'lo', '-p', 'tcp', '--dport', peerPort(other), '-m', 'owner', '--gid-owner', `${GROUP}`),
      ),
    ];
  }

  /** Blocks both directions. Restarts the node under a group id that the firewall can match. */
  static async bothWays(cluster: ProcessCluster, id: number): Promise<NodeFirewall> {
    const others = cluster.nodes.filter((node) => node.id !== id);
    const node = new NodeFirewall(cluster.node(id), others);
    await cluster.stop(id);
    await cluster.start(id, { gid: GROUP });
    return node;
  }

  /** Blocks only connections to the node's peer port. */
  static async inboundOnly(cluster: ProcessCluster, id: number): Promise<NodeFirewall> {
    return new NodeFirewall(cluster.node(id), []);
  }

  cut(): void {
    process.once('exit', this.heal); // the rules must not outlive this process
    for (const rule of this.#rules) {
      const { status, stderr } = spawnSync('iptables', ['-w', '-I', ...rule]);
      if (status === 0) continue;
      this.heal();
      throw new Error(`iptables: ${stderr}`);
    }
  }

  readonly heal = (): void => {
    process.off('exit', this.heal);
    for (const rule of this.#rules) spawnSync('iptables', ['-w', '-D', ...rule]);
  };
}
