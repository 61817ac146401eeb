import { Cluster } from '@moldau/client';
import { type Logger, type NodeId, type Ports, resolveConfiguration } from '@moldau/core';
import { MoldauNode, type NodeOptions, RegionTraffic } from '@moldau/server';
import { LOG_DIRECTORY } from '../checks/stored-batches.ts';
import { Scheduler } from '../kernel/scheduler.ts';
import { SeededRandom } from '../kernel/seeded-random.ts';
import { SimulatedMachine } from '../machine/simulated-machine.ts';
import { SimulatedNetwork } from '../network/simulated-network.ts';
import { serveClients } from './client-services.ts';
import { CLIENT_PORT, PEER_PORT } from './node-options.ts';

type Settings = Readonly<Record<string, string | number | boolean>>;

const TIMEOUT_MS = 60_000;

/**
 * Complete nodes on named machines, for a test of one fixed sequence. Unlike ClusterWorld it assumes no single history and
 * no fixed node ids, and it checks nothing by itself. All nodes support `operations.version` unless a test says otherwise.
 */
export class ScriptedNodes {
  readonly scheduler = new Scheduler();
  /** What the nodes have logged, and why they failed to start, each line after the name of its machine. */
  readonly logged: string[] = [];
  readonly network: SimulatedNetwork;
  /** The machines whose nodes may halt. The halt of any other node fails the test. */
  readonly mayHalt = new Set<string>();
  /** Runs in the process of each node that has started. */
  besideNode: ((node: MoldauNode, ports: Ports) => void) | undefined;
  readonly #random: SeededRandom;
  readonly #machines = new Map<string, SimulatedMachine>();
  readonly #nodes = new Map<string, MoldauNode>();

  constructor(seed = 1) {
    this.#random = new SeededRandom(seed);
    this.network = new SimulatedNetwork(this.scheduler, this.#random.fork('network'));
  }

  machine(name: string): SimulatedMachine {
    const { scheduler } = this;
    const onHalted = (_: unknown, reason: string) => {
      if (!this.mayHalt.has(name)) throw new Error(`${name} halted: ${reason}`);
      this.logged.push(`${name}: halted: ${reason}`);
    };
    const options = { scheduler, network: this.network, random: this.#random, onHalted };
    if (!this.#machines.has(name)) this.#machines.set(name, new SimulatedMachine(name, options));
    return this.#machines.get(name)!;
  }

  /** Undefined unless a node runs on the machine and has a cluster. */
  node(name: string): MoldauNode | undefined {
    return this.machine(name).incarnation && this.#nodes.get(name);
  }

  /** Copies all data of a machine to an empty one, as a snapshot of its disk would. */
  copyDisk(from: string, to: string): void {
    this.machine(to).copyDisk(this.machine(from));
  }

  /** `host` is the name that the node advertises. */
  start(name: string, settings: Settings = {}, host = name): void {
    const machine = this.machine(name);
    const log = (message: string) => void this.logged.push(`${name}: ${message}`);
    const logger: Logger = { debug() {}, info: log, warn: log, error: log, child: () => logger };
    this.#nodes.delete(name);
    machine.start((ports, incarnation) => {
      const serveWhileFounding: NodeOptions['serveWhileFounding'] = (services) =>
        this.network.listen(incarnation, PEER_PORT, services);
      const reopen = async () => {
        await this.#nodes.get(name)!.close();
        machine.crash('process');
        this.start(name, settings, host);
      };
      const restart = () => void this.scheduler.after(0, incarnation, 'restart in place', () => void reopen());
      const serve = (node: MoldauNode) => {
        serveWhileFounding(node.peerServices);
        serveClients(this.network, incarnation, node, new RegionTraffic());
        this.#nodes.set(name, node);
        this.besideNode?.(node, ports);
      };
      const fail = (error: Error) => {
        log(error.message);
        machine.crash('process');
      };
      const options = { ...optionsOf(host, settings), serveWhileFounding, restart };
      MoldauNode.start(options, { ...ports, logger }).then(serve, fail);
    });
  }

  async ready(...names: string[]): Promise<void> {
    await this.until(`${names} are ready`, () => names.every((name) => this.node(name)?.isReady));
  }

  async until(what: string, condition: () => boolean): Promise<void> {
    await this.scheduler.runUntil(this.scheduler.now + TIMEOUT_MS, condition);
    if (!condition()) throw new Error(`timed out waiting until ${what}:\n${this.logged.slice(-10).join('\n')}`);
  }

  async pass(ms: number): Promise<void> {
    await this.scheduler.runUntil(this.scheduler.now + ms);
  }

  /** Starts a process on the machine `name`, with a client of the nodes on the machines `servers`. */
  startClient(name: string, servers: readonly string[], work: (cluster: Cluster, ports: Ports) => unknown): void {
    const bootstrap = servers.map((server) => `${server}:${CLIENT_PORT}`);
    this.machine(name).start((ports) => work(new Cluster({ bootstrap }, ports), ports));
  }

  /** Runs `work` to its end, with a client of the node on the machine `server`. */
  asClient<Result>(server: string, work: (cluster: Cluster, ports: Ports) => Promise<Result>): Promise<Result> {
    const bootstrap = [`${server}:${CLIENT_PORT}`];
    return this.onMachine('client', (ports) => work(new Cluster({ bootstrap }, ports), ports));
  }

  /** Runs `work` to its end, as the process of a machine on which no node runs. */
  async onMachine<Result>(name: string, work: (ports: Ports) => Promise<Result>): Promise<Result> {
    let ended: Promise<Result> | undefined;
    this.machine(name).start(async (ports) => {
      const result = work(ports);
      await Promise.allSettled([result]);
      ended = result;
    });
    await this.until(`the process on ${name} is done`, () => ended !== undefined);
    this.machine(name).crash('process');
    return await ended!;
  }
}

/** The value of `controller.quorum.bootstrap.servers` that names these machines. */
export function seeds(...names: string[]): Settings {
  return { 'controller.quorum.bootstrap.servers': names.map((name) => `${name}:${PEER_PORT}`).join() };
}

function optionsOf(host: string, settings: Settings): NodeOptions {
  const sets = Object.entries(settings).map((pair) => pair.join('='));
  const { configuration, errors } = resolveConfiguration({ sets });
  if (errors.length > 0) throw new Error(errors.join('\n'));
  const listed = configuration['controller.quorum.voters'];
  const voters = (listed.length > 0 ? listed : [`${configuration['node.id']}@${host}:${PEER_PORT}`]).map((voter) => {
    const [id, address] = voter.split('@');
    return { id: Number(id) as NodeId, address: address! };
  });
  const endpoints = [
    { name: 'PLAINTEXT', host, port: CLIENT_PORT, securityProtocol: 'PLAINTEXT' },
    { name: 'PEER', host, port: PEER_PORT, securityProtocol: 'PLAINTEXT' },
  ];
  return { configuration, clusterId: undefined, directory: LOG_DIRECTORY, voters, endpoints };
}
