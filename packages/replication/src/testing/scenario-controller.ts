import {
  type BrokerEpoch,
  type ErrorCode,
  Errors,
  NO_LEADER,
  type NodeId,
  type Offset,
  type TopicId,
  uuidFromBytes,
  ZERO_UUID,
} from '@moldau/core';
import { type MetadataRecord, metadataRecord } from '@moldau/kafka-protocol';
import { ClusterImage, changeToRecord, ImageDelta, type PartitionRegistration } from '@moldau/metadata';
import type { messages } from '@moldau/rpc';
import { ScenarioNode, type ScenarioWorld } from './scenario-world.ts';

export interface ScenarioTopic {
  readonly id: TopicId;
  readonly name: string;
  readonly replicas: readonly number[];
  readonly partitions?: number;
  readonly configs?: Readonly<Record<string, string>>;
}

interface Endpoint {
  readonly name: string;
  readonly host: string;
  readonly port: number;
}

/** A minimal controller for scenarios. Listeners are notified of each change and choose when to load it. */
export class ScenarioController {
  readonly node: ScenarioNode;
  readonly image = new ClusterImage();
  readonly #records: MetadataRecord[] = [];
  readonly #listeners: (() => void)[] = [];

  constructor(world: ScenarioWorld) {
    this.node = new ScenarioNode(world, 'controller');
  }

  listen(published: () => void): void {
    this.#listeners.push(published);
  }

  /** Publishes the records atomically. */
  publish(...records: MetadataRecord[]): void {
    for (const record of records) {
      this.image.replay(record, { offset: this.#records.length as Offset, epoch: 1 as never });
      this.#records.push(record);
    }
    for (const published of this.#listeners) published();
  }

  /** Creates a topic whose partitions have no leader yet and a full ISR. */
  createTopic({ id, name, replicas, partitions = 1, configs = {} }: ScenarioTopic): void {
    const settings = Object.entries(configs).map(([setting, value]) =>
      metadataRecord('ConfigRecord', { resourceType: 2, resourceName: name, name: setting, value }),
    );
    const registrations = Array.from({ length: partitions }, (_, partitionId) =>
      metadataRecord('PartitionRecord', {
        partitionId,
        topicId: id,
        replicas: [...replicas],
        isr: [...replicas],
        removingReplicas: [],
        addingReplicas: [],
        leaderEpoch: 0,
        partitionEpoch: 0,
        directories: [],
      }),
    );
    // bounded: a test writes the list
    this.publish(metadataRecord('TopicRecord', { name, topicId: id }), ...settings, ...registrations);
  }

  /**
   * Registers an incarnation. The previous one loses its leaderships, and leaves each ISR that has other members (P6).
   */
  register(brokerId: number, endpoints: readonly Endpoint[], fenced = false, rack: string | null = null): BrokerEpoch {
    const id = brokerId as NodeId;
    const brokerEpoch = this.#records.length as BrokerEpoch;
    const isReturning = this.image.brokers.has(id);
    const changes = [...this.image.partitionsOn(id)].map((partition) => {
      const rest = partition.isr.filter((member) => member !== id);
      return changeToRecord(partition, {
        ...(partition.leader === id && { leader: NO_LEADER }),
        ...(isReturning && rest.length > 0 && { isr: rest }),
      });
    });
    const endPoints = endpoints.map((endpoint) => ({ ...endpoint, securityProtocol: 0 }));
    const registration = { brokerId, incarnationId: ZERO_UUID, brokerEpoch, endPoints, features: [], rack };
    // bounded: a test writes the list
    this.publish(metadataRecord('RegisterBrokerRecord', { ...registration, logDirs: [], fenced }), ...changes);
    return brokerEpoch;
  }

  /** Validates and applies ISR proposals (P13, KIP-903). */
  alterPartition({ partitions }: messages.peer.AlterPartitionRequest): messages.peer.AlterPartitionResponse {
    return { error: Errors.NONE, leaderId: 0, partitions: partitions.map((proposal) => this.#decide(proposal)) };
  }

  /** Updates an image and returns the delta. */
  load(image: ClusterImage, endOffset = this.#records.length): ImageDelta {
    const delta = new ImageDelta();
    for (let offset = image.endOffset; offset < endOffset; offset++) {
      image.replay(this.#records[offset]!, { offset, epoch: 1 as never }, delta);
    }
    return delta;
  }

  #decide(proposal: messages.peer.PartitionProposal): messages.peer.ProposalResult {
    const find = () => this.image.partition(uuidFromBytes(proposal.topicId), proposal.partition);
    const registration = find();
    const error = this.#validate(proposal, registration);
    if (registration === undefined || error !== Errors.NONE)
      return { error, leader: registration?.leader ?? NO_LEADER, leaderEpoch: 0, partitionEpoch: 0, isr: [] };
    const isr = proposal.isr.map(({ brokerId }) => brokerId as NodeId);
    this.publish(changeToRecord(registration, { isr, leaderRecoveryState: 'recovered' }));
    const { leader, leaderEpoch, partitionEpoch } = find()!;
    return { error, leader, leaderEpoch, partitionEpoch, isr };
  }

  #validate(
    { leaderEpoch, partitionEpoch, isr }: messages.peer.PartitionProposal,
    registration: PartitionRegistration | undefined,
  ): ErrorCode {
    if (registration === undefined) return Errors.UNKNOWN_TOPIC_ID;
    if (leaderEpoch !== registration.leaderEpoch) return Errors.FENCED_LEADER_EPOCH;
    if (partitionEpoch !== registration.partitionEpoch) return Errors.INVALID_UPDATE_VERSION;
    const isCurrent = isr.every((member) => {
      return this.image.brokers.get(member.brokerId as NodeId)?.epoch === member.brokerEpoch;
    });
    return isCurrent ? Errors.NONE : Errors.INELIGIBLE_REPLICA;
  }
}
