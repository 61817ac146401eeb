import { shardOf } from '@moldau/coordinator';
import { Errors, type Ports, sleep } from '@moldau/core';
import { baseOffset, recordCountOf, splitBatches } from '@moldau/records';
import { observeStorageErrors, STORAGE_ERROR_CHECK } from '../checks/storage-errors.ts';
import { storedBatches } from '../checks/stored-batches.ts';
import { fail } from '../checks/violation.ts';
import type { ClusterWorld } from '../cluster/cluster-world.ts';
import type { Party } from '../run/party.ts';
import { BURST_TOPIC } from './burst-topic.ts';
import { ClusterClient, type SimulatedTopic } from './cluster-client.ts';
import { createTopic } from './create-topic.ts';
import { CoordinatorLink } from './group/coordinator-link.ts';
import { KafkaConnection } from './kafka-connection.ts';
import { OVERWRITTEN_TOPIC } from './overwritten-topic.ts';
import { PRODUCE_VERSION, produceRequest } from './pressure-clients.ts';

const PARTITIONS = 2;
const REPLICAS = 3;
const RETRY_MS = 300;
const WRITE_PAUSE_MS = 1500;
/** All its records have one key, so the cleaners soon remove the first. */
const OVERWRITTEN = {
  name: OVERWRITTEN_TOPIC,
  partitions: 1,
  replicationFactor: REPLICAS,
  configs: new Map(
    Object.entries({
      'min.insync.replicas': '2',
      'cleanup.policy': 'compact',
      'segment.ms': '200',
      'min.cleanable.dirty.ratio': '0',
    }),
  ),
};
const KEY = Buffer.from('key');
/** The last version of OffsetCommit that has topic names. */
const COMMIT_VERSION = 9;
const INIT_PRODUCER_VERSION = 4;

/**
 * Creates the topic of the pressure faults. After the faults it checks as a client that every coordinator shard takes a
 * write, as does every partition of that topic, that the cleaners compact, and that no node reports a stopped part (B4).
 */
export class PressureWorkload implements Party {
  readonly #world: ClusterWorld;
  #client: ClusterClient | undefined;
  #topic: SimulatedTopic | undefined;
  #isStopped = false;
  #hasFaults = true;
  #isCompacted = false;
  /** The probes that have not succeeded, with the error code of their last attempt. */
  readonly #failing = new Map<string, number | undefined>();

  constructor(world: ClusterWorld) {
    this.#world = world;
    const { scheduler, monitor } = world;
    // The code that appends might catch an exception.
    const report = (what: string) =>
      void scheduler.after(0, scheduler.world, 'report a violation', () => fail(STORAGE_ERROR_CHECK, what));
    monitor.onReplica = ({ machine }, { log }) => observeStorageErrors(log, machine, report);
  }

  start(): void {
    this.#world.addClient().start((ports) => {
      this.#client = new ClusterClient(ports, this.#world.addresses);
      createTopic(this.#client, OVERWRITTEN, (topic) => void this.#overwrite(topic));
      const configs = new Map([['min.insync.replicas', '2']]);
      createTopic(
        this.#client,
        { name: BURST_TOPIC, partitions: PARTITIONS, replicationFactor: REPLICAS, configs },
        (topic) => {
          this.#topic = topic;
          if (this.#isStopped) this.stop();
        },
      );
    });
  }

  endFaults(): void {
    this.#hasFaults = false;
  }

  stop(): void {
    this.#isStopped = true;
    const [client, topic] = [this.#client, this.#topic];
    if (client === undefined || topic === undefined) return;
    const { ports } = client;
    for (const [shard, group] of this.#keysOfShards('__consumer_offsets').entries())
      this.#probe(`shard ${shard} of the group coordinator`, () => this.#commit(ports, group));
    for (const [shard, id] of this.#keysOfShards('__transaction_state').entries())
      this.#probe(`shard ${shard} of the transaction coordinator`, () => this.#initProducer(ports, id));
    for (let partition = 0; partition < topic.partitions; partition++)
      this.#probe(`${topic.name}-${partition}`, () => write(client, topic, partition));
  }

  get waitsFor(): string | undefined {
    if (this.#topic === undefined) return `the topic ${BURST_TOPIC} could not be created`;
    if (!this.#isCompacted) return `a replica of ${OVERWRITTEN.name} has not been compacted`;
    const [failing] = this.#failing;
    if (failing !== undefined) return `${failing[0]} takes no write, last error: ${failing[1] ?? 'no response'}`;
    for (const { id, running } of this.#world.currentMembers) {
      const [stopped] = running?.node.stoppedParts ?? [];
      if (stopped !== undefined) return `node ${id} reports a stopped part: ${JSON.stringify(stopped)}`;
    }
    return undefined;
  }

  /** Keeps the cleaners busy, until every replica has removed a record that was written after the faults. */
  async #overwrite(topic: SimulatedTopic): Promise<void> {
    const client = this.#client!;
    while (this.#hasFaults) {
      await write(client, topic, 0);
      await sleep(client.ports, WRITE_PAUSE_MS);
    }
    const offset = this.#world.monitor.committedTo(topic.id, 0);
    const hasRemoved = (id: number) => {
      const batches = splitBatches(storedBatches(this.#world.machines[id - 1]!, `${topic.name}-0`));
      const oldest = batches.find((batch) => recordCountOf(batch) > 0);
      return oldest !== undefined && baseOffset(oldest) > offset;
    };
    while (!this.#world.image.partition(topic.id, 0)!.replicas.every(hasRemoved)) {
      await write(client, topic, 0);
      await sleep(client.ports, RETRY_MS);
    }
    this.#isCompacted = true;
  }

  /** Returns a key for each partition of a coordinator's topic. */
  #keysOfShards(topic: string): string[] {
    const shards = this.#world.image.topicNamed(topic)?.partitions.length ?? 0;
    const keys: string[] = [];
    for (let index = 0; keys.length < shards; index++)
      if (shardOf(`probe-${index}`, shards) === keys.length) keys.push(`probe-${index}`);
    return keys;
  }

  /** Repeats the attempt until it returns no error. */
  #probe(name: string, attempt: () => Promise<number | undefined>): void {
    const { ports } = this.#client!;
    this.#failing.set(name, undefined);
    this.#client!.after(0, async () => {
      for (let error = await attempt(); error !== Errors.NONE; error = await attempt()) {
        this.#failing.set(name, error);
        await sleep(ports, RETRY_MS);
      }
      this.#failing.delete(name);
    });
  }

  async #commit(ports: Ports, group: string): Promise<number | undefined> {
    const link = new CoordinatorLink(ports, { brokers: this.#world.addresses, group });
    const partitions = [{ partitionIndex: 0, committedOffset: 0, committedMetadata: null }];
    const request = {
      groupId: group,
      generationIdOrMemberEpoch: -1,
      memberId: '',
      topics: [{ name: BURST_TOPIC, partitions }],
    };
    const response = await link.send('offsetCommit', request, COMMIT_VERSION);
    link.close();
    return response?.topics[0]?.partitions[0]?.errorCode;
  }

  async #initProducer(ports: Ports, transactionalId: string): Promise<number | undefined> {
    const link = new CoordinatorLink(ports, { brokers: this.#world.addresses, transactionalId });
    const request = { transactionalId, transactionTimeoutMs: 10_000 };
    const response = await link.send('initProducerId', request, INIT_PRODUCER_VERSION);
    link.close();
    return response?.errorCode;
  }
}

async function write(client: ClusterClient, topic: SimulatedTopic, partition: number): Promise<number | undefined> {
  const leader = await new Promise<string>((resolve) => client.findLeader(topic, partition, resolve));
  const connection = new KafkaConnection(client.ports, leader);
  const request = produceRequest(client.ports, { topic: topic.name, partition, key: KEY }, 100);
  const response = await connection.request('produce', request, PRODUCE_VERSION);
  connection.close();
  return response?.responses[0]?.partitionResponses[0]?.errorCode;
}
