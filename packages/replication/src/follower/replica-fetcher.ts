import type { DeadlineScheduler, IterationTask, WheelEntry } from '@moldau/core';
import {
  type BrokerEpoch,
  type ErrorCode,
  Errors,
  errorInfo,
  type Instant,
  type LeaderEpoch,
  type Logger,
  NO_EPOCH,
  type NodeId,
  type Offset,
  type Transport,
  uuidToBytes,
} from '@moldau/core';
import { type messages, methods, openStream, type TypedStream } from '@moldau/rpc';
import { type Durability, durabilityOf } from '../durability-codes.ts';
import type { Partition } from '../partition.ts';
import type { ReplicationQuota } from '../replication-quota.ts';
import {
  type CopyResult,
  copyFromLeader,
  type LeaderAnswer,
  restartFromLeader,
  truncateToLeader,
} from './copy-leader.ts';

type Request = messages.peer.ReplicaFetchRequest;
type Response = messages.peer.ReplicaFetchResponse;

export interface ReplicaFetcherOptions {
  readonly broker: { readonly nodeId: NodeId; readonly brokerEpoch: BrokerEpoch };
  readonly leader: NodeId;
  readonly transport: Transport;
  readonly scheduler: DeadlineScheduler;
  readonly logger: Logger;
  /** Of one answer. */
  readonly maxBytes: number;
  /** A leader that is silent for this long, its empty answers missing too, is asked again on a new stream. */
  readonly silenceMaxMs: number;
  /** Of what this broker takes for throttled replicas. */
  readonly quota: ReplicationQuota;
}

/** One partition in the stream. */
interface Fetched {
  readonly partition: Partition;
  /** 0: the leader has not been told of it, or has been told to forget it. */
  key: number;
  /** What the leader was last told of the log. */
  startOffset: Offset;
  writtenOffset: Offset;
  flushedOffset: Offset;
  failures: number;
  /** Not asked for until then, after an error or beyond the quota. */
  pause: WheelEntry | undefined;
}

/**
 * Follower's side of the Replication stream with one leader broker (protos: replication.proto). Positions go out when they
 * rise, all of one turn in one message; an answer that belongs to another stream or position changes nothing.
 */
export class ReplicaFetcher implements IterationTask {
  readonly #options: ReplicaFetcherOptions;
  readonly #fetched = new Map<Partition, Fetched>();
  readonly #byKey = new Map<number, Fetched>();
  /** Those with something to tell the leader. */
  readonly #changed = new Set<Fetched>();
  #forgotten: number[] = [];
  #lastKey = 0;
  #address: string | undefined;
  #stream: TypedStream<Request> | undefined;
  #taken = 0;
  #acked = 0;
  #failures = 0;
  #pause: WheelEntry | undefined;
  #heardAt = 0 as Instant;
  #answeredAt = 0 as Instant;
  #silence: WheelEntry | undefined;
  /** The leader's `log.durability` in the last warning about it. */
  #loggedDurability: Durability | undefined;

  constructor(options: ReplicaFetcherOptions) {
    this.#options = options;
  }

  get size(): number {
    return this.#fetched.size;
  }

  /** When the leader last answered, or this broker began to follow it. */
  get answeredAt(): Instant {
    return this.#answeredAt;
  }

  /** Where the leader listens; undefined while that is not known. Another address means another stream. */
  connectTo(address: string | undefined): void {
    if (address === this.#address) return;
    this.#address = address;
    this.restart();
  }

  /** Begins again on a new stream, without a pause. */
  restart(): void {
    this.#drop();
    this.#failures = 0;
    this.#pause = this.#cancel(this.#pause);
    this.#options.scheduler.atIterationEnd(this);
  }

  /** The partition follows this leader from now on, or in another leader epoch. */
  follow(partition: Partition): void {
    if (this.#fetched.size === 0) this.#answeredAt = this.#options.scheduler.now();
    const known = this.#fetched.get(partition);
    if (known !== undefined) this.#pauseOver(known);
    else {
      const { startOffset, writtenOffset, flushedOffset } = partition.log;
      const fetched = { partition, key: 0, startOffset, writtenOffset, flushedOffset, failures: 0, pause: undefined };
      this.#fetched.set(partition, fetched);
      this.#changed.add(fetched);
    }
    this.#options.scheduler.atIterationEnd(this);
  }

  unfollow(partition: Partition): void {
    const fetched = this.#fetched.get(partition);
    if (fetched === undefined) return;
    this.#forget(fetched);
    this.#cancel(fetched.pause);
    this.#fetched.delete(partition);
    this.#changed.delete(fetched);
    this.#options.scheduler.atIterationEnd(this);
  }

  /**
   * The start of the partition's log rose, or its written or flushed end. The leader waits for the end that counts, and by the
   * start it knows which consumers to send here.
   */
  advanced(partition: Partition): void {
    const fetched = this.#fetched.get(partition);
    if (fetched === undefined || fetched.pause !== undefined) return;
    const { log, counts } = partition;
    if (log[counts] === fetched[counts] && log.startOffset === fetched.startOffset) return;
    this.#changed.add(fetched);
    this.#options.scheduler.atIterationEnd(this);
  }

  close(): void {
    this.#address = undefined;
    this.#drop();
    this.#cancel(this.#pause);
    for (const { pause } of this.#fetched.values()) this.#cancel(pause);
    this.#fetched.clear();
  }

  onIterationEnd(now: Instant): void {
    if (this.#fetched.size === 0) this.#drop();
    else if (this.#stream === undefined && this.#address !== undefined && this.#pause === undefined) {
      this.#open(this.#address, now);
    }
    if (this.#stream === undefined) return;
    if (this.#changed.size > 0 || this.#forgotten.length > 0 || this.#taken > this.#acked) this.#send();
  }

  #open(address: string, now: Instant): void {
    const { scheduler, transport, silenceMaxMs } = this.#options;
    const stream = openStream(transport, address, methods.Replication.Fetch, 'data', {
      message: (response, frame) => {
        if (stream === this.#stream) this.#take(response);
        frame?.release(); // the logs hold what they took
      },
      closed: () => {
        if (stream === this.#stream) this.#broken();
      },
    });
    this.#stream = stream;
    this.#taken = this.#acked = 0;
    this.#heardAt = now;
    this.#silence = scheduler.at((now + silenceMaxMs) as Instant, { expired: (later) => this.#checkSilence(later) });
    for (const fetched of this.#fetched.values()) if (fetched.pause === undefined) this.#changed.add(fetched);
  }

  #send(): void {
    const { broker, maxBytes } = this.#options;
    this.#stream!.send({
      replicaId: broker.nodeId,
      brokerEpoch: broker.brokerEpoch,
      acked: this.#taken,
      partitions: Array.from(this.#changed, (fetched) => this.#state(fetched)),
      forgotten: this.#forgotten,
      maxBytes,
      takesGaps: true,
    });
    this.#acked = this.#taken;
    this.#changed.clear();
    this.#forgotten = [];
  }

  #state(fetched: Fetched): messages.peer.ReplicaPartition {
    const { log, topicId, partition, leaderEpoch, highWatermark } = fetched.partition;
    const isEmpty = log.endOffset === log.startOffset;
    const isNew = fetched.key === 0;
    if (isNew) {
      fetched.key = ++this.#lastKey;
      this.#byKey.set(fetched.key, fetched);
    }
    fetched.startOffset = log.startOffset;
    fetched.writtenOffset = log.writtenOffset;
    fetched.flushedOffset = log.flushedOffset;
    return {
      key: fetched.key,
      topicId: isNew ? uuidToBytes(topicId) : NOTHING,
      partition,
      leaderEpoch,
      fetchOffset: log.endOffset,
      lastFetchedEpoch: isEmpty ? NO_EPOCH : log.epochAt((log.endOffset - 1) as Offset),
      writtenOffset: log.writtenOffset,
      flushedOffset: log.flushedOffset,
      logStartOffset: log.startOffset,
      highWatermark,
    };
  }

  #take(response: Response): void {
    this.#answeredAt = this.#heardAt = this.#options.scheduler.now();
    if (response.error !== (Errors.NONE satisfies ErrorCode)) {
      this.#options.logger.warn('leader refuses the fetch stream', {
        leader: this.#options.leader,
        error: errorInfo(response.error).name,
      });
      this.#broken();
      return;
    }
    this.#failures = 0;
    this.#taken = response.number;
    for (const records of response.partitions) {
      const fetched = this.#byKey.get(records.key);
      if (fetched !== undefined) this.#takePartition(fetched, records);
    }
    this.#options.scheduler.atIterationEnd(this);
  }

  #takePartition(fetched: Fetched, records: messages.peer.ReplicaRecords): void {
    const { partition } = fetched;
    const answer = records as unknown as LeaderAnswer; // the same fields, without the brands
    const { startOffset: formerStart, endOffset: formerEnd } = partition.log;
    let result: CopyResult;
    if (records.error === Errors.OFFSET_OUT_OF_RANGE) result = restartFromLeader(partition, answer);
    else if (records.error !== Errors.NONE) result = { error: errorInfo(records.error).code };
    else if (records.divergingEndOffset < 0) result = copyFromLeader(partition, answer);
    else {
      const shared = { epoch: records.divergingEpoch as LeaderEpoch, endOffset: records.divergingEndOffset as Offset };
      result = truncateToLeader(partition, answer, shared);
    }
    if (result !== 'outdated' && result.error !== Errors.NONE) {
      this.#fail(fetched, result);
      return;
    }
    fetched.failures = 0;
    this.#adoptDurability(partition, durabilityOf(records.durability));
    if (partition.log.endOffset < formerEnd)
      this.#tell('replica truncated to where it agrees with its leader', fetched, formerEnd);
    // A higher HighWatermark the leader knows to have arrived.
    const { startOffset, endOffset } = partition.log;
    if (result === 'outdated' || endOffset !== formerEnd || startOffset !== formerStart) this.#changed.add(fetched);
    if (partition.isThrottled && endOffset < records.highWatermark) this.#throttle(fetched, records.records.length);
  }

  /** The leader's setting decides what acks=all promises, so a follower flushes at least as often as its leader. */
  #adoptDurability(partition: Partition, leaderDurability: Durability | undefined): void {
    const { durability, topicName: topic, counts } = partition;
    partition.setLeaderNeedsFlush(leaderDurability === 'fsync');
    if (partition.counts !== counts) this.advanced(partition);
    if (leaderDurability === undefined || leaderDurability === durability) return;
    if (leaderDurability === this.#loggedDurability) return;
    this.#loggedDurability = leaderDurability;
    const { leader, logger } = this.#options;
    const message = "log.durability differs between this broker and a leader; the leader's value applies to acks=all";
    logger.warn(message, { topic, durability, leader, leaderDurability });
  }

  /** Counts what came for a replica that is not in sync, nor about to be: it lacks committed records. */
  #throttle(fetched: Fetched, bytes: number): void {
    const { quota, scheduler } = this.#options;
    quota.charge(bytes, scheduler.now());
    if (quota.pausedUntil(scheduler.now()) !== undefined) this.#awaitQuota(fetched);
  }

  #awaitQuota(fetched: Fetched): void {
    const until = this.#options.quota.pausedUntil(this.#options.scheduler.now());
    if (until === undefined) this.#pauseOver(fetched);
    else this.#suspend(fetched, until, () => this.#awaitQuota(fetched));
  }

  /** Asks again after a pause. */
  #fail(fetched: Fetched, { error, message }: { readonly error: ErrorCode; readonly message?: string }): void {
    const { topicName, partition, leaderEpoch } = fetched.partition;
    const { leader, logger } = this.#options;
    const fields = { topic: topicName, partition, leader, leaderEpoch, error: errorInfo(error).name, reason: message };
    // The two sides learn of a new leader at different times. And a full disk is full each time.
    if (message === undefined || fetched.failures > 0) logger.debug('leader does not serve this replica yet', fields);
    else logger.warn("replica cannot take its leader's records", fields);
    this.#suspend(fetched, this.#backoff(fetched.failures++));
  }

  /** Until then the leader shall forget it, or it would offer the same again at once. */
  #suspend(fetched: Fetched, until: Instant, expired = () => this.#pauseOver(fetched)): void {
    this.#forget(fetched);
    this.#changed.delete(fetched);
    fetched.pause = this.#options.scheduler.at(until, { expired });
  }

  #pauseOver(fetched: Fetched): void {
    fetched.pause = this.#cancel(fetched.pause);
    this.#changed.add(fetched);
    this.#options.scheduler.atIterationEnd(this);
  }

  #forget(fetched: Fetched): void {
    if (fetched.key === 0) return;
    this.#forgotten.push(fetched.key);
    this.#byKey.delete(fetched.key);
    fetched.key = 0;
  }

  /** The stream is of no use any more: another one after a pause. */
  #broken(): void {
    this.#drop();
    this.#pause = this.#options.scheduler.at(this.#backoff(this.#failures++), {
      expired: () => {
        this.#pause = undefined;
        this.#options.scheduler.atIterationEnd(this);
      },
    });
  }

  #drop(): void {
    const stream = this.#stream;
    this.#stream = undefined; // nothing it still brings counts
    stream?.cancel();
    this.#silence = this.#cancel(this.#silence);
    for (const fetched of this.#byKey.values()) fetched.key = 0;
    this.#byKey.clear();
    this.#forgotten = [];
  }

  #checkSilence(now: Instant): void {
    const { scheduler, silenceMaxMs } = this.#options;
    const deadline = (this.#heardAt + silenceMaxMs) as Instant;
    this.#silence = undefined;
    if (now >= deadline) this.#broken();
    else this.#silence = scheduler.at(deadline, { expired: (later) => this.#checkSilence(later) });
  }

  #backoff(failures: number): Instant {
    const ms = Math.min(BACKOFF_FIRST_MS * 2 ** Math.min(failures, 10), BACKOFF_MAX_MS);
    return (this.#options.scheduler.now() + ms) as Instant;
  }

  #cancel(entry: WheelEntry | undefined): undefined {
    if (entry !== undefined) this.#options.scheduler.cancel(entry);
  }

  #tell(what: string, { partition }: Fetched, formerEnd: Offset): void {
    this.#options.logger.warn(what, {
      topic: partition.topicName,
      partition: partition.partition,
      leader: this.#options.leader,
      leaderEpoch: partition.leaderEpoch,
      from: formerEnd,
      to: partition.log.endOffset,
    });
  }
}

const NOTHING = Buffer.alloc(0);
/** After a broken stream, or an error of one partition. Doubles up to the largest. */
const BACKOFF_FIRST_MS = 20;
const BACKOFF_MAX_MS = 250;
