import { Broker } from '@moldau/broker';
import { ControllerHost, controllerServices, type NodeAnnouncement } from '@moldau/controller';
import {
  type ByteStream,
  type Configuration,
  NO_LEADER,
  type Ports,
  resolveTopicConfiguration,
  type Services,
  type StoppedPart,
  type StreamAcceptor,
  type TopicConfiguration,
  type TopicId,
  type Transport,
} from '@moldau/core';
import { imageAuthorizer, isDrill, MetadataLoader, supportsOperations } from '@moldau/metadata';
import { type MembershipOptions, QuorumReplica } from '@moldau/raft';
import { methods, serveUnary } from '@moldau/rpc';
import { Access, AuditLog, type ListenerAuthenticator } from '@moldau/security';
import { type Log, type LogManager, LogTiering } from '@moldau/storage';
import { ControlledShutdown } from './controlled-shutdown.ts';
import { logIgnoredSettings } from './diagnostics/ignored-settings.ts';
import {
  clientPortDiscovery,
  describeMember,
  describeSettings,
  discoveryService,
} from './founding/discovery-service.ts';
import { type Established, establishIdentity, foundOrJoin } from './founding/establish-identity.ts';
import {
  activeControllerOf,
  knownVoters,
  leaderFinder,
  logOutdatedVoterList,
  quorumIdOf,
  quorumMembership,
  staticVoterIds,
} from './founding/quorum-membership.ts';
import { checkLoneNodeSeeds, SeedWatch } from './founding/seed-watch.ts';
import { LiveIdentity } from './live-identity.ts';
import { NodeMaintenance } from './maintenance/node-maintenance.ts';
import {
  markMirrors,
  markSafeguards,
  markSecurityRecords,
  markShareGroups,
  markTieredStorage,
  type NodeIdentity,
  storeVoters,
} from './node-identity.ts';
import type { NodeOptions } from './node-options.ts';
import { openLogs } from './open-logs.ts';
import { checkNotDuplicate, checkOriginalIsGone, duplicateHalt, withoutCallsOfCopy } from './original-process.ts';
import { MetadataFollower } from './quorum/metadata-follower.ts';
import { MetadataLog } from './quorum/metadata-log.ts';
import { fetchFields, ownAnnouncement } from './quorum/node-announcement.ts';
import { NodeVersions } from './quorum/node-versions.ts';
import { rememberPossibleVoter } from './quorum/possible-voter.ts';
import { QuorumChannelCounts } from './quorum/quorum-channel-counts.ts';
import { quorumService } from './quorum/quorum-service.ts';
import { QuorumTransport } from './quorum/quorum-transport.ts';
import { SnapshotFiles } from './quorum/snapshot-files.ts';
import { VoteTable } from './quorum/vote-table.ts';
import { DrillIsolation } from './recovery/drill-isolation.ts';
import { HistoryGuard } from './recovery/history-guard.ts';
import { LogEndImage } from './recovery/log-contents.ts';
import { type RecoveryStart, startRecovery } from './recovery/recovery-start.ts';
import { type RepairedNode, type RepairServices, repairServices } from './repair-services.ts';
import { settingsChecker } from './settings-check.ts';
import { ClusterStats } from './stats/cluster-stats.ts';
import { watchService } from './watch/watch-service.ts';

/** A broker applies this many partitions in a few milliseconds. Two such parts can share an event-loop iteration. */
const PARTITIONS_PER_TURN = 50;

/** Kafka's id of the metadata topic. */
const METADATA_TOPIC = { topicId: 'AAAAAAAAAAAAAAAAAAAAAQ' as TopicId, topicName: '__cluster_metadata', partition: 0 };
/**
 * The settings of the metadata log, and of every log until its topic is known. Nothing is deleted by age or size, no
 * batch is too large for a segment, and writes are flushed, without which the quorum would commit nothing.
 */
const METADATA_LOG_SETTINGS = new Map([
  ['retention.ms', '-1'],
  ['retention.bytes', '-1'],
  ['cleanup.policy', 'delete'],
  ['log.durability', 'fsync'],
  ['segment.bytes', String(1 << 30)],
]);

type Parts = Pick<
  MoldauNode,
  'identity' | 'liveIdentity' | 'logs' | 'quorum' | 'quorumChannel' | 'loader' | 'metadataLog'
>;
type PrivateParts = Pick<RepairedNode, 'log' | 'snapshots' | 'drill'> & { readonly follower: MetadataFollower };
type Started = Established & { readonly recovery: RecoveryStart };
interface Recovered {
  readonly stored: Established;
  readonly loader: MetadataLoader;
  readonly logs: LogManager;
  readonly metadata: Log;
}

type Roles = Pick<MoldauNode, 'broker' | 'controller' | 'access'>;

/**
 * One node: a replica of the metadata quorum, with the broker and controller roles on top. It does all I/O through
 * `Ports`, so the simulator runs this same class.
 */
export class MoldauNode {
  /** The settings, with the node id that the cluster may have assigned. */
  readonly configuration: Configuration;
  /** The identity at the start. `liveIdentity` has the parts that may change. */
  readonly identity: NodeIdentity;
  readonly liveIdentity: LiveIdentity;
  readonly logs: LogManager;
  readonly quorum: QuorumReplica;
  readonly loader: MetadataLoader;
  readonly metadataLog: Pick<
    MetadataLog,
    'startOffset' | 'endOffset' | 'lastEpoch' | 'committedOffset' | 'readBatches'
  >;
  readonly broker: Broker | undefined;
  readonly controller: ControllerHost | undefined;
  readonly access: Access;
  readonly quorumChannel: QuorumChannelCounts;
  readonly stats: ClusterStats;
  readonly maintenance: NodeMaintenance;
  readonly shutdown: ControlledShutdown;
  /** The services of the peer port. */
  readonly peerServices: Services;
  /** How a caller in this process, such as the console, reaches the other nodes of this history, and this one. */
  readonly peers: { readonly transport: Transport; readonly local: Services };
  readonly #options: Started;
  readonly #seedWatch: SeedWatch;
  readonly #follower: MetadataFollower;
  readonly #repairForClients: RepairServices['forClients'];
  readonly #ports: Ports;

  private constructor(parts: Parts & Roles & PrivateParts, ports: Ports, options: Started) {
    this.configuration = options.configuration;
    this.#options = options;
    this.#seedWatch = new SeedWatch(options, parts.quorum, ports);
    this.#follower = parts.follower;
    this.identity = parts.identity;
    this.liveIdentity = parts.liveIdentity;
    this.logs = parts.logs;
    this.quorum = parts.quorum;
    this.loader = parts.loader;
    this.metadataLog = parts.metadataLog;
    this.broker = parts.broker;
    this.controller = parts.controller;
    this.access = parts.access;
    this.quorumChannel = parts.quorumChannel;
    this.stats = new ClusterStats(
      { ...parts, ...options, nodeId: parts.identity.nodeId, voters: () => this.voters },
      ports,
    );
    const leaderOf = leaderFinder(options);
    const activeController = () => leaderOf(parts.quorum.status());
    this.maintenance = new NodeMaintenance(parts, { ...options, activeController }, ports);
    this.shutdown = new ControlledShutdown(parts, ports);
    this.#ports = ports;
    const versions = new NodeVersions(this.loader.image, ports.logger, (id, levels) =>
      this.controller?.announced(id, levels),
    );
    const { stoppedReason } = options.recovery;
    const describe = () => describeMember(this, options, parts.drill);
    const partitionLogs = () => [...this.logs.logs()].filter(isPartition);
    const repaired = { ...parts, describe, partitionLogs, stoppedReason, image: this.loader.image, stats: this.stats };
    const repair = repairServices(repaired, options, ports);
    this.#repairForClients = repair.forClients;
    const withoutQuorum = [this.stats.peerService(), discoveryService(describe), ...repair.forPeers];
    const history = new HistoryGuard(this.identity.quorumId, this.loader.image);
    const all = new Map([
      ...withoutQuorum,
      ...quorumService(this.quorum, versions, this.controller, history),
      ...(this.controller === undefined ? [] : controllerServices(this.controller)),
      ...(this.broker?.peerServices() ?? []),
      ...this.maintenance.peerServices(),
      watchService(this, ports),
      auditService(this.access.audit),
    ]);
    // A frozen node must not vote, or serve its log to any replica (R30).
    const served = stoppedReason === undefined ? all : new Map(withoutQuorum);
    this.peerServices = history.services(served, ports.logger);
    this.peers = { transport: ports.transport, local: served };
  }

  /**
   * Opens and recovers the directory, then joins the cluster. Throws if that fails. An empty node that supports
   * `operations.version` waits here until it may found a cluster or has found one to join.
   */
  static async start(given: NodeOptions, own: Ports): Promise<MoldauNode> {
    const stored = await establishIdentity(given, own);
    await checkNotDuplicate(stored, own);
    const settings = resolveTopicConfiguration(stored.configuration, METADATA_LOG_SETTINGS);
    const loader = new MetadataLoader(given.partitionsPerTurn ?? PARTITIONS_PER_TURN);
    const isVoter = await rememberPossibleVoter(stored, own.state);
    const logs = await openLogs(stored, settings, loader, own);
    const metadata = await openMetadata(logs, settings, { isVoter });
    logs.reserveSpaceFor(metadata);
    return await closingOnError(logs, () => MoldauNode.#join(given, { stored, loader, logs, metadata }, own));
  }

  /** The part of the start that follows the recovery of the logs. */
  static async #join(given: NodeOptions, recovered: Recovered, own: Ports): Promise<MoldauNode> {
    const { stored, loader, logs, metadata } = recovered;
    const { configuration, directory } = stored;
    const { files, state, clock, metrics, halt } = own;
    const snapshots = await SnapshotFiles.open(files, `${directory}/${METADATA_TOPIC.topicName}-0`);
    const log = new MetadataLog(metadata, snapshots, clock, halt);
    const settled = await settleIdentity(given, stored, log, logs, own);
    const { identity } = settled;
    const snapshotBytes = configuration['metadata.log.max.record.bytes.between.snapshots'];
    const checkpoint = () => logs.checkpointLogs([metadata]);
    const following = { ...own, log, snapshots, loader, snapshotBytes, checkpoint };
    const follower = new MetadataFollower(following);
    markSecurityRecords(state, loader);
    markMirrors(state, loader);
    markShareGroups(state, loader);
    markTieredStorage(state, loader);
    markSafeguards(state, loader);
    const liveIdentity = new LiveIdentity(loader, own);
    await follower.restore();
    const quorumChannel = new QuorumChannelCounts();
    if (supportsOperations(configuration)) await log.restoreVoters();
    const drill = isDrill(identity.clusterId) ? new DrillIsolation(settled, log, loader.image, own) : undefined;
    const ports = drill?.ports(own) ?? own;
    const backup = new LogEndImage(log, snapshots);
    await (drill?.checkSettings(backup) ?? checkOriginalIsGone(settled, backup, ports));
    const recovery = startRecovery(identity, log, loader, ports);
    const options = { ...settled, recovery, contacts: [...recovery.seeds, ...settled.contacts] };
    const announcement = ownAnnouncement(options, identity, ports.random);
    const membership = quorumMembership(options, liveIdentity, loader.image);
    const quorum = openQuorum(options, membership, log, quorumChannel, announcement, ports);
    await checkLoneNodeSeeds(options, quorum, ports);
    logOutdatedVoterList(options, quorum, ports.logger);
    follower.follow(quorum);
    const guarded = withoutCallsOfCopy(options, quorum, new HistoryGuard(identity.quorumId, loader.image).ports(ports));
    const parts = { identity, liveIdentity, logs, quorum, quorumChannel, loader, metadataLog: log, log, snapshots };
    const roles = openRoles(options, parts, announcement, guarded);
    const node = new MoldauNode({ ...parts, ...roles, follower, drill }, guarded, options);
    metrics.gauge('metadata_lag_records', () => Math.max(0, quorum.status().highWatermark - loader.loadedOffset));
    metrics.gauge('quorum_recovery_timestamp_seconds', () => (loader.image.recovery?.time ?? 0) / 1000);
    metrics.gauge('log_cache_bytes', () => logs.cacheBytes);
    metrics.gauge('log_journal_bytes', () => logs.journalBytes);
    if (recovery.stoppedReason !== undefined) return node;
    logIgnoredSettings(node, configuration, ports.logger);
    quorum.start();
    node.broker?.start();
    return node;
  }

  /** The newest voters that this node knows, with their peer addresses. */
  get voters(): NodeOptions['voters'] {
    return knownVoters(this.#options, this.quorum);
  }

  get stoppedParts(): StoppedPart[] {
    return this.#ports.stoppedParts.list();
  }

  get audit(): AuditLog {
    return this.access.audit;
  }

  /** Whether the broker is active. A node without a broker is ready when it knows the quorum leader. */
  get isReady(): boolean {
    if (this.#options.recovery.stoppedReason !== undefined) return false;
    if (this.broker !== undefined) return this.broker.state === 'active';
    return this.quorum.status().leader >= 0 && !this.maintenance.isDecommissioned && !this.maintenance.isSuperseded;
  }

  /** Returns the gRPC services of a client listener. */
  clientServices(listener: string): Services {
    return new Map([
      ...(this.broker?.clientServices(listener) ?? []),
      clientPortDiscovery(this.#options),
      ...this.#repairForClients,
    ]);
  }

  /** Serves a Kafka protocol connection of a client listener. */
  accept(stream: ByteStream, listener: string, logins?: ListenerAuthenticator): void {
    if (this.broker === undefined) stream.destroy();
    else this.broker.accept(stream, listener, logins);
  }

  /**
   * Controlled shutdown: moves the leaderships away, then closes the logs cleanly. After `timeoutMs` without progress
   * it continues without the controller's approval. Never rejects.
   */
  async stop(timeoutMs = 5000): Promise<void> {
    await this.shutdown.run(timeoutMs, () => this.#closeRoles());
    await this.#releaseDirectory();
  }

  /** Flushes and closes the logs without a controlled shutdown, for `NodeOptions.restart`. Never rejects. */
  async close(): Promise<void> {
    this.#closeRoles();
    await this.logs.close();
    await this.#releaseDirectory();
  }

  /** Stops as in a crash, without notifying other nodes or saving state. Resolves when the directory is free. */
  async abandon(): Promise<void> {
    this.#closeRoles();
    await this.logs.abandon();
    await this.#releaseDirectory();
  }

  /** Background work, such as a compaction, a snapshot or a deletion, ends here as it would in a crash. */
  async #releaseDirectory(): Promise<void> {
    await this.#ports.files.close?.();
    await this.#ports.state.close();
  }

  #closeRoles(): void {
    this.#ports.stoppedParts.close();
    this.#seedWatch.close();
    this.maintenance.endWait();
    this.loader.close();
    this.broker?.close();
    this.controller?.close();
    this.quorum.close();
    this.#follower.close();
  }
}

function isPartition({ topicId }: { readonly topicId: TopicId }): boolean {
  return topicId !== METADATA_TOPIC.topicId;
}

/**
 * Opens the metadata log. An observer creates a missing one and fetches it again. For a voter this throws if the log
 * was lost, because a voter must not forget records that it has acknowledged (R13).
 */
async function openMetadata(
  logs: LogManager,
  settings: TopicConfiguration,
  { isVoter }: { readonly isVoter: boolean },
): Promise<Log> {
  const replica = { ...METADATA_TOPIC, settings };
  if (!isVoter) return logs.get(replica.topicId, replica.partition) ?? logs.create(replica);
  try {
    return logs.restore(replica);
  } catch (error) {
    await logs.close();
    throw error;
  }
}

/** Runs a step of the start that may fail. A failed start does not count as an unclean shutdown. */
async function closingOnError<Result>(logs: LogManager, step: () => Promise<Result>): Promise<Result> {
  try {
    return await step();
  } catch (error) {
    const { cleanShutdownEpoch } = logs;
    await logs.close(cleanShutdownEpoch === undefined ? {} : { brokerEpoch: cleanShutdownEpoch });
    throw error;
  }
}

/**
 * Completes the identity from the metadata log. A directory of an older version gets its voter ids. A node that has
 * never received a record looks for its cluster again, unless it is the founder.
 */
async function settleIdentity(
  given: NodeOptions,
  stored: Established,
  log: MetadataLog,
  logs: LogManager,
  ports: Ports,
): Promise<Established> {
  const { identity, voters, directory, configuration, isNew } = stored;
  if (identity.voters === undefined) {
    const ids = voters.map(({ id }) => id);
    const { leader = NO_LEADER, votedFor = NO_LEADER } = new VoteTable(ports.state).read() ?? {};
    const known = (await log.latestVoters()) ?? new Set([...ids, leader, votedFor].filter((id) => id !== NO_LEADER));
    return { ...stored, identity: await storeVoters(ports.state, identity, [...known], ids, directory) };
  }
  const isEmpty = log.endOffset === 0 && log.latestSnapshot === undefined && [...logs.logs()].length === 1;
  const mayDrop = isEmpty && !isNew && identity.firstVoters === undefined && supportsOperations(configuration);
  return mayDrop ? await foundOrJoin(given, ports, identity) : stored;
}

function openQuorum(
  options: Started,
  membership: MembershipOptions | undefined,
  log: MetadataLog,
  counts: QuorumChannelCounts,
  announcement: NodeAnnouncement | undefined,
  ports: Ports,
): QuorumReplica {
  const { configuration, voters, identity, metadataPartBytes: partBytesMax } = options;
  const { transport, clock, timers, random, state } = ports;
  const addresses = new Map(voters.map(({ id, address }) => [id, address]));
  const calls = new QuorumTransport({
    transport,
    clock,
    timers,
    counts,
    fetchFields: fetchFields(configuration, announcement, random),
    addressOf: (id) => addresses.get(id),
  });
  return new QuorumReplica(
    {
      ...identity,
      voters: staticVoterIds(options).map((id) => ({ id })),
      membership,
      address: describeSettings(options).peerAddress,
      configuredAddresses: addresses,
      observesUntilEpoch: options.recovery.observesUntilEpoch,
      electionTimeoutMs: configuration['controller.quorum.election.timeout.ms'],
      fetchTimeoutMs: configuration['controller.quorum.fetch.timeout.ms'],
      electionBackoffMaxMs: configuration['controller.quorum.election.backoff.max.ms'],
      partBytesMax,
    },
    {
      ...ports,
      log,
      votes: new VoteTable(state),
      transport: calls,
      haltAsDuplicate: duplicateHalt(options, ports),
      fetchStatus: ports.stoppedParts.track('metadata fetcher'),
    },
  );
}

function openRoles(
  options: Started,
  parts: Pick<MoldauNode, 'identity' | 'logs' | 'quorum' | 'loader'>,
  announcement: NodeAnnouncement | undefined,
  ports: Ports,
): Roles {
  const { configuration, endpoints, firstUsers, recovery } = options;
  const { identity, logs, quorum, loader } = parts;
  const { nodeId, clusterId } = identity;
  const roles: readonly string[] = configuration['process.roles'];
  const founding = identity.firstVoters === undefined ? 'static' : { voters: identity.firstVoters };
  const audit = new AuditLog(configuration['audit.log'], ports);
  const access = new Access(audit, imageAuthorizer(loader.image, configuration));
  // Where voters can change, a node without the role may still be a voter, and must be able to lead until its removal.
  const controller =
    roles.includes('controller') || announcement !== undefined
      ? new ControllerHost(
          { nodeId, clusterId, configuration, firstUsers, announcement, founding, recovery: recovery.plan },
          { ...ports, replica: quorum, loader, audit },
        )
      : undefined;
  if (!roles.includes('broker')) return { broker: undefined, controller, access };
  const activeController = activeControllerOf(options, quorum);
  const broker = new Broker(
    {
      ...identity,
      recoveryId: new HistoryGuard(identity.quorumId, loader.image).recoveryId,
      configuration,
      endpoints,
      cleanShutdownEpoch: logs.cleanShutdownEpoch,
      lost: logs.lost,
      logs: {
        get: (topicId, partition) => logs.get(topicId, partition),
        logs: () => [...logs.logs()].filter(isPartition),
        directories: logs.directories,
        missing: logs.missing,
        create: (replica) => logs.place(replica, replica.origin),
        delete: (log) => logs.delete(log as ReturnType<LogManager['create']>),
        tieringOf: (log) => new LogTiering(log as Log),
        get flushingSince() {
          return logs.flushingSince;
        },
        get deletedBytes() {
          return logs.deletedBytes;
        },
        get retentionTime() {
          return logs.retentionTime;
        },
      },
      image: loader.image,
      access,
      appliedMetadata: () => loader.publishedOffset,
      tieringLimits: options.tieringLimits,
      checkNodeSettings: settingsChecker({ nodeId, image: loader.image, keys: options.keys }, ports),
      quorum: { status: () => quorum.status(), activeController, quorumId: quorumIdOf(options, quorum) },
    },
    ports,
  );
  loader.listen((_image, delta) => broker.imageChanged(delta));
  return { broker, controller, access };
}

/** Serves `Broker.Audit`. Every node has this service, because a controller audits the changes that it makes. */
function auditService(audit: AuditLog): [path: string, acceptor: StreamAcceptor] {
  const { Audit } = methods.Broker;
  return [Audit.path, serveUnary(Audit, ({ count }, _peer, reply) => reply({ lines: audit.newest(count) }))];
}
