import {
  type BrokerEpoch,
  errorFields,
  type Instant,
  type IoDone,
  type IoError,
  type Random,
  ReplicaMap,
  StartRefused,
  type StateStore,
  type Timer,
  type Timestamp,
  type TopicConfiguration,
  type TopicId,
} from '@moldau/core';
import { type CleanerSetting, LogCleaner } from '../compaction/log-cleaner.ts';
import { replayJournal } from '../journal/replay-journal.ts';
import { isRetriable } from '../log/is-retriable.ts';
import { Log } from '../log/log.ts';
import { newLogState } from '../log/log-state.ts';
import { RetentionClock } from '../log/retention-clock.ts';
import { limitProducerHistory } from '../producers/limit-producer-history.ts';
import { recoverLog } from '../recovery/recover-log.ts';
import { Scrubber } from '../recovery/scrubber.ts';
import { inParallel } from './in-parallel.ts';
import { LogDirectory, type LogDirectoryOptions } from './log-directory.ts';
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
  /** Returns the current `producer.id.expiration.ms`, which can change at runtime. */
  readonly producerExpirationMs?: () => number;
  /** How many unflushed batches of idempotent producers the logs may remember. Each takes about 100 bytes. */
  readonly unflushedBatchesMax?: number;
  readonly scrubIntervalMs?: number;
  readonly scrubBytesPerSecondMax?: number;
  /** Returns a cleaner setting's current value, which can change at runtime. If omitted, no log is compacted. */
  readonly cleanerSetting?: CleanerSetting;
  /** Awaited whenever the journal is durably gone: after its replay, and during a clean shutdown. */
  readonly afterJournalRemoved?: () => Promise<void>;
}

export interface NewLog {
  readonly topicId: TopicId;
  readonly topicName: string;
  readonly partition: number;
  readonly settings: TopicConfiguration;
}

export interface LostReplica {
  readonly topicId: TopicId;
  readonly partition: number;
  readonly reason: string;
}

type Positions = Pick<ReplicaCheckpoint, 'recoveryPoint' | 'highWatermark' | 'logStartOffset'>;

const AT_ZERO = { recoveryPoint: 0, highWatermark: 0, logStartOffset: 0 } as Positions;
const OCCUPIED = { corruption: 'its directory belongs to a topic with another id' };
const CLEAN_SHUTDOWN = 'clean-shutdown';
const TICK_MS = 1000;
const SECOND = 1000;
const FIRST_RETENTION_MS = 30 * SECOND;
const MINUTE = 60 * SECOND;
const DAY = 24 * 60 * MINUTE;
const MiB = 1024 * 1024;

/** Manages the logs of one directory: recovery, checkpoints, retention, compaction and clean shutdown. */
export class LogManager {
  /** Replicas whose data is missing or corrupt. They must leave the ISR and ELR before they are created again. */
  readonly lost: LostReplica[] = [];
  readonly #options: LogManagerOptions;
  readonly #state: StateStore;
  readonly #directory: LogDirectory;
  readonly #logs = new ReplicaMap<Log>();
  /** The names of the files and subdirectories in the log directory, as listed after recovery. */
  #names: readonly string[] = [];
  /** The last checkpointed offsets of each log. Logs whose offsets are all 0 are omitted. */
  readonly #checkpointed = new Map<Log, Positions>();
  readonly #scrubber: Scrubber;
  readonly #cleaner: LogCleaner;
  readonly #retentionClock: RetentionClock;
  #cleanShutdownEpoch: BrokerEpoch | undefined;
  #waitingForTick: (() => void)[] = [];
  #closing = false;
  #timer: Timer | undefined;
  #nextCheckpoint: Instant;
  #nextRetention: Instant;

  private constructor(options: LogManagerOptions) {
    this.#options = options;
    this.#state = options.state;
    this.#directory = new LogDirectory(options);
    this.#directory.onFailure = (error) => {
      for (const log of this.#logs) log.fail(error);
    };
    this.#scrubber = new Scrubber(() => this.#logs, {
      ...options,
      intervalMs: options.scrubIntervalMs ?? 7 * DAY,
      bytesPerSecondMax: options.scrubBytesPerSecondMax ?? 32 * MiB,
    });
    this.#retentionClock = new RetentionClock(options);
    this.#cleaner = new LogCleaner(() => this.#logs, {
      ...options,
      setting: options.cleanerSetting,
      trustedTime: () => this.#retentionClock.time,
    });
    this.#nextCheckpoint = options.clock.now();
    this.#nextRetention = (options.clock.now() + FIRST_RETENTION_MS) as Instant;
  }

  /** Recovers every log, which can take long after a crash. Rejects only if the whole directory is unusable. */
  static async open(options: LogManagerOptions): Promise<LogManager> {
    const manager = new LogManager(options);
    await options.files.makeDirectory(options.path);
    manager.#cleanShutdownEpoch = options.state.get(CLEAN_SHUTDOWN) as BrokerEpoch | undefined;
    const checkpoints = manager.#directory.checkpoints.all();
    // Remove the clean-shutdown marker before any append, or a crash would look like a clean shutdown. This flush also
    // makes the checkpoints durable, which a crashed process may have left in the page cache.
    if (checkpoints.length > 0) await flushed(options.state, [[CLEAN_SHUTDOWN, undefined]]);
    await manager.#clearDirectory(checkpoints);
    const replayed = await replayJournal(manager.#directory, checkpoints);
    await options.afterJournalRemoved?.();
    const tagged = await manager.#directory.checkpoints.withJournalTags(replayed);
    await inParallel(tagged, (checkpoint) => manager.#open(checkpoint));
    manager.#names = (await options.files.list(options.path)) ?? [];
    manager.#schedule();
    return manager;
  }

  /** The broker epoch of the previous run, if that run shut down cleanly with everything flushed. */
  get cleanShutdownEpoch(): BrokerEpoch | undefined {
    return this.#cleanShutdownEpoch;
  }

  /** The error that took this directory offline, if any. */
  get failure(): IoError | undefined {
    return this.#directory.failure;
  }

  /** The current time for retention. It is 0 for an hour after a clock jump, so that no record counts as old. */
  get retentionTime(): Timestamp {
    return this.#retentionClock.time;
  }

  /** When the oldest running flush, or the oldest wait for disk space, began. Used to detect a stalled disk (L3). */
  get flushingSince(): Instant | undefined {
    const { flusher, journal, blocked } = this.#directory;
    const [fullSince = Number.POSITIVE_INFINITY] = blocked.values();
    const since = Math.min(fullSince, flusher.busySince ?? fullSince, journal?.busySince ?? fullSince);
    return since === Number.POSITIVE_INFINITY ? undefined : (since as Instant);
  }

  /** The size of the journal's files. */
  get journalBytes(): number {
    return this.#directory.journal?.bytes ?? 0;
  }

  get(topicId: TopicId, partition: number): Log | undefined {
    return this.#logs.get(topicId, partition);
  }

  logs(): Iterable<Log> {
    return this.#logs;
  }

  /** Reserves the last free space of the disk for this log, the metadata log. */
  reserveSpaceFor(log: Log): void {
    this.#directory.reserve.reservedFor = log;
    this.#directory.reserve.refresh();
  }

  /** Creates an empty replica. It has only a checkpoint, and no files, until the first append. */
  create(replica: NewLog, createsFiles = false): Log {
    const { topicId, partition, settings } = replica;
    const existing = this.get(topicId, partition);
    if (existing !== undefined) return existing;
    const state = newLogState(replica, this.#directory.checkpoints.newJournalTag());
    const log = new Log(this.#directory, settings, { ...state, createsFiles });
    log.verifiedAt = this.#options.clock.now();
    this.#logs.set(topicId, partition, log);
    this.checkpointLogs([log]);
    return log;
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
    const stray = this.#names.findLast((each) => each.startsWith(`${name}.`) && each.endsWith('-stray'));
    if (existing === undefined && lost === undefined && stray === undefined) return this.create(replica, true);
    const { path } = this.#directory;
    const reason = lost?.reason ?? (existing ? 'its directory is missing' : 'the state store has no checkpoint for it');
    throw new StartRefused(
      `${path}/${name} cannot be used: ${reason}${stray === undefined ? '' : ` (its files were moved to ${stray})`}`,
      `while all other voters run, empty ${path}, and this node will copy everything from them`,
    );
  }

  /** The size of the deleted replicas whose files are still on the disk. */
  get deletedBytes(): number {
    return this.#directory.removals.pendingBytes;
  }

  /** Stops a replica at once. Its files are removed after `file.delete.delay.ms`. */
  delete(log: Log): void {
    if (!this.#logs.delete(log.topicId, log.partition)) return;
    this.#checkpointed.delete(log);
    log.isDeleting = true;
    const { bytes } = log;
    const { checkpoints, removals } = this.#directory;
    const { leaving } = this.#directory.replicas;
    const name = sharedName(log);
    const target = this.#directory.retiredPath(this.#directory.replicas.pathOf(log), 'delete');
    const previous = leaving.get(name);
    const left = (async () => {
      await this.#retryWhileDiskFull(() => checkpoints.flush(log.checkpoint));
      await log.closeAndRename(target);
      await this.#retryWhileDiskFull(() => checkpoints.remove(log.checkpoint));
      if (previous !== undefined) await previous; // An earlier deletion of this name may take longer.
    })().catch((error: IoError) => {
      if (this.#closing && isRetriable(error)) throw error;
      this.#directory.fail(error);
    });
    leaving.set(name, left);
    void left.then(
      () => {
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
    const moved = [...this.#logs].filter((log) => {
      const last = this.#checkpointed.get(log) ?? AT_ZERO;
      const same =
        last.recoveryPoint === log.flushedOffset &&
        last.highWatermark === log.highWatermark &&
        last.logStartOffset === log.startOffset;
      return !same;
    });
    // A failed state store accepts no more checkpoints, so the node must not go on as if it did (S2).
    this.checkpointLogs(moved, (error) => {
      if (error !== null && !isRetriable(error)) this.#directory.fail(error);
    });
  }

  /**
   * Flushes and closes all logs. Only if all succeed does it record a clean shutdown with `brokerEpoch`. Never rejects.
   */
  async close(options: { readonly brokerEpoch?: BrokerEpoch } = {}): Promise<void> {
    this.#stopBackgroundWork();
    const journalStopped = this.#directory.journal?.stop();
    let clean = this.#directory.failure === undefined;
    await inParallel([...this.#logs], async (log) => {
      await log.close().catch((error: IoError) => {
        clean = false;
        this.#directory.logger.warn('log was not closed cleanly at shutdown', {
          topic: log.topicName,
          partition: log.partition,
          ...errorFields(error),
        });
      });
    });
    await journalStopped;
    if (!clean || this.#directory.failure !== undefined) return;
    this.checkpoint();
    try {
      await this.#directory.journal?.remove();
      await this.#options.afterJournalRemoved?.();
      // Write the clean-shutdown marker last, because it asserts that everything else is durable.
      await flushed(this.#state, [[CLEAN_SHUTDOWN, options.brokerEpoch]]);
    } catch (error) {
      this.#directory.logger.warn('cannot record the clean shutdown of the log directory', errorFields(error));
    }
  }

  /** Closes the files without flushing, so that the next startup recovers as after a crash. Never rejects. */
  async abandon(): Promise<void> {
    this.#stopBackgroundWork();
    const journalStopped = this.#directory.journal?.stop();
    await inParallel([...this.#logs], (log) => log.close(false).catch(() => {}));
    await journalStopped;
  }

  #stopBackgroundWork(): void {
    this.#timer?.cancel();
    this.#closing = true;
    for (const resume of this.#waitingForTick.splice(0)) resume();
    this.#scrubber.stop();
    this.#cleaner.stop();
    this.#directory.removals.close();
  }

  async #open(checkpoint: ReplicaCheckpoint): Promise<void> {
    const { settings, files, path, logger } = this.#options;
    const { replicas, checkpoints } = this.#directory;
    const isOccupied =
      (checkpoint.materialised || checkpoint.deleting === true) && (await replicas.isOccupied(checkpoint));
    if (checkpoint.deleting) {
      if (!isOccupied) await files.remove(replicas.pathOf(checkpoint));
      await checkpoints.remove(checkpoint);
      return;
    }
    const recovered = isOccupied
      ? OCCUPIED
      : await recoverLog(this.#directory, checkpoint, settings['index.interval.bytes']);
    if ('corruption' in recovered) {
      const { topicId, topicName: topic, partition } = checkpoint;
      const reason = recovered.corruption;
      logger.error('replica lost on this broker; it will be copied from the other replicas', {
        topic,
        partition,
        reason,
      });
      this.lost.push({ topicId, partition, reason });
      const present = isOccupied ? undefined : await files.list(replicas.pathOf(checkpoint));
      if (present !== undefined)
        await files.rename(
          replicas.pathOf(checkpoint),
          this.#directory.retiredPath(replicas.pathOf(checkpoint), 'stray'),
        );
      await files.syncDirectory(path);
      return;
    }
    const keepAll = { 'retention.ms': -1, 'retention.bytes': -1, 'cleanup.policy': [] };
    const log = new Log(this.#directory, { ...settings, ...keepAll }, recovered);
    this.#logs.set(checkpoint.topicId, checkpoint.partition, log);
    this.#remember(log, checkpoint);
  }

  /**
   * Completes deletions, and renames directories without a checkpoint to `-stray`. Those are never removed, because
   * they may be the last copy of their data.
   */
  async #clearDirectory(checkpoints: readonly ReplicaCheckpoint[]): Promise<void> {
    const { files, path, logger } = this.#options;
    const names = (await files.list(path)) ?? [];
    for (const name of this.#directory.replicas.recognize(checkpoints, names)) {
      if (name.endsWith('-delete')) await files.remove(`${path}/${name}`);
      if (!/^.+-\d+$/.test(name)) continue;
      logger.warn("found the directory of an unknown replica; adding '-stray' to its name", {
        path: `${path}/${name}`,
      });
      await files.rename(`${path}/${name}`, this.#directory.retiredPath(`${path}/${name}`, 'stray'));
    }
    await files.syncDirectory(path);
  }

  /** Checkpoints these logs now, in one transaction. */
  checkpointLogs(logs: readonly Log[], done?: IoDone): void {
    if (this.#directory.failure !== undefined) return;
    const checkpoints = logs.map((log) => log.checkpoint);
    this.#directory.checkpoints.write(checkpoints, done);
    for (const [i, log] of logs.entries()) this.#remember(log, checkpoints[i]!);
  }

  #remember(log: Log, checkpoint: ReplicaCheckpoint): void {
    if (checkpoint.recoveryPoint === 0 && checkpoint.highWatermark === 0 && checkpoint.logStartOffset === 0)
      this.#checkpointed.delete(log);
    else this.#checkpointed.set(log, checkpoint);
  }

  #schedule(): void {
    const { clock, timers } = this.#options;
    this.#timer = timers.at((clock.now() + TICK_MS) as Instant, () => {
      this.#tick(clock.now());
      this.#schedule();
    });
  }

  #tick(now: Instant): void {
    const { checkpointIntervalMs = 5 * SECOND, retentionIntervalMs = 5 * MINUTE } = this.#options;
    for (const resume of this.#waitingForTick.splice(0)) resume();
    for (const log of this.#logs) log.tick();
    this.#directory.journal?.tick(this.#directory.blocked.size > 0);
    void limitProducerHistory(this.#logs, this.#options.unflushedBatchesMax ?? 250_000);
    this.#scrubber.tick();
    this.#directory.reserve.refresh();
    this.#retentionClock.refresh();
    this.#cleaner.tick();
    if (now >= this.#nextCheckpoint) {
      this.#nextCheckpoint = (now + checkpointIntervalMs) as Instant;
      this.checkpoint();
    }
    if (now >= this.#nextRetention) {
      this.#nextRetention = (now + retentionIntervalMs) as Instant;
      this.#retentionClock.persist();
      for (const log of this.#logs) {
        if (log.segments.length > 0) log.cleanup.deleteOldSegments(this.#retentionClock.time);
        log.producers.expire(now, this.#options.producerExpirationMs?.() ?? DAY);
      }
    }
  }
}
