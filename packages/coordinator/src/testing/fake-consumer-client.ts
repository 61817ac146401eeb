import { Errors, type TopicId } from '@moldau/core';
import type { RequestInputOf } from '@moldau/kafka-protocol';
import type { TopicPartitions } from '../group/consumer/partitions.ts';
import type { GroupCalls } from '../group/group-calls.ts';

type Request = RequestInputOf<'consumerGroupHeartbeat'>;
type Reply = GroupCalls['consumerGroupHeartbeat']['response'];

/** A consumer-protocol client that reports its partitions correctly (see `heartbeat`) over an unreliable network. */
export class FakeConsumerClient {
  readonly name: string;
  readonly instanceId: string | null;
  id: string;
  epoch = 0;
  topics: readonly string[];
  connection = 0;
  isAlive = false;
  /** Whether the client has no request in flight. */
  isFree = true;
  /** The partitions that it was assigned and has not revoked, as `topicId/partition`. */
  held: ReadonlySet<string> = new Set();
  #assigned: ReadonlySet<string> = new Set();
  #sendsFullRequest = true;
  /** Whether the client has yet to confirm that it owns exactly its assignment. */
  #mustReportOwned = false;
  #incarnations = 0;

  constructor(name: string, instanceId: string | null, topics: readonly string[]) {
    this.name = name;
    this.id = name;
    this.instanceId = instanceId;
    this.topics = topics;
  }

  start(): void {
    this.id = `${this.name}${++this.#incarnations}`;
    this.isAlive = true;
    this.forget();
  }

  /** Drops all partitions and prepares to rejoin. */
  forget(): void {
    this.epoch = 0;
    this.held = new Set();
    this.#assigned = new Set();
    this.#sendsFullRequest = true;
    this.isFree = true;
  }

  die(): void {
    this.forget();
    this.isAlive = false;
  }

  subscribe(topics: readonly string[]): void {
    this.topics = topics;
    this.#sendsFullRequest = true;
  }

  /** Abandons the request in flight together with its connection. */
  reconnect(connection: number): void {
    this.connection = connection;
    this.isFree = true;
    this.#sendsFullRequest = true;
  }

  /** Finishes revoking the partitions that are no longer assigned. */
  release(): void {
    this.held = new Set([...this.held].filter((partition) => this.#assigned.has(partition)));
  }

  /** Builds a heartbeat. It lists the owned partitions at least once after each new assignment. */
  heartbeat(namesOwned: boolean): Request {
    const common = { groupId: 'g', memberId: this.id, memberEpoch: this.epoch, instanceId: this.instanceId };
    const topicPartitions = this.epoch === 0 ? [] : listed(this.held);
    if (this.#sendsFullRequest)
      return { ...common, topicPartitions, subscribedTopicNames: this.topics, rebalanceTimeoutMs: 30_000 };
    const names = namesOwned || this.#mustReportOwned;
    this.#mustReportOwned = this.held.size > this.#assigned.size;
    return { ...common, topicPartitions: names ? topicPartitions : null };
  }

  receive({ errorCode, memberEpoch, assignment }: Reply): void {
    this.isFree = true;
    if (errorCode === Errors.FENCED_MEMBER_EPOCH || errorCode === Errors.UNKNOWN_MEMBER_ID) return this.forget();
    if (errorCode !== Errors.NONE) {
      this.#sendsFullRequest = true;
      return;
    }
    this.epoch = memberEpoch;
    this.#sendsFullRequest = false;
    if (!assignment) return;
    this.#mustReportOwned = true;
    this.#assigned = new Set(assignment.topicPartitions.flatMap(named));
    this.held = new Set([...this.held, ...this.#assigned]);
  }
}

function named({ topicId, partitions }: TopicPartitions): string[] {
  return partitions.map((partition) => `${topicId}/${partition}`);
}

function listed(held: ReadonlySet<string>): TopicPartitions[] {
  return [...held].map((partition) => {
    const [topicId, number] = partition.split('/');
    return { topicId: topicId as TopicId, partitions: [Number(number)] };
  });
}
