import {
  type BrokerEpoch,
  type Clock,
  Errors,
  errorInfo,
  type Instant,
  instantAfter,
  type Logger,
  type NodeId,
  type Offset,
  partitionsByTopicId,
  type Random,
  runAfter,
  type Timer,
  type Timers,
  type TopicId,
  type Transport,
  type Uuid,
  uuidFromBytes,
  uuidToBytes,
} from '@moldau/core';
import type { FeatureRange } from '@moldau/metadata';
import type { FlushedPosition } from '@moldau/replication';
import { messages, methods, openStream, type TypedStream } from '@moldau/rpc';
import { STALL_MS } from '@moldau/storage';
import type { ActiveController } from './controller-call.ts';
import type { ControllerChannel } from './controller-channel.ts';
import type { DirectoryReport } from './directory-report.ts';
import { MetadataBarrier } from './metadata-barrier.ts';
import type { StalledDirectories } from './stalled-directories.ts';

type HeartbeatRequest = messages.peer.HeartbeatRequest;
type HeartbeatResponse = messages.peer.HeartbeatResponse;

/** A replica whose data is missing or corrupt. */
export interface LostReplica {
  readonly topicId: TopicId;
  readonly partition: number;
}

/** What the lifecycle needs of the broker's replicas. */
export interface LifecycleReplicas {
  /**
   * Called when a new incarnation is registered. Leader and follower roles apply only once the metadata contains this
   * registration (P6). The registration has removed the replicas in `lost` from the ISR and ELR, and may have removed
   * those in `corrupt`.
   */
  registered(epoch: BrokerEpoch, lost: readonly LostReplica[], corrupt: readonly LostReplica[]): void;
  flushedPosition(topicId: TopicId, partition: number): FlushedPosition | undefined;
  /** Whether a flush is stalled, so that the controller should move leadership to other brokers (L3). */
  isFlushStalled(): boolean;
  readonly handovers: { readonly progress: number };
  stallTimes(): { readonly flushRunningMs: number };
}

export interface BrokerIdentity {
  readonly id: NodeId;
  readonly clusterId: string;
  readonly directoryId: Uuid;
  readonly endpoints: readonly { name: string; host: string; port: number; securityProtocol: string }[];
  readonly rack: string | undefined;
  /** The static settings close all log directories to new replicas. */
  readonly cordoned?: boolean;
  readonly hasObjectStore?: boolean;
  readonly features: readonly FeatureRange[];
  /** The broker epoch recorded by the last shutdown; undefined if that shutdown was unclean. */
  readonly cleanShutdownEpoch: BrokerEpoch | undefined;
  /** The replicas that were found missing or corrupt at startup. */
  readonly lost: readonly LostReplica[];
}

export interface LifecycleOptions {
  readonly identity: BrokerIdentity;
  readonly quorumId?: (() => string) | undefined;
  readonly channel: ControllerChannel;
  readonly transport: Transport;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly random: Random;
  readonly logger: Logger;
  readonly heartbeatMs: number;
  readonly sessionTimeoutMs: number;
  /** The list settings in this node's file, from which the controller starts when a client appends to one. */
  readonly staticLists?: Map<string, string>;
  readonly replicas: LifecycleReplicas;
  /** Undefined if the broker has only one log directory. */
  readonly directories?: DirectoryReport | undefined;
  readonly stalls?: StalledDirectories | undefined;
  readonly appliedMetadata: () => Offset;
  readonly measureSizes: (done: (report: messages.peer.SizeReport | undefined) => void) => void;
}

/** registering -> fenced <-> active -> leaving -> left; an unregistered broker starts again at registering. */
export type LifecycleState = 'registering' | 'fenced' | 'active' | 'leaving' | 'left';

const REGISTRATION_TIMEOUT_MS = 3000;
const RETRY_MS = 100;
/** The controller ends the handovers of a shutdown after four seconds without a report of progress. */
const LEAVING_HEARTBEAT_MS = 500;
/** Only an operator can lift these rejections: a decommissioned or superseded node, and one of another cluster or history. */
const lastingRejections: readonly number[] = [Errors.POLICY_VIOLATION, Errors.INCONSISTENT_CLUSTER_ID];
const LASTING_RETRY_MS = 1000;
/** Kafka logs this text when it is ready. Testcontainers and other tools wait for it, so this broker logs it too. */
const KAFKA_READY_MESSAGE = 'Transitioning from RECOVERY to RUNNING';

/** Registers the broker, sends heartbeats to the active controller, and performs the controlled shutdown (KIP-631). */
export class BrokerLifecycle {
  readonly metadataBarrier: MetadataBarrier;
  readonly #options: LifecycleOptions;
  #state: LifecycleState = 'registering';
  #wasActive = false;
  #epoch = -1 as BrokerEpoch;
  #cleanShutdownEpoch: BrokerEpoch | undefined;
  /** `sentAt` has the times of the heartbeats that have no response yet. */
  #stream: { to: ActiveController; stream: TypedStream<HeartbeatRequest>; sentAt: Instant[] } | undefined;
  #confirmedAt = Number.NEGATIVE_INFINITY as Instant;
  #timer: Timer | undefined;
  #registration: { cancel(): void } | undefined;
  /** The log ends that the controller has requested. It accepts them only from a broker whose metadata reaches `asOf`. */
  #positionsWanted: { readonly partitions: messages.peer.TopicPartitions[]; readonly asOf: number } | undefined;
  /** The report for the next heartbeat. */
  #sizes: messages.peer.SizeReport | undefined;
  #isMeasuring = false;
  /** The lost replicas that have not been reported to the controller yet. */
  #lost: readonly LostReplica[];
  /** Likewise the corrupt replicas, which the broker still has. */
  #corrupt: readonly LostReplica[] = [];
  #onLeft: (() => void) | undefined;
  /** The progress of the handovers at the last heartbeat. */
  #handoverProgress = 0;
  #closed = false;

  constructor(options: LifecycleOptions) {
    this.#options = options;
    this.#cleanShutdownEpoch = options.identity.cleanShutdownEpoch;
    this.#lost = options.identity.lost;
    this.metadataBarrier = new MetadataBarrier({
      ...options,
      sendHeartbeat: () => this.sendHeartbeat(),
      // By then a controller has moved this broker's leaderships, even if it had to be elected first.
      overdueAt: () => instantAfter(this.#confirmedAt, 2 * options.sessionTimeoutMs),
    });
  }

  get state(): LifecycleState {
    return this.#state;
  }

  /** Whether the broker has ever been unfenced. Until then its metadata may be far behind and lack topics. */
  get wasActive(): boolean {
    return this.#wasActive;
  }

  /** When this broker sent the last heartbeat that found it unfenced. Its session lasts from then on. */
  get confirmedAt(): Instant {
    return this.#confirmedAt;
  }

  /** The epoch of this broker's registration, or -1 before the first one. */
  get brokerEpoch(): BrokerEpoch {
    return this.#epoch;
  }

  /**
   * The epoch that a clean shutdown would record now: this incarnation's, or the previous one's until it has
   * registered.
   */
  get cleanShutdownEpoch(): BrokerEpoch | undefined {
    return this.#epoch < 0 ? this.#cleanShutdownEpoch : this.#epoch;
  }

  start(): void {
    this.#register();
  }

  /**
   * Reports a replica that has turned out to be corrupt. Only a registration removes it from the ISR and ELR, so this
   * registers again.
   */
  reportCorruptReplica(replica: LostReplica): void {
    this.#corrupt = [...this.#corrupt, replica];
    if (this.#state !== 'fenced' && this.#state !== 'active') return;
    this.#register();
    this.#dropStream();
  }

  /**
   * Requests that the controller move leadership and ISR membership away from this broker. Calls `done` when it has, or at
   * once if the broker is not registered.
   */
  leave(done: () => void): void {
    this.#onLeft = done;
    if (this.#state === 'registering') return this.#finishLeaving();
    this.#state = 'leaving';
    this.sendHeartbeat();
  }

  /** Called when the broker has applied metadata. The controller unfences a broker once it has caught up. */
  metadataApplied(): void {
    this.metadataBarrier.release();
    if (this.#state === 'fenced' || this.#duePositions().length > 0) this.sendHeartbeat();
  }

  /** Stops the heartbeats and cancels pending calls. */
  close(): void {
    this.#closed = true;
    this.metadataBarrier.close();
    this.#timer?.cancel();
    this.#registration?.cancel();
    this.#stream?.stream.cancel();
  }

  /**
   * Sends a heartbeat now and restarts the interval. Call it when something has changed that the controller waits for.
   */
  sendHeartbeat(): void {
    if (this.#closed || this.#epoch < 0 || this.#state === 'left') return;
    this.#timer?.cancel();
    const stream = this.#openStream();
    const { heartbeatMs } = this.#options;
    const intervalMs = this.#state === 'leaving' ? Math.min(heartbeatMs, LEAVING_HEARTBEAT_MS) : heartbeatMs;
    // Retry quickly without a stream: a new controller soon fences the brokers that have not contacted it.
    this.#timer = runAfter(this.#options, stream ? intervalMs : RETRY_MS, () => this.sendHeartbeat());
    this.#stream?.sentAt.push(this.#options.clock.now());
    stream?.send(this.#heartbeat());
  }

  #register(): void {
    const { identity, channel, random, replicas, logger, clock, sessionTimeoutMs } = this.#options;
    this.#state = 'registering';
    this.#timer?.cancel();
    const [lost, corrupt] = [this.#lost, this.#corrupt];
    const request = messages.peer.RegisterBrokerRequest.create({
      clusterId: identity.clusterId,
      quorumId: this.#options.quorumId?.() ?? '',
      brokerId: identity.id,
      incarnationId: uuidToBytes(random.uuid()),
      directoryId: uuidToBytes(identity.directoryId),
      endpoints: identity.endpoints.map((endpoint) => messages.peer.Endpoint.create(endpoint)),
      rack: identity.rack ?? '',
      cordoned: identity.cordoned ?? false,
      hasObjectStore: identity.hasObjectStore ?? false,
      ...this.#options.directories?.registration(lost),
      features: identity.features.map(({ name, min, max }) => ({ name, min, max })),
      // A broker that registers again without a restart still has all its data, except for the replicas in `lost`.
      previousBrokerEpoch: this.cleanShutdownEpoch ?? -1,
      lost: partitionsByTopicId(lost),
      corrupt: partitionsByTopicId(corrupt),
    });
    let loggedError: number | undefined;
    // The session of a previous process that has ended expires by then.
    const promptUntil = clock.now() + sessionTimeoutMs;
    const attempt = () => {
      this.#registration = channel.call(
        methods.Controller.RegisterBroker,
        request,
        { timeoutMs: REGISTRATION_TIMEOUT_MS },
        (error, response) => {
          if (error !== undefined || response!.error !== Errors.NONE) {
            // The node stays up and keeps trying, so that a recommission needs no restart.
            const isDuplicate = response?.error === Errors.DUPLICATE_BROKER_REGISTRATION && clock.now() > promptUntil;
            const isLasting = isDuplicate || (response !== undefined && lastingRejections.includes(response.error));
            if (response && response.error !== loggedError)
              logger.warn(
                `the controller rejected the broker registration: ${response.message || errorInfo(response.error).meaning}`,
              );
            loggedError = response?.error ?? loggedError;
            this.#timer = runAfter(this.#options, isLasting ? LASTING_RETRY_MS : RETRY_MS, attempt);
            return;
          }
          this.#epoch = response!.brokerEpoch as BrokerEpoch;
          this.#cleanShutdownEpoch = undefined; // Only the first registration uses the previous run's epoch.
          this.#state = 'fenced';
          this.#lost = [];
          this.#corrupt = this.#corrupt.filter((replica) => !corrupt.includes(replica));
          replicas.registered(this.#epoch, lost, corrupt);
          logger.info('this broker registered with the controller', { brokerEpoch: this.#epoch });
          if (this.#corrupt.length > 0) this.#register();
          else this.sendHeartbeat();
        },
      );
    };
    attempt();
  }

  #heartbeat(): HeartbeatRequest {
    const { identity, replicas, appliedMetadata, staticLists } = this.#options;
    const positions = this.#duePositions();
    if (positions.length > 0) this.#positionsWanted = undefined;
    const sizes = this.#sizes;
    this.#sizes = undefined;
    const hasProgressed = replicas.handovers.progress !== this.#handoverProgress;
    this.#handoverProgress = replicas.handovers.progress;
    return messages.peer.HeartbeatRequest.create({
      brokerId: identity.id,
      brokerEpoch: this.#epoch,
      metadataOffset: appliedMetadata(),
      wantShutDown: this.#state === 'leaving',
      handoversProgress: this.#state === 'leaving' && hasProgressed,
      wantRelieved: replicas.isFlushStalled(),
      hasStalledDisk: replicas.stallTimes().flushRunningMs > STALL_MS,
      positions,
      ...(staticLists && { staticLists }),
      ...(sizes && { sizes }),
      ...this.#options.directories?.heartbeat(this.#state !== 'active' && this.#state !== 'leaving'),
    });
  }

  /** The requested log ends that this broker has, once the controller would accept them. */
  #duePositions(): HeartbeatRequest['positions'] {
    const { replicas, appliedMetadata } = this.#options;
    if (this.#positionsWanted === undefined || appliedMetadata() < this.#positionsWanted.asOf) return [];
    return this.#positionsWanted.partitions.flatMap(({ topicId, partitions }) => {
      const id = uuidFromBytes(topicId) as TopicId;
      const positions = partitions.flatMap((partition) => replicas.flushedPosition(id, partition) ?? []);
      return positions.map((position) => ({ ...position, topicId }));
    });
  }

  /**
   * Returns the heartbeat stream to the active controller, opening it if needed; undefined if there is no controller.
   */
  #openStream(): TypedStream<HeartbeatRequest> | undefined {
    const to = this.#options.channel.activeController;
    if (this.#stream !== undefined && this.#stream.to.address === to?.address) return this.#stream.stream;
    const previous = this.#stream;
    this.#stream = undefined;
    previous?.stream.end();
    if (to === undefined) return undefined;
    const stream = openStream(this.#options.transport, to.address, methods.Controller.Heartbeat, 'control', {
      message: (response) => {
        if (this.#stream?.stream === stream) this.#onHeartbeatResponse(response);
      },
      closed: () => {
        if (this.#stream?.stream !== stream) return;
        this.#stream = undefined;
        this.#retrySoon();
      },
    });
    this.#stream = { to, stream, sentAt: [] };
    return stream;
  }

  #onHeartbeatResponse(response: HeartbeatResponse): void {
    if (this.#closed || this.#state === 'left') return;
    if (response.error === Errors.NOT_CONTROLLER) return this.#dropStream();
    if (response.error === Errors.STALE_BROKER_EPOCH || response.error === Errors.BROKER_ID_NOT_REGISTERED) {
      this.#options.logger.warn('the controller no longer knows this broker process; registering again');
      this.#dropStream();
      return this.#state === 'leaving' ? this.#finishLeaving() : this.#register();
    }
    const sentAt = this.#stream?.sentAt.shift();
    if (response.error !== Errors.NONE) return;
    if (!response.fenced && sentAt !== undefined) this.#confirmedAt = sentAt;
    if (sentAt !== undefined) this.metadataBarrier.reported(sentAt, response.metadataOffset);
    if (this.#state === 'leaving') {
      if (response.shouldShutDown) this.#finishLeaving();
      return;
    }
    const fenced = response.fenced;
    if (fenced !== (this.#state === 'fenced')) {
      this.#state = fenced ? 'fenced' : 'active';
      this.#wasActive ||= !fenced;
      if (fenced) this.#options.logger.info('this broker was fenced by the controller');
      else
        this.#options.logger.info('this broker is unfenced: taking part in the cluster', {
          kafka: KAFKA_READY_MESSAGE,
        });
    }
    this.#options.directories?.waitsFor(response.logDirsWait);
    if (response.sizesWanted) this.#measureSizes();
    // The earliest offset stays, or a broker that is always a little behind would never report.
    const asOf = Math.min(this.#positionsWanted?.asOf ?? Number.POSITIVE_INFINITY, response.metadataOffset);
    const partitions = response.positionsWanted;
    this.#positionsWanted = partitions.length === 0 ? undefined : { partitions, asOf };
    if (this.#duePositions().length > 0) this.sendHeartbeat();
    this.#options.stalls?.review(response.isOnlyStalled);
  }

  #measureSizes(): void {
    if (this.#isMeasuring || this.#sizes !== undefined) return;
    this.#isMeasuring = true;
    this.#options.measureSizes((report) => {
      this.#isMeasuring = false;
      this.#sizes = report;
    });
  }

  #dropStream(): void {
    const dropped = this.#stream;
    this.#stream = undefined;
    dropped?.stream.cancel();
    this.#retrySoon();
  }

  /** Reconnects quickly, because the controller fences a broker whose heartbeat stream stays broken for 300 ms. */
  #retrySoon(): void {
    if (this.#closed || this.#state === 'registering' || this.#state === 'left') return;
    this.#timer?.cancel();
    this.#timer = runAfter(this.#options, RETRY_MS / 2, () => this.sendHeartbeat());
  }

  #finishLeaving(): void {
    this.#state = 'left';
    this.#timer?.cancel();
    this.#registration?.cancel();
    const left = this.#onLeft;
    this.#onLeft = undefined;
    left?.();
  }
}
