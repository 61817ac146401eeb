import { allInDoubt, type CallName, type ControllerCalls, QuorumController } from '@moldau/controller';
import {
  type BrokerEpoch,
  defaultConfiguration,
  Errors,
  invariant,
  type LeaderEpoch,
  NO_LEADER,
  type NodeId,
  type Offset,
  type Uuid,
  uuidToBytes,
} from '@moldau/core';
import type { MetadataRecord } from '@moldau/kafka-protocol';
import { ClusterImage, type PartitionRegistration, snapshotRecords, supportedFeatures } from '@moldau/metadata';
import { messages } from '@moldau/rpc';
import type { Actor } from '../actor-states.ts';
import { GuardedActor } from '../guarded-actor.ts';
import type { LogEnd, Metadata } from './broker-events.ts';

export type ControllerEvent =
  /** A broker starts. `lost` means that its replica is corrupt. */
  | { readonly type: 'register'; readonly id: NodeId; readonly lost: boolean }
  | { readonly type: 'heartbeat'; readonly id: NodeId; readonly applied: Offset; readonly end: LogEnd | undefined }
  /** The broker's heartbeats have stopped for too long. */
  | { readonly type: 'silence'; readonly id: NodeId }
  | { readonly type: 'proposal'; readonly request: messages.peer.AlterPartitionRequest }
  /** `unclean.recovery.timeout.ms` elapses. */
  | 'recovery timeout'
  /** Another controller takes over, and the in-memory state of the previous one is lost. */
  | 'fail over'
  | { readonly type: 'create'; readonly durability: string; readonly minInsyncReplicas: number };

export type ControllerOutput =
  | Metadata
  /** `metadata` has all records before this registration. */
  | { readonly type: 'registered'; readonly epoch: BrokerEpoch; readonly metadata: Metadata }
  | { readonly type: 'decided'; readonly response: messages.peer.AlterPartitionResponse };

export interface ControllerView {
  readonly endOffset: Offset;
  readonly partition: PartitionRegistration | undefined;
  readonly brokers: readonly { readonly id: NodeId; readonly epoch: BrokerEpoch; readonly fenced: boolean }[];
  /**
   * The controller's in-memory state, in three fields: the connected brokers, the log ends that replicas reported after
   * an unclean shutdown, and whether the recovery timeout has elapsed.
   */
  readonly connected: readonly NodeId[];
  readonly ends: readonly (readonly [NodeId, LogEnd])[];
  readonly hasWaited: boolean;
  readonly broken: string | undefined;
}

const RECOVERY_TIMEOUT_MS = 5_000;
const SILENCE_MS = 300;
/** The heartbeat interval of live brokers. */
const HEARTBEAT_MS = 500;
const clusterId = 'Y2x1c3Rlci1pZC0xMjM0NQ' as Uuid;
const configuration = defaultConfiguration({
  'metadata.max.idle.interval.ms': 0,
  'auto.leader.rebalance.enable': false,
  'unclean.recovery.timeout.ms': RECOVERY_TIMEOUT_MS,
});

/** The production controller, with records that are committed immediately. */
export class ControllerActor
  extends GuardedActor<ControllerEvent, ControllerOutput>
  implements Actor<ControllerEvent, ControllerOutput, ControllerView>
{
  #controller: QuorumController;
  #now = 0;
  readonly #connected = new Set<NodeId>();
  readonly #ends = new Map<NodeId, LogEnd>();
  #hasWaited = false;

  constructor() {
    super();
    this.#controller = this.#activate(new ClusterImage());
  }

  start(): readonly ControllerOutput[] {
    this.#call('activate', undefined);
    return this.outputs;
  }

  override handle(event: ControllerEvent): readonly ControllerOutput[] {
    const before = this.#partition;
    super.handle(event);
    const after = this.#partition;
    if (after?.leader !== NO_LEADER || after.leaderEpoch !== before?.leaderEpoch) {
      this.#ends.clear();
      this.#hasWaited = false;
    }
    // The controller's timeout starts when the last ELR member comes into doubt.
    if (before && after && allInDoubt(before) !== allInDoubt(after)) this.#hasWaited = false;
    return this.outputs;
  }

  protected take(event: ControllerEvent): void {
    if (event === 'recovery timeout') {
      this.#pass(RECOVERY_TIMEOUT_MS);
      this.#hasWaited = true;
    } else if (event === 'fail over') {
      this.#connected.clear();
      this.#ends.clear();
      this.#hasWaited = false;
      this.#controller = this.#activate(this.#controller.image.copy());
      this.#call('activate', undefined);
    } else if (event.type === 'register') this.#register(event.id, event.lost);
    else if (event.type === 'heartbeat') this.#heartbeat(event.id, event.applied, event.end);
    else if (event.type === 'silence') {
      this.#connected.delete(event.id);
      this.#call('heartbeatStreamBroke', { stream: event.id });
      this.#pass(SILENCE_MS);
    } else if (event.type === 'proposal') {
      const response = this.#call('alterPartition', event.request);
      this.outputs.push({ type: 'decided', response: response! });
    } else this.#create(event.durability, event.minInsyncReplicas);
  }

  #register(id: NodeId, lost: boolean): void {
    const { image } = this.#controller;
    this.#ends.delete(id); // The controller ignores the log end of an earlier incarnation.
    const offset = Math.max(0, image.endOffset - 1) as Offset;
    const metadata: Metadata = { type: 'metadata', offset, records: [...snapshotRecords(image)] };
    this.#call('heartbeatStreamBroke', { stream: id }); // Otherwise the controller takes the broker for a clone.
    const { brokerEpoch, error, message } = this.#call('registerBroker', {
      clusterId,
      quorumId: '',
      brokerId: id,
      incarnationId: uuidToBytes(this.#uuid()),
      directoryId: uuidToBytes(`disk-${id}`.padEnd(22, 'A') as Uuid),
      endpoints: [{ name: 'PEER', host: 'broker', port: id, securityProtocol: 'PLAINTEXT' }],
      features: [...supportedFeatures(configuration)],
      rack: '',
      cordoned: false,
      hasObjectStore: false,
      corrupt: [],
      offline: [],
      logDirs: [],
      previousBrokerEpoch: -1,
      lost: lost ? [{ topicId: uuidToBytes(this.#partition!.topicId), partitions: [0] }] : [],
    })!;
    invariant(error === Errors.NONE, `the controller rejects the registration of broker ${id}: ${message}`);
    this.outputs.push({ type: 'registered', epoch: brokerEpoch as BrokerEpoch, metadata });
  }

  /** Sends a heartbeat, and reports the log end if the controller requests it. */
  #heartbeat(id: NodeId, applied: Offset, end: LogEnd | undefined): void {
    const brokerEpoch = this.#controller.image.brokers.get(id)!.epoch;
    const heartbeat = messages.peer.HeartbeatRequest.create({ brokerId: id, brokerEpoch, metadataOffset: applied });
    this.#connected.add(id);
    const { positionsWanted } = this.#call('heartbeat', { ...heartbeat, stream: id })!;
    this.#call('brokerReached', { nodeId: id, brokerEpoch });
    if (positionsWanted.length === 0 || end === undefined) return;
    const positions = positionsWanted.map(({ topicId }) => ({ topicId, partition: 0, ...end }));
    const response = this.#call('heartbeat', { ...heartbeat, stream: id, positions })!;
    if (response.positionsWanted.length === 0) this.#ends.set(id, end); // otherwise the report came too early to count
  }

  #create(durability: string, minInsyncReplicas: number): void {
    const settings = { 'min.insync.replicas': String(minInsyncReplicas), 'log.durability': durability };
    const topic = {
      name: 'web',
      numPartitions: -1,
      replicationFactor: -1,
      assignments: [{ partitionIndex: 0, brokerIds: [1, 2, 3] }],
      configs: Object.entries(settings).map(([name, value]) => ({ name, value })),
    };
    this.#call('createTopics', { topics: [topic], timeoutMs: 1_000, validateOnly: false });
  }

  /** Advances time while the connected brokers keep sending heartbeats. */
  #pass(ms: number): void {
    for (let left = ms; left > 0; left -= HEARTBEAT_MS) {
      for (const id of this.#connected) {
        const brokerEpoch = this.#controller.image.brokers.get(id)!.epoch;
        const heartbeat = messages.peer.HeartbeatRequest.create({ brokerId: id, brokerEpoch });
        this.#call('heartbeat', { ...heartbeat, stream: id });
        this.#call('brokerReached', { nodeId: id, brokerEpoch });
      }
      this.#now += Math.min(left, HEARTBEAT_MS);
      this.#call('tick', undefined);
    }
  }

  #call<Name extends CallName>(
    type: Name,
    request: ControllerCalls[Name]['request'],
  ): ControllerCalls[Name]['response'] | undefined {
    const { records, whenCommitted } = this.#controller.decide({ type, request }, this.#now as never);
    if (records.length > 0) this.#commit(records);
    const reply = whenCommitted.find((effect) => effect.type === 'reply');
    return reply?.response as ControllerCalls[Name]['response'];
  }

  /**
   * Commits the records. Only broker registrations and leader changes advance the offset, because it matters for
   * nothing else. That leaves fewer distinct states to search.
   */
  #commit(records: readonly MetadataRecord[]): void {
    const { image } = this.#controller;
    const counts = records.some(
      (record) =>
        record.type === 'RegisterBrokerRecord' ||
        (record.type === 'PartitionChangeRecord' && record.leader >= NO_LEADER),
    );
    const offset = (counts ? image.endOffset : Math.max(0, image.endOffset - 1)) as Offset;
    for (const record of records) this.#controller.replay(record, { offset, epoch: 1 as LeaderEpoch });
    this.outputs.push({ type: 'metadata', offset, records });
  }

  #activate(image: ClusterImage): QuorumController {
    const random = { uuid: () => this.#uuid() };
    return new QuorumController(image, { clusterId, configuration, random }, this.#now as never);
  }

  /** Derives a UUID from the log end offset, which is unique for each registration. */
  #uuid(): Uuid {
    const bytes = Buffer.alloc(16);
    bytes.writeUInt32BE(this.#controller.image.endOffset + 1);
    return bytes.toString('base64url') as Uuid;
  }

  get #partition(): PartitionRegistration | undefined {
    const [topic] = this.#controller.image.topics.values();
    return topic?.partitions[0];
  }

  view(): ControllerView {
    const { image } = this.#controller;
    return {
      endOffset: image.endOffset,
      partition: this.#partition,
      brokers: Array.from(image.brokers.values(), ({ id, epoch, fenced }) => ({ id, epoch, fenced })),
      connected: [...this.#connected].sort(),
      ends: [...this.#ends].sort(),
      hasWaited: this.#hasWaited,
      broken: this.broken,
    };
  }
}
