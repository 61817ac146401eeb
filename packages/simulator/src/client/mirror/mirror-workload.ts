import { Cluster } from '@moldau/client';
import { Errors, type Ports, sleep } from '@moldau/core';
import { KafkaClient } from '@moldau/kafka-client';
import { committedOffsets, differenceFromSource } from '../../checks/mirror/copies-at-rest.ts';
import { MirrorChecks } from '../../checks/mirror/mirror-checks.ts';
import type { MirroredTopic } from '../../checks/mirror/partition-truth.ts';
import { isSwapping, storedBatches } from '../../checks/stored-batches.ts';
import { ViolationError } from '../../checks/violation.ts';
import type { ClusterWorld } from '../../cluster/cluster-world.ts';
import type { SeededRandom } from '../../kernel/seeded-random.ts';
import type { Party } from '../../run/party.ts';
import { SourceCluster, type SourceVersion } from '../../source/source-cluster.ts';
import { type SourceOptions, SourceScript } from '../../source/source-script.ts';
import { isSourceTopic, SOURCE_GROUPS, SOURCE_IDEMPOTENT_IDS, SOURCE_TOPICS } from '../../source/source-topics.ts';
import { attempt } from '../attempt.ts';
import { CopyWorkload } from './copy-workload.ts';
import { MirrorOperator, type MirrorOperatorOptions } from './mirror-operator.ts';
import { CALL_TIMEOUT_MS, KAFKA_TIMEOUTS, unlessClientError } from './operator-shell.ts';
import { PromotedWriter } from './promoted-writer.ts';
import { readCopy } from './read-copy.ts';

export interface MirrorOptions {
  readonly version: SourceVersion;
  readonly source: SourceOptions;
  readonly operator: MirrorOperatorOptions;
}

const TRANSACTIONAL_ID = 'mirror writer';
const POLL_MS = 500;
const RUN_MS_MAX = 600_000;
/** Kafka counts its producer ids from 0, and the source has issued this many. */
const SOURCE_IDS = 2 ** 16;

interface PartitionWriters {
  readonly topic: string;
  readonly acknowledged: Map<number, string>;
  readonly all: PromotedWriter[];
  hasMoved?: true;
}

/**
 * A scripted source, an operator who mirrors it, and producers that write to the copies once they may. After the
 * faults every copy must equal its source. It is then promoted, written to and read.
 */
export class MirrorWorkload implements Party {
  /** A mirror finds new topics only every 30 s, and its topics are then promoted one by one. */
  readonly settlingMs = 180_000;
  readonly checks = [this];
  readonly checkedTopics = Object.values(SOURCE_TOPICS);
  readonly name = 'MI1 MI5 MI6 a promoted copy has what was copied and acknowledged';
  compared = 0;
  #waitsFor: string | undefined = "the operator's last command has not ended";
  readonly #world: ClusterWorld;
  readonly #random: SeededRandom;
  readonly #options: MirrorOptions;
  readonly #source: SourceCluster;
  readonly #script: SourceScript;
  readonly #checks: MirrorChecks;
  readonly #copy: CopyWorkload;
  /** By topic id and partition. */
  readonly #writers = new Map<string, PartitionWriters>();
  /** How often a topic may have lost what was written here. Each time, its writers get another producer id. */
  readonly #discards = new Map<string, number>();
  /** The topics that a command in progress may empty, by name, with their id and mirror at that time. */
  readonly #doomed = new Map<string, string>();
  #ports!: Ports;
  #client!: KafkaClient;
  #operator: MirrorOperator | undefined;
  #writes = true;

  constructor(world: ClusterWorld, random: SeededRandom, options: MirrorOptions) {
    this.#world = world;
    this.#random = random;
    this.#options = options;
    this.#source = new SourceCluster(options.version, random.fork('source'));
    this.#script = new SourceScript(world, this.#source, random.fork('script'), options.source);
    this.#checks = new MirrorChecks(this.#source, {
      startsEarliest: options.operator.start === 'earliest',
      expiresTombstones: options.source.deleteRetentionMs < RUN_MS_MAX,
      observed: (effect) => world.observed(effect),
    });
    world.monitor.addChecks(this.#checks, (partition) => this.#checks.checksOf(partition));
    this.#copy = new CopyWorkload({ world, source: this.#source, checks: this.#checks }, random.fork('copy'));
  }

  get waitsFor(): string | undefined {
    return this.#waitsFor ?? this.#copy.waitsFor;
  }

  start(): void {
    const world = this.#world;
    this.#script.start();
    this.#copy.start();
    world.addClient().start((ports) => {
      const cluster = new Cluster({ bootstrap: world.addresses, defaultApiTimeoutMs: CALL_TIMEOUT_MS }, ports);
      this.#ports = ports;
      this.#client = new KafkaClient(ports, { bootstrapServers: world.addresses, ...KAFKA_TIMEOUTS });
      const parts = { world, ports, admin: cluster.admin, source: this.#source, script: this.#script };
      const beforeDiscarding = (topic: string) => this.#beforeDiscarding(topic);
      const others = { checks: this.#checks, random: this.#random.fork('operator'), beforeDiscarding };
      const operator = new MirrorOperator({ ...parts, ...others }, this.#options.operator);
      this.#operator = operator;
      const writing = this.#write(cluster, operator);
      void operator.run().then(() => this.#finish(cluster, operator, writing));
    });
  }

  /** Ends the incidents of the source and the random commands. */
  endFaults(): void {
    this.#script.stop();
    this.#copy.endFaults();
    this.#operator?.stop();
  }

  #beforeDiscarding(name: string): void {
    const topic = this.#operator!.topics.find((each) => each.name === name)!;
    this.#doomed.set(name, `${topic.topicId} ${topic.mirror}`);
    this.#discards.set(name, (this.#discards.get(name) ?? 0) + 1);
    for (const [key, writers] of this.#writers) {
      if (writers.topic !== name) continue;
      for (const writer of writers.all) writer.stop();
      this.#writers.delete(key);
    }
  }

  /** Keeps a writer on each partition, and writes transactions, which abort while their topic is read-only. */
  async #write(cluster: Cluster, operator: MirrorOperator): Promise<void> {
    const producer = cluster.producer({
      transactionalId: TRANSACTIONAL_ID,
      transactionTimeoutMs: 6000,
      deliveryTimeoutMs: 5000,
    });
    producer.on('error', () => {});
    const { transactionalIds } = this.#script;
    const known = transactionalIds.length;
    while (this.#writes) {
      await sleep(this.#ports, this.#random.between(0, 3000));
      for (const topic of operator.topics) this.#addWriters(topic);
      for (const topic of operator.topics) await this.#moveProducer(topic).catch(unlessClientError);
      if (operator.topics.length === 0) continue;
      const { name, partitions } = this.#random.pick(operator.topics);
      const record = { topic: name, partition: this.#random.pick(partitions).partition, key: 'local', value: 'local' };
      await attempt(producer.transaction((transaction) => transaction.send(record)));
      if (transactionalIds.length > known) continue;
      // From now on the source uses this producer's id too, with a higher epoch.
      const [described] = (await attempt(cluster.admin.describeTransactions([TRANSACTIONAL_ID]))) ?? [];
      if (described !== undefined && described.producerId >= 0) transactionalIds.push(described.producerId);
    }
  }

  #addWriters({ name: topic, topicId, mirror, partitions }: MirroredTopic): void {
    if (!this.#writes || this.#doomed.get(topic) === `${topicId} ${mirror}`) return;
    const discards = this.#discards.get(topic) ?? 0;
    const producerId = SOURCE_IDEMPOTENT_IDS[discards] ?? SOURCE_IDEMPOTENT_IDS[0]! + discards;
    for (const { partition } of partitions) {
      if (this.#writers.has(`${topicId} ${partition}`)) continue;
      const target = { topic, partition, producerId, name: 'first', acknowledged: new Map<number, string>() };
      const all = [new PromotedWriter(this.#ports, this.#client, target)];
      this.#writers.set(`${topicId} ${partition}`, { topic, acknowledged: target.acknowledged, all });
    }
  }

  /**
   * Starts a new producer on a promoted topic, and beside it one of the source that was not restarted. Of all the ids
   * that the source has issued, that one has the most similar.
   */
  async #moveProducer({ name: topic, topicId, state }: MirroredTopic): Promise<void> {
    const writers = this.#writers.get(`${topicId} 0`);
    if (state !== 'promoted' || writers === undefined || writers.hasMoved) return;
    const request = { transactionalId: null, transactionTimeoutMs: 0 };
    const { errorCode, producerId } = await this.#client.request('initProducerId', request);
    if (errorCode !== Errors.NONE || !this.#writes || this.#writers.get(`${topicId} 0`) !== writers) return;
    writers.hasMoved = true;
    const target = { topic, partition: 0, acknowledged: writers.acknowledged, recordsMax: 3 };
    for (const own of [
      { name: 'new', producerId },
      { name: 'moved', producerId: producerId % SOURCE_IDS },
    ])
      writers.all.push(new PromotedWriter(this.#ports, this.#client, { ...target, ...own }));
    this.#world.observed('mirror producer moved over');
  }

  async #finish(cluster: Cluster, operator: MirrorOperator, writing: Promise<void>): Promise<void> {
    await this.#until(async () => {
      // Each attempt catches up again, because a promotion can find missed deletions in a gap at the source's end.
      await this.#until(() => this.#catchUp(cluster, operator));
      const [topic] = operator.topics.filter(({ state }) => state !== 'promoted');
      if (topic === undefined) return undefined;
      this.#waitsFor = `${topic.name} is not promoted`;
      await operator.read(topic);
      const isPlanned =
        topic.name === SOURCE_TOPICS.lasting ||
        topic.name === SOURCE_TOPICS.compacted ||
        topic.mirror.startsWith('back');
      await (isPlanned && !operator.forced.has(topic.name) ? operator.promote(topic) : operator.failOver(topic));
      return this.#waitsFor;
    });
    for (const topic of operator.topics) this.#addWriters(topic);
    await this.#until(() => {
      const idle = [...this.#writers.values()].find(({ acknowledged }) => acknowledged.size === 0);
      return idle && `${idle.topic} cannot be written`;
    });
    this.#writes = false;
    for (const { all } of this.#writers.values()) for (const writer of all) writer.stop();
    this.#waitsFor = 'the last transaction on a mirror topic has not ended';
    await writing;
    for (const { name, partitions } of operator.topics)
      for (const { partition } of partitions) await this.#until(() => this.#read(name, partition));
    for (const group of SOURCE_GROUPS) await this.#until(() => this.#checkGroup(cluster, group));
    this.#waitsFor = undefined;
  }

  async #until(missing: () => string | undefined | Promise<string | undefined>): Promise<void> {
    for (let what = await missing(); what !== undefined; what = await missing()) {
      this.#waitsFor = what;
      await sleep(this.#ports, POLL_MS);
    }
  }

  /** Resumes and repairs the topics. Returns what keeps one of them from being equal to its source. */
  async #catchUp({ admin }: Cluster, operator: MirrorOperator): Promise<string | undefined> {
    const { members, image } = this.#world;
    for (const { name, partitions: logs } of this.#source.topics.values()) {
      if (!isSourceTopic(name)) continue;
      const topic = operator.topics.find((each) => each.name === name);
      if (topic === undefined) return `${name} is not mirrored`;
      if (topic.state === 'promoted') continue;
      if (topic.state === 'paused') await attempt(admin.resumeMirror(topic.mirror, { topics: [name] }));
      const fault = topic.partitions.find(({ mirror }) => mirror?.fault)?.mirror?.fault;
      if (fault !== undefined) await operator.repair(topic);
      if (fault !== undefined || topic.state === 'paused') return `${name} is ${topic.state}: ${fault?.message}`;
      const comparesKeys = name === SOURCE_TOPICS.compacted && !operator.forced.has(name);
      for (const partition of logs.keys()) {
        const registration = image.partition(topic.topicId, partition);
        const difference = registration
          ? differenceFromSource(members, name, registration, this.#source, comparesKeys)
          : 'does not exist';
        if (difference !== undefined) return `${name}-${partition} ${difference}`;
      }
    }
    return undefined;
  }

  /** MI7: a group must not skip what was written here. Returns why its offsets cannot be checked yet. */
  async #checkGroup({ admin }: Cluster, group: string): Promise<string | undefined> {
    const offsets = await attempt(admin.groupOffsets(group));
    for (const { topic, partition, offset } of offsets ?? []) {
      const { promotedOffset } = this.#world.image.topicNamed(topic)!.partitions[partition]!.mirror!;
      if (promotedOffset < 0) return `no leader has reported where the copy of ${topic}-${partition} ends`;
      const what = `group '${group}' is at offset ${offset} of ${topic}-${partition}, whose copy ended at ${promotedOffset}`;
      if (offset > promotedOffset) throw new ViolationError({ check: 'MI7 a group skips no local record', what });
    }
    return offsets ? undefined : `the offsets of group '${group}' cannot be read`;
  }

  /** Compares what a consumer reads with the leader's files and with the acknowledgments. Returns why it cannot yet. */
  async #read(topic: string, partition: number): Promise<string | undefined> {
    const registration = this.#world.image.topicNamed(topic)!.partitions[partition]!;
    const member = this.#world.members[registration.leader - 1];
    const log = member?.running?.node.logs.get(registration.topicId, partition);
    const label = `${topic}-${partition}`;
    if (log === undefined || isSwapping(member!.machine, label)) return `${label} has no leader, or is being compacted`;
    const { endOffset, generation } = log;
    if (log.lastStableOffset < endOffset) return `${label} has a transaction open since ${log.lastStableOffset}`;
    const expected = committedOffsets(storedBatches(member!.machine, label));
    const read = await readCopy(this.#client, { topic, partition }, this.#random).catch(unlessClientError);
    if (read?.endOffset !== endOffset || log.generation !== generation) return `${label} cannot be read`;
    this.compared++;
    const fail = (what: string) => new ViolationError({ check: this.name, what: `${label} ${what}` });
    const isKept = (offset: number) => offset >= log.startOffset;
    const [wanted, got] = [new Set(expected.filter(isKept)), new Set([...read.values.keys()].filter(isKept))];
    const [missing, extra] = [[...wanted.difference(got)], [...got.difference(wanted)]];
    if (missing.length + extra.length > 0) throw fail(`returns the offsets [${extra}], and lacks [${missing}]`);
    const acknowledged = this.#writers.get(`${registration.topicId} ${partition}`)?.acknowledged ?? new Map();
    for (const [offset, value] of acknowledged) {
      const copies = [...read.values.values()].filter((each) => each === value).length;
      if (isKept(offset) && (read.values.get(offset) !== value || copies > 1))
        throw fail(
          `acknowledged '${value}' at offset ${offset}, but has it ${copies} times, and '${read.values.get(offset)}' there`,
        );
    }
    return undefined;
  }
}
