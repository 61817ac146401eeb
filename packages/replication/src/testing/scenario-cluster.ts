import {
  type Configuration,
  DeadlineScheduler,
  defaultConfiguration,
  type ErrorCode,
  type LogFields,
  type NodeId,
  type Offset,
  type Timestamp,
  type TopicId,
} from '@moldau/core';
import {
  ClusterImage,
  changeToRecord,
  type ImageDelta,
  type PartitionChange,
  type PartitionRegistration,
} from '@moldau/metadata';
import { encodeBatch } from '@moldau/records';
import { type messages, methods } from '@moldau/rpc';
import { silentLogger } from '@moldau/test-kit';
import type { Acks } from '../leader/parked-appends.ts';
import type { Partition } from '../partition.ts';
import { ReplicaManager } from '../replica-manager.ts';
import { type MemoryLog, MemoryLogs } from './memory-log.ts';
import { ScenarioController } from './scenario-controller.ts';
import { ScenarioNode, ScenarioWorld } from './scenario-world.ts';

type AlterRequest = messages.peer.AlterPartitionRequest;
type AlterResponse = messages.peer.AlterPartitionResponse;

const TOPIC = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;
const LAG_MS = 1000;

/** The outcome of an append. `error` is undefined until it completes. */
export interface Sent {
  error?: ErrorCode;
  offset?: Offset;
}

/**
 * Brokers 1, 2, … with one partition that is replicated on all of them. The test acts as the controller and elects the
 * leaders. ISR proposals are validated normally unless the test replaces `alterPartition`.
 */
export class ScenarioCluster {
  readonly world = new ScenarioWorld();
  readonly controller = new ScenarioController(this.world);
  readonly configuration: Configuration;
  /** The warnings of all brokers, each with its fields. */
  readonly warnings: LogFields[] = [];
  readonly #brokers = new Map<number, ScenarioBroker>();

  constructor({ brokers = 3, minInsyncReplicas = 2, settings = {} } = {}) {
    this.configuration = defaultConfiguration({
      'replica.lag.time.max.ms': LAG_MS,
      'replica.fetch.wait.max.ms': 100,
      ...settings,
    });
    const replicas = Array.from({ length: brokers }, (_, i) => i + 1);
    const configs = { 'min.insync.replicas': String(minInsyncReplicas) };
    this.controller.createTopic({ id: TOPIC, name: 'web', replicas, configs });
    for (const id of replicas) {
      const broker = new ScenarioBroker(this, id as NodeId);
      this.#brokers.set(id, broker);
      this.controller.listen(() => broker.listen());
      broker.start();
    }
    this.run(10);
  }

  /** The partition's state on the controller. */
  get registration(): PartitionRegistration {
    return this.controller.image.partition(TOPIC, 0)!;
  }

  broker(id: number): ScenarioBroker {
    return this.#brokers.get(id)!;
  }

  get one(): ScenarioBroker {
    return this.broker(1);
  }

  run(ms: number): void {
    this.world.run(ms);
  }

  change(change: PartitionChange): void {
    this.controller.publish(changeToRecord(this.registration, change));
  }

  /** Starts a leader epoch. Without `isr`, the ISR is unchanged. */
  elect(leader: number, isr?: number[]): void {
    this.change({ leader: leader as NodeId, ...(isr && { isr: isr as NodeId[] }) });
    this.run(10);
  }

  /** Handles a leader's AlterPartition request. Replace it to drop, delay or reject requests. */
  alterPartition = (request: AlterRequest, respond: (response: AlterResponse | undefined) => void): void => {
    respond(this.decide(request));
  };

  decide(request: AlterRequest): AlterResponse {
    return this.controller.alterPartition(request);
  }

  /** Delivers a proposal to the controller, and its response to the broker. */
  propose(from: ScenarioNode, request: AlterRequest, done: (response: AlterResponse | undefined) => void): void {
    this.world.after(1, this.controller.node, () => {
      this.alterPartition(request, (response) => this.world.after(1, from, () => done(response)));
    });
  }
}

/** One broker across restarts. Its logs survive when it is killed. */
export class ScenarioBroker {
  readonly id: NodeId;
  readonly #cluster: ScenarioCluster;
  readonly logs = new MemoryLogs();
  node!: ScenarioNode;
  manager!: ReplicaManager;
  #image!: ClusterImage;
  /** While true, the broker receives no metadata updates. */
  deaf = false;
  /** Takes effect at the next start. */
  configuration: Configuration;

  constructor(cluster: ScenarioCluster, id: NodeId) {
    this.#cluster = cluster;
    this.id = id;
    this.configuration = cluster.configuration;
  }

  get partition(): Partition {
    return this.manager.partition(TOPIC, 0)!;
  }

  get log(): MemoryLog {
    return this.logs.get(TOPIC, 0)!;
  }

  start(): void {
    const node = new ScenarioNode(this.#cluster.world, `broker:${this.id}`);
    this.node = node;
    this.logs.node = node;
    this.#image = new ClusterImage();
    this.manager = new ReplicaManager({
      nodeId: this.id,
      configuration: this.configuration,
      image: this.#image,
      logs: this.logs,
      controller: { alterPartition: (request, done) => this.#cluster.propose(node, request, done) },
      transport: node.transport,
      scheduler: new DeadlineScheduler(node),
      logger: { ...silentLogger, warn: (message, fields) => void this.#cluster.warnings.push({ message, ...fields }) },
      corrupt: () => {},
    });
    this.#cluster.world.listen(node, new Map([[methods.Replication.Fetch.path, this.manager.acceptFollower]]));
    this.manager.registered(
      this.#cluster.controller.register(this.id, [{ name: 'PEER', host: 'broker', port: this.id }]),
    );
    this.listen();
  }

  /** Kills the broker. With `powerLost`, unflushed records are lost too. */
  kill({ powerLost = false } = {}): void {
    this.#cluster.world.kill(this.node);
    for (const log of this.logs.logs()) log.crash(powerLost);
  }

  listen(): void {
    this.#cluster.world.after(1, this.node, () => {
      if (!this.deaf) this.manager.imageChanged(this.load());
    });
  }

  /** Updates the broker's image. The caller must pass the delta to the ReplicaManager. */
  load(): ImageDelta {
    return this.#cluster.controller.load(this.#image);
  }

  /** Sends one record to this broker. */
  send(value: string, acks: Acks = -1): Sent {
    const sent: Sent = {};
    const batches = encodeBatch({ records: [{ timestamp: 0 as Timestamp, value: Buffer.from(value) }] });
    const request = {
      acks,
      timeoutMs: 30_000,
      partitions: [{ topicId: TOPIC, topicName: 'web', partition: 0, batches }],
    };
    this.manager.append(request, 0 as Timestamp, ([result]) => {
      sent.error = result!.error;
      sent.offset = result!.baseOffset;
    });
    return sent;
  }

  /** The values that a consumer reads from the beginning. */
  consume(): string[] {
    const partition = this.partition;
    return this.log.values.slice(0, partition.highWatermark);
  }
}
