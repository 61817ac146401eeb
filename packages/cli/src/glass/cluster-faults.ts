import type { Check, Cut, Fault, FaultState, Mark } from '@moldau/console';
import { HttpError } from '@moldau/operations';
import { connectCluster } from '../client/connect-options.ts';
import { type ClusterNode, changePid, markStopped, readCluster } from '../cluster/cluster-file.ts';
import { readCommonSettings } from '../cluster/common-settings.ts';
import { signalNode, startNode } from '../cluster/node-process.ts';
import { killNodes } from '../cluster/stop-nodes.ts';
import { publishCuts } from './cut-file.ts';
import { GlassWriter } from './glass-writer.ts';
import { processState } from './process-state.ts';

const MARKS_MAX = 100;
const CUT_WORDS = {
  both: 'cut off',
  out: 'cannot connect to its peers',
  in: 'cannot be reached by its peers',
} as const;

/** Kills, pauses and disconnects the nodes of a local cluster for the Glass, the console's replication page. */
export class ClusterFaults {
  readonly #directory: string;
  readonly #writer: GlassWriter;
  readonly #marks: Mark[] = [];
  /** The resume timers of the nodes that the Glass has paused, by node id. */
  readonly #pauses = new Map<number, NodeJS.Timeout>();
  #cuts: readonly Cut[] = [];
  #check: Check | null = null;
  /** Serializes the requests that start and stop the writer. */
  #switching: Promise<void> = Promise.resolve();

  constructor(directory: string) {
    this.#directory = directory;
    this.#writer = new GlassWriter(
      () => connectCluster({ dir: directory, protocol: 'moldau' }, { clientId: 'moldau-glass' }),
      (text) => this.#mark('seen', text),
    );
  }

  get cuts(): readonly Cut[] {
    return this.#cuts;
  }

  get state(): FaultState {
    const nodes = readCluster(this.#directory).nodes.map((node) => ({ id: node.id, process: processState(node) }));
    return { nodes, cuts: this.#cuts, ...this.#writer.state, check: this.#check, marks: this.#marks };
  }

  /** Throws an HTTP error if the fault is not possible, and a MoldauError if the cluster fails a write or check. */
  async cause(fault: Fault): Promise<void> {
    switch (fault.fault) {
      case 'kill':
        return this.#kill(this.#running(fault.node));
      case 'pause':
        return this.#pause(this.#running(fault.node), fault.forMs);
      case 'resume':
        return this.#resume(this.#running(fault.node));
      case 'start':
        return this.#start(this.#named(fault.node));
      case 'cut':
        return this.#cut(this.#named(fault.node), fault.ways);
      case 'heal':
        return this.#heal();
      case 'write': {
        const toggle = () => (fault.on ? this.#writer.start() : this.#writer.stop());
        this.#switching = this.#switching.then(toggle, toggle);
        return this.#switching;
      }
      case 'check':
        this.#check = await this.#writer.check();
        return this.#mark('seen', `check: ${this.#check.acknowledged} acknowledged, ${this.#check.found} found`);
    }
  }

  /** Reconnects and resumes all nodes, because the Glass can no longer do so once `moldau up` has exited. */
  close(): void {
    this.#writer.stop();
    this.#heal();
    for (const node of readCluster(this.#directory).nodes) if (this.#pauses.has(node.id)) this.#resume(node);
  }

  async #kill(node: ClusterNode): Promise<void> {
    this.#endPause(node.id);
    markStopped(this.#directory, node.id);
    this.#mark('fault', `node ${node.id} killed`);
    await killNodes(this.#directory, [node]);
  }

  #pause(node: ClusterNode, forMs: number): void {
    this.#endPause(node.id);
    signalNode(node, 'SIGSTOP');
    this.#pauses.set(
      node.id,
      setTimeout(() => this.#resume(node), forMs),
    );
    this.#mark('fault', `node ${node.id} paused`);
  }

  #resume(node: ClusterNode): void {
    this.#endPause(node.id);
    if (processState(node) === 'paused') this.#mark('fault', `node ${node.id} resumed`);
    signalNode(node, 'SIGCONT');
  }

  #endPause(id: number): void {
    clearTimeout(this.#pauses.get(id));
    this.#pauses.delete(id);
  }

  /** Starts a node without waiting for it to rejoin, which may depend on other nodes that are down. */
  async #start({ id }: ClusterNode): Promise<void> {
    const common = await readCommonSettings(this.#directory, readCluster(this.#directory));
    const cluster = readCluster(this.#directory); // another request may have started the node meanwhile
    const node = cluster.nodes.find((each) => each.id === id)!;
    const { pid } = node;
    if (processState(node) !== 'stopped')
      throw new HttpError(409, 'NODE_RUNS', `node ${id} is already running`, `it has pid ${pid}`, '');
    const child = startNode(cluster, node, common);
    child.on('error', ({ message }) => this.#mark('seen', `node ${id} cannot be started: ${message}`));
    try {
      changePid(this.#directory, id, child.pid ?? null);
    } catch (error) {
      child.kill(); // without a stored pid, no command could stop it
      throw error;
    }
    this.#mark('fault', `node ${id} started`);
  }

  #cut({ id }: ClusterNode, ways: keyof typeof CUT_WORDS): void {
    const { nodes, voters } = readCluster(this.#directory);
    if (typeof voters === 'object' || nodes.length === 1) {
      const why = nodes.length === 1 ? 'this machine has no other node' : 'the cluster has nodes on other machines';
      throw new HttpError(409, 'CANNOT_CUT', `node ${id} cannot be cut off`, why, 'pause it');
    }
    const isNew = ({ from, to }: Cut) =>
      from !== to && ((ways !== 'in' && from === id) || (ways !== 'out' && to === id));
    const isOld = ({ from, to }: Cut) => this.#cuts.some((cut) => cut.from === from && cut.to === to);
    const pairs = nodes.flatMap(({ id: from }) => nodes.map(({ id: to }) => ({ from, to })));
    this.#cuts = pairs.filter((cut) => isNew(cut) || isOld(cut));
    publishCuts(nodes, this.#cuts);
    this.#mark('fault', `node ${id} ${CUT_WORDS[ways]}`);
  }

  #heal(): void {
    if (this.#cuts.length === 0) return;
    this.#cuts = [];
    publishCuts(readCluster(this.#directory).nodes, []);
    this.#mark('fault', 'all cuts healed');
  }

  #named(id: number): ClusterNode {
    const { nodes } = readCluster(this.#directory);
    const node = nodes.find((each) => each.id === id);
    if (node !== undefined) return node;
    const ids = nodes.map(({ id }) => id).join(', ');
    throw new HttpError(404, 'NO_SUCH_NODE', `there is no node ${id} on this machine`, '', `name one of ${ids}`);
  }

  #running(id: number): ClusterNode {
    const node = this.#named(id);
    if (processState(node) !== 'stopped') return node;
    throw new HttpError(409, 'NODE_STOPPED', `node ${id} is not running`, '', 'start it first');
  }

  #mark(source: Mark['source'], text: string): void {
    if (this.#marks.push({ time: Date.now(), source, text }) > MARKS_MAX) this.#marks.shift();
  }
}
