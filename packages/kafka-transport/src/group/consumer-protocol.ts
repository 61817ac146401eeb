import { Errors, type Uuid, uuidFromBytes, uuidToBytes } from '@moldau/core';
import type { KafkaClientPorts } from '@moldau/kafka-client';
import type { ResponseOf } from '@moldau/kafka-protocol';
import type { BrokerCalls } from '../broker-calls.ts';
import type { TransportParts } from '../transport-parts.ts';
import {
  type Assignment,
  assignmentKey,
  type GroupProtocol,
  type HeartbeatResult,
  type MemberSettings,
} from './group-protocol.ts';
import { PatternSubscription } from './pattern-subscription.ts';

type AssignedIds = NonNullable<ResponseOf<'consumerGroupHeartbeat'>['assignment']>['topicPartitions'];

/** The first version with patterns, and with member ids that the client chooses. */
const VERSION_MIN = 1;
const HEARTBEAT_MS_MIN = 100;

/**
 * A member of the consumer protocol (KIP-848). Each heartbeat has all fields, so each response has the whole assignment,
 * and a lost response does no harm.
 */
export class ConsumerProtocol implements GroupProtocol {
  readonly committerId: string;
  readonly #ports: KafkaClientPorts;
  readonly #settings: MemberSettings;
  /** Set if the coordinator must not match the pattern, because it would assign internal topics. */
  readonly #pattern: PatternSubscription | undefined;
  /** The names of the assigned topics. */
  #names = new Map<Uuid, string>();
  #lastAssignment: string | undefined;
  #changedAt: number;
  #hasLeft = false;

  constructor(parts: TransportParts, settings: MemberSettings) {
    const { ports } = parts;
    const pattern = new PatternSubscription(parts, settings);
    this.#pattern = pattern.matchesInternalTopics ? pattern : undefined;
    this.committerId = ports.random.uuid();
    this.#ports = ports;
    this.#settings = settings;
    this.#changedAt = ports.clock.now();
  }

  async heartbeat(broker: BrokerCalls, memberEpoch: number, held: Assignment): Promise<HeartbeatResult> {
    if ((broker.connection.versionOf('consumerGroupHeartbeat') ?? 0) < VERSION_MIN)
      return { error: Errors.UNSUPPORTED_VERSION };
    const { subscription, ...identity } = this.#settings;
    const topics = (await this.#pattern?.topics(broker.connection)) ?? subscription.topics;
    if (this.#hasLeft) return { error: Errors.UNKNOWN_MEMBER_ID };
    const response = await broker.request('consumerGroupHeartbeat', {
      ...identity,
      memberId: this.committerId,
      memberEpoch,
      rebalanceTimeoutMs: subscription.rebalanceTimeoutMs,
      subscribedTopicNames: topics,
      subscribedTopicRegex: this.#pattern === undefined ? subscription.pattern || null : null,
      serverAssignor: subscription.assignor || null,
      topicPartitions: held.map(({ topicId, partitions }) => ({ topicId: uuidFromBytes(topicId), partitions })),
    });
    if (response.errorCode === Errors.TOPIC_AUTHORIZATION_FAILED)
      return { error: response.errorCode, message: `this user needs READ on each of the topics ${topics.join(', ')}` };
    if (response.errorCode !== Errors.NONE) return { error: response.errorCode, message: response.errorMessage ?? '' };
    const assignment = response.assignment ? await this.#named(broker, response.assignment.topicPartitions) : undefined;
    const heartbeatMs = Math.min(response.heartbeatIntervalMs, this.#backoffMs(assignment));
    return { memberEpoch: response.memberEpoch, heartbeatMs, assignment };
  }

  async leave(broker: BrokerCalls): Promise<number> {
    this.#hasLeft = true;
    const { groupId, instanceId } = this.#settings;
    const memberEpoch = instanceId === null ? -1 : -2;
    const request = { groupId, instanceId, memberId: this.committerId, memberEpoch };
    return (await broker.request('consumerGroupHeartbeat', request)).errorCode;
  }

  /** One change of the assignment is often followed by another, which only a heartbeat can bring. */
  #backoffMs(assignment: Assignment | undefined): number {
    const now = this.#ports.clock.now();
    const key = assignment === undefined ? this.#lastAssignment : assignmentKey(assignment);
    if (key !== this.#lastAssignment) this.#changedAt = now;
    this.#lastAssignment = key;
    return Math.max(HEARTBEAT_MS_MIN, Math.round((now - this.#changedAt) / 4));
  }

  /** Returns undefined if a name is unknown, because the SDK would give up the partitions that are left out (KT7). */
  async #named({ connection }: BrokerCalls, assigned: AssignedIds): Promise<Assignment | undefined> {
    const unknown = assigned.filter(({ topicId }) => !this.#names.has(topicId));
    if (unknown.length > 0) {
      const requested = unknown.map(({ topicId }) => ({ topicId, name: null }));
      for (const { errorCode, topicId, name } of (await connection.request('metadata', { topics: requested })).topics)
        if (errorCode === Errors.NONE && name) this.#names.set(topicId, name);
    }
    if (!assigned.every(({ topicId }) => this.#names.has(topicId))) return undefined;
    this.#names = new Map(assigned.map(({ topicId }) => [topicId, this.#names.get(topicId)!]));
    return assigned.map(({ topicId, partitions }) => {
      return { topicId: uuidToBytes(topicId), topic: this.#names.get(topicId)!, partitions: [...partitions] };
    });
  }
}
