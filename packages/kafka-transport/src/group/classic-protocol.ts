import { Errors, INT32_MAX, PatternSyntaxError, uuidToBytes, within } from '@moldau/core';
import {
  type ResponseOf,
  readAssignment,
  readSubscription,
  writeAssignment,
  writeSubscription,
} from '@moldau/kafka-protocol';
import type { BrokerCalls } from '../broker-calls.ts';
import type { TransportParts } from '../transport-parts.ts';
import { assign, assignors } from './assignors.ts';
import type { Assignment, GroupProtocol, HeartbeatResult, MemberSettings } from './group-protocol.ts';
import { PatternSubscription } from './pattern-subscription.ts';

/** The SDK gives up a heartbeat after 10 s, so one that waits for a join gets a response after this long. */
const JOIN_POLL_MS = 4000;
const REJOIN_BACKOFF_MS = 20;
/** How often the group leader checks the partition counts. */
const PARTITIONS_CHECK_MS = 5000;
/** Every client can read version 0 of a subscription and of an assignment. KafkaJS needs user data that is not null. */
const FORMAT = { version: 0, userData: Buffer.alloc(0) };

const rejoinErrors: readonly number[] = [
  Errors.REBALANCE_IN_PROGRESS,
  Errors.ILLEGAL_GENERATION,
  Errors.UNKNOWN_MEMBER_ID,
  Errors.MEMBER_ID_REQUIRED,
];
const hints: Readonly<Record<number, string>> = {
  [Errors.INVALID_SESSION_TIMEOUT]:
    "set sessionTimeoutMs between the brokers' group.min.session.timeout.ms and group.max.session.timeout.ms",
  [Errors.GROUP_AUTHORIZATION_FAILED]: 'this user needs READ on the group',
};

/**
 * A member of the classic protocol, with eager rebalancing: it gives the SDK an empty assignment, and joins when the SDK
 * holds nothing. The generation is the SDK's member epoch.
 */
export class ClassicProtocol implements GroupProtocol {
  readonly #parts: TransportParts;
  readonly #settings: MemberSettings;
  readonly #pattern: PatternSubscription;
  /** The assignors that the member offers. It is empty if the requested one needs the consumer protocol. */
  readonly #offered: readonly string[];
  #memberId = '';
  #generation = 0;
  /** `revoking`: the group is rebalancing, and the SDK may still commit. `joining`: the SDK holds nothing. */
  #state: 'stable' | 'revoking' | 'joining' | 'left' = 'joining';
  /** The JoinGroup and SyncGroup requests of one attempt. The promise resolves to their error code. */
  #attempt: { readonly broker: BrokerCalls; readonly done: Promise<number> } | undefined;
  #subscribed: readonly string[] = [];
  #assigned: readonly { readonly topic: string; readonly partitions: readonly number[] }[] = [];
  /** What the assignment is based on, if this member has computed it. */
  #partitionCounts: ReadonlyMap<string, number> | undefined;
  #partitionsCheckedAt = 0;

  constructor(parts: TransportParts, settings: MemberSettings) {
    this.#parts = parts;
    this.#settings = settings;
    this.#pattern = new PatternSubscription(parts, settings);
    const { assignor } = settings.subscription;
    this.#offered = [...assignors.keys()].filter((name) => assignor === '' || name === assignor);
  }

  get committerId(): string | undefined {
    return this.#state === 'stable' || this.#state === 'revoking' ? this.#memberId : undefined;
  }

  /** Whether the member's connection may be waiting for the other members. */
  get isJoining(): boolean {
    return this.#attempt !== undefined;
  }

  async heartbeat(broker: BrokerCalls, _memberEpoch: number, held: Assignment): Promise<HeartbeatResult> {
    if (this.#offered.length === 0) {
      const message = `the consumer must use the classic group protocol, which lacks the assignor '${this.#settings.subscription.assignor}'; choose 'range', or omit the option`;
      return { error: Errors.UNSUPPORTED_ASSIGNOR, message };
    }
    if (this.#state === 'stable' || (this.#state === 'revoking' && held.length > 0)) {
      const error = await this.#sendHeartbeat(broker);
      if (error !== Errors.NONE) return { error, message: this.#hint(error) };
      if (this.#state === 'stable' || held.length > 0) return await this.#result(broker);
    }
    if (this.#attempt?.broker !== broker && this.#state !== 'left') {
      this.#state = 'joining';
      this.#attempt = { broker, done: this.#join(broker) };
    }
    try {
      const error = await within(this.#parts.ports, JOIN_POLL_MS, this.#attempt?.done ?? Promise.resolve(undefined));
      if (error !== undefined) this.#attempt = undefined;
      if (error === Errors.UNKNOWN_MEMBER_ID) this.#memberId = '';
      if (error && !rejoinErrors.includes(error)) return { error, message: this.#hint(error) };
      if (error === Errors.NONE && this.#state === 'joining') this.#state = 'stable';
      return await this.#result(broker);
    } catch (error) {
      if (!(error instanceof PatternSyntaxError)) throw error;
      return { error: Errors.INVALID_REGULAR_EXPRESSION, message: error.message };
    }
  }

  /** A static member keeps its partitions until its session ends, so that it can restart without a rebalance. */
  async leave(broker: BrokerCalls): Promise<number> {
    this.#state = 'left';
    const { groupId, instanceId } = this.#settings;
    const memberId = this.#memberId;
    if (instanceId !== null || memberId === '') return Errors.NONE;
    const hasList = (broker.connection.versionOf('leaveGroup') ?? 0) >= 3;
    const request = hasList ? { groupId, members: [{ memberId }] } : { groupId, memberId };
    return (await broker.request('leaveGroup', request)).errorCode;
  }

  #hint(error: number): string {
    if (error !== Errors.INCONSISTENT_GROUP_PROTOCOL) return hints[error] ?? '';
    const which = this.#offered.length === 1 ? 'the assignor' : 'one of the assignors';
    return `the group's other members must be consumers that offer ${which} ${this.#offered.join(', ')}`;
  }

  get #identity() {
    const { groupId, instanceId: groupInstanceId } = this.#settings;
    return { groupId, groupInstanceId, memberId: this.#memberId };
  }

  async #sendHeartbeat(broker: BrokerCalls): Promise<number> {
    const { errorCode } = await broker.request('heartbeat', { ...this.#identity, generationId: this.#generation });
    const isLost = errorCode === Errors.ILLEGAL_GENERATION || errorCode === Errors.UNKNOWN_MEMBER_ID;
    if (isLost && this.#state !== 'left') {
      this.#state = 'joining';
      this.#generation = 0;
      return Errors.UNKNOWN_MEMBER_ID;
    }
    if (errorCode !== Errors.NONE && errorCode !== Errors.REBALANCE_IN_PROGRESS) return errorCode;
    const rebalances = errorCode === Errors.REBALANCE_IN_PROGRESS || (await this.#haveTopicsChanged(broker));
    if (rebalances && this.#state === 'stable') this.#state = 'revoking';
    return Errors.NONE;
  }

  /** A topic that the metadata lacks is added by a later heartbeat, so none of its partitions is dropped (KT7). */
  async #result({ connection }: BrokerCalls): Promise<HeartbeatResult> {
    const { sessionTimeoutMs, heartbeatIntervalMs } = this.#settings.subscription.classic!;
    const heartbeatMs = Math.min(heartbeatIntervalMs, Math.ceil(sessionTimeoutMs / 2));
    const memberEpoch = this.#generation;
    if (this.#state === 'revoking') return { memberEpoch, heartbeatMs, assignment: [], rejoins: true };
    if (this.#state !== 'stable') return { memberEpoch, heartbeatMs: REJOIN_BACKOFF_MS, assignment: undefined };
    const { topics } = this.#parts;
    const unknown = this.#assigned.map(({ topic }) => topic).filter((topic) => topics.idOf(topic) === undefined);
    if (unknown.length > 0) await topics.describe(connection, unknown);
    const assignment = this.#assigned.flatMap(({ topic, partitions }) => {
      const id = topics.idOf(topic);
      return id === undefined ? [] : [{ topicId: uuidToBytes(id), topic, partitions: [...partitions] }];
    });
    return { memberEpoch, heartbeatMs, assignment };
  }

  async #join(broker: BrokerCalls): Promise<number> {
    const { rebalanceTimeoutMs, classic } = this.#settings.subscription;
    const { requestTimeoutMs } = this.#parts.options.settings;
    this.#subscribed = await this.#pattern.topics(broker.connection);
    const metadata = writeSubscription({ topics: this.#subscribed, userData: FORMAT.userData }, FORMAT.version);
    const request = {
      ...this.#identity,
      sessionTimeoutMs: classic!.sessionTimeoutMs,
      rebalanceTimeoutMs,
      protocolType: 'consumer',
      protocols: this.#offered.map((name) => ({ name, metadata })),
    };
    // A member with an id can repeat its request on a new connection, so it need not trust a silent one for long.
    const timeoutMs = Math.min(requestTimeoutMs + (this.#memberId === '' ? rebalanceTimeoutMs : 0), INT32_MAX);
    const joined = await broker.request('joinGroup', request, timeoutMs);
    if (joined.errorCode === Errors.MEMBER_ID_REQUIRED) this.#memberId = joined.memberId;
    if (joined.errorCode !== Errors.NONE) return joined.errorCode;
    this.#memberId = joined.memberId;
    const { generationId, protocolName } = joined;
    const assignments = await this.#assignments(broker, joined);
    const sync = { ...this.#identity, generationId, protocolType: 'consumer', protocolName, assignments };
    const synced = await broker.request('syncGroup', sync);
    if (synced.errorCode !== Errors.NONE) return synced.errorCode;
    // KafkaJS assigns the topics of the group leader to every member.
    const assigned = readAssignment(synced.assignment)?.assignedPartitions ?? [];
    this.#assigned = assigned.filter(({ topic }) => this.#subscribed.includes(topic));
    const names = this.#assigned.map(({ topic }) => topic);
    await this.#parts.topics.describe(broker.connection, names);
    this.#generation = generationId;
    return Errors.NONE;
  }

  /** Only the group leader computes the assignments. */
  async #assignments(broker: BrokerCalls, joined: ResponseOf<'joinGroup'>) {
    this.#partitionCounts = undefined;
    if (joined.leader !== joined.memberId) return [];
    const members = joined.members.map((member) => ({
      ...member,
      topics: new Set(readSubscription(member.metadata)?.topics),
    }));
    const names = members.flatMap(({ topics }) => [...topics]);
    const counts = await this.#countPartitions(broker, names);
    this.#partitionCounts = counts;
    if (joined.skipAssignment) return [];
    return Array.from(assign(joined.protocolName!, members, counts), ([memberId, topics]) => {
      const assignedPartitions = Array.from(topics, ([topic, partitions]) => ({ topic, partitions }));
      const assignment = writeAssignment({ assignedPartitions, userData: FORMAT.userData }, FORMAT.version);
      return { memberId, assignment };
    });
  }

  async #countPartitions({ connection }: BrokerCalls, names: readonly string[]): Promise<Map<string, number>> {
    this.#partitionsCheckedAt = this.#parts.ports.clock.now();
    const { topics } = await this.#parts.topics.describe(connection, names);
    return new Map(topics.map(({ name, partitions }) => [name!, partitions.length]));
  }

  /** The coordinator of a classic group does not watch the topics, so the members must start the rebalance. */
  async #haveTopicsChanged(broker: BrokerCalls): Promise<boolean> {
    if ((await this.#pattern.topics(broker.connection)).join() !== this.#subscribed.join()) return true;
    const now = this.#parts.ports.clock.now();
    const before = this.#partitionCounts;
    if (before === undefined || now - this.#partitionsCheckedAt < PARTITIONS_CHECK_MS) return false;
    const counts = await this.#countPartitions(broker, [...before.keys()]);
    return counts.entries().some(([topic, count]) => count !== before.get(topic));
  }
}
