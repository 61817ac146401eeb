import {
  type BrokerEpoch,
  type DeadlineScheduler,
  Errors,
  type Expiring,
  type Hold,
  type Instant,
  type IterationTask,
  instantAfter,
  type LeaderEpoch,
  type NodeId,
  type Offset,
  pushAll,
  type TopicId,
  totalLength,
  uuidFromBytes,
  type WheelEntry,
} from '@moldau/core';
import type { messages, TypedHandler, TypedStream } from '@moldau/rpc';
import type { Partition } from '../partition.ts';
import type { PeerBrokers } from '../peer-brokers.ts';
import type { ReplicationQuota } from '../replication-quota.ts';
import type { CopyLimits } from './copy-throttle.ts';
import { FollowedPartition, type PartitionUpdate } from './followed-partition.ts';
import type { FollowerStream } from './prove-leadership.ts';
import type { FollowerReport } from './replica-progress.ts';

type Request = messages.peer.ReplicaFetchRequest;
type Response = messages.peer.ReplicaFetchResponse;

/** What a fetch session needs from its broker. */
export interface ReplicaSource {
  partition(topicId: TopicId, partition: number): Partition | undefined;
  readonly peers: Pick<PeerBrokers, 'seen' | 'disconnected'>;
  /** Limits the bytes that this broker sends to throttled replicas. */
  readonly throttle: CopyLimits & { readonly leader: ReplicationQuota };
  /** The current session of each follower. */
  readonly sessions: Map<NodeId, FollowerStream>;
  /** Whether this broker redirects consumers to followers (KIP-392), which then need each high watermark at once. */
  readonly hasReplicaSelector: boolean;
}

/** Caps the follower's `maxBytes`, because a larger response would block the stream for too long. */
const RESPONSE_BYTES_MAX = 1024 * 1024;
/** The limit on concurrent disk reads. Loaded records must stay in memory until they are sent. */
const LOADS_MAX = 4;
/** How long an update that has only offsets waits for a response with records. Its own message would cost as much. */
const OFFSETS_LINGER_MS = 10;

/**
 * The leader's side of the Replication stream to one follower (see replication.proto). The session remembers the
 * follower's offsets, watches the partitions, and sends only those that changed. One response is in flight at a time,
 * so changes accumulate for the next.
 */
export class ReplicaFetchSession implements TypedHandler<Request>, IterationTask, Expiring, FollowerStream {
  readonly #source: ReplicaSource;
  readonly #scheduler: DeadlineScheduler;
  readonly #stream: TypedStream<Response>;
  readonly #waitMaxMs: number;
  readonly #followed = new Map<number, FollowedPartition>();
  readonly #byPartition = new Map<Partition | undefined, FollowedPartition>();
  /** The partitions that may have an update, oldest first. */
  readonly #ready = new Set<FollowedPartition>();
  /** The partitions whose updates wait for the replication quota. */
  readonly #throttled = new Set<FollowedPartition>();
  #throttleEnd: WheelEntry | undefined;
  readonly #loading = new Set<FollowedPartition>();
  #follower: Pick<FollowerReport, 'replicaId' | 'brokerEpoch' | 'takesGaps'> | undefined;
  #maxBytes = RESPONSE_BYTES_MAX;
  #responses = 0;
  #acked = 0;
  /** The partitions in the unacknowledged response. */
  #inFlight: FollowedPartition[] = [];
  /**
   * References that keep the pooled memory of the unacknowledged response from being reused. Only the follower's
   * acknowledgment proves that no socket still reads it, so they are never released if the stream ends first.
   */
  readonly #holds: Hold[] = [];
  /** The updates with only offsets that are not sent yet, by key. A later update of a partition replaces its earlier one. */
  readonly #lingering = new Map<number, PartitionUpdate>();
  #lingerEnd: WheelEntry | undefined;
  #heartbeat: WheelEntry | undefined;
  /** The callbacks of `probe` that wait for the next response to be sent, and then for its acknowledgment. */
  #queuedProbes: ((isAlive: boolean) => void)[] = [];
  #sentProbes: ((isAlive: boolean) => void)[] = [];
  #closed = false;

  /** After `waitMaxMs` without an update, an empty response serves as a heartbeat in both directions. */
  constructor(source: ReplicaSource, scheduler: DeadlineScheduler, stream: TypedStream<Response>, waitMaxMs: number) {
    this.#source = source;
    this.#scheduler = scheduler;
    this.#stream = stream;
    this.#waitMaxMs = waitMaxMs;
  }

  message(request: Request): void {
    if (this.#closed) return;
    const now = this.#scheduler.now();
    // Make this the follower's current session on every request, not only on the first, because a delayed request on an
    // older stream may have replaced it.
    this.#source.sessions.set(request.replicaId as NodeId, this);
    this.#follower ??= {
      replicaId: request.replicaId as NodeId,
      brokerEpoch: request.brokerEpoch as BrokerEpoch,
      takesGaps: request.takesGaps,
    };
    const { replicaId, brokerEpoch } = this.#follower;
    if (!this.#source.peers.seen(replicaId, brokerEpoch, now, this)) {
      this.#rejectStaleBroker();
      return;
    }
    if (request.maxBytes > 0) this.#maxBytes = Math.min(request.maxBytes, RESPONSE_BYTES_MAX);
    for (const key of request.forgotten) this.#forget(key);
    for (const partition of request.partitions) this.#handlePartition(partition, this.#follower, now);
    if (request.acked === this.#responses) this.#acknowledged();
    if (this.#acked === this.#responses)
      this.#heartbeat ??= this.#scheduler.at(instantAfter(now, this.#waitMaxMs), this);
    this.#scheduler.atIterationEnd(this);
  }

  probe(done: (isAlive: boolean) => void): void {
    if (this.#closed) return done(false);
    this.#queuedProbes.push(done);
    if (this.#acked === this.#responses) this.#scheduler.atIterationEnd(this);
  }

  follows(partition: Partition, leaderEpoch: LeaderEpoch): boolean {
    return this.#byPartition.get(partition)?.isOf(partition, leaderEpoch) ?? false;
  }

  closed(): void {
    if (this.#closed) return;
    this.#closed = true;
    if (this.#follower !== undefined) {
      const { replicaId } = this.#follower;
      this.#source.peers.disconnected(replicaId, this);
      if (this.#source.sessions.get(replicaId) === this) this.#source.sessions.delete(replicaId);
    }
    for (const key of [...this.#followed.keys()]) this.#forget(key);
    this.#cancelHeartbeat();
    for (const entry of [this.#throttleEnd, this.#lingerEnd]) if (entry !== undefined) this.#scheduler.cancel(entry);
    for (const done of [...this.#sentProbes.splice(0), ...this.#queuedProbes.splice(0)]) done(false);
  }

  onIterationEnd(now: Instant): void {
    if (!this.#closed && this.#acked === this.#responses) this.#respond(this.#queuedProbes.length > 0, now);
  }

  expired(now: Instant): void {
    this.#heartbeat = undefined;
    if (!this.#closed && this.#acked === this.#responses) this.#respond(true, now);
  }

  #handlePartition(
    reported: messages.peer.ReplicaPartition,
    follower: Pick<FollowerReport, 'replicaId' | 'brokerEpoch' | 'takesGaps'>,
    now: Instant,
  ): void {
    if (reported.topicId.length === 16) {
      this.#forget(reported.key);
      const partition = this.#source.partition(uuidFromBytes(reported.topicId), reported.partition);
      const added = new FollowedPartition(reported.key, partition, (followed) => this.#changed(followed));
      this.#followed.set(reported.key, added);
      this.#byPartition.set(partition, added);
    }
    const followed = this.#followed.get(reported.key);
    if (followed === undefined) return; // The follower never registered this key.
    const report: FollowerReport = {
      ...follower,
      leaderEpoch: reported.leaderEpoch as LeaderEpoch,
      lastFetchedEpoch: reported.lastFetchedEpoch as LeaderEpoch,
      logStartOffset: reported.logStartOffset as Offset,
      logEndOffset: reported.fetchOffset as Offset,
      writtenOffset: Math.min(reported.writtenOffset, reported.fetchOffset) as Offset,
      flushedOffset: Math.min(reported.flushedOffset, reported.fetchOffset) as Offset,
      highWatermark: reported.highWatermark as Offset,
    };
    followed.report(report, now);
    this.#ready.add(followed);
  }

  /** The follower has acknowledged the response. Records that it did not append are sent again. */
  #acknowledged(): void {
    this.#acked = this.#responses;
    for (const followed of this.#inFlight) if (!followed.forgotten) this.#ready.add(followed);
    this.#inFlight = [];
    for (const hold of this.#holds.splice(0)) hold.release();
    for (const done of this.#sentProbes.splice(0)) done(true);
  }

  #changed(followed: FollowedPartition): void {
    this.#ready.add(followed);
    if (this.#acked === this.#responses) this.#scheduler.atIterationEnd(this);
  }

  #respond(evenEmpty: boolean, now: Instant): void {
    const quota = this.#source.throttle.leader;
    const { takesRegions = false } = this.#stream;
    const partitions: PartitionUpdate[] = [];
    let remainingBytes = this.#maxBytes;
    for (const followed of this.#inTurn()) {
      const { isThrottled } = followed;
      const copy = followed.copyThrottle(this.#source.throttle);
      const pausedUntil =
        (isThrottled ? quota.pausedUntil(now) : undefined) ?? copy?.pausedUntil(followed.partition!.producedBytes, now);
      if (pausedUntil !== undefined) {
        this.#throttle(followed, pausedUntil);
        continue;
      }
      const update = followed.nextUpdate(remainingBytes, remainingBytes === this.#maxBytes, takesRegions);
      if (update === 'large') break; // The batch starts the next response, where it may exceed the size limit.
      if (update === 'cold') {
        this.#load(followed);
        continue;
      }
      this.#ready.delete(followed);
      if (update !== undefined) {
        partitions.push(update);
        this.#lingering.delete(followed.key);
        this.#inFlight.push(followed);
        pushAll(this.#holds, update.holds ?? []);
        const bytes = recordBytes(update);
        remainingBytes -= bytes;
        if (isThrottled) quota.charge(bytes, now);
        copy?.charge(bytes, now);
      }
    }
    if (partitions.length === 0 && !evenEmpty) return;
    if (evenEmpty || !partitions.every(isOffsetsOnly)) {
      this.#cancelHeartbeat();
      this.#responses++;
      this.#sentProbes = this.#queuedProbes;
      this.#queuedProbes = [];
    } else {
      this.#inFlight = [];
      if (!this.#source.hasReplicaSelector) return this.#linger(partitions);
    }
    this.#send(partitions);
  }

  /**
   * The ready partitions in the order in which they may fill the next response. Producers wait for those that are in
   * sync, so these come first in every other response, however many others catch up.
   */
  #inTurn(): FollowedPartition[] {
    const [first, second]: [FollowedPartition[], FollowedPartition[]] = [[], []];
    const favorsCatchUp = this.#responses % 2 === 1;
    for (const followed of this.#ready) (followed.isCatchingUp === favorsCatchUp ? first : second).push(followed);
    return first.concat(second);
  }

  #linger(updates: readonly PartitionUpdate[]): void {
    for (const update of updates) this.#lingering.set(update.key, update);
    this.#lingerEnd ??= this.#scheduler.after(OFFSETS_LINGER_MS, {
      expired: () => {
        this.#lingerEnd = undefined;
        if (this.#lingering.size > 0) this.#send([]);
      },
    });
  }

  #send(partitions: PartitionUpdate[]): void {
    for (const update of this.#lingering.values()) partitions.push(update);
    this.#lingering.clear();
    if (this.#lingerEnd !== undefined) this.#scheduler.cancel(this.#lingerEnd);
    this.#lingerEnd = undefined;
    this.#stream.send({ number: this.#responses, partitions, error: Errors.NONE });
  }

  /** Loads records from disk. The partition stays ready, and is checked again when any load completes. */
  #load(followed: FollowedPartition): void {
    if (this.#loading.size === LOADS_MAX || this.#loading.has(followed)) return;
    this.#loading.add(followed);
    followed.load(this.#maxBytes, () => {
      this.#loading.delete(followed);
      this.#changed(followed);
    });
  }

  #throttle(followed: FollowedPartition, until: Instant): void {
    this.#ready.delete(followed);
    this.#throttled.add(followed);
    this.#throttleEnd ??= this.#scheduler.at(until, {
      expired: () => {
        this.#throttleEnd = undefined;
        for (const throttled of this.#throttled) this.#changed(throttled);
        this.#throttled.clear();
      },
    });
  }

  #forget(key: number): void {
    const followed = this.#followed.get(key);
    if (followed === undefined) return;
    followed.forget();
    this.#followed.delete(key);
    if (this.#byPartition.get(followed.partition) === followed) this.#byPartition.delete(followed.partition);
    this.#ready.delete(followed);
    this.#throttled.delete(followed);
    this.#loading.delete(followed);
    this.#lingering.delete(key);
  }

  #cancelHeartbeat(): void {
    if (this.#heartbeat !== undefined) this.#scheduler.cancel(this.#heartbeat);
    this.#heartbeat = undefined;
  }

  #rejectStaleBroker(): void {
    this.#stream.send({ number: ++this.#responses, partitions: [], error: Errors.STALE_BROKER_EPOCH });
    this.#stream.end();
    this.closed();
  }
}

/**
 * Whether the update carries no records, error or divergence. Such updates end once the offsets have caught up with the
 * records that were sent, so they need no acknowledgment.
 */
function isOffsetsOnly({ error, divergingEndOffset, records }: PartitionUpdate): boolean {
  return error === Errors.NONE && divergingEndOffset < 0 && records.length === 0;
}

function recordBytes({ records }: PartitionUpdate): number {
  if (records instanceof Uint8Array) return records.length;
  return totalLength(records as readonly Uint8Array[]);
}
