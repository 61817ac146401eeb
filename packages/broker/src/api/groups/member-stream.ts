import type { WheelEntry } from '@moldau/core';
import { Errors, type Instant, uuidFromBytes, uuidToBytes } from '@moldau/core';
import type { RequestOf, ResponseOf } from '@moldau/kafka-protocol';
import { messages, type Sendable } from '@moldau/rpc';
import { AclResource, Operation } from '@moldau/security';
import type { Conversation } from '../../grpc/client-methods.ts';
import type { GrpcClient } from '../../grpc/grpc-client.ts';
import type { ApiBroker } from '../api-broker.ts';
import { groupCaller } from './group-calls.ts';
import { type GroupShardHost, leaveAfterGrace } from './leave-after-grace.ts';

type MemberRequest = messages.client.MemberRequest;
type MemberResponse = messages.client.MemberResponse;
type Heartbeat = RequestOf<'consumerGroupHeartbeat'>;
type Identity = Pick<Heartbeat, 'groupId' | 'memberId' | 'instanceId' | 'rackId'>;
type HeartbeatAnswer = ResponseOf<'consumerGroupHeartbeat'>;

const { MemberResponse, MemberOffsetError } = messages.client;
const LEAVING = -1;
/** Of a static member, whose place is kept for a while. */
const AWAY = -2;

/** Heartbeats that a member may leave out before its stream speaks for it. */
const MISSED = 2;

/**
 * One stream of one member. Besides answering it asks the coordinator for the member as soon as there may be news. One
 * heartbeat is in work at a time, and none is made for a member that has not yet answered to what it was told last: it
 * would fall two steps behind, and end.
 *
 * A member whose handler keeps its only thread busy says nothing. While the connection lives, its stream reports for it, up to
 * its rebalance timeout. Not when it owes an answer: systems do not notice for a long time that a machine is gone to which
 * something is on its way.
 */
export class MemberStream implements Conversation<MemberRequest> {
  readonly #broker: ApiBroker;
  readonly #client: GrpcClient;
  readonly #send: (response: Sendable<MemberResponse>) => void;
  readonly #waiting: MemberRequest[] = [];
  #member: Identity | undefined;
  /** As the member was told; undefined before it has joined and after it has left. */
  #epoch: number | undefined;
  /** The shard that the member's last heartbeat went to; undefined after the member has left. */
  #shard: GroupShardHost | undefined;
  #subscription: MemberRequest['subscription'];
  /**
   * An error response hides any change of the assignment. The coordinator repeats an unchanged assignment only for a
   * heartbeat with all fields, so the stream adds the subscription until one of the member's heartbeats succeeds.
   */
  #needsFullHeartbeat = false;
  #isAsking = false;
  #owesAnswer = false;
  #hasNews = false;
  #unwatch: (() => void) | undefined;
  #isOpen = true;
  #heardAt = 0 as Instant;
  /** How long the member may work without a word. */
  #patienceMs = 0;
  #silenceCheck: WheelEntry | undefined;

  constructor(broker: ApiBroker, client: GrpcClient, send: (response: Sendable<MemberResponse>) => void) {
    this.#broker = broker;
    this.#client = client;
    this.#send = send;
  }

  message(request: MemberRequest): void {
    if (this.#member === undefined) this.#begin(request);
    this.#heardAt = this.#broker.scheduler.now();
    this.#patienceMs = request.subscription?.rebalanceTimeoutMs ?? this.#patienceMs;
    if (request.commit > 0) this.#commit(request);
    if (request.heartbeat === 0) return;
    this.#waiting.push(request);
    this.#goOn();
  }

  closed(): void {
    this.#isOpen = false;
    this.#unwatch?.();
    if (this.#silenceCheck !== undefined) this.#broker.scheduler.cancel(this.#silenceCheck);
    if (this.#shard === undefined || (this.#epoch === undefined && !this.#mayReadGroup())) return;
    const memberEpoch = this.#member!.instanceId === null ? LEAVING : AWAY;
    const request: Heartbeat = { ...UNCHANGED, ...this.#member!, memberEpoch };
    leaveAfterGrace(this.#broker, this.#shard, request, groupCaller({ by: this.#client.by, apiVersion: 1 }));
  }

  /** The leave bypasses the request gate, and without a successful heartbeat nothing has authorized this client. */
  #mayReadGroup(): boolean {
    const judge = this.#broker.access.judge(this.#client.by, 'ConsumerGroupHeartbeat');
    return judge?.rights.may(Operation.READ, AclResource.GROUP, this.#member!.groupId) ?? true;
  }

  #begin({ group: groupId, memberId, stream, instanceId, clientId, rack }: MemberRequest): void {
    this.#member = { groupId, memberId, instanceId: instanceId || null, rackId: rack || null };
    this.#client.by = { ...this.#client.by, clientId, connection: stream, reconnectsPromptly: true };
    this.#unwatch = this.#broker.groups.watchers.watch(groupId, () => {
      this.#hasNews = true;
      this.#goOn();
    });
  }

  #goOn(): void {
    if (this.#isAsking) return;
    const request = this.#waiting.shift();
    if (request !== undefined) return this.#beat(request);
    if (!this.#hasNews || this.#owesAnswer || this.#epoch === undefined) return;
    this.#ask({ ...UNCHANGED, memberEpoch: this.#epoch }, (answer) => {
      const isNews = answer.errorCode !== Errors.NONE || answer.memberEpoch !== this.#epoch;
      if (isNews || answer.assignment !== null) this.#tell(0, answer);
    });
  }

  #beat({ heartbeat, memberEpoch, subscription: sent, held }: MemberRequest): void {
    if (memberEpoch === this.#epoch) this.#owesAnswer = false;
    this.#subscription = sent ?? this.#subscription;
    const subscription = this.#needsFullHeartbeat ? this.#subscription : sent;
    const request = {
      memberEpoch,
      rebalanceTimeoutMs: subscription?.rebalanceTimeoutMs ?? -1,
      subscribedTopicNames: subscription?.topics ?? null,
      subscribedTopicRegex: subscription?.pattern || null,
      topicPartitions: held?.topics.map(({ topicId, partitions }) => ({ topicId: uuidFromBytes(topicId), partitions })),
    };
    this.#ask({ ...UNCHANGED, ...request, topicPartitions: request.topicPartitions ?? null }, (answer) =>
      this.#tell(heartbeat, answer),
    );
  }

  #ask(request: Omit<Heartbeat, keyof Identity>, done: (answer: HeartbeatAnswer) => void): void {
    const shard = this.#broker.groups.shards.of(this.#member!.groupId);
    if (typeof shard === 'object') this.#shard = shard;
    this.#isAsking = true;
    this.#hasNews = false;
    this.#client.take(() =>
      this.#client.ask('consumerGroupHeartbeat', { ...request, ...this.#member! }, (answer) => {
        this.#isAsking = false;
        done(answer);
        this.#goOn();
      }),
    );
  }

  #tell(heartbeat: number, answer: HeartbeatAnswer): void {
    const { errorCode: error, errorMessage, memberEpoch, heartbeatIntervalMs: heartbeatMs, assignment } = answer;
    if (error !== Errors.NONE || heartbeat > 0) this.#needsFullHeartbeat = error !== Errors.NONE;
    if (error === Errors.NONE) {
      this.#owesAnswer ||= assignment !== null || (memberEpoch !== this.#epoch && heartbeat === 0);
      this.#epoch = memberEpoch < 0 ? undefined : memberEpoch;
      if (memberEpoch < 0) this.#shard = undefined;
      if (this.#isOpen) this.#silenceCheck ??= this.#checkSilence(heartbeatMs * MISSED);
    }
    const { image } = this.#broker;
    const topics = assignment?.topicPartitions.flatMap(({ topicId, partitions }) => {
      const topic = image.topics.get(topicId)?.name;
      return topic === undefined ? [] : [{ topicId: uuidToBytes(topicId), topic, partitions: [...partitions] }];
    });
    const told = { heartbeat, error, message: errorMessage ?? '', memberEpoch, heartbeatMs };
    this.#send(MemberResponse.create({ ...told, ...(topics && { assignment: { topics } }) }));
  }

  #checkSilence(ms: number): WheelEntry {
    const { scheduler } = this.#broker;
    const expired = (now: Instant) => {
      const silence = now - this.#heardAt;
      if (silence >= ms && silence < this.#patienceMs) {
        this.#client.by = { ...this.#client.by, reconnectsPromptly: false };
        this.#hasNews = true;
        this.#goOn();
      }
      this.#silenceCheck = this.#checkSilence(ms);
    };
    return scheduler.at((scheduler.now() + ms) as Instant, { expired });
  }

  #commit({ commit, memberEpoch, offsets }: MemberRequest): void {
    const { groupId, memberId, instanceId } = this.#member!;
    const topics = offsets.map(({ topic: name, topicId, partition: partitionIndex, offset, leaderEpoch }) => {
      const committed = { committedOffset: offset, committedLeaderEpoch: leaderEpoch, committedMetadata: '' };
      return { name, topicId: uuidFromBytes(topicId), partitions: [{ partitionIndex, ...committed }] };
    });
    const request = { groupId, memberId, groupInstanceId: instanceId, generationIdOrMemberEpoch: memberEpoch, topics };
    this.#client.ask('offsetCommit', request, (answer) => {
      const errors = answer.topics.flatMap(({ name: topic, partitions }) =>
        partitions
          .filter(({ errorCode }) => errorCode !== Errors.NONE)
          .map(({ partitionIndex: partition, errorCode: error }) =>
            MemberOffsetError.create({ topic, partition, error }),
          ),
      );
      this.#send(MemberResponse.create({ commit, errors }));
    });
  }
}

const UNCHANGED = {
  rebalanceTimeoutMs: -1,
  subscribedTopicNames: null,
  subscribedTopicRegex: null,
  serverAssignor: null,
  topicPartitions: null,
} as const;
