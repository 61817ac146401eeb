import {
  type BrokerEpoch,
  type DeadlineScheduler,
  type ErrorCode,
  Errors,
  errorInfo,
  exponentialBackoffMs,
  type Instant,
  type IterationTask,
  instantAfter,
  type LeaderEpoch,
  type Logger,
  type MemoryWait,
  NO_EPOCH,
  NO_OFFSET,
  type NodeId,
  type Offset,
  type PartStatus,
  type StoppedParts,
  type Transport,
  uuidToBytes,
  type WheelEntry,
} from '@moldau/core';
import { type messages, methods, openStream, type TypedStream } from '@moldau/rpc';
import { type Durability, durabilityOf } from '../durability-codes.ts';
import type { Partition } from '../partition.ts';
import type { ReplicationQuota } from '../replication-quota.ts';
import {
  appendFromLeader,
  isCatchingUp,
  type LeaderResponse,
  type ReplicationResult,
  restartFromLeader,
  skipToRemoteEnd,
  truncateToLeader,
} from './copy-leader.ts';
import type { FetchedRecords, FollowerBacklogs } from './follower-backlogs.ts';

type Request = messages.peer.ReplicaFetchRequest;
type Response = messages.peer.ReplicaFetchResponse;

export interface ReplicaFetcherOptions {
  readonly broker: { readonly nodeId: NodeId; readonly brokerEpoch: BrokerEpoch };
  readonly leader: NodeId;
  readonly transport: Transport;
  readonly scheduler: DeadlineScheduler;
  readonly logger: Logger;
  readonly stoppedParts?: StoppedParts | undefined;
  /** The size limit of one response. */
  readonly maxBytes: number;
  /** If the leader sends nothing for this long, not even an empty response, the fetcher opens a new stream. */
  readonly responseTimeoutMs: number;
  /** Limits the bytes that this broker fetches for throttled replicas. */
  readonly quota: ReplicationQuota;
  readonly backlogs: FollowerBacklogs;
}

/** The fetch state of one partition. */
interface FetchState {
  readonly partition: Partition;
  /** Identifies the partition within the stream. 0 means that it is not in the leader's session. */
  key: number;
  /** The offsets last reported to the leader. */
  startOffset: Offset;
  writtenOffset: Offset;
  flushedOffset: Offset;
  failures: number;
  /** Set while the partition is not fetched: after an error, beyond the quota, or until its disk has caught up. */
  pause: MemoryWait | undefined;
  /** Set once the partition's errors have lasted long enough to report them. */
  status?: PartStatus | undefined;
}

/**
 * The follower's side of the Replication stream to one leader broker (see replication.proto). Offsets are reported when
 * they advance, in one request per event-loop iteration. Responses for an earlier stream or fetch offset are ignored.
 */
export class ReplicaFetcher implements IterationTask {
  readonly #options: ReplicaFetcherOptions;
  readonly #fetched = new Map<Partition, FetchState>();
  readonly #byKey = new Map<number, FetchState>();
  /** The partitions to report in the next request. */
  readonly #changed = new Set<FetchState>();
  #forgotten: number[] = [];
  #lastKey = 0;
  #address: string | undefined;
  #stream: TypedStream<Request> | undefined;
  #received = 0;
  #acked = 0;
  #failures = 0;
  #pause: WheelEntry | undefined;
  #lastActivityAt = 0 as Instant;
  #respondedAt = 0 as Instant;
  #timeout: WheelEntry | undefined;
  /** The leader's `log.durability` that was last logged as differing from this broker's, so that it is logged once. */
  #loggedDurability: Durability | undefined;

  constructor(options: ReplicaFetcherOptions) {
    this.#options = options;
  }

  get size(): number {
    return this.#fetched.size;
  }

  /** When the leader last responded, or when this broker began to follow it. */
  get respondedAt(): Instant {
    return this.#respondedAt;
  }

  /** Sets the leader's address, or undefined while it is unknown. A new address opens a new stream. */
  connectTo(address: string | undefined): void {
    if (address === this.#address) return;
    this.#address = address;
    this.restart();
  }

  /** Opens a new stream without a backoff. */
  restart(): void {
    this.#drop();
    this.#failures = 0;
    this.#pause = this.#cancel(this.#pause);
    this.#options.scheduler.atIterationEnd(this);
  }

  /** Starts to fetch the partition, or continues in a new leader epoch. */
  follow(partition: Partition): void {
    if (this.#fetched.size === 0) this.#respondedAt = this.#options.scheduler.now();
    const known = this.#fetched.get(partition);
    if (known !== undefined) this.#resume(known);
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
    fetched.pause?.cancel();
    fetched.status?.clear();
    this.#fetched.delete(partition);
    this.#changed.delete(fetched);
    this.#options.scheduler.atIterationEnd(this);
  }

  /**
   * Reports the log's start, written or flushed offset to the leader after it has advanced. The leader needs the start
   * offset to choose a preferred read replica, and the others to advance its high watermark.
   */
  advanced(partition: Partition): void {
    const fetched = this.#fetched.get(partition);
    if (fetched === undefined || fetched.pause !== undefined) return;
    const { log, commitPosition } = partition;
    if (log[commitPosition] === fetched[commitPosition] && log.startOffset === fetched.startOffset) return;
    this.#changed.add(fetched);
    this.#options.scheduler.atIterationEnd(this);
  }

  close(): void {
    this.#address = undefined;
    this.#drop();
    this.#cancel(this.#pause);
    for (const { pause } of this.#fetched.values()) pause?.cancel();
    for (const { status } of this.#fetched.values()) status?.clear();
    this.#fetched.clear();
  }

  onIterationEnd(now: Instant): void {
    if (this.#fetched.size === 0) this.#drop();
    else if (this.#stream === undefined && this.#address !== undefined && this.#pause === undefined) {
      this.#open(this.#address, now);
    }
    if (this.#stream === undefined) return;
    if (this.#changed.size > 0 || this.#forgotten.length > 0 || this.#received > this.#acked) this.#send();
  }

  #open(address: string, now: Instant): void {
    const { scheduler, transport, responseTimeoutMs } = this.#options;
    const stream = openStream(transport, address, methods.Replication.Fetch, 'data', {
      message: (response, frame) => {
        if (stream === this.#stream) this.#handleResponse(response);
        frame?.release(); // Safe: the logs keep their own references to the response's pooled memory.
      },
      closed: () => {
        if (stream === this.#stream) this.#reconnectLater();
      },
    });
    this.#stream = stream;
    this.#received = this.#acked = 0;
    this.#lastActivityAt = now;
    this.#timeout = scheduler.at(instantAfter(now, responseTimeoutMs), {
      expired: (later) => this.#checkTimeout(later),
    });
    for (const fetched of this.#fetched.values()) if (fetched.pause === undefined) this.#changed.add(fetched);
  }

  #send(): void {
    const { broker, maxBytes } = this.#options;
    this.#stream!.send({
      replicaId: broker.nodeId,
      brokerEpoch: broker.brokerEpoch,
      acked: this.#received,
      partitions: Array.from(this.#changed, (fetched) => this.#state(fetched)),
      forgotten: this.#forgotten,
      maxBytes,
      takesGaps: true,
    });
    this.#acked = this.#received;
    this.#changed.clear();
    this.#forgotten = [];
  }

  #state(fetched: FetchState): messages.peer.ReplicaPartition {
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
      topicId: isNew ? uuidToBytes(topicId) : NO_BYTES,
      partition,
      leaderEpoch,
      fetchOffset: log.endOffset,
      lastFetchedEpoch: isEmpty ? NO_EPOCH : log.epochAt((log.endOffset - 1) as Offset),
      writtenOffset: log.writtenOffset,
      flushedOffset: log.flushedOffset,
      logStartOffset: log.startOffset,
      // A leader sends nothing for an idle partition. Without a high watermark it responds, which ends the failures.
      highWatermark: fetched.failures > 0 ? NO_OFFSET : highWatermark,
    };
  }

  #handleResponse(response: Response): void {
    this.#respondedAt = this.#lastActivityAt = this.#options.scheduler.now();
    if (response.error !== (Errors.NONE satisfies ErrorCode)) {
      this.#options.logger.warn('the leader rejected the replica fetch stream; reconnecting', {
        leader: this.#options.leader,
        error: errorInfo(response.error).name,
      });
      this.#reconnectLater();
      return;
    }
    this.#failures = 0;
    this.#received = response.number;
    for (const records of response.partitions) {
      const fetched = this.#byKey.get(records.key);
      if (fetched !== undefined) this.#handlePartition(fetched, records);
    }
    this.#options.scheduler.atIterationEnd(this);
  }

  #handlePartition(fetched: FetchState, records: messages.peer.ReplicaRecords): void {
    const { partition } = fetched;
    let response = records as unknown as LeaderResponse; // The same fields, with branded types.
    const { startOffset: previousStart, endOffset: previousEnd } = partition.log;
    const received = receivedRecords(partition, response);
    const isDiscarded = received !== undefined && !this.#options.backlogs.accepts(received);
    if (isDiscarded) response = { ...response, records: NO_BYTES };
    let result: ReplicationResult;
    if (records.error === Errors.OFFSET_OUT_OF_RANGE) result = restartFromLeader(partition, response);
    else if (records.error === Errors.OFFSET_MOVED_TO_TIERED_STORAGE) result = skipToRemoteEnd(partition, response);
    else if (records.error !== Errors.NONE) result = { error: errorInfo(records.error).code };
    else if (records.divergingEndOffset < 0) result = appendFromLeader(partition, response);
    else {
      const shared = { epoch: records.divergingEpoch as LeaderEpoch, endOffset: records.divergingEndOffset as Offset };
      result = truncateToLeader(partition, response, shared);
    }
    if (result !== 'outdated' && result.error !== Errors.NONE) {
      this.#fail(fetched, result);
      return;
    }
    fetched.failures = 0;
    fetched.status?.resumed();
    this.#adoptDurability(partition, durabilityOf(records.durability));
    if (partition.log.endOffset < previousEnd)
      this.#logTruncation("truncated the replica's log to match the leader", fetched, previousEnd);
    // A higher high watermark alone needs no report, because the leader remembers what it has sent.
    const { startOffset, endOffset } = partition.log;
    if (result === 'outdated' || endOffset !== previousEnd || startOffset !== previousStart) this.#changed.add(fetched);
    if (partition.isThrottled && endOffset < records.highWatermark) this.#throttle(fetched, records.records.length);
    if (received !== undefined && fetched.pause === undefined) this.#awaitDisk(fetched, received, isDiscarded);
  }

  /** Stops fetching the partition while its disk is behind. The leader learns the offsets when the fetch resumes. */
  #awaitDisk(fetched: FetchState, received: FetchedRecords, isDiscarded: boolean): void {
    const { backlogs } = this.#options;
    if (!isDiscarded && !backlogs.mustPause(received)) return;
    this.#leaveSession(fetched);
    fetched.pause = backlogs.pause(received, () => this.#resume(fetched));
  }

  /**
   * Makes this replica flush if the leader has `log.durability=fsync`, because the leader's setting decides what
   * acks=all promises. Warns if the two settings differ.
   */
  #adoptDurability(partition: Partition, leaderDurability: Durability | undefined): void {
    const { durability, topicName: topic, commitPosition } = partition;
    partition.setLeaderNeedsFlush(leaderDurability === 'fsync');
    if (partition.commitPosition !== commitPosition) this.advanced(partition);
    if (leaderDurability === undefined || leaderDurability === durability) return;
    if (leaderDurability === this.#loggedDurability) return;
    this.#loggedDurability = leaderDurability;
    const { leader, logger } = this.#options;
    const message = "log.durability differs between this broker and a leader; the leader's value applies to acks=all";
    logger.warn(message, { topic, durability, leader, leaderDurability });
  }

  /** Charges the replication quota. Called only while the replica lacks committed records, so is not in the ISR. */
  #throttle(fetched: FetchState, bytes: number): void {
    const { quota, scheduler } = this.#options;
    quota.charge(bytes, scheduler.now());
    if (quota.pausedUntil(scheduler.now()) !== undefined) this.#awaitQuota(fetched);
  }

  #awaitQuota(fetched: FetchState): void {
    const until = this.#options.quota.pausedUntil(this.#options.scheduler.now());
    if (until === undefined) this.#resume(fetched);
    else this.#suspend(fetched, until, () => this.#awaitQuota(fetched));
  }

  /** Logs the partition's error and retries after a backoff. */
  #fail(fetched: FetchState, { error, message }: { readonly error: ErrorCode; readonly message?: string }): void {
    const { topicName, partition, leaderEpoch } = fetched.partition;
    const { leader, logger } = this.#options;
    const fields = { topic: topicName, partition, leader, leaderEpoch, error: errorInfo(error).name, reason: message };
    // Errors are normal while the brokers learn of a new leader at different times. Repeated ones are not logged again.
    if (message === undefined || fetched.failures > 0) logger.debug('replica fetch failed; retrying', fields);
    else logger.warn('cannot append the records fetched from the leader; retrying', fields);
    if (fetched.failures >= FAILURES_REPORTED) this.#reportStopped(fetched, message ?? errorInfo(error).name);
    this.#suspend(fetched, this.#backoff(fetched.failures++));
  }

  #reportStopped(fetched: FetchState, cause: string): void {
    const { topicName, partition } = fetched.partition;
    fetched.status ??= this.#options.stoppedParts?.track('replica fetcher', `${topicName}-${partition}`);
    fetched.status?.stopped(`fetching from broker ${this.#options.leader} fails: ${cause}`);
  }

  /** Removes the partition from the leader's session until `until`. Otherwise the leader would resend immediately. */
  #suspend(fetched: FetchState, until: Instant, expired = () => this.#resume(fetched)): void {
    this.#leaveSession(fetched);
    const entry = this.#options.scheduler.at(until, { expired });
    fetched.pause = { cancel: () => this.#cancel(entry) };
  }

  #leaveSession(fetched: FetchState): void {
    this.#forget(fetched);
    this.#changed.delete(fetched);
  }

  #resume(fetched: FetchState): void {
    fetched.pause?.cancel();
    fetched.pause = undefined;
    this.#changed.add(fetched);
    this.#options.scheduler.atIterationEnd(this);
  }

  #forget(fetched: FetchState): void {
    if (fetched.key === 0) return;
    this.#forgotten.push(fetched.key);
    this.#byKey.delete(fetched.key);
    fetched.key = 0;
  }

  /** Drops the stream and opens another after a backoff. */
  #reconnectLater(): void {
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
    this.#stream = undefined; // From now on, responses on the old stream are ignored.
    stream?.cancel();
    this.#timeout = this.#cancel(this.#timeout);
    for (const fetched of this.#byKey.values()) fetched.key = 0;
    this.#byKey.clear();
    this.#forgotten = [];
  }

  #checkTimeout(now: Instant): void {
    const { scheduler, responseTimeoutMs } = this.#options;
    const deadline = instantAfter(this.#lastActivityAt, responseTimeoutMs);
    this.#timeout = undefined;
    if (now >= deadline) this.#reconnectLater();
    else this.#timeout = scheduler.at(deadline, { expired: (later) => this.#checkTimeout(later) });
  }

  #backoff(failures: number): Instant {
    const ms = exponentialBackoffMs(BACKOFF_FIRST_MS, BACKOFF_MAX_MS, failures + 1);
    return instantAfter(this.#options.scheduler.now(), ms);
  }

  #cancel(entry: WheelEntry | undefined): undefined {
    if (entry !== undefined) this.#options.scheduler.cancel(entry);
  }

  #logTruncation(message: string, { partition }: FetchState, previousEnd: Offset): void {
    this.#options.logger.warn(message, {
      topic: partition.topicName,
      partition: partition.partition,
      leader: this.#options.leader,
      leaderEpoch: partition.leaderEpoch,
      from: previousEnd,
      to: partition.log.endOffset,
    });
  }
}

/** Returns undefined if the response adds nothing to a backlog. */
function receivedRecords({ log }: Partition, response: LeaderResponse): FetchedRecords | undefined {
  const bytes = response.records.length;
  const backlog = bytes === 0 ? undefined : log.backlog;
  return backlog && { backlog, bytes, isCatchingUp: isCatchingUp(response) };
}

const NO_BYTES = Buffer.alloc(0);
/** The backoff after a failed stream or a partition error. It doubles up to the maximum. */
const BACKOFF_FIRST_MS = 20;
const BACKOFF_MAX_MS = 250;
/** Errors are normal for a moment after a leader change. This many in a row take about ten seconds. */
const FAILURES_REPORTED = 40;
