import { spawnSync } from 'node:child_process';
import { Skipped } from '../../kit/skipped.ts';
import type { RealCluster, RealNode } from './real-cluster.ts';

/** Nobody else should have it. */
const GROUP = 64_917;

const drop = (...match: string[]) => [...match, '-j', 'DROP'];
const peerPort = (node: { readonly peer: string }) => node.peer.split(':')[1]!;

/** A node that a firewall can cut off from others, while clients still reach everybody. */
export class CutNode {
  readonly #rules: readonly (readonly string[])[];

  /** Throws a Skipped where there is no firewall for us. */
  private constructor(node: RealNode, others: readonly RealNode[]) {
    const { error, status } = spawnSync('iptables', ['-w', '-L', 'INPUT', '-n']);
    if (error !== undefined || status !== 0) throw new Skipped('needs iptables, and root who may use it');
    this.#rules = [
      drop('INPUT', '-i', 'lo', '-p', 'tcp', '--dport', peerPort(node)),
      ...others.map((other) =>
        drop('OUTPUT', '-o', 'lo', '-p', 'tcp', '--dport', peerPort(other), '-m', 'owner', '--gid-owner', `${GROUP}`),
      ),
    ];
  }

  /** Neither reaches others nor is reached. Starts the node again, as a process that the firewall knows. */
  static async fromAll(cluster: RealCluster, id: number): Promise<CutNode> {
    const others = cluster.nodes.filter((node) => node.id !== id);
    const node = new CutNode(cluster.node(id), others);
    await cluster.stop(id);
    await cluster.start(id, { gid: GROUP });
    return node;
  }

  /** Reaches all others, and none of them reaches it. */
  static async atItsPort(cluster: RealCluster, id: number): Promise<CutNode> {
    return new CutNode(cluster.node(id), []);
  }

  cut(): void {
    process.once('exit', this.heal); // whatever ends us, the machine must not stay like that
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
