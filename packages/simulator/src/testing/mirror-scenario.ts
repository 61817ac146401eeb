import { type Admin, Cluster, type NewMirror } from '@moldau/client';
import { type Ports, type ProducerId, sleep } from '@moldau/core';
import { KafkaClient } from '@moldau/kafka-client';
import type { MirrorFault, PartitionRegistration } from '@moldau/metadata';
import { encodeBatch } from '@moldau/records';
import type { Log } from '@moldau/storage';
import { MirrorChecks } from '../checks/mirror/mirror-checks.ts';
import { readCopy } from '../client/mirror/read-copy.ts';
import type { ClusterMember } from '../cluster/cluster-member.ts';
import { ClusterWorld } from '../cluster/cluster-world.ts';
import type { ClusterOptions } from '../cluster/node-options.ts';
import { SeededRandom } from '../kernel/seeded-random.ts';
import { serveSource } from '../source/serve-source.ts';
import { SourceCluster, type SourceVersion } from '../source/source-cluster.ts';
import type { SourceLog, SourceProducer } from '../source/source-log.ts';
import { SOURCE_TOPIC_PATTERN, SOURCE_TOPICS } from '../source/source-topics.ts';

export const MIRROR = 'old';
export const { plain: PLAIN, compacted: COMPACTED, lasting: OTHER } = SOURCE_TOPICS;

const SCENARIO_MS = 300_000;
const WAIT_MS = 30_000;
const settings = {
  'default.replication.factor': 3,
  'offsets.topic.num.partitions': 1,
  'transaction.state.log.num.partitions': 1,
  'log.retention.check.interval.ms': 1000,
};

/** Runs `steps` in simulated time against three nodes and a scripted source. All invariant checks are active. */
export async function runScenario(
  version: SourceVersion,
  steps: (scenario: MirrorScenario) => Promise<void>,
  options: Partial<ClusterOptions> = {},
): Promise<void> {
  const random = new SeededRandom(1);
  const world = new ClusterWorld(random.fork('world'), { nodes: 3, voters: 3, settings, ...options });
  const source = new SourceCluster(version, random.fork('source'));
  const checks = new MirrorChecks(source, { startsEarliest: false, expiresTombstones: true, observed() {} });
  world.monitor.addChecks(checks, (partition) => checks.checksOf(partition));
  serveSource(world, source);
  world.startAll();
  let outcome: { readonly error?: unknown } | undefined;
  world.addClient().start((ports) => {
    const scenario = new MirrorScenario(world, source, ports);
    scenario
      .until('the cluster is ready', () => world.waitsFor === undefined)
      .then(() => steps(scenario))
      .then(
        () => (outcome = {}),
        (error) => (outcome = { error }),
      );
  });
  await world.scheduler.runUntil(SCENARIO_MS, () => outcome !== undefined);
  if (outcome === undefined || 'error' in outcome) throw outcome?.error ?? new Error('the scenario did not end');
}

/** The steps of a test with a mirror. They concern partition 0, unless they name another. */
export class MirrorScenario {
  readonly world: ClusterWorld;
  readonly source: SourceCluster;
  readonly cluster: Cluster;
  readonly admin: Admin;
  readonly #ports: Ports;
  readonly #client: KafkaClient;

  constructor(world: ClusterWorld, source: SourceCluster, ports: Ports) {
    this.world = world;
    this.source = source;
    this.cluster = new Cluster({ bootstrap: world.addresses }, ports);
    this.admin = this.cluster.admin;
    this.#ports = ports;
    this.#client = new KafkaClient(ports, { bootstrapServers: world.addresses });
  }

  /** Creates a topic on the source, led by its broker 0, and returns its first partition. */
  createSource(name: string, configs: Record<string, string> = {}, partitions = 1): SourceLog {
    const policy = name === COMPACTED ? 'compact' : 'delete';
    this.source.createTopic(name, partitions, { 'cleanup.policy': policy, 'retention.ms': '-1', ...configs });
    for (const log of this.source.topics.get(name)!.partitions) log.leader = 0;
    return this.source.log(name, 0)!;
  }

  /** Commits one batch on the source for each `key=value`, `key=` (a tombstone) or `value`. */
  write(log: SourceLog, records: readonly string[], producer?: SourceProducer, transactional = false): void {
    for (const text of records) {
      const [key, value = key] = text.split('=') as [string, string?];
      log.write([{ key: Buffer.from(key), value: value === '' ? null : Buffer.from(value) }], producer, transactional);
    }
    log.commit();
    this.source.changed();
  }

  async createMirror(options: Partial<NewMirror> = {}): Promise<void> {
    const bootstrapServers = this.source.addresses;
    await this.admin.createMirror({ name: MIRROR, bootstrapServers, topics: [SOURCE_TOPIC_PATTERN], ...options });
  }

  registration(topic: string, partition = 0): PartitionRegistration {
    return this.world.image.topicNamed(topic)!.partitions[partition]!;
  }

  leaderOf(topic: string, partition = 0): ClusterMember | undefined {
    return this.world.members[this.registration(topic, partition).leader - 1];
  }

  /** The leader's log. */
  copyOf(topic: string, partition = 0): Log | undefined {
    const { topicId } = this.registration(topic, partition);
    return this.leaderOf(topic, partition)?.running?.node.logs.get(topicId, partition);
  }

  caughtUp(topic: string, partition = 0): Promise<void> {
    const { highWatermark } = this.source.log(topic, partition)!;
    const isDone = () => this.copyOf(topic, partition)?.highWatermark === highWatermark;
    return this.until(`${topic} is copied`, () => isDone() && this.world.waitsFor === undefined);
  }

  async faultOf(topic: string): Promise<MirrorFault> {
    await this.until(`${topic} has a fault`, () => this.registration(topic).mirror?.fault !== undefined);
    return this.registration(topic).mirror!.fault!;
  }

  /** Runs `change` on the source while the mirror is paused. */
  async whilePaused(change: () => void | Promise<void>): Promise<void> {
    await this.admin.pauseMirror(MIRROR);
    await change();
    await this.admin.resumeMirror(MIRROR);
  }

  /** Returns `offset:value` for each record that a `read_committed` consumer gets. */
  async read(topic: string, partition = 0, fetchBytes?: readonly number[]): Promise<string[]> {
    await this.until('the replicas are equal', () => this.world.waitsFor === undefined);
    const read = () => readCopy(this.#client, { topic, partition }, this.#ports.random, fetchBytes);
    return Array.from((await this.#client.retrying(WAIT_MS, read)).values, ([offset, value]) => `${offset}:${value}`);
  }

  /** Sends one batch of an idempotent producer in epoch 0. */
  async produce(name: string, producerId: number, baseSequence: number) {
    await this.until('the replicas are equal', () => this.world.waitsFor === undefined);
    await this.#client.retrying(WAIT_MS, () => this.#client.metadata([name]));
    const value = Buffer.from(`local ${baseSequence}`);
    const producer = { producerId: producerId as ProducerId, producerEpoch: 0, baseSequence };
    const records = encodeBatch({ records: [{ timestamp: this.#ports.clock.wall(), key: value, value }], ...producer });
    const topicData = [{ name, partitionData: [{ index: 0, records }] }];
    const request = { transactionalId: null, acks: -1, timeoutMs: 5000, topicData };
    const connection = await this.#client.connect(this.#client.leaderOf(name, 0)!.address);
    return (await connection.request('produce', request, { maxVersion: 11 })).responses[0]!.partitionResponses[0]!;
  }

  /** Returns the error code of a DeleteRecords request. */
  async deleteRecords(name: string, offset: number): Promise<number> {
    await this.#client.metadata([name]);
    const connection = await this.#client.connect(this.#client.leaderOf(name, 0)!.address);
    const request = { topics: [{ name, partitions: [{ partitionIndex: 0, offset }] }], timeoutMs: 5000 };
    return (await connection.request('deleteRecords', request)).topics[0]!.partitions[0]!.errorCode;
  }

  /** Cuts the power of these nodes, and waits until they are back in sync. */
  async powerCycle(members: readonly ClusterMember[]): Promise<void> {
    for (const { machine } of members) machine.crash('power');
    await this.sleep(1000);
    for (const { machine } of members) this.world.start(machine);
    await this.until('the nodes are back', () => this.world.waitsFor === undefined);
  }

  sleep(ms: number): Promise<void> {
    return sleep(this.#ports, ms);
  }

  async until(what: string, isDone: () => boolean | Promise<boolean>, waitMs = WAIT_MS): Promise<void> {
    for (const deadline = this.world.scheduler.now + waitMs; !(await isDone()); await this.sleep(20))
      if (this.world.scheduler.now > deadline) throw new Error(`timed out waiting until ${what}`);
  }
}
