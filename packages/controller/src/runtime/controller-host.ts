import type { Configuration, LeaderEpoch, Metrics, NodeId, Random, Uuid } from '@moldau/core';
import { metadataRecord, type RequestOf, type ResponseInputOf } from '@moldau/kafka-protocol';
import { encodeMetadataBatch, type FeatureLevels, type MetadataLoader, type UserCredential } from '@moldau/metadata';
import { newQuorumId, type QuorumReplica } from '@moldau/raft';
import type { AuditLog } from '@moldau/security';
import type { Balancer } from '../balancer/balancer.ts';
import { PeerPings } from '../brokers/peer-pings.ts';
import type { VoterFeatures } from '../configuration/feature-gate.ts';
import { QuorumController } from '../quorum-controller.ts';
import type { RecoveryPlan } from '../recovery/recovery-control.ts';
import { RequestAuthorizer } from '../security/request-authorizer.ts';
import { NodeAnnouncements } from '../voters/node-announcements.ts';
import type { Founding, NodeAnnouncement, QuorumView } from '../voters/quorum-view.ts';
import { voterGauges } from '../voters/voter-gauges.ts';
import { VoterWaits } from '../voters/voter-waits.ts';
import { ActiveController, type ActiveControllerPorts, type Reply } from './active-controller.ts';
import type { CallName, ControllerCalls, ControllerInput, Requester, StreamHeartbeat } from './controller-calls.ts';
import { describeQuorum } from './describe-quorum.ts';

const MOVE_REASONS = ['decommission', 'lost', 'replication-factor', 'rack', 'disk', 'replica-count'] as const;

export interface ControllerHostOptions {
  readonly nodeId: NodeId;
  readonly clusterId: Uuid;
  readonly configuration: Configuration;
  /** The SCRAM users that a new cluster starts with. */
  readonly firstUsers?: readonly UserCredential[] | undefined;
  /** Set on the node whose log a recovery has chosen. */
  readonly recovery?: RecoveryPlan | undefined;
  readonly founding?: Founding | undefined;
  /** What this node reports to another leader in its fetches. Without it, the voters never change. */
  readonly announcement?: NodeAnnouncement | undefined;
}

export interface ControllerHostPorts extends ActiveControllerPorts {
  readonly replica: ActiveControllerPorts['replica'] & Pick<QuorumReplica, 'checkVoterChange' | 'status' | 'subscribe'>;
  /** Builds the committed metadata image. The caller must pass it every record that `replica` commits. */
  readonly loader: MetadataLoader;
  readonly random: Random;
  readonly metrics: Metrics;
  readonly audit: AuditLog;
}

/** How many requests may wait for the controller to activate. Further ones get NOT_CONTROLLER and are retried. */
const PENDING_REQUESTS_MAX = 1000;

/**
 * The controller role of a node. Once the node leads the quorum and the first record of its epoch is committed, the
 * host runs an active controller built from the committed image. At other times it points callers to the leader.
 */
export class ControllerHost {
  readonly voterWaits: VoterWaits;
  readonly #options: ControllerHostOptions;
  readonly #ports: ControllerHostPorts;
  readonly #detach: readonly (() => void)[];
  readonly #pings: PeerPings;
  /** The epoch that this node leads. The controller may not be active yet. */
  #epoch: LeaderEpoch | undefined;
  /** Requests that wait for activation. They are called with undefined if leadership is lost first. */
  #pendingRequests: ((active: ActiveController | undefined) => void)[] = [];
  #active: ActiveController | undefined;
  #pastUncleanElections = 0;
  /** The feature levels that each node has announced in this epoch. */
  readonly #announced = new Map<NodeId, FeatureLevels>();
  readonly #nodes: NodeAnnouncements;

  constructor(options: ControllerHostOptions, ports: ControllerHostPorts) {
    this.#options = options;
    this.#ports = ports;
    const { replica, loader, metrics } = ports;
    this.voterWaits = new VoterWaits(ports);
    this.#nodes = new NodeAnnouncements(replica, options.announcement);
    const timeoutMs = options.configuration['broker.session.timeout.ms'];
    this.#pings = new PeerPings(ports, timeoutMs, ({ id, epoch }) =>
      this.submit({ type: 'brokerReached', request: { nodeId: id, brokerEpoch: epoch } }),
    );
    const unsubscribe = replica.subscribe({
      onLeader: (epoch) => {
        this.#deactivate();
        this.#epoch = epoch;
      },
      onFollower: () => this.#deactivate(),
      onApplied: (nodeId, offset) => this.#active?.applied(nodeId, offset),
    });
    const brokers = () => [...(this.#active?.image.brokers.values() ?? [])];
    const goals = () => [...(this.#active?.image.nodeGoals.values() ?? [])];
    const requests = (granted: boolean) => goals().filter(({ maintenance }) => maintenance?.granted === granted).length;
    this.#detach = [
      unsubscribe,
      loader.listen(() => this.#onLoaded()),
      metrics.gauge('active_controller', () => (this.#active === undefined ? 0 : 1)),
      metrics.gauge('decommissioning_nodes', () => goals().filter(({ decommissioning }) => decommissioning).length),
      metrics.gauge('blocked_decommissions', () => this.#active?.blockedDecommissions ?? 0),
      metrics.gauge('maintenance_grants', () => requests(true)),
      metrics.gauge('maintenance_waiting_requests', () => requests(false)),
      metrics.gauge('fenced_brokers', () => brokers().filter(({ fenced }) => fenced).length),
      metrics.gauge('offline_partitions', () => this.#active?.leaderlessPartitions ?? 0),
      ...registerBalancerMetrics(metrics, () => this.#active?.balancer),
      metrics.gauge('metadata_applied_offset', () => loader.image.endOffset),
      ...voterGauges(ports, options.configuration),
    ];
  }

  get isActive(): boolean {
    return this.#active !== undefined;
  }

  /** The number of unclean elections that this node has decided since it started. */
  get uncleanElections(): number {
    return this.#pastUncleanElections + (this.#active?.uncleanElections ?? 0);
  }

  /** Why the voter set is not as wanted and does not change. Only the active controller knows. */
  get voterWaitReason(): string | undefined {
    return this.#active?.voterWaitReason;
  }

  get audit(): AuditLog {
    return this.#ports.audit;
  }

  /** The quorum leader known to this node, or NO_LEADER. */
  get leader(): NodeId {
    return this.#ports.replica.status().leader;
  }

  /**
   * Calls `reply` once the decision is committed, or with undefined if this node is not, or no longer, the controller.
   */
  submit<Name extends CallName>(input: ControllerInput<Name>, reply?: Reply<ControllerCalls[Name]['response']>): void {
    if (this.#active !== undefined) this.#active.submit(input, reply);
    else if (this.#epoch === undefined || this.#pendingRequests.length >= PENDING_REQUESTS_MAX) reply?.(undefined);
    else if (reply) this.#pendingRequests.push((active) => (active ? active.submit(input, reply) : reply(undefined)));
  }

  /** Called for every heartbeat. Checks that the sender's peer port is reachable too. */
  ping({ brokerId, brokerEpoch }: Pick<StreamHeartbeat, 'brokerId' | 'brokerEpoch'>): void {
    const broker = this.#active?.image.brokers.get(brokerId as NodeId);
    if (broker?.epoch === brokerEpoch) this.#pings.send(broker);
  }

  /** Called for every metadata fetch, with the feature levels that the fetching node supports. */
  announced(id: NodeId, levels: FeatureLevels): void {
    if (this.#epoch !== undefined) this.#announced.set(id, levels);
  }

  /** Called after Raft has handled a metadata fetch that describes its sender. */
  nodeAnnounced(announcement: NodeAnnouncement): void {
    if (this.#epoch !== undefined && this.#nodes.add(announcement))
      this.submit({ type: 'nodeAnnounced', request: undefined });
  }

  /**
   * Handles DescribeQuorum, or returns undefined if this node does not lead the quorum. It waits for no commit, so it
   * works while a majority is down.
   */
  describeQuorum(
    request: RequestOf<'describeQuorum'>,
    requester: Requester,
  ): ResponseInputOf<'describeQuorum'> | undefined {
    const { replica, loader, clock } = this.#ports;
    const status = replica.status();
    if (status.role !== 'leader') return undefined;
    const authorizer = new RequestAuthorizer(loader.image, this.#options.configuration, this.audit);
    const access = authorizer.authorize('describeQuorum', request, requester);
    if (access !== undefined && 'response' in access) return access.response;
    return describeQuorum(request, requester.apiVersion, status, loader.image, clock);
  }

  close(): void {
    this.#deactivate();
    this.voterWaits.close();
    for (const detach of this.#detach) detach();
  }

  #onLoaded(): void {
    const { loader } = this.#ports;
    if (this.#active !== undefined) this.#active.committed(loader.loadedOffset);
    else if (this.#epoch !== undefined && loader.loadedEpoch === this.#epoch) this.#activate(this.#epoch);
  }

  #activate(epoch: LeaderEpoch): void {
    const { loader, replica, clock, random, logger } = this.#ports;
    const image = loader.image.copy();
    if (loader.inTransaction) {
      const abort = metadataRecord('AbortTransactionRecord', { reason: 'its controller is gone' });
      const offset = replica.append(epoch, encodeMetadataBatch([abort], clock.wall()));
      if (offset === undefined) return;
      image.advance({ offset, epoch });
    }
    const voterFeatures = (mustRun: boolean) => this.#voterFeatures(mustRun);
    const quorumProgress = () => replica.status();
    const machine = new QuorumController(
      image,
      {
        ...this.#options,
        audit: this.audit,
        random,
        voterFeatures,
        quorumProgress,
        wall: () => clock.wall(),
        quorum: this.#quorumView(),
      },
      clock.now(),
    );
    this.#active = new ActiveController(epoch, machine, loader.loadedOffset, this.#ports, () => this.#deactivate());
    logger.info('this node is now the active controller', { epoch, metadataOffset: image.endOffset });
    this.submit({ type: 'activate', request: undefined });
    for (const submit of this.#pendingRequests.splice(0)) submit(this.#active);
  }

  #quorumView(): QuorumView | undefined {
    const { replica, random } = this.#ports;
    if (this.#options.announcement === undefined) return undefined;
    return {
      status: () => replica.status(),
      checkVoterChange: (change, unavailable) => replica.checkVoterChange(change, unavailable),
      announcementOf: (key) => this.#nodes.of(key),
      newQuorumId: () => newQuorumId('migration', random),
    };
  }

  #voterFeatures(mustRun: boolean): VoterFeatures {
    const { replica, clock } = this.#ports;
    const { nodeId, configuration } = this.#options;
    const others = replica.status().voters.filter(({ id }) => id !== nodeId);
    const counts = (lastFetch = Number.NEGATIVE_INFINITY) =>
      !mustRun || clock.now() - lastFetch <= configuration['broker.session.timeout.ms'];
    return new Map(others.map(({ id, lastFetch }) => [id, counts(lastFetch) ? this.#announced.get(id) : undefined]));
  }

  #deactivate(): void {
    this.#epoch = undefined;
    this.#announced.clear();
    this.#nodes.clear();
    const previous = this.#active;
    this.#active = undefined;
    this.#pastUncleanElections += previous?.uncleanElections ?? 0;
    previous?.close();
    for (const reject of this.#pendingRequests.splice(0)) reject(undefined);
  }
}

/** Registers the gauges of the balancer, and returns the functions that remove them. They are 0 without `active`. */
function registerBalancerMetrics(metrics: Metrics, active: () => Balancer | undefined): (() => void)[] {
  const moves = (reason: string) => active()?.summary.moves.filter((move) => move.reason === reason).length ?? 0;
  return [
    ...MOVE_REASONS.map((reason) => metrics.gauge('balancer_moves', () => moves(reason), { reason })),
    metrics.gauge('balancer_remaining_bytes', () => active()?.summary.bytesLeft ?? 0),
    metrics.gauge('balancer_blocked_partitions', () => active()?.summary.blockedPartitions ?? 0),
  ];
}
