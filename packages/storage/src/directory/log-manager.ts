import {
  type BrokerEpoch,
  errorFields,
  type Instant,
  type IoDone,
  type IoError,
  instantAfter,
  lostStateHint,
  mapConcurrently,
  minOf,
  type PartStatus,
  type Random,
  ReplicaMap,
  runAfter,
  StartRefused,
  type StateStore,
  type Timer,
  type Timestamp,
  type TopicConfiguration,
  type TopicId,
} from '@moldau/core';
import { type CleanerSetting, LogCleaner } from '../compaction/log-cleaner.ts';
import { isRetriable } from '../log/is-retriable.ts';
import { Log } from '../log/log.ts';
import { newLogState } from '../log/log-state.ts';
import { RetentionClock } from '../log/retention-clock.ts';
import { limitProducerHistory } from '../producers/limit-producer-history.ts';
import { Scrubber } from '../recovery/scrubber.ts';
import { CheckpointedOffsets } from './checkpointed-offsets.ts';
import { DirectorySet, type DirectorySetOptions, type ReplicaOrigin } from './directory-set.ts';
import { LOGS_AT_ONCE, LogDirectory, type LogDirectoryOptions } from './log-directory.ts';
import { LogShutdown } from './log-shutdown.ts';
import { type LostReplica, MissingReplicas } from './missing-replicas.ts';
import { failDirectory, lastStray, prepareDirectory, recoverReplica } from './recover-directory.ts';
import { flushed, type ReplicaCheckpoint } from './replica-checkpoints.ts';
import { sharedName } from './replica-directories.ts';

export interface LogManagerOptions extends LogDirectoryOptions {
  /** The settings of a recovered log until `configure` applies its topic's. Until then retention deletes nothing. */
  readonly settings: TopicConfiguration;
  /** Provides the secret for the cleaner's hash of record keys. */
  readonly random: Pick<Random, 'bytes'>;
  /** The time between checkpoints of recovery points and high watermarks. */
  readonly checkpointIntervalMs?: number;
  readonly retentionIntervalMs?: number;
  /** How many unflushed batches of idempotent producers the logs may remember. Each takes about 100 bytes. */
  readonly unflushedBatchesMax?: number;
  readonly scrubIntervalMs?: number;
  readonly scrubBytesPerSecondMax?: number;
  /** Returns a cleaner setting's current value, which can change at runtime. If omitted, no log is compacted. */
  readonly cleanerSetting?: CleanerSetting;
  /** Awaited whenever the journal is durably gone: after its replay, and during a clean shutdown. */
  readonly afterJournalRemoved?: () => Promise<void>;
  /** Given if the node has log directories besides `path`, its home directory. */
  readonly directories?: DirectorySetOptions | undefined;
}

export interface NewLog {
  readonly topicId: TopicId;
  readonly topicName: string;
  readonly partition: number;
  readonly settings: TopicConfiguration;
}

export interface CloseOptions {
  readonly brokerEpoch?: BrokerEpoch | undefined;
  /** When the node began to stop. The default is now. */
  readonly stoppingSince?: Instant;
}

const REPLACED = 'its log directory was replaced by an empty one';
const CLEAN_SHUTDOWN = 'clean-shutdown';
const TICK_MS = 1000;
const SECOND = 1000;
const FIRST_RETENTION_MS = 30 * SECOND;
/** A node that has been stopping for this long saves no more indexes. Supervisors commonly kill it after 20 or 30 s. */
const SAVE_UNTIL_MS = 10 * SECOND;
const MINUTE = 60 * SECOND;
const DAY = 24 * 60 * MINUTE;
const MiB = 1024 * 1024;

/** Manages the logs of a node: recovery, checkpoints, retention, compaction and clean shutdown. */
export class LogManager {
  readonly missing: MissingReplicas;
  /** Undefined if the node has only one log directory. */
  readonly directories: DirectorySet | undefined;
  readonly #options: LogManagerOptions;
  readonly #state: StateStore;
  readonly #home: LogDirectory;
  readonly #all: readonly LogDirectory[];
  readonly #logs = new ReplicaMap<Log>();
  readonly #deleting = new Set<Log>();
  /** The names of the files and subdirectories in the log directory, as listed after recovery. */
  #names: readonly string[] = [];
  readonly #checkpointed = new CheckpointedOffsets();
  readonly #scrubber: Scrubber;
  readonly #cleaner: LogCleaner;
  readonly #retentionClock: RetentionClock;
  readonly #checkpointStatus: PartStatus;
  #cleanShutdownEpoch: BrokerEpoch | undefined;
  #waitingForTick: (() => void)[] = [];
  #closing = false;
  #shutdown: LogShutdown | undefined;
  #timer: Timer | undefined;
  #nextCheckpoint: Instant;
  #nextRetention: Instant;

  private constructor(options: LogManagerOptions) {
    this.#options = options;
    this.#state = options.state;
    this.#home = new LogDirectory({ ...options, hasOthers: options.directories !== undefined });
    this.missing = new MissingReplicas(this.#home);
    const logs = { isCleaning: (log: Log) => this.#cleaner.isCleaning(log), get: this.get.bind(this) };
    this.directories =
      options.directories && new DirectorySet(this.#home, options, { ...options.directories, ...logs });
    this.#all = this.directories?.all ?? [this.#home];
    for (const directory of this.#all) directory.onFailure = (error) => this.#failed(directory, error);
    this.#scrubber = new Scrubber(() => this.#logs, {
      ...options,
      intervalMs: options.scrubIntervalMs ?? 7 * DAY,
      bytesPerSecondMax: options.scrubBytesPerSecondMax ?? 32 * MiB,
    });
    this.#checkpointStatus = options.stoppedParts.track('checkpoint writer');
    this.#retentionClock = new RetentionClock(options);
    this.#cleaner = new LogCleaner(() => this.#logs, {
      ...options,
      setting: options.cleanerSetting,
      trustedTime: () => this.#retentionClock.time,
      isMoving: (log) => this.directories?.moves.of(log) !== undefined,
    });
    this.#nextCheckpoint = options.clock.now();
    this.#nextRetention = instantAfter(options.clock.now(), FIRST_RETENTION_MS);
  }

  /** Recovers every log, which can take long after a crash. Rejects only if the home directory is unusable. */
  static async open(options: LogManagerOptions): Promise<LogManager> {
    const manager = new LogManager(options);
    await options.files.makeDirectory(options.path);
    await manager.#home.metadataBallast?.open();
    manager.#cleanShutdownEpoch = options.state.get(CLEAN_SHUTDOWN) as BrokerEpoch | undefined;
    const checkpoints = manager.#home.checkpoints.all();
    // Remove the clean-shutdown marker before any append, or a crash would look like a clean shutdown. This flush also
    // makes the checkpoints durable, which a crashed process may have left in the page cache.
    if (checkpoints.length > 0) await flushed(options.state, [[CLEAN_SHUTDOWN, undefined]]);
    const { directories } = manager;
    if (directories !== undefined) manager.#home.checkpoints.reserveJournalTags(checkpoints);
    await manager.#recover(manager.#home, checkpoints);
    if (directories !== undefined) await manager.#recoverOthers(directories, checkpoints);
    manager.#names = (await options.files.list(options.path)) ?? [];
    manager.#schedule();
    return manager;
  }

  /** Replicas whose data is missing or corrupt. They must leave the ISR and ELR before they are created again. */
  get lost(): readonly LostReplica[] {
    return this.missing.lost;
  }

  /** The broker epoch of the previous run, if that run shut down cleanly with everything flushed. */
  get cleanShutdownEpoch(): BrokerEpoch | undefined {
    return this.#cleanShutdownEpoch;
  }

  /** The error that took the home directory offline, if any. */
  get failure(): IoError | undefined {
    return this.#home.failure;
  }

  /** The current time for retention. It is 0 for an hour after a clock jump, so that no record counts as old. */
  get retentionTime(): Timestamp {
    this.#retentionClock.refresh();
    return this.#retentionClock.time;
  }

  /** When the oldest running flush, or the oldest wait for disk space, began. Used to detect a stalled disk (L3). */
  get flushingSince(): Instant | undefined {
    const times = this.#online.flatMap(({ flushingSince }) => flushingSince ?? []);
    return times.length === 0 ? undefined : (minOf(times) as Instant);
  }

  /** The size of the batch cache, which all directories share. */
  get cacheBytes(): number {
    return this.#home.cache.bytes;
  }

  /** The size of the journal's files. */
  get journalBytes(): number {
    return this.#online.reduce((sum, { journal }) => sum + (journal?.bytes ?? 0), 0);
  }

  /** The directories that the node still uses. */
  get #online(): readonly LogDirectory[] {
    return this.#all.filter((directory) => directory === this.#home || directory.failure === undefined);
  }

  get(topicId: TopicId, partition: number): Log | undefined {
    return this.#logs.get(topicId, partition);
  }

  logs(): Iterable<Log> {
    return this.#logs;
  }

  /** Reserves the last free space of the disk for this log, the metadata log. */
  reserveSpaceFor(log: Log): void {
    this.#home.reserve.reservedFor = log;
    this.#home.reserve.refresh();
  }

  /** Creates an empty replica. It has only a checkpoint, and no files, until the first append. */
  create(replica: NewLog, createsFiles = false, directory = this.#home): Log {
    const { topicId, partition, settings } = replica;
    const existing = this.get(topicId, partition);
    if (existing !== undefined) return existing;
    const state = newLogState(replica, directory.checkpoints.newJournalTag());
    const log = this.#add(new Log(directory, settings, { ...state, createsFiles }));
    log.markVerified(this.#options.clock.now());
    this.checkpointLogs([log]);
    return log;
  }

  /** Creates an empty replica of a topic in the log directory that suits it best. */
  place(replica: NewLog, origin?: ReplicaOrigin): Log {
    return this.create(replica, false, this.directories?.choose(origin));
  }

  /**
   * Returns the metadata log, or creates it if this node never had one. Fails the node's start if the log is missing
   * or corrupt, because a voter must not forget records that it helped to commit (R13).
   */
  restore(replica: NewLog): Log {
    const { topicId, topicName, partition } = replica;
    const name = `${topicName}-${partition}`;
    const existing = this.get(topicId, partition);
    if (existing !== undefined && (existing.startOffset === 0 || this.#names.includes(name))) return existing;
    const lost = this.lost.find((each) => each.topicId === topicId && each.partition === partition);
    const stray = lastStray(this.#names, name);
    if (existing === undefined && lost === undefined && stray === undefined) return this.create(replica, true);
    const { path } = this.#home;
    const reason = lost?.reason ?? (existing ? 'its directory is missing' : 'the state store has no checkpoint for it');
    throw new StartRefused(
      `${path}/${name} cannot be used: ${reason}${stray === undefined ? '' : ` (its files were moved to ${stray})`}`,
      lostStateHint(path),
    );
  }

  /** The size of the deleted replicas whose files are still on the disk. */
  get deletedBytes(): number {
    return this.#online.reduce((sum, { removals }) => sum + removals.pendingBytes, 0);
  }

  /** Stops a replica at once. Its files are removed after `file.delete.delay.ms`. */
  delete(log: Log): void {
    if (!this.#remove(log)) return;
    this.#deleting.add(log);
    log.markDeleting();
    const { bytes, directory } = log;
    const { checkpoints, removals, replicas } = directory;
    const { leaving } = replicas;
    const name = sharedName(log);
    const target = directory.retiredPath(replicas.pathOf(log), 'delete');
    const previous = leaving.get(name);
    const left = (async () => {
      await this.#retryWhileDiskFull(() => checkpoints.flush(log.checkpoint));
      await log.closeAndRename(target);
      await this.#retryWhileDiskFull(() => checkpoints.remove(log.checkpoint));
      if (previous !== undefined) await previous; // An earlier deletion of this name may take longer.
    })().catch((error: IoError) => {
      if (this.#closing && isRetriable(error)) throw error;
      directory.fail(error);
    });
    leaving.set(name, left);
    void left.then(
      () => {
        this.#deleting.delete(log);
        if (leaving.get(name) === left) leaving.delete(name);
        if (log.hasFiles) removals.add([target], log.settings['file.delete.delay.ms'], bytes);
      },
      () => {},
    );
  }

  /** Runs `work`, and retries it every second while the disk is full. */
  async #retryWhileDiskFull(work: () => Promise<void>): Promise<void> {
    for (;;) {
      const error = await work().then(
        () => undefined,
        (error: IoError) => error,
      );
      if (error === undefined) return;
      if (!isRetriable(error) || this.#closing) throw error;
      await new Promise<void>((resolve) => this.#waitingForTick.push(resolve));
    }
  }

  /** Checkpoints all logs whose offsets have changed, in one transaction. */
  checkpoint(): void {
    const moved = [...this.#logs].filter((log) => this.#checkpointed.hasMoved(log));
    // A failed state store accepts no more checkpoints, so the node must not go on as if it did (S2).
    const done: IoDone = (error) => {
      if (error === null) this.#checkpointStatus.resumed();
      else if (isRetriable(error)) this.#checkpointStatus.stopped(error);
      else this.#home.fail(error);
      if (error?.code === 'ENOSPC') this.#home.metadataBallast?.release();
    };
    this.checkpointLogs(moved, done);
    // The store repeats a failed write by itself. An empty write completes when that one has.
    if (moved.length === 0 && this.#checkpointStatus.isStopped) this.#state.write([], done);
  }

  /** A value that changes as long as `close` makes progress. */
  get closeProgress(): string {
    return [this.#shutdown?.steps, this.#home.cache.unwrittenBytes].join();
  }

  /**
   * Flushes all logs. Only if all succeed does it record a clean shutdown with `brokerEpoch`. It then saves the files
   * that recovery can rebuild, while time remains. Never rejects.
   */
  async close(options: CloseOptions = {}): Promise<void> {
    const { clock, logger } = this.#options;
    const { brokerEpoch, stoppingSince = clock.now() } = options;
    const stopped = this.#stopBackgroundWork();
    this.#shutdown = new LogShutdown(this.#logs);
    const isFlushed = await this.#shutdown.flush();
    await stopped;
    if (isFlushed && this.#home.failure === undefined) await this.#recordCleanShutdown(brokerEpoch);
    const replicas = await this.#shutdown.close(instantAfter(stoppingSince, SAVE_UNTIL_MS));
    if (replicas > 0)
      logger.info('no time was left to save the indexes of some replicas; the next start rebuilds them', { replicas });
    for (const directory of this.#all) directory.markClosed();
  }

  async #recordCleanShutdown(brokerEpoch: BrokerEpoch | undefined): Promise<void> {
    this.checkpoint();
    try {
      for (const { journal } of this.#online) await journal?.remove();
      // The controller may not know yet that the replicas of a failed directory can lack records.
      if (this.#online.length < this.#all.length) return;
      await this.#options.afterJournalRemoved?.();
      // Write the clean-shutdown marker last, because it asserts that all records and checkpoints are durable.
      await flushed(this.#state, [[CLEAN_SHUTDOWN, brokerEpoch]]);
      if (brokerEpoch !== undefined) this.#home.logger.info('flushed all logs, and recorded the clean shutdown');
    } catch (error) {
      this.#home.logger.warn('cannot record the clean shutdown of the log directory', errorFields(error));
    }
  }

  /** Closes the files without flushing, so that the next startup recovers as after a crash. Never rejects. */
  async abandon(): Promise<void> {
    const stopped = this.#stopBackgroundWork();
    await mapConcurrently([...this.#logs], LOGS_AT_ONCE, (log) => log.abandon().catch(() => {}));
    await stopped;
    for (const directory of this.#all) directory.markClosed();
  }

  /** Resolves when the journals and the moves have stopped. */
  #stopBackgroundWork(): Promise<unknown> {
    this.#timer?.cancel();
    this.#closing = true;
    for (const resume of this.#waitingForTick.splice(0)) resume();
    this.#scrubber.stop();
    this.#cleaner.stop();
    for (const { removals } of this.#all) removals.close();
    const moves = this.directories?.moves.stop();
    const journals = this.#online.map(({ journal }) => journal?.stop());
    return Promise.all([moves, ...journals, this.#home.metadataBallast?.settled()]);
  }

  /** Replays the journal of a directory, and recovers its replicas. */
  async #recover(directory: LogDirectory, all: readonly ReplicaCheckpoint[]): Promise<void> {
    const { settings } = this.#options;
    const checkpoints = all.filter(({ directoryId }) => directoryId === directory.id);
    const replayed = await prepareDirectory(directory, checkpoints);
    if (this.directories === undefined) await this.#options.afterJournalRemoved?.();
    const tagged = await directory.checkpoints.withJournalTags(replayed);
    const keepAll = { 'retention.ms': -1, 'retention.bytes': -1, 'cleanup.policy': [] };
    const recover = (checkpoint: ReplicaCheckpoint) =>
      recoverReplica(directory, checkpoint, settings['index.interval.bytes'], {
        lost: (reason, stray) => this.missing.add(checkpoint, reason, stray),
        recovered: (state) => {
          if (directory !== this.#home && directory.failure !== undefined) return void state.files?.close();
          this.#checkpointed.remember(this.#add(new Log(directory, { ...settings, ...keepAll }, state)), checkpoint);
        },
      });
    // No recovery may still run when the node starts without a failed directory.
    const recoverOrFail = (checkpoint: ReplicaCheckpoint) =>
      directory.failure ? Promise.resolve() : recover(checkpoint).catch((error) => failDirectory(directory, error));
    await mapConcurrently(tagged, LOGS_AT_ONCE, directory === this.#home ? recover : recoverOrFail, 'continue');
  }

  /** The replicas of a directory that cannot be recovered are offline. Those of a replaced directory are lost. */
  async #recoverOthers(set: DirectorySet, checkpoints: readonly ReplicaCheckpoint[]): Promise<void> {
    const recover = async (directory: LogDirectory, index: number) => {
      const { failure } = this.#options.directories!.attached[index]!;
      if (failure !== undefined) return directory.fail(failure);
      directory.reserve.refresh();
      await directory.watchRecovery(this.#recover(directory, checkpoints)).catch((e) => failDirectory(directory, e));
    };
    await Promise.all(set.others.map(recover));
    for (const checkpoint of checkpoints) {
      const directory = this.#all.find(({ id }) => id === checkpoint.directoryId);
      if (directory === this.#home || (directory !== undefined && directory.failure === undefined)) continue;
      // A checkpoint records the replica's files before their first write, so an unused replica has lost nothing (S12).
      const isUnused = !checkpoint.materialised && checkpoint.logStartOffset === 0;
      if (checkpoint.deleting || (directory === undefined && isUnused)) this.#home.checkpoints.forget(checkpoint);
      else if (directory === undefined) this.missing.add(checkpoint, REPLACED);
      else if (!this.missing.has(checkpoint.topicId, checkpoint.partition)) set.takeOffline(checkpoint, directory);
    }
  }

  #add(log: Log): Log {
    this.#logs.set(log.topicId, log.partition, log);
    log.directory.replicaCount++;
    return log;
  }

  #remove(log: Log): boolean {
    if (this.get(log.topicId, log.partition) !== log) return false;
    this.#logs.delete(log.topicId, log.partition);
    this.#checkpointed.forget(log);
    log.directory.replicaCount--;
    return true;
  }

  /** The logs of a failed home directory stay, because the node stops with its metadata log. */
  #failed(directory: LogDirectory, error: IoError): void {
    if (directory === this.#home) {
      for (const log of this.#logs) if (log.directory === directory) log.fail(error);
      return;
    }
    const logs = [...this.#logs, ...this.#deleting].filter((log) => log.directory === directory);
    for (const log of logs) this.#remove(log);
    this.directories!.failed(directory, logs, error);
  }

  /** Checkpoints these logs now, in one transaction for each log directory. */
  checkpointLogs(logs: readonly Log[], done?: IoDone): void {
    if (this.#home.failure !== undefined) return;
    for (const [directory, its] of Map.groupBy(logs, (log) => log.directory)) {
      const checkpoints = its.map((log) => log.checkpoint);
      directory.checkpoints.write(checkpoints, done);
      for (const [i, log] of its.entries()) this.#checkpointed.remember(log, checkpoints[i]!);
    }
  }

  #schedule(): void {
    const { clock } = this.#options;
    this.#timer = runAfter(this.#options, TICK_MS, () => {
      this.#tick(clock.now());
      this.#schedule();
    });
  }

  #tick(now: Instant): void {
    const { checkpointIntervalMs = 5 * SECOND, retentionIntervalMs = 5 * MINUTE } = this.#options;
    for (const resume of this.#waitingForTick.splice(0)) resume();
    for (const log of this.#logs) log.tick();
    for (const { journal, blocked } of this.#online) journal?.tick(blocked.size > 0);
    for (const directory of this.#online) directory.reportBlockedLogs();
    void limitProducerHistory(this.#logs, this.#options.unflushedBatchesMax ?? 250_000);
    this.#scrubber.tick();
    this.#home.metadataBallast?.tick();
    this.#home.reserve.refresh();
    this.directories?.probe();
    for (const directory of this.#all) directory.watchForStall();
    this.#retentionClock.refresh();
    this.#cleaner.tick();
    if (now >= this.#nextCheckpoint) {
      this.#nextCheckpoint = instantAfter(now, checkpointIntervalMs);
      this.checkpoint();
    }
    if (now >= this.#nextRetention) {
      this.#nextRetention = instantAfter(now, retentionIntervalMs);
      this.#retentionClock.persist();
      for (const log of this.#logs) {
        if (log.segments.length > 0) log.cleanup.deleteOldSegments(this.#retentionClock.time);
        log.producers.expire(now, log.directory.producerExpirationMs(), (id, last) =>
          log.owner.onProducerExpired?.(log, id, last),
        );
      }
    }
  }
}
