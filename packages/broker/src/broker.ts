import type {
  BrokerEpoch,
  ByteStream,
  Configuration,
  NodeId,
  Offset,
  Ports,
  Services,
  StreamAcceptor,
  TopicId,
  Uuid,
} from '@moldau/core';
import { DeadlineScheduler, staticLists } from '@moldau/core';
import {
  type ClusterImage,
  type ImageDelta,
  isCordonedPath,
  supportedFeatures,
  supportsOperations,
} from '@moldau/metadata';
import { MirrorFetchers, MirrorManager, MirrorSources } from '@moldau/mirror';
import type { ReplicaLogs } from '@moldau/replication';
import { ReplicaManager } from '@moldau/replication';
import { type messages, methods, serveUnary, withHistoryPaths } from '@moldau/rpc';
import type { Access, ListenerAuthenticator } from '@moldau/security';
import { ShareManager } from '@moldau/share';
import type { DirectorySet } from '@moldau/storage';
import { RemoteStorageAdmin, TieredStorage, type TieringLimits } from '@moldau/tiering';
import { accessRules } from './api/access-rules.ts';
import type { ApiBroker } from './api/api-broker.ts';
import { apiHandlers } from './api/api-handlers.ts';
import { ClientTraffic } from './api/client-traffic.ts';
import { adminService } from './api/cluster/admin-service.ts';
import type { CheckNodeSettings } from './api/cluster/check-node-settings.ts';
import { DeletedTopics } from './api/cluster/deleted-topics.ts';
import { mirrorsService } from './api/cluster/mirrors-service.ts';
import { OperationsRelay } from './api/cluster/operations-relay.ts';
import { operationsService } from './api/cluster/operations-service.ts';
import { remoteStorageService } from './api/cluster/remote-storage-service.ts';
import { groupsService } from './api/groups/groups-service.ts';
import { membershipService } from './api/groups/membership-service.ts';
import { dataService, type NewestBroker, newestBrokerOf } from './api/records/data-service.ts';
import { FetchSessions } from './api/records/fetch-sessions.ts';
import { queuesService } from './api/share/queues-service.ts';
import { transactionsService } from './api/transactions/transactions-service.ts';
import { registerBrokerMetrics } from './broker-metrics.ts';
import { GroupCoordinator } from './coordination/groups/group-coordinator.ts';
import { mirrorGroups } from './coordination/groups/mirror-groups.ts';
import { shareHost } from './coordination/groups/share-host.ts';
import { ProducerIds } from './coordination/transactions/producer-ids.ts';
import { Transactions } from './coordination/transactions/transactions.ts';
import { ClientMethods } from './grpc/client-methods.ts';
import { acceptForwarded, kafkaRequestMethod } from './grpc/forwarded-calls.ts';
import type { GrpcClient } from './grpc/grpc-client.ts';
import { ClientConnections } from './kafka/client-connections.ts';
import { type BrokerIdentity, BrokerLifecycle, type LifecycleState } from './lifecycle/broker-lifecycle.ts';
import { ControllerChannel } from './lifecycle/controller-channel.ts';
import { DirectoryReport } from './lifecycle/directory-report.ts';
import { measureDisks, measureSizes } from './lifecycle/size-report.ts';
import { StalledDirectories } from './lifecycle/stalled-directories.ts';
import type { QuorumView } from './quorum-view.ts';
import { ClientQuotas } from './requests/client-quotas.ts';
import { listClients } from './requests/list-clients.ts';
import { RequestPipeline } from './requests/request-pipeline.ts';
import { RequestScheduler } from './requests/request-scheduler.ts';
import { BrokerStats } from './stats/broker-stats.ts';

export interface BrokerOptions {
  readonly nodeId: NodeId;
  readonly clusterId: Uuid;
  /** The quorum id, if a recovery began this history. */
  readonly recoveryId?: string | undefined;
  readonly directoryId: Uuid;
  readonly configuration: Configuration;
  readonly endpoints: BrokerIdentity['endpoints'];
  readonly cleanShutdownEpoch: BrokerEpoch | undefined;
  readonly lost: readonly { readonly topicId: TopicId; readonly partition: number }[];
  readonly logs: ReplicaLogs;
  /** The committed cluster metadata. It is updated in place. */
  readonly image: ClusterImage;
  /** Authorizes requests against `image`. */
  readonly access: Access;
  /** The metadata offset below which all changes have been passed to `imageChanged`. `image` itself may be ahead. */
  readonly appliedMetadata: () => Offset;
  readonly tieringLimits?: TieringLimits | undefined;
  readonly checkNodeSettings?: CheckNodeSettings | undefined;
  readonly quorum: QuorumView;
}

type BrokerPorts = Pick<
  Ports,
  | 'clock'
  | 'timers'
  | 'random'
  | 'transport'
  | 'dial'
  | 'objectStore'
  | 'frames'
  | 'memory'
  | 'stoppedParts'
  | 'logger'
  | 'metrics'
> & { readonly files: Pick<Ports['files'], 'space' | 'readFile'> };

const MIRROR_UPDATE = { timeoutMs: 2000 };

/** A broker: it hosts replicas, stays registered with the controller, and serves Kafka and gRPC clients. */
export class Broker implements ApiBroker {
  readonly nodeId: NodeId;
  readonly clusterId: Uuid;
  readonly recoveryId: string | undefined;
  readonly checkNodeSettings: CheckNodeSettings | undefined;
  readonly configuration: Configuration;
  readonly image: ClusterImage;
  readonly access: Access;
  readonly quorum: QuorumView;
  readonly files: ApiBroker['files'];
  readonly directories: DirectorySet | undefined;
  readonly clock: Ports['clock'];
  readonly timers: Ports['timers'];
  readonly random: Ports['random'];
  readonly logger: Ports['logger'];
  readonly scheduler: DeadlineScheduler;
  readonly requestScheduler: RequestScheduler;
  readonly quotas: ClientQuotas;
  readonly controller: ControllerChannel;
  readonly replicas: ReplicaManager;
  readonly mirrors: MirrorFetchers;
  readonly tiering: TieredStorage;
  readonly traffic = new ClientTraffic((topicId) => this.image.topics.has(topicId));
  readonly deletedTopics = new DeletedTopics({ now: () => this.clock.now() });
  readonly stats: BrokerStats;
  readonly fetchSessions: FetchSessions;
  readonly groups: GroupCoordinator;
  readonly shares: ShareManager;
  readonly producerIds: ProducerIds;
  readonly transactions: Transactions;
  readonly lifecycle: BrokerLifecycle;
  readonly #mirrorManager: MirrorManager;
  readonly #remoteStorageAdmin: RemoteStorageAdmin;
  readonly #operations: OperationsRelay;
  readonly #pipeline: RequestPipeline;
  readonly #connections: ClientConnections;
  readonly #grpcClients = new Set<GrpcClient>();
  #forwardedServiceCache: Services | undefined;
  readonly #unwatch: () => void;
  #newestBroker: NewestBroker;

  constructor(options: BrokerOptions, ports: BrokerPorts) {
    const { nodeId, clusterId, configuration, image, quorum, logs } = options;
    const { clock, timers, random, transport, frames, logger, metrics } = ports;
    this.nodeId = nodeId;
    this.clusterId = clusterId;
    this.recoveryId = options.recoveryId;
    this.checkNodeSettings = options.checkNodeSettings;
    this.configuration = configuration;
    this.image = image;
    this.access = options.access;
    this.quorum = quorum;
    this.files = ports.files;
    this.directories = logs.directories;
    this.clock = clock;
    this.timers = timers;
    this.random = random;
    this.logger = logger;
    this.scheduler = new DeadlineScheduler({ clock, timers });
    this.requestScheduler = new RequestScheduler(this.scheduler);
    this.quotas = new ClientQuotas({ image, configuration, now: () => clock.now(), metrics });
    this.fetchSessions = new FetchSessions(configuration['max.incremental.fetch.session.cache.slots'], random);
    const activeController = () => quorum.activeController();
    this.controller = new ControllerChannel({ transport, clock, timers, activeController });
    this.#operations = new OperationsRelay(this.controller, ports);
    const { scheduler, requestScheduler } = this;
    const sources = new MirrorSources({ ...ports, nodeId, configuration, image });
    this.mirrors = this.#mirrorFetchers(sources, ports);
    this.replicas = this.#replicaManager(options, ports);
    const coordination = { ...ports, image, configuration, logs, replicas: this.replicas };
    this.groups = new GroupCoordinator({
      ...coordination,
      hasOffsets: () => this.stats.watchLag(),
      resumeDeadLetters: (groupId, partitions) => this.shares.resumeDeadLetters(groupId, partitions),
    });
    this.shares = new ShareManager(shareHost(this, transport, ports));
    const brokerEpoch = () => this.lifecycle.brokerEpoch;
    this.producerIds = new ProducerIds({ brokerId: nodeId, brokerEpoch, controller: this.controller, clock });
    const { groups, producerIds } = this;
    this.transactions = new Transactions({ ...coordination, nodeId, brokerEpoch, groups, producerIds, transport });
    this.lifecycle = this.#lifecycle(options, ports);
    this.#mirrorManager = this.#manageMirrors(sources, ports);
    this.tiering = this.#tieredStorage(options, ports);
    this.#remoteStorageAdmin = new RemoteStorageAdmin(this.tiering);
    this.#pipeline = new RequestPipeline({
      handlers: apiHandlers(this),
      rules: accessRules,
      broker: this,
      requestScheduler,
      quotas: this.quotas,
      memory: ports.memory,
      now: () => scheduler.now(),
      logger,
      metrics,
    });
    this.#connections = new ClientConnections({ pipeline: this.#pipeline, configuration, frames, scheduler, logger });
    this.stats = new BrokerStats(this, transport);
    this.#unwatch = registerBrokerMetrics(this, metrics);
  }

  #replicaManager(
    { nodeId, configuration, image, logs }: BrokerOptions,
    { transport, logger, stoppedParts }: BrokerPorts,
  ): ReplicaManager {
    const { scheduler } = this;
    const controller = { alterPartition: this.controller.alterPartition.bind(this.controller) };
    return new ReplicaManager({
      nodeId,
      configuration,
      image,
      logs,
      controller,
      transport,
      scheduler,
      logger,
      corrupt: (replica) => this.lifecycle.reportCorruptReplica(replica),
      stoppedParts,
      onLeadershipChange: (partition) => {
        this.groups.onLeadershipChange(partition);
        this.transactions.onLeadershipChange(partition);
        this.mirrors.onLeadershipChange(partition);
        this.tiering.onLeadershipChange(partition);
      },
      prepareRemote: (partition, willLead) => this.tiering.prepare(partition, willLead),
    });
  }

  #tieredStorage({ logs, tieringLimits: limits }: BrokerOptions, ports: BrokerPorts): TieredStorage {
    const { nodeId, clusterId, configuration, image, controller, replicas, lifecycle } = this;
    return new TieredStorage({
      ...ports,
      nodeId,
      clusterId,
      configuration,
      image,
      controller,
      replicas,
      lifecycle,
      logs,
      limits,
      diskSpace: () => new Promise((resolve) => measureDisks(this, resolve)),
    });
  }

  #mirrorFetchers(sources: MirrorSources, { metrics, memory }: BrokerPorts): MirrorFetchers {
    const { nodeId, configuration, image, scheduler, clock, timers, logger } = this;
    return new MirrorFetchers({
      nodeId,
      configuration,
      image,
      scheduler,
      clock,
      timers,
      logger,
      metrics,
      memory,
      openSource: (mirror) => sources.open(mirror),
      alterMirrorPartitions: (request, done) =>
        this.controller.call(methods.Controller.AlterMirrorPartitions, request, MIRROR_UPDATE, (_, response) =>
          done(response),
        ),
    });
  }

  #manageMirrors(sources: MirrorSources, ports: BrokerPorts): MirrorManager {
    const { nodeId, configuration, image, controller, replicas, mirrors: fetchers } = this;
    const groups = mirrorGroups(this);
    return new MirrorManager({
      ...ports,
      nodeId,
      configuration,
      image,
      controller,
      replicas,
      fetchers,
      sources,
      groups,
    });
  }

  #lifecycle(options: BrokerOptions, { transport, clock, timers, random, logger }: BrokerPorts): BrokerLifecycle {
    const { configuration, directories, replicas } = this;
    const timeoutMs = configuration['log.dir.failure.timeout.ms'];
    if (directories !== undefined)
      directories.onFailure = () => {
        replicas.directoryFailed();
        if (this.state !== 'registering') this.lifecycle.sendHeartbeat();
      };
    return new BrokerLifecycle({
      identity: identityOf(options),
      quorumId: options.quorum.quorumId,
      channel: this.controller,
      transport,
      clock,
      timers,
      random,
      logger,
      heartbeatMs: configuration['broker.heartbeat.interval.ms'],
      sessionTimeoutMs: configuration['broker.session.timeout.ms'],
      staticLists: staticLists(configuration),
      replicas,
      directories: directories && new DirectoryReport({ directories, replicas, clock, logger, timeoutMs }),
      stalls: directories && new StalledDirectories(this, directories),
      appliedMetadata: options.appliedMetadata,
      measureSizes: (done) => measureSizes(this, options.logs, done),
    });
  }

  /** Registers with the controller. The metadata quorum must already be running. */
  start(): void {
    this.lifecycle.start();
  }

  get state(): LifecycleState {
    return this.lifecycle.state;
  }

  /** Applies a metadata change that `image` already contains. */
  imageChanged(delta: ImageDelta): void {
    this.#newestBroker = newestBrokerOf(this.image);
    this.mirrors.imageChanged(delta);
    this.#mirrorManager.imageChanged(delta);
    this.replicas.imageChanged(delta);
    this.tiering.imageChanged(delta);
    this.groups.imageChanged(delta);
    this.shares.imageChanged(delta);
    this.traffic.imageChanged(delta);
    this.deletedTopics.imageChanged(delta);
    this.lifecycle.metadataApplied();
  }

  /** The RPC methods that other nodes call on the peer port. */
  peerServices(): [path: string, acceptor: StreamAcceptor][] {
    return [
      [methods.Replication.Fetch.path, this.replicas.acceptFollower],
      [methods.Broker.Ping.path, serveUnary(methods.Broker.Ping, (_request, _peer, reply) => reply({}))],
      [methods.Broker.HandOver.path, this.replicas.handovers.accept],
      [methods.Broker.Forward.path, acceptForwarded(() => this.#forwardedServices())],
      [
        methods.Broker.Clients.path,
        serveUnary(methods.Broker.Clients, (_request, _peer, reply) => reply(this.#listClients())),
      ],
      ...this.transactions.peerServices(),
      ...this.shares.peerServices(),
      ...this.stats.peerServices(),
      ...this.#mirrorManager.peerServices(),
      this.#remoteStorageAdmin.peerService(),
    ];
  }

  /**
   * The client services for calls that other nodes forward for the web console. Their responses list the brokers' peer
   * addresses, because the console connects to those. Undefined until this broker has been unfenced once.
   */
  #forwardedServices(): Services | undefined {
    if (!this.lifecycle.wasActive) return undefined;
    this.#forwardedServiceCache ??= new Map([
      ...this.clientServices('PEER'),
      kafkaRequestMethod(new ClientMethods(this.#pipeline, 'PEER')),
    ]);
    return this.#forwardedServiceCache;
  }

  #listClients(): messages.peer.ClientsResponse {
    return {
      clients: listClients(this.#connections.clients(), this.#grpcClients),
      nowMs: Math.round(this.clock.now()),
    };
  }

  /** The gRPC services of a client listener. Responses advertise each broker's endpoint on the same listener. */
  clientServices(listener: string): [path: string, acceptor: StreamAcceptor][] {
    const clients = new ClientMethods(this.#pipeline, listener, this.#grpcClients);
    const served = [
      ...dataService(clients, () => this.#newestBroker),
      ...adminService(this, clients),
      ...operationsService(this, this.#operations, clients),
      ...mirrorsService(this, this.#mirrorManager, clients),
      ...remoteStorageService(this, this.#remoteStorageAdmin, clients),
      ...groupsService(this, clients),
      ...membershipService(this, clients),
      ...queuesService(this, clients, () => this.#newestBroker),
      ...transactionsService(this, clients),
    ];
    return withHistoryPaths(served, this.recoveryId);
  }

  /** Serves a new connection that uses the Kafka protocol. */
  accept(stream: ByteStream, listener: string, logins?: ListenerAuthenticator): void {
    this.#connections.accept(stream, listener, logins);
  }

  get connections(): number {
    return this.#connections.size;
  }

  /**
   * Starts a controlled shutdown. Calls `done` when the controller has moved leadership and ISR membership away from
   * this broker, which keeps serving until `close`.
   */
  leave(done: () => void): void {
    this.lifecycle.leave(done);
  }

  /** Stops all activity of the broker. The logs stay open. */
  close(): void {
    this.#unwatch();
    this.stats.close();
    this.lifecycle.close();
    this.shares.close();
    this.groups.close();
    this.transactions.close();
    this.mirrors.close();
    this.#mirrorManager.close();
    this.tiering.close();
    this.replicas.close();
    this.#connections.end();
    this.scheduler.close();
  }
}

function identityOf(options: BrokerOptions): BrokerIdentity {
  const { nodeId, configuration, logs } = options;
  const cordon = configuration['cordoned.log.dirs'];
  const isAll = logs.directories?.forReplicas.every(({ path }) => isCordonedPath(cordon, path)) ?? true;
  return {
    id: nodeId,
    rack: configuration['broker.rack'] || undefined,
    features: supportedFeatures(configuration),
    cordoned: supportsOperations(configuration) && cordon.length > 0 && isAll,
    hasObjectStore: configuration['remote.log.storage.url'] !== null,
    ...options,
  };
}
