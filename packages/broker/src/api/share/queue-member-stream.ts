import { Errors, uuidToBytes } from '@moldau/core';
import type { RequestOf, ResponseOf } from '@moldau/kafka-protocol';
import { messages, type Sendable } from '@moldau/rpc';
import { AclResource, Operation } from '@moldau/security';
import type { StreamSession } from '../../grpc/client-methods.ts';
import type { GrpcClient } from '../../grpc/grpc-client.ts';
import type { ApiBroker } from '../api-broker.ts';
import { type GroupShardHost, leaveAfterGrace } from '../groups/leave-after-grace.ts';

type MemberRequest = messages.client.MemberRequest;
type MemberResponse = messages.client.MemberResponse;
type Identity = Pick<RequestOf<'shareGroupHeartbeat'>, 'groupId' | 'memberId' | 'rackId'>;

const LEAVE_GROUP_EPOCH = -1;
/** A member sends its next heartbeat only after a response, so more than these are a fault of the client. */
const WAITING_MAX = 16;

/**
 * The broker's end of the gRPC stream of one share group member. It forwards the member's heartbeats to the coordinator,
 * one at a time, and pushes a new assignment as soon as the group has one.
 */
export class QueueMemberStream implements StreamSession<MemberRequest> {
  readonly #broker: ApiBroker;
  readonly #client: GrpcClient;
  readonly #send: (response: Sendable<MemberResponse>) => void;
  readonly #waiting: MemberRequest[] = [];
  #member: Identity | undefined;
  #topics: readonly string[] | null = null;
  /** The member epoch last sent to the member; undefined before it has joined and after it has left. */
  #epoch: number | undefined;
  /** The coordinator instance that received the member's last heartbeat; undefined after the member has left. */
  #shard: GroupShardHost | undefined;
  /** The member may have missed an assignment, which the coordinator repeats only for a heartbeat with the topics. */
  #needsFullHeartbeat = true;
  #isHeartbeatInFlight = false;
  #needsRefresh = false;
  #unwatch: (() => void) | undefined;

  constructor(broker: ApiBroker, client: GrpcClient, send: (response: Sendable<MemberResponse>) => void) {
    this.#broker = broker;
    this.#client = client;
    this.#send = send;
  }

  message(request: MemberRequest): void {
    if (this.#member === undefined) this.#begin(request);
    if (request.heartbeat === 0) return;
    if (this.#waiting.push(request) > WAITING_MAX) return this.#client.abort('too many heartbeats await a response');
    this.#processNext();
  }

  closed(): void {
    this.#unwatch?.();
    if (this.#shard === undefined) return;
    const { requester } = this.#client;
    // This request bypasses the usual authorization, so it needs the check unless a heartbeat has already succeeded.
    const permissions = this.#broker.access.forRequest(requester, 'ShareGroupHeartbeat')?.permissions;
    if (
      this.#epoch === undefined &&
      permissions?.may(Operation.READ, AclResource.GROUP, this.#member!.groupId) === false
    )
      return;
    const request = { ...this.#member!, memberEpoch: LEAVE_GROUP_EPOCH, subscribedTopicNames: null };
    leaveAfterGrace(this.#broker, this.#shard, 'shareGroupHeartbeat', request, requester);
  }

  #begin({ group: groupId, memberId, stream, clientId, rack }: MemberRequest): void {
    this.#member = { groupId, memberId, rackId: rack || null };
    this.#client.requester = { ...this.#client.requester, clientId, connection: stream, reconnectsPromptly: true };
    this.#unwatch = this.#broker.groups.watchers.watch(groupId, () => {
      this.#needsRefresh = true;
      this.#processNext();
    });
  }

  #processNext(): void {
    if (this.#isHeartbeatInFlight) return;
    const request = this.#waiting.shift();
    if (request !== undefined) {
      this.#needsFullHeartbeat ||= request.subscription !== undefined;
      this.#topics = request.subscription?.topics ?? this.#topics;
      this.#heartbeat(request.heartbeat, request.memberEpoch);
    } else if (this.#needsRefresh && this.#epoch !== undefined) this.#heartbeat(0, this.#epoch);
  }

  /** The number 0 marks a heartbeat of this broker, whose response the member gets only if something has changed. */
  #heartbeat(number: number, memberEpoch: number): void {
    const shard = this.#broker.groups.shards.of(this.#member!.groupId);
    if (typeof shard === 'object') this.#shard = shard;
    this.#isHeartbeatInFlight = true;
    this.#needsRefresh = false;
    const request = {
      ...this.#member!,
      memberEpoch,
      subscribedTopicNames: this.#needsFullHeartbeat ? this.#topics : null,
    };
    this.#client.enqueue(() =>
      this.#client.call('shareGroupHeartbeat', request, (response) => {
        this.#isHeartbeatInFlight = false;
        this.#needsFullHeartbeat = response.errorCode !== Errors.NONE;
        if (number > 0 || response.errorCode !== Errors.NONE || response.assignment !== null)
          this.#respond(number, response);
        this.#processNext();
      }),
    );
  }

  #respond(heartbeat: number, response: ResponseOf<'shareGroupHeartbeat'>): void {
    const { errorCode: error, errorMessage, memberEpoch, heartbeatIntervalMs: heartbeatMs, assignment } = response;
    if (error === Errors.NONE) this.#epoch = memberEpoch < 0 ? undefined : memberEpoch;
    if (error === Errors.NONE && memberEpoch < 0) this.#shard = undefined;
    const topics = assignment?.topicPartitions.flatMap(({ topicId, partitions }) => {
      const topic = this.#broker.image.topics.get(topicId)?.name;
      return topic === undefined ? [] : [{ topicId: uuidToBytes(topicId), topic, partitions: [...partitions] }];
    });
    const fields = { heartbeat, error, message: errorMessage ?? '', memberEpoch, heartbeatMs };
    this.#send(messages.client.MemberResponse.create({ ...fields, ...(topics && { assignment: { topics } }) }));
  }
}
