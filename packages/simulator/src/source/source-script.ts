import { type Offset, type Ports, runAfter } from '@moldau/core';
import type { ClusterWorld } from '../cluster/cluster-world.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';
import type { SimulatedMachine } from '../machine/simulated-machine.ts';
import { compactSource } from './compact-source.ts';
import { serveSource } from './serve-source.ts';
import { SOURCE_BROKERS, type SourceCluster, type SourceTopic } from './source-cluster.ts';
import type { SourceLog, SourceProducer } from './source-log.ts';
import { COPIED_GROUP, COPIED_TOPIC, SOURCE_GROUPS, SOURCE_IDEMPOTENT_IDS, SOURCE_TOPICS } from './source-topics.ts';

export interface SourceOptions {
  /** The mean pauses between two writes, and between two incidents. */
  readonly writeMs: number;
  readonly incidentMs: number;
  /** The `delete.retention.ms` of the compacted topic. */
  readonly deleteRetentionMs: number;
}

/**
 * The least time between two changes of one partition's history. A source without epochs or topic ids gives no sign of
 * faster ones.
 */
const HISTORY_MS = 2500;
/** Tombstones stay this much longer than they must, because faults move the clocks of the nodes by seconds. */
const CLOCK_MARGIN_MS = 11_000;
const KEYS = 6;

/** Runs the brokers of the scripted source, its producers and consumers, and the incidents that befall it. */
export class SourceScript {
  /** The ids with which the source's producers write transactions. One is that of a producer in the cluster. */
  readonly transactionalIds = [800_000, 800_001];
  readonly #world: ClusterWorld;
  readonly #source: SourceCluster;
  readonly #random: SeededRandom;
  readonly #options: SourceOptions;
  #machines: readonly SimulatedMachine[] = [];
  /** The topics whose producers have stopped for a promotion. */
  readonly #quiet = new Set<string>();
  readonly #changedAt = new WeakMap<SourceLog, number>();
  #ports!: Ports;
  #isStopped = false;

  constructor(world: ClusterWorld, source: SourceCluster, random: SeededRandom, options: SourceOptions) {
    this.#world = world;
    this.#source = source;
    this.#random = random;
    this.#options = options;
  }

  start(): void {
    const [world, source] = [this.#world, this.#source];
    const kept = { 'cleanup.policy': 'delete', 'retention.ms': '-1' };
    const compacted = { 'cleanup.policy': 'compact', 'delete.retention.ms': String(this.#options.deleteRetentionMs) };
    // The source's epochs are above those of the cluster in some topics, and below them in others.
    source.createTopic(SOURCE_TOPICS.plain, 2, kept, this.#random.pick([0, 50]));
    source.createTopic(SOURCE_TOPICS.compacted, 1, compacted);
    source.createTopic(SOURCE_TOPICS.lasting, 1, { ...kept, 'retention.ms': '3000' }, 50);
    source.createTopic(COPIED_TOPIC, 2, kept);
    for (let count = 0; count < 50; count++) this.#write();
    this.#machines = serveSource(world, source, (ports) => {
      this.#ports = ports;
      this.#repeat(this.#options.writeMs, () => this.#write());
      this.#repeat(this.#options.incidentMs, () => this.#incident());
      this.#repeat(1500, () => this.#maintain());
      this.#after(this.#random.between(5000, 25_000), () => source.createTopic(SOURCE_TOPICS.late, 1, kept));
    });
  }

  /** Ends all writes and incidents. Open transactions stay open, except those that a copy would wait for. */
  stop(): void {
    this.#isStopped = true;
    this.quiesce(COPIED_TOPIC);
    this.#source.silent.clear();
    this.#source.flipsBit = false;
    for (const { partitions } of this.#source.topics.values()) for (const log of partitions) log.commit();
    this.#source.changed();
  }

  /** Stops the consumers and producers of a topic, which end their transactions first. */
  quiesce(name: string): void {
    this.#quiet.add(name);
    this.#endTransactions(name);
    this.#source.changed();
  }

  /** The applications of a topic have moved to the source, and have written there for a while. */
  resume(name: string): void {
    this.#quiet.delete(name);
    for (const log of this.#source.topics.get(name)?.partitions ?? []) {
      for (let writes = this.#random.pick([0, 20, 20]); writes > 0; writes--) this.#write(log);
      log.commit();
    }
    this.#source.changed();
  }

  #endTransactions(name: string): void {
    for (const log of this.#source.topics.get(name)?.partitions ?? []) {
      for (const producerId of [...log.open.keys()]) log.endTransaction(producerId, this.#outcome());
      log.commit();
    }
  }

  #after(ms: number, run: () => void): void {
    runAfter(this.#ports, ms, () => {
      run();
      this.#source.changed();
    });
  }

  #repeat(meanMs: number, run: () => void): void {
    this.#after(this.#random.between(0, 2 * meanMs), () => {
      if (this.#isStopped) return;
      run();
      this.#repeat(meanMs, run);
    });
  }

  #pickLog(): { topic: SourceTopic; log: SourceLog } | undefined {
    const topics = [...this.#source.topics.values()].filter(({ name }) => !this.#quiet.has(name));
    if (topics.length === 0) return undefined;
    const topic = this.#random.pick(topics);
    return { topic, log: this.#random.pick(topic.partitions) };
  }

  #outcome(): 'commit' | 'abort' {
    return this.#random.pick(['commit', 'commit', 'abort'] as const);
  }

  #write(log = this.#pickLog()?.log): void {
    if (log === undefined) return;
    const random = this.#random;
    const isCopied = this.#source.topics.get(COPIED_TOPIC)!.partitions.includes(log);
    const value = () => (random.chance(0.25) ? null : random.bytes(random.integer(40)));
    const records = Array.from({ length: 1 + random.integer(3) }, (_, index) => ({
      key: Buffer.from(`key ${random.integer(KEYS)}`),
      value: isCopied ? Buffer.from(String(log.endOffset + index)) : value(),
    }));
    const producerId = random.pick(this.transactionalIds);
    const kind = random.pick(['plain', 'idempotent', 'transactional', 'transactional'] as const);
    const transactional: SourceProducer = { producerId, producerEpoch: 500 };
    if (kind === 'plain') log.write(records);
    // The ids, epochs and sequences are those that the cluster's own producers will use.
    else if (kind === 'idempotent')
      log.write(records.slice(0, 1), { producerId: random.pick(SOURCE_IDEMPOTENT_IDS), producerEpoch: 0 });
    else if (log.open.has(producerId) && random.chance(0.3)) log.endTransaction(producerId, this.#outcome());
    else log.write(records, transactional, true);
    if (random.chance(log.laggingWatermark === undefined ? 0.7 : 0.2)) log.commit();
  }

  /** Compacts, and commits the groups' offsets. */
  #maintain(): void {
    const source = this.#source;
    const retentionMs = this.#options.deleteRetentionMs + CLOCK_MARGIN_MS;
    const compacted = source.log(SOURCE_TOPICS.compacted, 0);
    if (compacted !== undefined) compactSource(compacted, this.#world.scheduler.now, retentionMs, this.#random);
    if (this.#random.chance(0.5)) this.#endTransactions(COPIED_TOPIC);
    const group = this.#random.pick(SOURCE_GROUPS);
    for (const topic of source.topics.values())
      if (!this.#quiet.has(topic.name)) this.#commit(topic.name === COPIED_TOPIC ? COPIED_GROUP : group, topic);
  }

  /** One group is always at the end, and so usually ahead of the copy. The others have a lag. */
  #commit(group: string, { name, partitions }: SourceTopic): void {
    const offsets = this.#source.groups.get(group) ?? new Map<string, number[]>();
    const advance = ({ highWatermark }: SourceLog, partition: number) => {
      const lag = Math.max(highWatermark - (offsets.get(name)?.[partition] ?? 0), 0);
      return highWatermark - (group === SOURCE_GROUPS[1] ? 0 : this.#random.integer(lag + 1));
    };
    this.#source.groups.set(group, offsets.set(name, partitions.map(advance)));
  }

  #incident(): void {
    const picked = this.#pickLog();
    if (picked === undefined) return;
    const { topic, log } = picked;
    const [random, source] = [this.#random, this.#source];
    const isCompacted = topic.name === SOURCE_TOPICS.compacted;
    const isCopied = topic.name === COPIED_TOPIC;
    const mayExpire = !isCompacted && (!isCopied || log === topic.partitions[0]);
    const mayRecreate = topic.name === SOURCE_TOPICS.plain || topic.name === SOURCE_TOPICS.late;
    const incidents = [
      () => this.#elect(log, 'clean'),
      () => this.#elect(log, 'clean'),
      // Without epochs, a batch that compaction has removed looks like one that was replaced.
      () => this.#elect(log, isCopied || (isCompacted && source.version === 'neither') ? 'clean' : 'unclean'),
      () => mayExpire && this.#expire(log),
      () => mayExpire && this.#expire(log),
      () => random.chance(0.4) && mayRecreate && this.#recreate(topic),
      () => random.chance(0.3) && topic.partitions.length < 3 && !isCompacted && source.addPartition(topic),
      () => this.#disturbResponses(),
      () => this.#disturbBroker(random.pick(SOURCE_BROKERS)),
      () => this.#disturbBroker(random.pick(SOURCE_BROKERS)),
    ];
    random.pick(incidents)();
  }

  #disturbResponses(): void {
    const source = this.#source;
    if (this.#random.chance(0.5)) source.flipsBit = true;
    else {
      source.isThrottling = true;
      source.limitsRequests = this.#random.chance(0.5);
      this.#after(this.#random.pick([100, 500, 2500]), () => {
        source.isThrottling = false;
      });
    }
  }

  /** Breaks the broker's connections, or keeps it from responding for a while. */
  #disturbBroker(broker: number): void {
    const { network, machines } = this.#world;
    const { silent } = this.#source;
    if (this.#random.chance(0.5))
      for (const { name } of machines) network.breakConnections(name, this.#machines[broker]!.name);
    else {
      silent.add(broker);
      this.#after(this.#random.skewed(200, 6000), () => silent.delete(broker));
    }
  }

  /** Returns false if the partition's history has changed too recently. */
  #mayChange(log: SourceLog): boolean {
    const { now } = this.#world.scheduler;
    if (now - (this.#changedAt.get(log) ?? 0) < HISTORY_MS) return false;
    this.#changedAt.set(log, now);
    return true;
  }

  /** After an unclean election the log may grow past its former end at once. */
  #elect(log: SourceLog, kind: 'clean' | 'unclean'): void {
    if (!this.#mayChange(log)) return;
    const random = this.#random;
    const floor = kind === 'clean' ? log.highWatermark : Math.max(log.startOffset, log.cleanedTo);
    const least = log.batches.filter(({ baseOffset }) => baseOffset < floor).length;
    const count = Math.max(least, log.batches.length - random.integer(kind === 'clean' ? 3 : 20));
    // With epochs, the same broker can lead again after a quick change back and forth.
    const isSame = this.#source.version !== 'neither' && random.chance(0.4);
    log.elect(isSame ? log.leader : 1 - log.leader, count);
    if (kind === 'clean') log.laggingWatermark = log.batchAt(log.highWatermark - 1 - random.integer(6))?.baseOffset;
    else for (let writes = random.pick([0, 40]); writes > 0; writes--) this.#write(log);
  }

  /** The new start may lie inside a batch, and beyond all that was copied. */
  #expire(log: SourceLog): void {
    const random = this.#random;
    if (random.chance(0.3)) for (let writes = 0; writes < 5; writes++) this.#write(log);
    const offset = random.chance(0.4) ? log.visibleEnd - random.integer(3) : random.integer(log.visibleEnd + 1);
    log.startOffset = Math.max(log.startOffset, offset) as Offset;
  }

  #recreate(topic: SourceTopic): void {
    const source = this.#source;
    const create = () => {
      source.createTopic(topic.name, topic.partitions.length, topic.configs);
      const logs = source.topics.get(topic.name)!.partitions;
      for (const log of logs) {
        for (let writes = this.#random.pick([0, 200]); writes > 0; writes--) this.#write(log);
        log.commit();
      }
    };
    source.topics.delete(topic.name);
    if (source.version === 'ids') create();
    else this.#after(HISTORY_MS, create);
  }
}
