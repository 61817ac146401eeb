import { Cluster } from '@moldau/client';
import { Errors, type Ports, sleep } from '@moldau/core';
import { ACCEPTS_DEAD_LETTERS, ResourceType } from '@moldau/metadata';
import type { ClusterWorld } from '../../cluster/cluster-world.ts';
import { QueueHistory, recordKey } from '../../history/queue-history.ts';
import type { Party } from '../../run/party.ts';
import { ClusterClient, type SimulatedTopic } from '../cluster-client.ts';
import { createTopic } from '../create-topic.ts';
import { encodeValue } from '../record-value.ts';
import { QueueClient } from './queue-client.ts';
import { observeQueue } from './queue-observer.ts';
import { QueueResets } from './queue-resets.ts';
import { QueueWorker } from './queue-worker.ts';
import { RedriveOperator } from './redrive-operator.ts';
import { SdkQueueWorker } from './sdk-queue-worker.ts';

export interface QueueOptions {
  readonly workers: number;
  readonly lockMs: number;
  readonly lockLimit: number;
  readonly deliveryLimit: number;
  readonly backoffMs: number;
  /** The `retention.ms` of the topic `jobs`. */
  readonly retentionMs: number;
  /** How long the dead-letter topic is missing at the start. */
  readonly letterlessMs: number;
  /** Whether `jobs` keeps its records in the object store, and on disk only until they are uploaded. */
  readonly isTiered: boolean;
  /** The topics of other workloads that the group reads too. */
  readonly otherTopics: readonly string[];
}

const GROUP = 'workers';
const JOBS = 'jobs';
const LETTERS = 'dlq.workers';
const PARTITIONS = 2;
const TIERED = { 'remote.storage.enable': 'true', 'local.retention.ms': '0', 'file.delete.delay.ms': '2000' };
const PRODUCER_PAUSE_MS = 250;
const OPERATOR_PAUSE_MS = 8000;
const POLL_MS = 500;

/**
 * A share group on a topic with a short retention, and on the run's transactional and compacted ones, with an operator who deletes
 * records, blocks the dead-letter topic and redrives it. After the faults the group must finish every record (Q7).
 */
export class QueueWorkload implements Party {
  /** A share group with a low limit on locks needs this long for its backlog. */
  readonly settlingMs = 120_000;
  readonly checkedTopics: readonly string[];
  /** After `stop`: describes what is unfinished, or is undefined. */
  waitsFor: string | undefined = 'the share group is not set up, or its operator has not ended';
  readonly #world: ClusterWorld;
  readonly #options: QueueOptions;
  readonly #history: QueueHistory;
  readonly #redrives: RedriveOperator;
  #workers: (QueueWorker | SdkQueueWorker)[] = [];
  #resets: QueueResets | undefined;
  #isStopped = false;

  constructor(world: ClusterWorld, options: QueueOptions) {
    this.#world = world;
    this.#options = options;
    this.#history = new QueueHistory(options.deliveryLimit);
    this.checkedTopics = [JOBS, ...options.otherTopics];
    observeQueue(world, { group: GROUP, topics: this.checkedTopics, deadLetterTopic: LETTERS }, this.#history);
    const needsOverride = options.otherTopics.length > 0;
    this.#redrives = new RedriveOperator(world, {
      letters: LETTERS,
      partitions: PARTITIONS,
      destination: JOBS,
      needsOverride,
    });
  }

  get checks(): readonly { readonly name: string; readonly compared: number }[] {
    return [...this.#history.checks, ...(this.#resets ? [this.#resets] : [])];
  }

  /** Whether each check has had something to compare. */
  get provesEnough(): boolean {
    return this.#resets !== undefined && this.checks.every(({ compared }) => compared > 0);
  }

  start(): void {
    this.#world.addClient().start((ports) => void this.#run(ports));
  }

  stop(): void {
    this.#isStopped = true;
  }

  async #run(ports: Ports): Promise<void> {
    const world = this.#world;
    const { workers, lockMs, retentionMs, isTiered } = this.#options;
    const clientOf = (groupId: string) => new QueueClient(ports, world.addresses, groupId);
    const client = clientOf(GROUP);
    const configs = { 'retention.ms': String(retentionMs), 'segment.ms': '1000', ...(isTiered && TIERED) };
    const jobs = await this.#createTopic(ports, JOBS, configs);
    const producing = this.#produce(ports);
    await configure(client, ResourceType.GROUP, GROUP, this.#groupConfigs());
    this.#workers = Array.from({ length: workers }, (_, index) => {
      const options = {
        memberId: `worker-${index + 1}`,
        topics: this.checkedTopics,
        lockMs,
        history: this.#history,
        world,
      };
      return new QueueWorker(clientOf(GROUP), options);
    });
    this.#workers.push(
      new SdkQueueWorker(ports, GROUP, { topics: this.checkedTopics, lockMs, history: this.#history, world }),
    );
    this.#resets = new QueueResets(clientOf('reset'), JOBS, () => world.monitor.committedTo(jobs.id, 0));
    await Promise.all([producing, this.#operate(client, jobs), this.#redrives.operate(ports, () => this.#isStopped)]);
    this.#resets.isStopped = true;
    for (const worker of this.#workers) worker.isCareful = true;
    await this.#redrives.finish(ports, (what) => {
      this.waitsFor = what;
    });
    for (let lagging = await this.#lagging(client); lagging !== undefined; lagging = await this.#lagging(client)) {
      this.waitsFor = lagging;
      await sleep(ports, POLL_MS);
    }
    for (const worker of this.#workers) worker.isStopped = true;
    this.waitsFor = undefined;
  }

  #groupConfigs(): Record<string, string | number> {
    const { lockMs, lockLimit, deliveryLimit, backoffMs } = this.#options;
    return {
      'share.auto.offset.reset': 'earliest',
      'share.isolation.level': 'read_committed',
      'share.record.lock.duration.ms': lockMs,
      'share.partition.max.record.locks': lockLimit,
      'share.delivery.count.limit': deliveryLimit,
      'share.retry.backoff.ms': backoffMs,
      'errors.deadletterqueue.topic.name': LETTERS,
      'errors.deadletterqueue.copy.record.enable': 'true',
    };
  }

  #createTopic(ports: Ports, name: string, own: Record<string, string>): Promise<SimulatedTopic> {
    const configs = new Map(Object.entries({ 'min.insync.replicas': '2', ...own }));
    const client = new ClusterClient(ports, this.#world.addresses);
    const spec = { name, partitions: PARTITIONS, replicationFactor: 3, configs };
    return new Promise((resolve) => createTopic(client, spec, resolve));
  }

  async #produce(ports: Ports): Promise<void> {
    const { random } = ports;
    const producer = new Cluster({ bootstrap: this.#world.addresses }, ports).producer({ acks: 'all' });
    producer.on('error', () => {});
    let pending = 0;
    for (let number = 0; !this.#isStopped; await sleep(ports, random.next() * 2 * PRODUCER_PAUSE_MS)) {
      const partition = random.integer(PARTITIONS);
      for (let left = 1 + random.integer(12); left > 0; left--, pending++)
        producer.enqueue(
          { topic: JOBS, partition, value: encodeValue(number++, random.integer(200)) },
          () => pending--,
        );
    }
    while (pending > 0) await sleep(ports, POLL_MS);
  }

  /** Creates the dead-letter topic late, withdraws its consent for a while, and deletes records. */
  async #operate(client: QueueClient, jobs: SimulatedTopic): Promise<void> {
    const { ports } = client;
    await sleep(ports, this.#options.letterlessMs);
    await this.#createTopic(ports, LETTERS, { [ACCEPTS_DEAD_LETTERS]: 'true' });
    const setConsent = (value: boolean) =>
      configure(client, ResourceType.TOPIC, LETTERS, { [ACCEPTS_DEAD_LETTERS]: String(value) });
    for (; !this.#isStopped; await sleep(ports, ports.random.next() * OPERATOR_PAUSE_MS)) {
      const offset = Math.max(this.#world.monitor.committedTo(jobs.id, 1) - ports.random.integer(20), 0);
      const topics = [{ name: JOBS, partitions: [{ partitionIndex: 1, offset }] }];
      if (ports.random.integer(2) === 0)
        await client.untilAccepted('deleteRecords', { topics, timeoutMs: 500 }, Boolean);
      else await setConsent(ports.random.integer(3) > 0);
    }
    await setConsent(true);
  }

  /** Describes a partition that the group has not finished, by its committed state or by the lag that it reports. */
  async #lagging(client: QueueClient): Promise<string | undefined> {
    const { monitor } = this.#world;
    const request = { groups: [{ groupId: GROUP, topics: null }] };
    const response = await client.toCoordinator(
      'describeShareGroupOffsets',
      request,
      ({ groups }) => groups[0]!.errorCode,
    );
    for (const topic of this.checkedTopics) {
      const registered = monitor.image.topicNamed(topic);
      if (registered === undefined) return `topic ${topic} does not exist`;
      const described = response?.groups[0]?.topics.find(({ topicName }) => topicName === topic);
      for (const { partition } of registered.partitions) {
        const offset = this.#history.firstUnfinished({ topic, partition });
        if (offset < monitor.committedTo(registered.id, partition))
          return `the share group has not finished ${recordKey({ topic, partition, offset })}`;
        const lag = described?.partitions.find(({ partitionIndex }) => partitionIndex === partition)?.lag;
        if (lag !== 0) return `the share group reports a lag of ${lag} on ${topic}-${partition}`;
      }
    }
    return undefined;
  }
}

function configure(
  client: QueueClient,
  resourceType: number,
  resourceName: string,
  values: Record<string, string | number>,
) {
  const configs = Object.entries(values).map(([name, value]) => ({ name, configOperation: 0, value: String(value) }));
  const request = { resources: [{ resourceType, resourceName, configs }], validateOnly: false };
  return client.untilAccepted(
    'incrementalAlterConfigs',
    request,
    ({ responses }) => responses[0]!.errorCode === Errors.NONE,
  );
}
