import {
  type ErrorCode,
  Errors,
  type LeaderEpoch,
  NO_EPOCH,
  NO_LEADER,
  type TopicId,
  type Uuid,
  uuidFromBytes,
  uuidToBytes,
  type WheelEntry,
} from '@moldau/core';
import { authorizeTopic } from '@moldau/metadata';
import { messages, type Sendable } from '@moldau/rpc';
import { AclResource, Operation } from '@moldau/security';
import type {
  AcknowledgeType,
  AcquiredRecords,
  ShareError,
  ShareFetchResult,
  ShareSession,
  TopicIdPartition,
} from '@moldau/share';
import { throttleOf } from '@moldau/translation';
import type { StreamSession } from '../../grpc/client-methods.ts';
import type { GrpcClient } from '../../grpc/grpc-client.ts';
import type { ApiBroker } from '../api-broker.ts';
import type { NewestBroker } from '../records/data-service.ts';
import { queueSettings } from './describe-queue.ts';

type ConsumeRequest = messages.client.ConsumeRequest;
type ConsumeResponse = Sendable<messages.client.ConsumeResponse>;
type ListedPartition = TopicIdPartition & { readonly leaderEpoch: LeaderEpoch };

/** By `RecordAcknowledgement.type`. */
const ACKNOWLEDGE_TYPES: readonly AcknowledgeType[] = ['gap', 'accept', 'release', 'reject', 'renew', 'return'];
const FETCH_WAIT_MS = 30_000;
const DELIVERY_BYTES_MAX = 4 * 1024 * 1024;
/** How often the stream compares the worker's leader epochs and settings with the broker's. */
const RECHECK_MS = 500;
const EMPTY_RESPONSE = messages.client.ConsumeResponse.create();

/**
 * The leader's end of one worker's `Queues.Consume` stream, which is its share session. While the worker has credit, a
 * fetch waits on its behalf. Every acknowledgement and every delivery is authorized by the ACLs of that moment.
 */
export class ConsumeStream implements StreamSession<ConsumeRequest> {
  readonly #broker: ApiBroker;
  readonly #client: GrpcClient;
  readonly #send: (response: ConsumeResponse) => void;
  readonly #newestBroker: () => NewestBroker;
  readonly #listed = new Map<string, ListedPartition>();
  #group = '';
  #session: ShareSession | undefined;
  #isOver = false;
  #deliveryLimit = 0;
  #delivered = 0;
  #holdsSuspect = false;
  #takesSuspectSets = false;
  #more = false;
  #fetch: { readonly maxRecords: number; cancel(): void } | undefined;
  #isFetchQueued = false;
  /** Set while the byte quota delays the next delivery. */
  #throttle: WheelEntry | undefined;
  #checkedAt = Number.NEGATIVE_INFINITY;
  #sentSettings = '';
  #sentAtWaitingLimit = '';

  constructor(
    broker: ApiBroker,
    client: GrpcClient,
    send: (response: ConsumeResponse) => void,
    newestBroker: () => NewestBroker,
  ) {
    this.#broker = broker;
    this.#client = client;
    this.#send = send;
    this.#newestBroker = newestBroker;
  }

  message(request: ConsumeRequest): void {
    if (this.#isOver) return;
    const error = this.#session === undefined ? this.#open(request) : this.#checkSession(this.#session);
    if (error !== undefined) return this.#fail(error);
    const { correlation, partitions, deliveryLimit, holdsSuspect, acknowledgements } = request;
    const throttle = throttleOf(this.#client.meter());
    const isFetchOutdated = deliveryLimit - this.#delivered < (this.#fetch?.maxRecords ?? 0);
    if (isFetchOutdated || partitions !== undefined || holdsSuspect !== this.#holdsSuspect) this.#cancelFetch();
    this.#deliveryLimit = deliveryLimit;
    this.#holdsSuspect = holdsSuspect;
    this.#takesSuspectSets = request.takesSuspectSets;
    if (partitions !== undefined) this.#list(partitions.partitions);
    const isPing = correlation > 0 && acknowledgements.length === 0;
    const isDue = partitions !== undefined || isPing || this.#broker.scheduler.now() >= this.#checkedAt + RECHECK_MS;
    const news = { ...(isDue && this.#recheck()), ...(throttle && { throttle }) };
    if (isPing) this.#push({ correlation, ...news });
    else if (Object.keys(news).length > 0) this.#push(news);
    if (acknowledgements.length > 0) this.#acknowledge(request);
    this.#queueFetch();
  }

  closed(): void {
    this.#isOver = true;
    this.#cancelFetch();
    if (this.#throttle !== undefined) this.#broker.scheduler.cancel(this.#throttle);
    this.#session?.close('disconnected', this.#broker.configuration['group.consumer.stream.grace.ms']);
  }

  #open({ group: groupId, memberId, stream: connection, client }: ConsumeRequest): ShareError | undefined {
    this.#group = groupId;
    this.#client.setClientId(client);
    const denial = this.#authorize(undefined);
    if (denial !== undefined) return denial;
    if (groupId === '' || memberId === '')
      return {
        errorCode: Errors.INVALID_REQUEST,
        errorMessage: 'the first message must name the group and the member',
      };
    const opened = this.#broker.shares.openSession({ groupId, memberId, connection, reclaimsLocks: true });
    if ('errorCode' in opened) return opened;
    this.#session = opened;
    return undefined;
  }

  #checkSession({ isOpen }: ShareSession): ShareError | undefined {
    if (isOpen) return this.#authorize(undefined);
    return {
      errorCode: Errors.SHARE_SESSION_NOT_FOUND,
      errorMessage: 'the share session has ended; open another stream',
    };
  }

  /** Needs READ on the group, and on the topic if one is given. */
  #authorize(topicId: TopicId | undefined): ShareError | undefined {
    const { access, image } = this.#broker;
    const authorizer = access.forRequest(this.#client.requester, 'Consume');
    if (authorizer === undefined) return undefined;
    const denial = authorizer.authorize(Operation.READ, AclResource.GROUP, this.#group);
    return denial ?? (topicId && authorizeTopic({ authorizer, image }, Operation.READ, '', topicId));
  }

  /** The worker ends the stream when it has read the error. */
  #fail({ errorCode: error, errorMessage: message }: ShareError): void {
    this.closed();
    this.#send({ ...EMPTY_RESPONSE, error, message });
  }

  #push(fields: Partial<ConsumeResponse>): void {
    if (!this.#isOver)
      this.#send({ ...EMPTY_RESPONSE, more: this.#more, newestBroker: this.#newestBroker(), ...fields });
  }

  /** `#recheck` must follow, because it is what lets a partition into the session. */
  #list(partitions: readonly messages.client.ConsumedPartition[]): void {
    const before = new Map(this.#listed);
    this.#listed.clear();
    for (const { topicId, partition, leaderEpoch } of partitions) {
      const listed = { topicId: uuidFromBytes(topicId), partition, leaderEpoch: leaderEpoch as LeaderEpoch };
      this.#listed.set(keyOf(listed), listed);
    }
    for (const [key, partition] of before) if (!this.#listed.has(key)) this.#session!.remove(partition);
  }

  /**
   * Returns what the worker must learn. A worker without credit has no fetch that could notice a change of leader, and
   * it has only seconds to present its locks to the new one.
   */
  #recheck(): Partial<ConsumeResponse> {
    this.#checkedAt = this.#broker.scheduler.now();
    const dropped: messages.client.DroppedPartition[] = [];
    for (const listed of this.#listed.values()) {
      const error = this.#authorize(listed.topicId)?.errorCode ?? this.#checkLeader(listed);
      if (error === Errors.NONE) this.#session!.add(listed);
      else dropped.push(this.#drop(listed, error));
    }
    const settings = queueSettings(this.#broker, this.#group);
    const previous = this.#sentSettings;
    this.#sentSettings = JSON.stringify(settings);
    return {
      ...(dropped.length > 0 && { dropped }),
      ...(this.#sentSettings !== previous && { settings }),
      ...this.#checkWaitingLimit(),
    };
  }

  #checkWaitingLimit(): Partial<ConsumeResponse> {
    const stalled = [...this.#broker.shares.statuses(this.#group)].flatMap(
      (status) => (status.stall === 'waiting-limit' && this.#listed.get(keyOf(status))) || [],
    );
    const previous = this.#sentAtWaitingLimit;
    this.#sentAtWaitingLimit = stalled.map(keyOf).join();
    if (this.#sentAtWaitingLimit === previous) return {};
    return { atWaitingLimit: { partitions: stalled.map((each) => ({ ...each, topicId: uuidToBytes(each.topicId) })) } };
  }

  #checkLeader({ topicId, partition, leaderEpoch }: ListedPartition): ErrorCode {
    const { image, replicas } = this.#broker;
    if (!image.topics.has(topicId)) return Errors.UNKNOWN_TOPIC_ID;
    return replicas.partition(topicId, partition)?.checkLeader(leaderEpoch) ?? Errors.NOT_LEADER_OR_FOLLOWER;
  }

  #drop(dropped: TopicIdPartition, error: ErrorCode): messages.client.DroppedPartition {
    const { topicId, partition } = dropped;
    this.#listed.delete(keyOf(dropped));
    this.#session!.remove(dropped);
    const hasMoved = error === Errors.NOT_LEADER_OR_FOLLOWER || error === Errors.FENCED_LEADER_EPOCH;
    const { leader = NO_LEADER, leaderEpoch = NO_EPOCH } =
      (hasMoved && this.#broker.image.partition(topicId, partition)) || {};
    return { topicId: uuidToBytes(topicId), partition, error, leader, leaderEpoch };
  }

  /** Each range counts on its own, so that one lost lock does not fail the others. */
  #acknowledge({ correlation, acknowledgements }: ConsumeRequest): void {
    const acknowledgementErrors = acknowledgements.map((): number => Errors.NONE);
    const denials = new Map<TopicId, ShareError | undefined>();
    const order = new RangeOrder();
    let undecided = acknowledgements.length;
    for (const [index, range] of acknowledgements.entries()) {
      const decided = (error?: Pick<ShareError, 'errorCode'>) => {
        acknowledgementErrors[index] = error?.errorCode ?? Errors.NONE;
        if (--undecided === 0 && correlation > 0) this.#push({ correlation, acknowledgementErrors });
      };
      const { partition, firstOffset, lastOffset, deliveryCount, stateId, recordLeaderEpoch, delayMs, reason } = range;
      const topicId = uuidFromBytes(range.topicId);
      if (!denials.has(topicId)) denials.set(topicId, this.#authorize(topicId));
      const type = ACKNOWLEDGE_TYPES[range.type];
      const isValid = type !== undefined && order.admits({ topicId, partition }, firstOffset, lastOffset);
      const rejection = denials.get(topicId) ?? (isValid ? undefined : { errorCode: Errors.INVALID_REQUEST });
      if (rejection !== undefined) {
        decided(rejection);
        continue;
      }
      const delivery = { stateId: stateId as Uuid, deliveryCount, recordEpoch: recordLeaderEpoch as LeaderEpoch };
      const details = { delayMs: delayMs < 0 ? undefined : delayMs, reason: reason || undefined };
      const acknowledgement = { firstOffset, lastOffset, type: type!, delivery, ...details };
      this.#session!.acknowledge({ topicId, partition }, [acknowledgement], this.#client.guard(decided));
    }
  }

  #cancelFetch(): void {
    this.#fetch?.cancel();
    this.#fetch = undefined;
  }

  get #mayFetch(): boolean {
    const hasDemand = this.#deliveryLimit > this.#delivered && this.#listed.size > 0;
    return hasDemand && !this.#isOver && this.#fetch === undefined && this.#throttle === undefined;
  }

  /** The fetch starts in the stream's own turn, and not while the worker is behind with reading. */
  #queueFetch(): void {
    if (this.#isFetchQueued || !this.#mayFetch) return;
    this.#isFetchQueued = true;
    this.#client.continueWith(() => {
      this.#isFetchQueued = false;
      if (this.#mayFetch) this.#startFetch(this.#session!);
    });
  }

  #startFetch(session: ShareSession): void {
    const ended = this.#checkSession(session);
    if (ended !== undefined) return this.#fail(ended);
    const { waitMs, bytesMax } = this.#broker.quotas.delivered(this.#client.requester, 0);
    if (waitMs > 0) return this.#pause(waitMs);
    const maxRecords = this.#deliveryLimit - this.#delivered;
    const request = {
      // The worker has set slots aside for the backlog, so it must learn at once if other workers have taken that.
      maxWaitMs: this.#more ? 0 : FETCH_WAIT_MS,
      minBytes: 1,
      maxBytes: Math.max(Math.min(bytesMax, DELIVERY_BYTES_MAX), 1),
      memory: this.#client.responses,
      maxRecords,
      isRecordLimit: true,
      takesIsolated: !this.#holdsSuspect,
      takesSuspectSets: this.#takesSuspectSets,
      authorize: (topicId: TopicId) => this.#authorize(topicId),
    };
    const fetch = { maxRecords, cancel: () => {} };
    this.#fetch = fetch;
    const started = session.fetch(
      request,
      this.#client.guard((results) => this.#deliver(results, maxRecords)),
    );
    fetch.cancel = () => started.cancel();
  }

  #deliver(results: readonly ShareFetchResult[], maxRecords: number): void {
    const { quotas, traffic } = this.#broker;
    this.#fetch = undefined;
    const deliveries: Sendable<messages.client.DeliveredRecords>[] = [];
    const dropped: messages.client.DroppedPartition[] = [];
    const before = { more: this.#more, delivered: this.#delivered };
    let bytes = 0;
    this.#more = false;
    for (const result of results) {
      if ('error' in result) {
        if (STREAM_ERRORS.has(result.error.errorCode)) return this.#fail(result.error);
        dropped.push(this.#drop(result, result.error.errorCode));
        continue;
      }
      const { acquired } = result;
      const records = acquired.ranges.reduce((sum, range) => sum + range.lastOffset - range.firstOffset + 1, 0);
      traffic.fetched(result.topicId, acquired.bytes, records);
      bytes += acquired.bytes;
      this.#delivered += records;
      this.#more ||= acquired.hasMore;
      deliveries.push(deliveryOf(result, acquired));
    }
    // The fetch has not looked at the other partitions.
    this.#more ||= this.#delivered - before.delivered >= maxRecords && deliveries.length < this.#listed.size;
    const { waitMs } = quotas.delivered(this.#client.requester, bytes);
    this.#client.responses.charge(results.flatMap((result) => ('acquired' in result ? result.acquired.batches : [])));
    if (results.length > 0 || before.more) this.#push({ deliveries, dropped });
    if (waitMs > 0) this.#pause(waitMs);
    else this.#queueFetch();
  }

  #pause(ms: number): void {
    const { scheduler } = this.#broker;
    const expired = () => {
      this.#throttle = undefined;
      this.#queueFetch();
    };
    if (!this.#isOver) this.#throttle = scheduler.after(ms, { expired });
    // The worker should use its slots for other brokers meanwhile.
    if (!this.#more) return;
    this.#more = false;
    this.#push({});
  }
}

/** A range costs as much as the locks in it, so one message may not cover the same locks again and again. */
class RangeOrder {
  readonly #lastOffsets = new Map<string, number>();

  admits(partition: TopicIdPartition, firstOffset: number, lastOffset: number): boolean {
    if (lastOffset <= firstOffset) return true;
    if (firstOffset < (this.#lastOffsets.get(keyOf(partition)) ?? 0)) return false;
    this.#lastOffsets.set(keyOf(partition), lastOffset);
    return true;
  }
}

/** A fetch reports these for a partition, but they concern the whole stream. */
const STREAM_ERRORS: ReadonlySet<number> = new Set([Errors.GROUP_AUTHORIZATION_FAILED, Errors.UNSUPPORTED_VERSION]);

function keyOf({ topicId, partition }: TopicIdPartition): string {
  return `${topicId}${partition}`;
}

/** The holds of the batches are dropped, because a stream does not report when it has written them. */
function deliveryOf(
  { topicId, partition }: TopicIdPartition,
  { stateId, ranges, batches, isIsolated }: AcquiredRecords,
): Sendable<messages.client.DeliveredRecords> {
  const acquired = ranges.map(({ firstOffset, lastOffset, deliveryCount, recordEpoch }) => {
    return { firstOffset, lastOffset, deliveryCount, recordLeaderEpoch: recordEpoch, suspect: isIsolated };
  });
  return { topicId: uuidToBytes(topicId), partition, stateId, acquired, records: batches };
}
