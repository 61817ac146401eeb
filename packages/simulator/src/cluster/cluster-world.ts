import {
  type Configuration,
  defaultConfiguration,
  type Identity,
  NO_LEADER,
  type NodeId,
  type Ports,
  type Services,
  type StreamAcceptor,
  type TopicId,
  type Uuid,
} from '@moldau/core';
import { type ClusterImage, effectiveMinInsyncReplicas, type PartitionRegistration } from '@moldau/metadata';
import { methods } from '@moldau/rpc';
import { MoldauNode, type NodeOptions, RegionTraffic } from '@moldau/server';
import { ClusterWatch } from '../checks/cluster-watch.ts';
import { GUESTS } from '../checks/rights-history.ts';
import { LOG_DIRECTORY } from '../checks/stored-batches.ts';
import { ViolationError } from '../checks/violation.ts';
import { JUDGED_TOPIC } from '../client/judged-topic.ts';
import { INPUT_TOPIC } from '../client/pipeline/pipeline-names.ts';
import { FaultAtlas } from '../faults/fault-atlas.ts';
import type { Effect, Led, Victims } from '../faults/victims.ts';
import type { Life } from '../kernel/life.ts';
import { Scheduler } from '../kernel/scheduler.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';
import { SimulatedMachine } from '../machine/simulated-machine.ts';
import { SimulatedLane } from '../network/simulated-lane.ts';
import { SimulatedNetwork } from '../network/simulated-network.ts';
import { doorOf, KAFKA_DOOR, SimulatedSocket } from '../network/simulated-socket.ts';
import type { ClusterMember, RunningNode } from './cluster-member.ts';

export const CLIENT_PORT = 9092;
const PEER_PORT = 9093;
/** Longer than any vote or leadership lives on what this machine had said. */
const NEW_DISK_MS = 5000;
/** How often an operator looks whether a node is back. */
const LOOK_MS = 200;
/** So few that most decisions reach a broker in parts. */
const PARTITIONS_PER_TURN = 2;
const CLUSTER = 'moldau-simulation-0000' as Uuid;
const LED_TOPICS = { partition: JUDGED_TOPIC, input: INPUT_TOPIC, transactions: '__transaction_state' };

export interface ClusterOptions {
  readonly nodes: number;
  /** The first of them vote in the metadata quorum. */
  readonly voters: number;
  /** Voters hold no records. */
  readonly separateRoles?: boolean;
  /** Same for all nodes. */
  readonly settings: Partial<Configuration>;
  /** Of metadata, records or snapshot, that a node asks for at once; left out: more than a simulation ever has. */
  readonly metadataPartBytes?: number;
  /** Of the newest batches in the memory of a node; left out: likewise. */
  readonly cacheBytesMax?: number;
  /** Consumers get so much and more as a region; left out: more than a simulation has as a rule. */
  readonly regionBytesMin?: number;
  /** The node with this id copies its regions. */
  readonly withoutSendfile?: number;
}

/** Whole nodes, as `main.ts` composes them, on simulated machines. */
export class ClusterWorld implements Victims {
  readonly scheduler = new Scheduler();
  readonly network: SimulatedNetwork;
  readonly members: readonly ClusterMember[];
  readonly machines: readonly SimulatedMachine[];
  readonly voters: readonly SimulatedMachine[];
  readonly others: readonly SimulatedMachine[];
  readonly clients: SimulatedMachine[] = [];
  readonly atlas: FaultAtlas;
  /** How often faults had each effect. */
  readonly effects = new Map<Effect, number>();
  /** Of all nodes together. */
  readonly regions = new RegionTraffic();
  readonly watch = new ClusterWatch((topic, { topicId, partition, ...state }) =>
    this.scheduler.trace.note(this.scheduler.now, this.scheduler.world, `${topic}-${partition}`, state),
  );
  readonly #random: SeededRandom;
  readonly #options: ClusterOptions;

  constructor(random: SeededRandom, options: ClusterOptions) {
    this.#random = random;
    this.#options = options;
    this.network = new SimulatedNetwork(this.scheduler, random.fork('network'));
    this.members = Array.from({ length: options.nodes }, (_, index) => {
      const machine = this.#machine(`node-${index + 1}`);
      machine.disk.tellsOfPages = index + 1 !== options.withoutSendfile;
      return { id: (index + 1) as NodeId, machine, running: undefined, downUntil: 0 };
    });
    this.machines = this.members.map(({ machine }) => machine);
    this.voters = this.machines.slice(0, options.voters);
    this.others = this.machines.slice(options.voters);
    const { members, watch } = this;
    this.atlas = new FaultAtlas({
      members,
      isAtRest: () => this.#unrest() === undefined,
      get image() {
        return watch.image;
      },
    });
    this.scheduler.afterEvent = (life) => this.watch.look(life);
  }

  /** A computer for users, in the same network. */
  addClient(): SimulatedMachine {
    const machine = this.#machine(`client-${this.clients.length + 1}`);
    this.clients.push(machine);
    return machine;
  }

  #machine(name: string): SimulatedMachine {
    const { scheduler, network } = this;
    const onHalted = (life: Life, what: string) => {
      // When it cannot write its metadata it has to: somebody sees to the disk and starts it again.
      if (/see to its disk|EIO/.test(what)) return this.#startLater(machine);
      throw new ViolationError({ check: 'R a node never stops itself', what: `${life.name}: ${what}` });
    };
    const machine = new SimulatedMachine(name, { scheduler, network, random: this.#random, onHalted });
    return machine;
  }

  #startLater(machine: SimulatedMachine): void {
    this.scheduler.after(1000, this.scheduler.world, 'look at the disk', () => {
      if (machine.disk.capacity === Number.POSITIVE_INFINITY) this.start(machine);
      else this.#startLater(machine);
    });
  }

  get brokerIds(): NodeId[] {
    return this.members.map(({ id }) => id).filter((id) => this.#rolesOf(id).includes('broker'));
  }

  /** Where clients reach the brokers. */
  get addresses(): string[] {
    return this.brokerIds.map((id) => `${this.members[id - 1]!.machine.name}:${CLIENT_PORT}`);
  }

  get image(): ClusterImage {
    return this.watch.image;
  }

  nodeOn(machine: SimulatedMachine): MoldauNode | undefined {
    const running = this.members.find((each) => each.machine === machine)?.running;
    return running?.life.alive ? running.node : undefined;
  }

  observed(effect: Effect): void {
    this.effects.set(effect, (this.effects.get(effect) ?? 0) + 1);
  }

  leader(of: Led): SimulatedMachine | undefined {
    if (of === 'quorum') return this.#quorumLeader();
    const topic = this.image.topicNamed(LED_TOPICS[of]);
    return this.members.find(({ id }) => topic?.partitions.some(({ leader }) => leader === id))?.machine;
  }

  /** By the newest epoch. */
  #quorumLeader(): SimulatedMachine | undefined {
    const leading = this.members.filter(
      ({ id, running }) => running?.life.alive && running.node.quorum.status().leader === id,
    );
    leading.sort((a, b) => b.running!.node.quorum.status().epoch - a.running!.node.quorum.status().epoch);
    return leading[0]?.machine;
  }

  start(machine: SimulatedMachine): void {
    if (machine.life !== undefined) return;
    const member = this.members.find((each) => each.machine === machine)!;
    if (this.scheduler.now < member.downUntil) return;
    member.running = undefined;
    machine.start((ports, life) => {
      this.#run(member, ports, life).catch((error) => {
        if (!life.alive) return;
        if (error.code === 'EIO') {
          machine.crash('process'); // it says so and gives up; somebody tries again
          this.#startLater(machine);
        } else
          this.scheduler.after(0, life, 'refuses to start', () => {
            throw error;
          });
      });
    });
  }

  /** One disk at a time, while nobody else lacks anything, and down for some seconds: what decision 9 asks of operators. */
  replaceDisk(machine: SimulatedMachine): boolean {
    const member = this.members.find((each) => each.machine === machine)!;
    if (this.waitsFor !== undefined) return false;
    machine.crash('power');
    member.downUntil = this.scheduler.now + NEW_DISK_MS;
    this.scheduler.at(member.downUntil, this.scheduler.world, 'start with another disk', () => {
      if (this.atlas.canLoseDisk(machine)) {
        machine.loseDisk();
        this.watch.replaced(member.id);
      }
      this.start(machine);
    });
    return true;
  }

  restart(machine: SimulatedMachine): void {
    const running = this.members.find((each) => each.machine === machine)?.running;
    if (running === undefined || running.life !== machine.life) return;
    this.scheduler.after(0, running.life, 'told to stop', () => {
      void running.node.stop().then(() => {
        machine.crash('process');
        this.start(machine);
      });
    });
  }

  restartAll(): () => void {
    const left = [...this.members];
    let told: RunningNode | undefined;
    const next = () => {
      if (left.length === 0) return;
      if (this.members.every(({ running }) => running !== told && takesPart(running))) {
        const { machine, running } = left.shift()!;
        told = running;
        this.restart(machine);
      }
      this.scheduler.after(LOOK_MS, this.scheduler.world, 'rolling restart', next);
    };
    next();
    return () => left.splice(0);
  }

  startAll(): void {
    for (const machine of this.machines) this.start(machine);
  }

  /** What keeps the cluster from being whole and at rest; undefined when nothing does. */
  get waitsFor(): string | undefined {
    return this.#unrest() ?? this.atlas.unmended;
  }

  /**
   * Partitions that only an operator can give a leader: of those who had everything committed, fewer are left than the
   * minimum, and all of them stopped uncleanly (P14). He waits until they are back.
   */
  get undecided(): readonly { topic: string; partition: number }[] {
    const { image } = this.watch;
    return [...image.topics.values()].flatMap(({ name, partitions }) =>
      partitions
        .filter((each) => each.leader === NO_LEADER && each.isr.length === 0 && each.elr.length > 0)
        .filter((each) => each.elr.length < effectiveMinInsyncReplicas(image, name, each))
        .filter(({ elr, inDoubt }) => elr.every((id) => inDoubt.includes(id) && !image.brokers.get(id)?.fenced))
        .map(({ partition }) => ({ topic: name, partition })),
    );
  }

  #unrest(): string | undefined {
    const nodes = this.members.map(({ running }) => (running?.life.alive ? running.node : undefined));
    for (const [index, node] of nodes.entries()) {
      if (node === undefined) return `node ${index + 1} does not run`;
      if (node.broker !== undefined && node.broker.state !== 'active')
        return `node ${index + 1} is ${node.broker.state}`;
    }
    const applied = nodes.map((node) => node!.loader.loadedOffset);
    if (new Set(applied).size > 1) return `nodes have applied metadata up to ${applied}`;
    const { image } = nodes[0]!.loader;
    for (const { id, name, partitions } of image.topics.values())
      for (const partition of partitions) {
        const { leader, isr, elr } = partition;
        // Its only replica was made on a disk that was about to be lost. The topic that is judged has more.
        if (name !== JUDGED_TOPIC && leader === NO_LEADER && isr.length + elr.length === 0) continue;
        const restless = this.#restless(id, partition);
        if (restless !== undefined) return `${name} ${restless}: ${JSON.stringify(partition)}`;
      }
    return undefined;
  }

  #restless(topicId: TopicId, { partition, leader, isr, replicas, adding, removing }: PartitionRegistration) {
    if (leader === NO_LEADER) return 'has no leader';
    if (adding.length + removing.length > 0) return `is on its way to ${adding} from ${removing}`;
    if (isr.length < replicas.length) return `has only ${isr} of ${replicas} in sync`;
    const ends = replicas.flatMap((id) => {
      const replica = this.members[id - 1]!.running!.node.broker?.replicas.partition(topicId, partition);
      return replica && [replica.log.endOffset, replica.log[replica.commitPosition], replica.highWatermark];
    });
    return new Set(ends).size > 1 ? `has replicas at ${ends}` : undefined;
  }

  async #run(member: ClusterMember, ports: Ports, life: Life): Promise<void> {
    life.frames = ports.frames;
    const transport = this.watch.overhear(ports.transport, member.id);
    const node = await MoldauNode.start(this.#nodeOptions(member), { ...ports, transport });
    if (!life.alive) return;
    this.network.listen(life, PEER_PORT, node.peerServices);
    this.network.listen(life, CLIENT_PORT, clientServices(node, `${life.name}:${CLIENT_PORT}`, this.regions));
    member.running = { node, life };
    this.watch.started(member, member.running, member.id <= this.#options.voters);
  }

  #rolesOf(id: NodeId): ('broker' | 'controller')[] {
    const { voters, separateRoles } = this.#options;
    if (id > voters) return ['broker'];
    return separateRoles ? ['controller'] : ['broker', 'controller'];
  }

  #nodeOptions({ id, machine }: ClusterMember): NodeOptions {
    const { voters, settings, metadataPartBytes, cacheBytesMax, regionBytesMin } = this.#options;
    const endpoint = { host: machine.name, securityProtocol: 'PLAINTEXT' };
    return {
      configuration: defaultConfiguration({
        'node.id': id,
        'process.roles': this.#rolesOf(id),
        ...settings,
      }),
      clusterId: CLUSTER,
      directory: LOG_DIRECTORY,
      voters: this.members
        .slice(0, voters)
        .map((member) => ({ id: member.id, address: `${member.machine.name}:${PEER_PORT}` })),
      endpoints: [
        { ...endpoint, name: 'PLAINTEXT', port: CLIENT_PORT },
        { ...endpoint, name: 'PEER', port: PEER_PORT },
      ],
      partitionsPerTurn: PARTITIONS_PER_TURN,
      metadataPartBytes,
      cacheBytesMax,
      regionBytesMin,
    };
  }
}

function takesPart(running: RunningNode | undefined): boolean {
  if (!running?.life.alive) return false;
  const { broker } = running.node;
  return broker === undefined || broker.state === 'active';
}

/** Both protocols at one port. Of three streams that fetch, two take regions as a lane does. */
function clientServices(node: MoldauNode, localAddress: string, regions: RegionTraffic): Services {
  const acceptKafka =
    (identity?: Identity): StreamAcceptor =>
    (stream, { address: remoteAddress }) =>
      node.accept(new SimulatedSocket(stream, { localAddress, remoteAddress, identity }, regions), 'PLAINTEXT');
  const guests = Object.entries(GUESTS).map(([user, identity]) => [doorOf(user), acceptKafka(identity)] as const);
  const services = node.clientServices('PLAINTEXT');
  const { path } = methods.Data.Fetch;
  const fetch = services.get(path);
  let streams = 0;
  const acceptFetch: StreamAcceptor = (stream, peer) =>
    fetch!(++streams % 3 === 0 ? stream : new SimulatedLane(stream, regions), peer);
  return new Map([
    ...services,
    ...(fetch ? [[path, acceptFetch] as const] : []),
    [KAFKA_DOOR, acceptKafka()],
    ...guests,
  ]);
}
