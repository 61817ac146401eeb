import type { Configuration, LeaderEpoch, Metrics, NodeId, Random, Transport, Uuid } from '@moldau/core';
import { metadataRecord, type RequestOf, type ResponseInputOf } from '@moldau/kafka-protocol';
import { encodeMetadataBatch, type MetadataLoader, type UserCredential } from '@moldau/metadata';
import type { QuorumReplica } from '@moldau/raft';
import type { AuditLog } from '@moldau/security';
import { PeerPings } from '../brokers/peer-pings.ts';
import { QuorumController } from '../quorum-controller.ts';
import { JudgedRequests } from '../security/judged-requests.ts';
import type { VoterLevels } from '../security/security-version.ts';
import { ActiveController, type ActiveControllerPorts, type Reply } from './active-controller.ts';
import type { Beat, CallName, ControllerCalls, ControllerInput, Requester } from './controller-calls.ts';
import { describeQuorum } from './describe-quorum.ts';

export interface ControllerHostOptions {
  readonly nodeId: NodeId;
  readonly clusterId: Uuid;
  readonly configuration: Configuration;
  /** A new cluster begins with them. */
  readonly firstUsers?: readonly UserCredential[] | undefined;
}

export interface ControllerHostPorts extends ActiveControllerPorts {
  readonly replica: Pick<QuorumReplica, 'append' | 'appliedBy' | 'status' | 'subscribe'>;
  /** Fed with everything the replica commits, by whoever built both. */
  readonly loader: MetadataLoader;
  readonly transport: Transport;
  readonly random: Random;
  readonly metrics: Metrics;
  readonly audit: AuditLog;
}

/** Calls that wait until this leadership can answer; whoever comes later is refused, and tries again. */
const EARLY_MAX = 1000;

/**
 * The controller role of a node. While the node leads the quorum, and from the moment the first record of that leadership
 * is committed, it holds an active controller, built from the committed image; at other times it says who does.
 */
export class ControllerHost {
  readonly #options: ControllerHostOptions;
  readonly #ports: ControllerHostPorts;
  readonly #detach: readonly (() => void)[];
  readonly #pings: PeerPings;
  /** Led, but maybe not yet active. */
  #epoch: LeaderEpoch | undefined;
  /** Calls that came meanwhile; `active` is undefined where there will be none. */
  #early: ((active: ActiveController | undefined) => void)[] = [];
  #active: ActiveController | undefined;
  #formerUncleanElections = 0;
  /** The levels of `security.version` that nodes have announced to this leadership. */
  readonly #announced = new Map<NodeId, number>();

  constructor(options: ControllerHostOptions, ports: ControllerHostPorts) {
    this.#options = options;
    this.#ports = ports;
    const { replica, loader, metrics } = ports;
    const patienceMs = options.configuration['broker.session.timeout.ms'];
    this.#pings = new PeerPings(ports, patienceMs, ({ id, epoch }) =>
      this.submit({ type: 'brokerReached', request: { nodeId: id, brokerEpoch: epoch } }),
    );
    const leaves = replica.subscribe({
      onLeader: (epoch) => {
        this.#retire();
        this.#epoch = epoch;
      },
      onFollower: () => this.#retire(),
      onApplied: (nodeId, offset) => this.#active?.applied(nodeId, offset),
    });
    const brokers = () => [...(this.#active?.image.brokers.values() ?? [])];
    this.#detach = [
      leaves,
      loader.listen(() => this.#onLoaded()),
      metrics.gauge('active_controller', () => (this.#active === undefined ? 0 : 1)),
      metrics.gauge('fenced_brokers', () => brokers().filter(({ fenced }) => fenced).length),
      metrics.gauge('offline_partitions', () => this.#active?.leaderlessPartitions ?? 0),
      metrics.gauge('metadata_applied_offset', () => loader.image.endOffset),
    ];
  }

  get isActive(): boolean {
    return this.#active !== undefined;
  }

  /** Those that this node decided since its start. */
  get uncleanElections(): number {
    return this.#formerUncleanElections + (this.#active?.uncleanElections ?? 0);
  }

  get audit(): AuditLog {
    return this.#ports.audit;
  }

  /** Who leads the quorum, as far as this node knows; NO_LEADER when it does not. */
  get leader(): NodeId {
    return this.#ports.replica.status().leader;
  }

  /** The answer comes once it is certain; undefined when this node is not, or no longer, the controller. */
  submit<Name extends CallName>(input: ControllerInput<Name>, reply?: Reply<ControllerCalls[Name]['response']>): void {
    if (this.#active !== undefined) this.#active.submit(input, reply);
    else if (this.#epoch === undefined || this.#early.length >= EARLY_MAX) reply?.(undefined);
    else if (reply) this.#early.push((active) => (active ? active.submit(input, reply) : reply(undefined)));
  }

  /** For every heartbeat: whoever reaches the controller is asked whether it can be reached too. */
  ping({ brokerId, brokerEpoch }: Pick<Beat, 'brokerId' | 'brokerEpoch'>): void {
    const broker = this.#active?.image.brokers.get(brokerId as NodeId);
    if (broker?.epoch === brokerEpoch) this.#pings.send(broker);
  }

  /** For every fetch of metadata: the level of `security.version` that its node reads. */
  announced(id: NodeId, level: number): void {
    if (this.#epoch !== undefined) this.#announced.set(id, level);
  }

  /** Undefined when this node does not lead the quorum. Needs no commit, so it works while a majority is away. */
  describeQuorum(request: RequestOf<'describeQuorum'>, by: Requester): ResponseInputOf<'describeQuorum'> | undefined {
    const { replica, loader, clock } = this.#ports;
    const status = replica.status();
    if (status.role !== 'leader') return undefined;
    const judged = new JudgedRequests(loader.image, this.#options.configuration, this.audit);
    const ruling = judged.ruling('describeQuorum', request, by);
    if (ruling !== undefined && 'response' in ruling) return ruling.response;
    return describeQuorum(request, by.apiVersion, status, loader.image, clock);
  }

  close(): void {
    this.#retire();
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
    const voterLevels = () => this.#voterLevels();
    const machine = new QuorumController(
      image,
      { ...this.#options, audit: this.audit, random, voterLevels },
      clock.now(),
    );
    this.#active = new ActiveController(epoch, machine, loader.loadedOffset, this.#ports, () => this.#retire());
    logger.info('active controller', { epoch, metadataOffset: image.endOffset });
    this.submit({ type: 'activate', request: undefined });
    for (const submit of this.#early.splice(0)) submit(this.#active);
  }

  #voterLevels(): VoterLevels {
    const others = this.#ports.replica.status().voters.filter(({ id }) => id !== this.#options.nodeId);
    return new Map(others.map(({ id }) => [id, this.#announced.get(id)]));
  }

  #retire(): void {
    this.#epoch = undefined;
    this.#announced.clear();
    const former = this.#active;
    this.#active = undefined;
    this.#formerUncleanElections += former?.uncleanElections ?? 0;
    former?.close();
    for (const refuse of this.#early.splice(0)) refuse(undefined);
  }
}
