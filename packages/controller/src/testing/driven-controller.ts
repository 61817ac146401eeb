import {
  type BrokerEpoch,
  type Configuration,
  defaultConfiguration,
  Errors,
  type Instant,
  type LeaderEpoch,
  type Logger,
  type NodeId,
  type Timestamp,
  type Uuid,
  uuidToBytes,
} from '@moldau/core';
import type { MetadataRecord, RequestInputOf, ResponseInputOf } from '@moldau/kafka-protocol';
import { ClusterImage, type PartitionRegistration } from '@moldau/metadata';
import { messages } from '@moldau/rpc';
import { AuditLog } from '@moldau/security';
import type { Report } from '../decision.ts';
import { QuorumController } from '../quorum-controller.ts';
import type { CallName, ControllerCalls, Requester } from '../runtime/controller-calls.ts';

const clusterId = 'Y2x1c3Rlci1pZC0xMjM0NQ' as Uuid;
const silent: Logger = { debug() {}, info() {}, warn() {}, error() {}, child: () => silent };
const epoch = 1 as LeaderEpoch;

export interface Start {
  /** 'clean': as after an orderly stop; 'crash': as after a kill; 'new-disk': an empty one. */
  readonly after?: 'clean' | 'crash' | 'new-disk';
  readonly rack?: string;
  /** Partitions of the only topic whose copy is damaged. */
  readonly lost?: number[];
  /** Those that its version announces. */
  readonly features?: readonly messages.peer.FeatureRange[];
}

/** For tests: a controller whose every decision is committed at once, and brokers that do as they are told. */
export class DrivenController {
  readonly log: MetadataRecord[] = [];
  readonly reports: Report[] = [];
  readonly configuration: Configuration;
  controller: QuorumController;
  now = 1_000 as Instant;
  #uuids = 0;
  /** Brokers that nobody reaches, although they speak. */
  readonly unreachable = new Set<number>();
  /** What the other voters have announced of `security.version`. */
  readonly voters = new Map<NodeId, number | undefined>();
  readonly #disks = new Map<number, Uuid>();
  readonly #epochs = new Map<number, number>();

  constructor(configuration: Partial<Configuration> = {}) {
    this.configuration = defaultConfiguration({ 'metadata.max.idle.interval.ms': 0, ...configuration });
    this.controller = this.#activate(new ClusterImage());
  }

  get image(): ClusterImage {
    return this.controller.image;
  }

  call<Name extends CallName>(
    type: Name,
    request: ControllerCalls[Name]['request'],
    by?: Requester,
  ): ControllerCalls[Name]['response'] {
    const { records, whenCommitted } = this.controller.decide({ type, request, ...(by && { by }) }, this.now);
    for (const record of records) {
      this.controller.replay(record, { offset: this.image.endOffset, epoch });
      this.log.push(record);
    }
    for (const effect of whenCommitted) if (effect.type === 'report') this.reports.push(effect);
    const reply = whenCommitted.find((effect) => effect.type === 'reply');
    return reply?.response as ControllerCalls[Name]['response'];
  }

  /** Another node takes over: soft state is gone, the log stays. */
  failOver(): void {
    this.controller = this.#activate(this.image.copy());
  }

  /** A new incarnation registers; it is not used before its first beats. Answers its epoch, or -1 when it is refused. */
  register(id: number, { after = 'crash', rack = '', lost = [], features = [] }: Start = {}): number {
    if (after === 'new-disk' || !this.#disks.has(id)) this.#disks.set(id, this.#uuid());
    const topicId = [...this.image.topics.keys()][0];
    const { error, brokerEpoch } = this.call('registerBroker', {
      clusterId,
      brokerId: id,
      incarnationId: uuidToBytes(this.#uuid()),
      directoryId: uuidToBytes(this.#disks.get(id)!),
      endpoints: [{ name: 'CLIENT', host: '127.0.0.1', port: 9092, securityProtocol: 'PLAINTEXT' }],
      rack,
      previousBrokerEpoch: after === 'clean' ? (this.#epochs.get(id) ?? -1) : -1,
      lost: lost.length === 0 ? [] : [{ topicId: uuidToBytes(topicId!), partitions: lost }],
      features: [...features],
    });
    if (error !== Errors.NONE) return -1;
    this.#epochs.set(id, brokerEpoch);
    return brokerEpoch;
  }

  beat(id: number, fields: Partial<messages.peer.HeartbeatRequest> = {}): messages.peer.HeartbeatResponse {
    const beat = messages.peer.HeartbeatRequest.create({
      brokerId: id,
      brokerEpoch: this.#epochs.get(id) ?? -1,
      metadataOffset: this.image.endOffset,
      ...fields,
    });
    const response = this.call('heartbeat', { ...beat, stream: id });
    if (!this.unreachable.has(id))
      this.call('brokerReached', { nodeId: id as NodeId, brokerEpoch: beat.brokerEpoch as BrokerEpoch });
    return response;
  }

  /** Registers and beats until the broker is in use. */
  start(id: number, start: Start = {}): void {
    this.register(id, start);
    this.beat(id);
  }

  startAll(...ids: number[]): void {
    for (const id of ids) this.start(id);
  }

  /** The process is gone without a word, and the controller notices. */
  kill(id: number): void {
    this.call('heartbeatStreamBroke', { stream: id });
    this.pass(300);
  }

  /** An orderly stop: asks until it may go. */
  stop(id: number): void {
    for (let beats = 0; !this.beat(id, { wantShutDown: true }).shouldShutDown; beats++) {
      if (beats > 5) throw new Error(`broker ${id} may not stop`);
      for (const other of this.image.brokers.values()) if (!other.fenced && other.id !== id) this.beat(other.id);
    }
    this.kill(id);
  }

  /** Time passes, and nobody beats. */
  pass(ms: number): void {
    const end = this.now + ms;
    for (let next = this.controller.nextDeadline(); next !== undefined && next <= end; ) {
      this.now = Math.max(this.now, next) as Instant;
      this.call('tick', undefined);
      next = this.controller.nextDeadline();
    }
    this.now = end as Instant;
  }

  /** Answers what the controller asks of a replica's log: the same end for every partition. */
  tell(id: number, lastEpoch: number, flushedOffset: number): void {
    const wanted = this.beat(id).positionsWanted;
    const positions = wanted.flatMap(({ topicId, partitions }) =>
      partitions.map((partition) => ({ topicId, partition, lastEpoch, flushedOffset })),
    );
    this.beat(id, { positions });
  }

  create(
    name: string,
    options: Partial<RequestInputOf<'createTopics'>['topics'][number]> = {},
  ): ResponseInputOf<'createTopics'>['topics'][number] {
    const topic = { name, numPartitions: 1, replicationFactor: 3, assignments: [], configs: [], ...options };
    const request = { topics: [topic], timeoutMs: 1_000, validateOnly: false };
    return this.call('createTopics', request as ControllerCalls['createTopics']['request']).topics[0]!;
  }

  partition(topic = 'web', partition = 0): PartitionRegistration {
    return this.image.topicNamed(topic)!.partitions[partition]!;
  }

  /** The leader proposes these in-sync replicas, all at their present epochs unless told otherwise. */
  propose(isr: number[], fields: Partial<messages.peer.PartitionProposal> = {}): messages.peer.ProposalResult {
    const { topicId, partition, leader, leaderEpoch, partitionEpoch } = this.partition();
    const members = isr.map((brokerId) => ({ brokerId, brokerEpoch: this.#epochs.get(brokerId) ?? -1 }));
    const place = { topicId: uuidToBytes(topicId), partition, leaderEpoch, partitionEpoch };
    const proposal = { ...place, isr: members, recovered: false, ...fields };
    const request = { brokerId: leader, brokerEpoch: this.#epochs.get(leader)!, partitions: [proposal] };
    return this.call('alterPartition', request).partitions[0]!;
  }

  #activate(image: ClusterImage): QuorumController {
    const random = { uuid: () => this.#uuid() };
    const clock = { now: () => this.now, wall: () => 0 as Timestamp };
    const audit = new AuditLog('denied', { logger: silent, clock });
    const options = { clusterId, configuration: this.configuration, random, audit, voterLevels: () => this.voters };
    this.controller = new QuorumController(image, options, this.now);
    this.call('activate', undefined);
    return this.controller;
  }

  #uuid(): Uuid {
    const bytes = Buffer.alloc(16);
    bytes.writeUInt32BE(++this.#uuids);
    return bytes.toString('base64url') as Uuid;
  }
}

export const ids = (...numbers: number[]): NodeId[] => numbers as NodeId[];
