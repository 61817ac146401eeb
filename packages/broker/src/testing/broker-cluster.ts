import {
  type BrokerEpoch,
  defaultConfiguration,
  Errors,
  FramePool,
  type Logger,
  MemoryBudget,
  type Metrics,
  NO_LEADER,
  type NodeId,
  noMetrics,
  type Random,
  StoppedParts,
  type TopicId,
  type Uuid,
} from '@moldau/core';
import { metadataRecord } from '@moldau/kafka-protocol';
import { ClusterImage, changeToRecord, imageAuthorizer } from '@moldau/metadata';
import {
  type MemoryLog,
  MemoryLogs,
  ScenarioController,
  ScenarioNode,
  type ScenarioTopic,
  ScenarioWorld,
} from '@moldau/replication/testing';
import { call, type Method, messages, methods, type Sendable, serveStream, serveUnary } from '@moldau/rpc';
import { Access, AuditLog } from '@moldau/security';
import { Broker } from '../broker.ts';
import { KafkaClient } from './kafka-client.ts';
import { MemoryConnection } from './memory-connection.ts';

type Configured = Parameters<typeof defaultConfiguration>[0];
type ForwardRequest = messages.peer.ForwardRequest;
type ForwardResponse = messages.peer.ForwardResponse;

export const CLUSTER_ID = 'AAAAAAAAAAAAAAAAAAAAQQ' as Uuid;
/** The broker epoch that each broker's last clean shutdown recorded. */
export const LAST_EPOCH = 3 as BrokerEpoch;

/** Real brokers 1, 2, … in virtual time, with a fake controller for registration, heartbeats and ISR changes. */
export class BrokerCluster {
  readonly world = new ScenarioWorld();
  readonly controller = new ScenarioController(this.world);
  readonly log: string[] = [];
  readonly metrics: Metrics;
  readonly #brokers = new Map<number, TestedBroker>();
  #nextProducerId = 0;
  /** While this is false, the brokers know no active controller. */
  hasController = true;

  constructor({ brokers = 1, configuration = {} as Configured, knowsForwardOnce = true, metrics = noMetrics } = {}) {
    this.metrics = metrics;
    const { Controller } = methods;
    this.world.listen(
      this.controller.node,
      new Map([
        [
          Controller.RegisterBroker.path,
          serveUnary(Controller.RegisterBroker, (r, _, reply) => reply(this.register(r))),
        ],
        [
          Controller.Heartbeat.path,
          serveStream(Controller.Heartbeat, (stream) => ({
            message: (heartbeat) => stream.send(this.heartbeat(heartbeat)),
            ended: () => stream.end(),
            closed() {},
          })),
        ],
        [
          Controller.AlterPartition.path,
          serveUnary(Controller.AlterPartition, (r, _, reply) => reply(this.controller.alterPartition(r))),
        ],
        [
          Controller.AllocateProducerIds.path,
          serveUnary(Controller.AllocateProducerIds, (_r, _, reply) => reply(this.allocate())),
        ],
        [Controller.Forward.path, serveUnary(Controller.Forward, (r, _, reply) => reply(this.forward(r)))],
        ...(knowsForwardOnce
          ? [
              [
                Controller.ForwardOnce.path,
                serveUnary(Controller.ForwardOnce, (r, _, reply) => reply(this.forward(r))),
              ] as const,
            ]
          : []),
      ]),
    );
    for (let id = 1; id <= brokers; id++) this.add(id, configuration);
    this.run(200);
  }

  /** Starts a broker. It becomes active once the cluster has run for a moment. */
  add(id: number, configuration: Configured = {}): TestedBroker {
    const broker = new TestedBroker(this, id as NodeId, configuration);
    this.#brokers.set(id, broker);
    return broker;
  }

  run(ms: number): void {
    this.world.run(ms);
  }

  broker(id = 1): TestedBroker {
    return this.#brokers.get(id)!;
  }

  /** Creates a topic and elects leaders, spread over the replicas. */
  createTopic(topic: ScenarioTopic): void {
    this.controller.createTopic(topic);
    const { partitions } = this.controller.image.topics.get(topic.id)!;
    this.controller.publish(
      // bounded: a test writes the list
      ...partitions.map((partition, index) =>
        changeToRecord(partition, { leader: partition.replicas[index % partition.replicas.length]! }),
      ),
    );
    this.run(20);
  }

  /** Elects a leader, which starts a new leader epoch. */
  elect(topicId: TopicId, partition: number, leader: number): void {
    const registration = this.controller.image.partition(topicId, partition)!;
    this.controller.publish(changeToRecord(registration, { leader: leader as NodeId }));
    this.run(20);
  }

  /** The controller's handlers. A test replaces one to inject an error or a delay. */
  register = (request: messages.peer.RegisterBrokerRequest): messages.peer.RegisterBrokerResponse => {
    const brokerEpoch = this.controller.register(request.brokerId, request.endpoints, true, request.rack || null);
    return { error: Errors.NONE, message: '', leaderId: 0, brokerEpoch };
  };

  heartbeat = (heartbeat: messages.peer.HeartbeatRequest): messages.peer.HeartbeatResponse => {
    const { brokerId, brokerEpoch, metadataOffset, wantShutDown } = heartbeat;
    const result = messages.peer.HeartbeatResponse.create();
    const registered = this.controller.image.brokers.get(brokerId as NodeId);
    if (registered?.epoch !== brokerEpoch) return { ...result, error: Errors.STALE_BROKER_EPOCH };
    const change = { brokerId, brokerEpoch, logDirs: [] };
    if (wantShutDown) {
      this.controller.publish(metadataRecord('BrokerRegistrationChangeRecord', { ...change, inControlledShutdown: 1 }));
      this.#moveAway(brokerId as NodeId);
      return { ...result, shouldShutDown: true };
    }
    if (registered.fenced && metadataOffset > brokerEpoch)
      this.controller.publish(metadataRecord('BrokerRegistrationChangeRecord', { ...change, fenced: -1 }));
    const { brokers, endOffset } = this.controller.image;
    return { ...result, fenced: brokers.get(registered.id)!.fenced, metadataOffset: endOffset };
  };

  allocate = (): messages.peer.AllocateProducerIdsResponse => {
    const first = this.#nextProducerId;
    this.#nextProducerId += 2;
    return { error: Errors.NONE, leaderId: 0, first, count: 2 };
  };

  forward = (_: ForwardRequest): ForwardResponse => {
    return { error: Errors.INVALID_REQUEST, leaderId: 0, response: Buffer.alloc(0) };
  };

  #moveAway(id: NodeId): void {
    for (const partition of [...this.controller.image.partitionsOn(id)]) {
      const isr = partition.isr.filter((member) => member !== id);
      if (partition.leader !== id || isr.length === 0) continue;
      this.controller.publish(changeToRecord(partition, { isr, leader: isr[0] ?? NO_LEADER }));
    }
  }
}

/** One broker of the cluster, with helpers to connect to it. */
export class TestedBroker {
  readonly broker: Broker;
  readonly stoppedParts: StoppedParts;
  readonly memory: MemoryBudget;
  readonly node: ScenarioNode;
  readonly #cluster: BrokerCluster;
  readonly logs = new MemoryLogs();
  /** The disk space that the broker reports. */
  readonly space = { total: 1000, usable: 300 };
  /** While it is true, the broker's image changes only through `loadMetadata`. */
  metadataLags = false;

  constructor(cluster: BrokerCluster, nodeId: NodeId, configuration: Configured) {
    const { world, controller } = cluster;
    const node = new ScenarioNode(world, `broker:${nodeId}`);
    this.#cluster = cluster;
    this.node = node;
    this.logs.node = node;
    const image = new ClusterImage();
    const quorumLeader = () => (cluster.hasController ? (0 as NodeId) : NO_LEADER);
    const activeController = () => (cluster.hasController ? { id: 0 as NodeId, address: 'controller' } : undefined);
    const settings = defaultConfiguration({ 'node.id': nodeId, ...configuration });
    const audit = new AuditLog(settings['audit.log'], { ...node, logger: loggerInto(cluster.log) });
    this.memory = new MemoryBudget({ ...node, metrics: cluster.metrics });
    this.stoppedParts = new StoppedParts({ ...node, logger: loggerInto(cluster.log), metrics: cluster.metrics });
    this.broker = new Broker(
      {
        nodeId,
        clusterId: CLUSTER_ID,
        directoryId: CLUSTER_ID,
        configuration: settings,
        endpoints: [
          { name: 'CLIENT', host: '', port: 9091 + nodeId, securityProtocol: 'PLAINTEXT' },
          { name: 'PEER', host: 'broker', port: nodeId, securityProtocol: 'PLAINTEXT' },
        ],
        cleanShutdownEpoch: LAST_EPOCH,
        lost: [],
        logs: this.logs,
        image,
        access: new Access(audit, imageAuthorizer(image, settings)),
        appliedMetadata: () => image.endOffset,
        quorum: { status: () => ({ leader: quorumLeader(), epoch: 1 as never }), activeController },
      },
      {
        ...node,
        files: {
          space: (_, done) => void world.after(1, node, () => done(null, this.space)),
          readFile: async () => undefined,
        },
        frames: new FramePool({ ...node, metrics: cluster.metrics, frameBytesMin: 64, poisons: true }),
        memory: this.memory,
        stoppedParts: this.stoppedParts,
        random: sequence(),
        dial: () => {
          throw new Error('these brokers have no mirror');
        },
        logger: loggerInto(cluster.log),
        metrics: cluster.metrics,
      },
    );
    world.listen(node, new Map([...this.broker.peerServices(), ...this.broker.clientServices('CLIENT')]));
    controller.listen(() => world.after(1, node, () => this.metadataLags || this.loadMetadata()));
    this.broker.start();
  }

  /** Applies the metadata log up to `endOffset`, by default all of it. */
  loadMetadata(endOffset?: number): void {
    this.broker.imageChanged(this.#cluster.controller.load(this.broker.image, endOffset));
  }

  log(topicId: TopicId, partition = 0): MemoryLog {
    return this.logs.get(topicId, partition)!;
  }

  /** Opens a Kafka protocol connection. */
  connect(): KafkaClient {
    const connection = new MemoryConnection(this.node);
    this.broker.accept(connection, 'CLIENT');
    return new KafkaClient(connection, (ms) => this.#cluster.run(ms));
  }

  /** Makes a gRPC call and runs the cluster until the response arrives. */
  call<Request, Response>(method: Method<Request, Response>, request: Sendable<Request>): Response {
    const client = new ScenarioNode(this.#cluster.world, 'client');
    let result: Response | undefined;
    call(client.transport, this.node.name, method, request, { timeoutMs: 60_000, ...client }, (error, response) => {
      if (error !== undefined) throw new Error(`${method.path}: ${JSON.stringify(error)}`);
      result = response;
    });
    for (let ms = 0; result === undefined && ms < 60_000; ms += 5) this.#cluster.run(5);
    return result!;
  }
}

function sequence(): Random {
  let next = 0;
  return {
    next: () => 0.5,
    integer: (bound) => next++ % bound,
    bytes: (length) => Buffer.alloc(length, next++),
    uuid: () => `${String(next++).padStart(21, 'A')}A` as Uuid,
  };
}

function loggerInto(lines: string[]): Logger {
  const write = (message: string) => void lines.push(message);
  const logger: Logger = { debug() {}, info: write, warn: write, error: write, child: () => logger };
  return logger;
}
