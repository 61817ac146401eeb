import { type Admin, Cluster } from '@moldau/client';
import { type Configuration, Errors, type Ports, type ProducerId, sleep, type Timestamp } from '@moldau/core';
import type { PartitionRegistration, RemotePointer } from '@moldau/metadata';
import { encodeBatch } from '@moldau/records';
import type { Partition } from '@moldau/replication';
import type { CommittedHistory } from '../checks/remote/committed-history.ts';
import { RemoteChecks } from '../checks/remote/remote-checks.ts';
import { LeaderClient } from '../client/remote/leader-client.ts';
import type { ClusterMember } from '../cluster/cluster-member.ts';
import { ClusterWorld } from '../cluster/cluster-world.ts';
import type { ClusterOptions } from '../cluster/node-options.ts';
import { SeededRandom } from '../kernel/seeded-random.ts';
import type { SimulatedStore } from '../store/simulated-store.ts';

export const TOPIC = 'web';
export const WEB = { topic: TOPIC, partition: 0 };

export interface ScenarioOptions {
  readonly nodes?: number;
  readonly settings?: Partial<Configuration>;
  /** What the store has at the start. */
  readonly objects?: ReadonlyMap<string, Buffer>;
  /** Set for a scenario that loses committed records, so that the invariants of replication cannot hold. */
  readonly isUnchecked?: boolean;
  readonly seed?: number;
  /** The usual parts and chunks are tiny. */
  readonly limits?: Partial<typeof tieringLimits>;
  /** Set for a scenario that changes the voters. */
  readonly membership?: ClusterOptions['membership'];
  readonly memory?: ClusterOptions['memory'];
}

const SCENARIO_MS = 600_000;
const WAIT_MS = 90_000;
const tieringLimits = { chunkBytes: 400, partBytes: 1000, deleteAgainMs: 10_000, sweepIntervalMs: 86_400_000 };
const defaults: Partial<Configuration> = {
  'remote.log.storage.url': 's3://simulated',
  'remote.log.storage.request.timeout.ms': 2000,
  'remote.log.manager.task.interval.ms': 200,
  'offsets.topic.num.partitions': 1,
  'transaction.state.log.num.partitions': 1,
  'auto.leader.rebalance.enable': false,
  'log.message.timestamp.after.max.ms': Number.MAX_SAFE_INTEGER,
};
/** Every record is uploaded and deleted locally as soon as possible. */
const configs = {
  'remote.storage.enable': 'true',
  'local.retention.bytes': '0',
  'retention.ms': '-1',
  'file.delete.delay.ms': '1000',
};

/** Runs `steps` in simulated time against a cluster with an object store. All invariant checks are active. */
export async function runScenario<Result>(
  options: ScenarioOptions,
  steps: (scenario: TieredScenario) => Promise<Result>,
): Promise<Result> {
  const { nodes = 1, objects = [], isUnchecked = false, seed = 1, membership, memory } = options;
  const voters = Math.min(nodes, 3);
  const internal = { 'offsets.topic.replication.factor': voters, 'transaction.state.log.replication.factor': voters };
  const minimums = nodes < 3 && { 'min.insync.replicas': 1, 'transaction.state.log.min.isr': 1 };
  const settings = { ...defaults, ...internal, ...minimums, ...options.settings };
  const world = new ClusterWorld(new SeededRandom(seed), {
    nodes,
    voters,
    settings,
    tieringLimits: { ...tieringLimits, ...options.limits },
    ...(membership && { membership }),
    ...(memory && { memory }),
  });
  for (const [key, bytes] of objects) world.store.objects.set(key, bytes);
  const checks = new RemoteChecks(world, (topic) => topic === TOPIC);
  world.monitor.checksPartitions = !isUnchecked;
  world.startAll();
  let outcome: Promise<Result> | undefined;
  world.addClient().start(async (ports) => {
    const scenario = new TieredScenario(world, checks, ports);
    const result = scenario.atRest().then(() => steps(scenario));
    await Promise.allSettled([result]);
    outcome = result;
  });
  await world.scheduler.runUntil(SCENARIO_MS, () => outcome !== undefined);
  if (outcome === undefined) throw new Error('the scenario did not end');
  return await outcome;
}

/** The steps of a test with tiered storage. They concern partition 0 of one topic. */
export class TieredScenario {
  readonly world: ClusterWorld;
  readonly store: SimulatedStore;
  readonly checks: RemoteChecks;
  readonly cluster: Cluster;
  readonly admin: Admin;
  readonly client: LeaderClient;
  readonly ports: Ports;

  constructor(world: ClusterWorld, checks: RemoteChecks, ports: Ports) {
    this.world = world;
    this.store = world.store;
    this.checks = checks;
    this.ports = ports;
    this.cluster = new Cluster({ bootstrap: world.addresses }, ports);
    this.admin = this.cluster.admin;
    this.client = this.newClient();
  }

  /** A client with its own connections, whose requests wait for no others. */
  newClient(): LeaderClient {
    return new LeaderClient(this.ports, this.world.addresses);
  }

  get registration(): PartitionRegistration {
    return this.world.image.topicNamed(TOPIC)!.partitions[0]!;
  }

  get pointer(): RemotePointer | undefined {
    return this.world.image.remote.pointer(this.registration.topicId, 0);
  }

  get remoteId(): string {
    return this.world.image.remote.topics.get(this.registration.topicId)!.remoteId;
  }

  get history(): CommittedHistory {
    return this.checks.historyOf(this.registration.topicId, 0)!;
  }

  get leader(): Partition {
    return this.replicaOn(this.registration.leader)!;
  }

  member(id: number): ClusterMember {
    return this.world.members[id - 1]!;
  }

  replicaOn(id: number): Partition | undefined {
    return this.world.nodeOn(this.member(id).machine)?.broker?.replicas.partition(this.registration.topicId, 0);
  }

  /** The keys of the topic's objects that end with `suffix`. */
  keys(suffix = ''): string[] {
    return this.store.keys('topics/').filter((key) => key.endsWith(suffix));
  }

  async create(own: Readonly<Record<string, string>> = {}, replicas: readonly number[] = [1]): Promise<void> {
    await this.admin.createTopic({ name: TOPIC, assignment: [replicas], configs: { ...configs, ...own } });
    await this.atRest();
  }

  set(set: Readonly<Record<string, string>>): Promise<void> {
    return this.admin.alterConfigs({ type: 'topic', name: TOPIC }, { set });
  }

  /** Appends batches of one record, about 170 bytes each. */
  async write(count: number, timestampOf = () => Math.floor(this.ports.clock.wall())): Promise<void> {
    for (let left = count; left > 0; left--) {
      const value = this.ports.random.bytes(100);
      const records = encodeBatch({ records: [{ timestamp: timestampOf() as Timestamp, key: null, value }] });
      const { errorCode } = await this.client.produce(WEB, records);
      if (errorCode !== Errors.NONE) throw new Error(`a write failed with error ${errorCode}`);
    }
  }

  /** Sends one batch of an idempotent producer in epoch 0. */
  writeAs(producerId: number, baseSequence: number) {
    const producer = { producerId: producerId as ProducerId, producerEpoch: 0, baseSequence };
    const record = {
      timestamp: this.ports.clock.wall(),
      key: null,
      value: Buffer.from(`${producerId}/${baseSequence}`),
    };
    return this.client.produce(WEB, encodeBatch({ records: [record], ...producer }));
  }

  /** Waits until the store has all records, and no running replica has any. */
  offloaded(): Promise<void> {
    const isEmpty = (id: number) => this.replicaOn(id)?.log.startOffset === this.pointer?.endOffset;
    const running = () => this.registration.isr.filter((id) => this.replicaOn(id) !== undefined);
    return this.until(
      'all records are offloaded',
      () => this.pointer?.endOffset === this.leader.log.endOffset && running().every(isEmpty),
    );
  }

  async writeAndOffload(count: number): Promise<void> {
    await this.write(count);
    await this.offloaded();
  }

  /** Makes the first of these brokers the leader. */
  async moveTo(...replicas: number[]): Promise<void> {
    await this.admin.alterPartitionReassignments([{ ...WEB, replicas }]);
    await this.until(
      'the replicas have moved',
      () =>
        String(this.registration.replicas) === String(replicas) && this.registration.isr.includes(replicas[0] as never),
    );
    await this.admin.electLeaders({ partitions: [WEB] });
    await this.ledBy(replicas[0]!);
  }

  ledBy(id: number): Promise<void> {
    return this.until(
      `node ${id} leads`,
      () => this.registration.leader === id && this.replicaOn(id)?.role.kind === 'leader',
    );
  }

  /** Cuts a node off from the other nodes, until `world.network.heal`. Clients and the store still reach it. */
  isolate(id: number): void {
    const { name } = this.member(id).machine;
    for (const other of this.world.machines.filter((machine) => machine.name !== name)) {
      this.world.network.cut(name, other.name);
      this.world.network.cut(other.name, name);
    }
  }

  crash(id: number): void {
    this.member(id).machine.crash('power');
  }

  start(id: number): void {
    this.world.start(this.member(id).machine);
  }

  atRest(): Promise<void> {
    return this.until('the cluster is at rest', () => this.world.waitsFor === undefined);
  }

  swept(): Promise<void> {
    return this.until('the store has no garbage', () => this.checks.leftover === undefined);
  }

  sleep(ms: number): Promise<void> {
    return sleep(this.ports, ms);
  }

  async until(what: string, isDone: () => boolean, pollMs = 50): Promise<void> {
    for (const deadline = this.world.scheduler.now + WAIT_MS; !isDone(); await this.sleep(pollMs))
      if (this.world.scheduler.now > deadline) throw new Error(`timed out waiting until ${what}`);
  }
}
