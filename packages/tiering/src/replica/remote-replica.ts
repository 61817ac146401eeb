import {
  type ErrorCode,
  Errors,
  type LeaderEpoch,
  NO_EPOCH,
  type Offset,
  type PartStatus,
  type Timestamp,
} from '@moldau/core';
import { hasRemoteRecords, type RemotePointer, type RemoteTopic } from '@moldau/metadata';
import type { EpochEnd, LogRead, Partition, RemoteLog, ReplicaLog, TimedOffset } from '@moldau/replication';
import { type LogTiering, nothingAt } from '@moldau/storage';
import { LeaderTask } from '../leader/leader-task.ts';
import { Miss } from '../read/downloads.ts';
import { RemoteReader } from '../read/remote-reader.ts';
import { TimeSearch } from '../read/time-search.ts';
import { expected } from '../remote-error.ts';
import type { Tier } from '../tier.ts';
import { applyLocalRetention } from './local-retention.ts';
import { ReplicaReset } from './replica-reset.ts';
import { continuesRemote, type TieredPartition } from './tiered-partition.ts';

const NO_LAG = { bytes: 0, ms: 0 };

/** One replica of a tiered partition, for as long as its topic has the same remote id. */
export class RemoteReplica implements RemoteLog, TieredPartition {
  readonly partition: Partition;
  readonly log: ReplicaLog;
  readonly tiering: LogTiering;
  readonly topic: RemoteTopic;
  readonly reader: RemoteReader;
  /** Set while this replica leads. */
  task: LeaderTask | undefined;
  readonly #tier: Tier;
  readonly #reset: ReplicaReset;
  readonly #retention: PartStatus;
  #isCleaning = false;
  readonly #wake = () => this.partition.changed('download');

  constructor(tier: Tier, partition: Partition, topic: RemoteTopic) {
    this.#tier = tier;
    this.partition = partition;
    this.log = partition.log;
    this.tiering = tier.host.logs.tieringOf!(partition.log);
    this.topic = topic;
    this.reader = new RemoteReader(tier, topic.remoteId);
    this.#reset = new ReplicaReset(tier, this);
    this.#retention = tier.host.stoppedParts.track('local retention', `${partition.topicName}-${partition.partition}`);
  }

  get pointer(): RemotePointer | undefined {
    const { remote } = this.#tier.host.image;
    const { topicId, remoteId } = this.topic;
    return remote.topics.get(topicId)?.remoteId === remoteId
      ? remote.pointer(topicId, this.partition.partition)
      : undefined;
  }

  get startOffset(): Offset {
    const { pointer, log } = this;
    const start = pointer?.startOffset ?? 0;
    return (hasRemoteRecords(pointer) ? start : Math.max(start, log.startOffset)) as Offset;
  }

  get lag(): RemoteLog['lag'] {
    return this.task?.lag ?? NO_LAG;
  }

  /** The bytes that this replica must keep, because the store does not have them. */
  get localOnlyBytes(): number {
    return this.tiering.bytesFrom(this.pointer?.endOffset ?? this.log.startOffset);
  }

  /** Why this replica cannot get its role yet, if it cannot. */
  get resetProblem(): string | undefined {
    return this.#reset.problem;
  }

  /** Returns false if the replica must stay offline until it has restarted at the remote end. */
  prepare(willLead: boolean): boolean {
    return this.#reset.prepare(willLead);
  }

  /** Starts or ends the leader's task to match the replica's role. */
  roleChanged(): void {
    const { role } = this.partition;
    if (this.task !== undefined && this.task.role === role) return;
    this.close();
    if (role.kind !== 'leader') return;
    this.task = new LeaderTask(this.#tier, this, role);
    this.task.begin();
  }

  pointerChanged(): void {
    this.task?.pointerChanged();
    this.partition.changed('log-start');
  }

  /** Called every `remote.log.manager.task.interval.ms`. */
  tick(): void {
    this.task?.tick();
    if (this.#isCleaning || this.partition.role.kind === 'offline') return;
    this.#isCleaning = true;
    void applyLocalRetention(this.#tier, this)
      .then(
        () => this.#retention.resumed(),
        (error) => this.#retentionFailed(expected(error)),
      )
      .then(() => {
        this.#isCleaning = false;
      });
  }

  close(): void {
    this.task?.end();
    this.task = undefined;
    this.reader.held = undefined;
    this.#retention.clear();
  }

  /** The next tick tries again. Until one succeeds, the report lasts for as long as the broker has this replica. */
  #retentionFailed(error: Error): void {
    const { topicId, partition } = this.partition;
    if (this.#tier.host.replicas.partition(topicId, partition)?.remote !== this) this.#retention.clear();
    else this.#retention.restartLater(error, () => this.#retentionFailed(error));
  }

  read(from: Offset, maxBytes: number, atLeastOne: boolean, isCommitted: boolean): LogRead {
    const { pointer } = this;
    if (!hasRemoteRecords(pointer)) return nothingAt(from);
    return this.reader.read(pointer, { from, maxBytes, atLeastOne, isCommitted }, this.#wake);
  }

  endOffsetForEpoch(epoch: LeaderEpoch): EpochEnd | ErrorCode {
    const { pointer, log } = this;
    const local = log.endOffsetForEpoch(epoch);
    if (local.epoch !== NO_EPOCH || !hasRemoteRecords(pointer) || pointer.startOffset >= log.startOffset) return local;
    if (epoch >= pointer.lastEpoch) return { epoch: pointer.lastEpoch, endOffset: log.startOffset };
    const manifest = this.reader.manifest(pointer, this.#wake);
    if (manifest instanceof Miss) return manifest.error;
    const end = manifest.epochs.endOffsetFor(epoch, pointer.endOffset);
    return end.endOffset < pointer.startOffset ? { epoch: NO_EPOCH, endOffset: pointer.startOffset } : end;
  }

  epochAt(offset: Offset): LeaderEpoch {
    const { pointer, log } = this;
    if (offset >= log.startOffset || !hasRemoteRecords(pointer)) return log.epochAt(offset);
    return this.reader.manifestInMemory(pointer)?.epochs.epochAt(offset) ?? NO_EPOCH;
  }

  offsetForTimestamp(timestamp: Timestamp | 'largest', done: (error: ErrorCode, found?: TimedOffset) => void): void {
    new TimeSearch(this, this.#tier.downloads).find(timestamp).then(
      (found) => done(Errors.NONE, found),
      (error) => {
        this.#tier.host.logger.debug('a search by time has failed', { cause: expected(error).message });
        done(Errors.KAFKA_STORAGE_ERROR);
      },
    );
  }

  hasLeftBehind({
    logStartOffset,
    logEndOffset,
    lastFetchedEpoch,
  }: Parameters<RemoteLog['hasLeftBehind']>[0]): boolean {
    const localStart = this.log.startOffset;
    if (logEndOffset > localStart) return false;
    const { pointer } = this;
    if (!hasRemoteRecords(pointer) || pointer.startOffset >= localStart) return false;
    if (logEndOffset < localStart) return true;
    // The follower keeps its records below the local start, so they must be proven, and only the pointer can do that.
    if (logStartOffset === logEndOffset || localStart > pointer.endOffset) return false;
    return localStart < pointer.endOffset || lastFetchedEpoch !== pointer.lastEpoch;
  }

  skipToRemoteEnd(): void {
    if (!continuesRemote(this.log, this.pointer)) this.#reset.demand();
  }

  raiseStartOffset(offset: Offset): void {
    this.task?.raiseStartOffset(offset).catch(expected);
  }
}
