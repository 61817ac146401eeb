import type { DeadlineScheduler, Expiring, IterationTask, WheelEntry } from '@moldau/core';
import {
  type BrokerEpoch,
  Errors,
  type Hold,
  type Instant,
  type LeaderEpoch,
  type NodeId,
  type Offset,
  pushAll,
  type TopicId,
  uuidFromBytes,
} from '@moldau/core';
import type { messages, TypedHandler, TypedStream } from '@moldau/rpc';
import { FollowedPartition, type PartitionNews } from '../follower/followed-partition.ts';
import type { Partition } from '../partition.ts';
import type { PeerBrokers } from '../peer-brokers.ts';
import type { ReplicationQuota } from '../replication-quota.ts';
import type { FollowerStream } from './prove-leadership.ts';
import type { FollowerReport } from './replica-progress.ts';

type Request = messages.peer.ReplicaFetchRequest;
type Response = messages.peer.ReplicaFetchResponse;

/** The broker as its followers see it. */
export interface ReplicaSource {
  partition(topicId: TopicId, partition: number): Partition | undefined;
  readonly peers: Pick<PeerBrokers, 'seen' | 'silent'>;
  /** Of what this broker sends to throttled replicas. */
  readonly throttle: { readonly leader: ReplicationQuota };
  /** The newest of each follower. */
  readonly sessions: Map<NodeId, FollowerStream>;
}

/** At most this much in one answer, whatever the follower asks for: a larger one would block the stream for too long. */
const RESPONSE_BYTES_MAX = 1024 * 1024;
/** Partitions read from disk at once: what is loaded has to stay in memory until it is sent. */
const LOADS_MAX = 4;

/**
 * Leader's side of the Replication stream with one follower (protos: replication.proto). It remembers where the follower
 * stands, is told by partitions that change, and answers with those only. One answer is outstanding at a time, so what
 * happens meanwhile is gathered for the next.
 */
export class ReplicaFetchSession implements TypedHandler<Request>, IterationTask, Expiring, FollowerStream {
  readonly #source: ReplicaSource;
  readonly #scheduler: DeadlineScheduler;
  readonly #stream: TypedStream<Response>;
  readonly #waitMaxMs: number;
  readonly #followed = new Map<number, FollowedPartition>();
  readonly #byPartition = new Map<Partition | undefined, FollowedPartition>();
  /** Those that may have something to tell, longest waiting first. */
  readonly #ready = new Set<FollowedPartition>();
  /** Those whose news must wait because copying has a limit. */
  readonly #held = new Set<FollowedPartition>();
  #release: WheelEntry | undefined;
  readonly #loading = new Set<FollowedPartition>();
  #follower: Pick<FollowerReport, 'replicaId' | 'brokerEpoch' | 'takesGaps'> | undefined;
  #maxBytes = RESPONSE_BYTES_MAX;
  #answers = 0;
  #acked = 0;
  /** Partitions in the outstanding answer. */
  #told: FollowedPartition[] = [];
  /** On its records. Only the follower's word says that no socket has them any more; a stream that ends forgets them. */
  readonly #holds: Hold[] = [];
  #silence: WheelEntry | undefined;
  /** Questions whether the follower is still there: for the next answer, and with the outstanding one. */
  #toAsk: ((isThere: boolean) => void)[] = [];
  #asked: ((isThere: boolean) => void)[] = [];
  #closed = false;

  /** After `waitMaxMs` without news an empty answer shows both sides that the other is there. */
  constructor(source: ReplicaSource, scheduler: DeadlineScheduler, stream: TypedStream<Response>, waitMaxMs: number) {
    this.#source = source;
    this.#scheduler = scheduler;
    this.#stream = stream;
    this.#waitMaxMs = waitMaxMs;
  }

  message(request: Request): void {
    if (this.#closed) return;
    const now = this.#scheduler.now();
    // Of two streams the follower has the one that it still speaks on: the first word of a former one may come late.
    this.#source.sessions.set(request.replicaId as NodeId, this);
    this.#follower ??= {
      replicaId: request.replicaId as NodeId,
      brokerEpoch: request.brokerEpoch as BrokerEpoch,
      takesGaps: request.takesGaps,
    };
    const { replicaId, brokerEpoch } = this.#follower;
    if (!this.#source.peers.seen(replicaId, brokerEpoch, now, this)) {
      this.#refuse();
      return;
    }
    if (request.maxBytes > 0) this.#maxBytes = Math.min(request.maxBytes, RESPONSE_BYTES_MAX);
    for (const key of request.forgotten) this.#forget(key);
    for (const partition of request.partitions) this.#take(partition, this.#follower, now);
    if (request.acked === this.#answers) this.#taken();
    if (this.#acked === this.#answers) this.#silence ??= this.#scheduler.at((now + this.#waitMaxMs) as Instant, this);
    this.#scheduler.atIterationEnd(this);
  }

  ask(heard: (isThere: boolean) => void): void {
    if (this.#closed) return heard(false);
    this.#toAsk.push(heard);
    if (this.#acked === this.#answers) this.#scheduler.atIterationEnd(this);
  }

  follows(partition: Partition, leaderEpoch: LeaderEpoch): boolean {
    return this.#byPartition.get(partition)?.isOf(partition, leaderEpoch) ?? false;
  }

  closed(): void {
    if (this.#closed) return;
    this.#closed = true;
    if (this.#follower !== undefined) {
      const { replicaId } = this.#follower;
      this.#source.peers.silent(replicaId, this);
      if (this.#source.sessions.get(replicaId) === this) this.#source.sessions.delete(replicaId);
    }
    for (const key of [...this.#followed.keys()]) this.#forget(key);
    this.#endSilence();
    if (this.#release !== undefined) this.#scheduler.cancel(this.#release);
    for (const heard of [...this.#asked.splice(0), ...this.#toAsk.splice(0)]) heard(false);
  }

  onIterationEnd(now: Instant): void {
    if (!this.#closed && this.#acked === this.#answers) this.#answer(this.#toAsk.length > 0, now);
  }

  expired(now: Instant): void {
    this.#silence = undefined;
    if (!this.#closed && this.#acked === this.#answers) this.#answer(true, now);
  }

  #take(
    stated: messages.peer.ReplicaPartition,
    follower: Pick<FollowerReport, 'replicaId' | 'brokerEpoch' | 'takesGaps'>,
    now: Instant,
  ): void {
    if (stated.topicId.length === 16) {
      this.#forget(stated.key);
      const partition = this.#source.partition(uuidFromBytes(stated.topicId), stated.partition);
      const added = new FollowedPartition(stated.key, partition, (followed) => this.#changed(followed));
      this.#followed.set(stated.key, added);
      this.#byPartition.set(partition, added);
    }
    const followed = this.#followed.get(stated.key);
    if (followed === undefined) return; // never named
    const report: FollowerReport = {
      ...follower,
      leaderEpoch: stated.leaderEpoch as LeaderEpoch,
      lastFetchedEpoch: stated.lastFetchedEpoch as LeaderEpoch,
      logStartOffset: stated.logStartOffset as Offset,
      logEndOffset: stated.fetchOffset as Offset,
      writtenOffset: Math.min(stated.writtenOffset, stated.fetchOffset) as Offset,
      flushedOffset: Math.min(stated.flushedOffset, stated.fetchOffset) as Offset,
      highWatermark: stated.highWatermark as Offset,
    };
    followed.report(report, now);
    this.#ready.add(followed);
  }

  /** The outstanding answer has arrived. What the follower did not take from it, it is offered again. */
  #taken(): void {
    this.#acked = this.#answers;
    for (const followed of this.#told) if (!followed.forgotten) this.#ready.add(followed);
    this.#told = [];
    for (const hold of this.#holds.splice(0)) hold.release();
    for (const heard of this.#asked.splice(0)) heard(true);
  }

  #changed(followed: FollowedPartition): void {
    this.#ready.add(followed);
    if (this.#acked === this.#answers) this.#scheduler.atIterationEnd(this);
  }

  #answer(evenEmpty: boolean, now: Instant): void {
    const quota = this.#source.throttle.leader;
    const partitions: PartitionNews[] = [];
    let room = this.#maxBytes;
    for (const followed of this.#ready) {
      const { isThrottled } = followed;
      const pausedUntil = isThrottled ? quota.pausedUntil(now) : undefined;
      if (pausedUntil !== undefined) {
        this.#hold(followed, pausedUntil);
        continue;
      }
      const news = followed.news(room, room === this.#maxBytes);
      if (news === 'large') break; // it is the first of the next answer, and then comes whole
      if (news === 'cold') {
        this.#load(followed);
        continue;
      }
      this.#ready.delete(followed);
      if (news !== undefined) {
        partitions.push(news);
        this.#told.push(followed);
        pushAll(this.#holds, news.holds ?? []);
        const bytes = recordBytes(news);
        room -= bytes;
        if (isThrottled) quota.charge(bytes, now);
      }
    }
    if (partitions.length === 0 && !evenEmpty) return;
    if (evenEmpty || !partitions.every(isRemark)) {
      this.#endSilence();
      this.#answers++;
      this.#asked = this.#toAsk;
      this.#toAsk = [];
    } else this.#told = [];
    this.#stream.send({ number: this.#answers, partitions, error: Errors.NONE });
  }

  /** It stays ready, and is looked at again when it has been loaded, or another one has. */
  #load(followed: FollowedPartition): void {
    if (this.#loading.size === LOADS_MAX || this.#loading.has(followed)) return;
    this.#loading.add(followed);
    followed.load(this.#maxBytes, () => {
      this.#loading.delete(followed);
      this.#changed(followed);
    });
  }

  #hold(followed: FollowedPartition, until: Instant): void {
    this.#ready.delete(followed);
    this.#held.add(followed);
    this.#release ??= this.#scheduler.at(until, {
      expired: () => {
        this.#release = undefined;
        for (const held of this.#held) this.#changed(held);
        this.#held.clear();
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
    this.#held.delete(followed);
    this.#loading.delete(followed);
  }

  #endSilence(): void {
    if (this.#silence !== undefined) this.#scheduler.cancel(this.#silence);
    this.#silence = undefined;
  }

  #refuse(): void {
    this.#stream.send({ number: ++this.#answers, partitions: [], error: Errors.STALE_BROKER_EPOCH });
    this.#stream.end();
    this.closed();
  }
}

/** Higher watermarks only. There is one for each report at most, so nobody has to say that it arrived. */
function isRemark({ error, divergingEndOffset, records }: PartitionNews): boolean {
  return error === Errors.NONE && divergingEndOffset < 0 && records.length === 0;
}

function recordBytes({ records }: PartitionNews): number {
  if (records instanceof Uint8Array) return records.length;
  return (records as readonly Uint8Array[]).reduce((total, piece) => total + piece.length, 0);
}
