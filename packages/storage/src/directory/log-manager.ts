import {
  type BrokerEpoch,
  errorFields,
  type Instant,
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
import { Cleaner, type CleanerSetting } from '../compaction/cleaner.ts';
import { isRetriable } from '../log/is-retriable.ts';
import { Log } from '../log/log.ts';
import { newLogState } from '../log/log-state.ts';
import { RetentionClock } from '../log/retention-clock.ts';
import { recoverLog } from '../recovery/recover-log.ts';
import { Scrubber } from '../recovery/scrubber.ts';
import { LogDirectory, type LogDirectoryOptions } from './log-directory.ts';
import { sharedName } from './replica-directories.ts';
import { flushed, type ReplicaRow } from './replica-rows.ts';

export interface LogManagerOptions extends LogDirectoryOptions {
  /** Settings of each log until `configure` brings those of its topic; until then nothing is deleted by age or size. */
  readonly settings: TopicConfiguration;
  /** Keys the hash by which the cleaner tells record keys apart. */
  readonly random: Pick<Random, 'bytes'>;
  /** Time between two notes of recovery points and HighWatermarks. */
  readonly checkpointIntervalMs?: number;
  readonly retentionIntervalMs?: number;
  /** Asked anew each time, for it may change. */
  readonly producerExpirationMs?: () => number;
  readonly scrubIntervalMs?: number;
  readonly scrubBytesPerSecondMax?: number;
  /** Asked anew each time. Without it no log is cleaned. */
  readonly cleanerSetting?: CleanerSetting;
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

type Positions = Pick<ReplicaRow, 'recoveryPoint' | 'highWatermark' | 'logStartOffset'>;

const AT_ZERO = { recoveryPoint: 0, highWatermark: 0, logStartOffset: 0 } as Positions;
const TAKEN = { damage: 'its directory holds another topic' };
const CLEAN_SHUTDOWN = 'clean-shutdown';
/** Logs opened or closed at the same time. */
const PARALLEL_MAX = 16;
const TICK_MS = 1000;
const SECOND = 1000;
const FIRST_RETENTION_MS = 30 * SECOND;
const MINUTE = 60 * SECOND;
const DAY = 24 * 60 * MINUTE;
const MiB = 1024 * 1024;

/** All logs of one directory: finds them at the start, notes how far they are, and tells how they were left. */
export class LogManager {
  /** Replicas whose data is gone or damaged: they must give up their seats before they are created anew. */
  readonly lost: LostReplica[] = [];
  readonly #options: LogManagerOptions;
  readonly #state: StateStore;
  readonly #directory: LogDirectory;
  readonly #logs = new ReplicaMap<Log>();
  /** What the directory held when everything was open. */
  #names: readonly string[] = [];
  /** What the state store was last told of the logs that have ever held anything. */
  readonly #noted = new Map<Log, Positions>();
  readonly #scrubber: Scrubber;
  readonly #cleaner: Cleaner;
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
    this.#cleaner = new Cleaner(() => this.#logs, {
      ...options,
      setting: options.cleanerSetting,
      trustedTime: () => this.#retentionClock.time,
    });
    this.#nextCheckpoint = options.clock.now();
    this.#nextRetention = (options.clock.now() + FIRST_RETENTION_MS) as Instant;
  }

  /** Recovers every log; may take long after a crash. Rejects only when the directory cannot be used at all. */
  static async open(options: LogManagerOptions): Promise<LogManager> {
    const manager = new LogManager(options);
    await options.files.makeDirectory(options.path);
    manager.#cleanShutdownEpoch = options.state.get(CLEAN_SHUTDOWN) as BrokerEpoch | undefined;
    const rows = manager.#directory.rows.all();
    // Gone before anything is appended, or a crash would look like a clean stop. The same flush makes sure of the rows, which a
    // crash may have left where a power cut takes them.
    if (rows.length > 0) await flushed(options.state, [[CLEAN_SHUTDOWN, undefined]]);
    await manager.#clearDirectory(rows);
    await inParallel(rows, (row) => manager.#open(row));
    manager.#names = (await options.files.list(options.path)) ?? [];
    manager.#schedule();
    return manager;
  }

  /** The broker epoch of the last life if it ended in order, with everything flushed. */
  get cleanShutdownEpoch(): BrokerEpoch | undefined {
    return this.#cleanShutdownEpoch;
  }

  /** Why nothing in this directory works any more. */
  get failure(): IoError | undefined {
    return this.#directory.failure;
  }

  /** Tells how old records are; see RetentionClock. */
  get retentionTime(): Timestamp {
    return this.#retentionClock.time;
  }

  /** Since when the disk holds up a flush, or a write it has no room for: neither counts as a failure (L3). */
  get flushingSince(): Instant | undefined {
    const { flusher, blocked } = this.#directory;
    const [fullSince] = blocked.values();
    if (fullSince === undefined || flusher.busySince === undefined) return fullSince ?? flusher.busySince;
    return Math.min(fullSince, flusher.busySince) as Instant;
  }

  get(topicId: TopicId, partition: number): Log | undefined {
    return this.#logs.get(topicId, partition);
  }

  logs(): Iterable<Log> {
    return this.#logs;
  }

  /** The last room on the disk is for this log alone: its node cannot do without it. */
  keepRoomFor(log: Log): void {
    this.#directory.room.keptFor = log;
    this.#directory.room.look();
  }

  /** A new, empty replica; costs a row and no files until something is appended. */
  create(replica: NewLog, beginsFiles = false): Log {
    const { topicId, partition, settings } = replica;
    const existing = this.get(topicId, partition);
    if (existing !== undefined) return existing;
    const log = new Log(this.#directory, settings, { ...newLogState(replica), beginsFiles });
    log.verifiedAt = this.#options.clock.now();
    this.#logs.set(topicId, partition, log);
    this.note([log]);
    return log;
  }

  /**
   * The log on which votes rest, with the snapshots beside it: the one that was here, or a new one where there never was
   * any. Throws a StartRefused when it is gone or damaged, for a voter must not forget what it helped to commit (R13).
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
    const reason = lost?.reason ?? (existing ? 'its directory is missing' : 'the state of this node does not know it');
    throw new StartRefused(
      `${path}/${name} cannot be used: ${reason}${stray === undefined ? '' : ` (what there was is now ${stray})`}`,
      `while all other voters run, empty ${path}, and this node will copy everything from them`,
    );
  }

  /** Stops a replica at once; its files go after `file.delete.delay.ms`. */
  delete(log: Log): void {
    if (!this.#logs.delete(log.topicId, log.partition)) return;
    this.#noted.delete(log);
    const { rows, removals } = this.#directory;
    const { leaving } = this.#directory.replicas;
    const name = sharedName(log);
    const target = this.#directory.pathAside(this.#directory.replicas.pathOf(log), 'delete');
    const former = leaving.get(name);
    const left = (async () => {
      await this.#untilRoom(() => rows.flush({ ...log.row, deleting: true }));
      await log.moveAway(target);
      await this.#untilRoom(() => rows.remove(log.row));
      if (former !== undefined) await former; // it may have more to write than this one ever had
    })().catch((error: IoError) => {
      if (this.#closing && isRetriable(error)) throw error;
      this.#directory.fail(error);
    });
    leaving.set(name, left);
    void left.then(
      () => {
        if (leaving.get(name) === left) leaving.delete(name);
        if (log.hasFiles) removals.add([target], log.settings['file.delete.delay.ms']);
      },
      () => {},
    );
  }

  /** Again each second while the disk is full. */
  async #untilRoom(work: () => Promise<void>): Promise<void> {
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

  /** Notes how far the logs are, all of them in one transaction. */
  checkpoint(): void {
    const moved = [...this.#logs].filter((log) => {
      const noted = this.#noted.get(log) ?? AT_ZERO;
      const same =
        noted.recoveryPoint === log.flushedOffset &&
        noted.highWatermark === log.highWatermark &&
        noted.logStartOffset === log.startOffset;
      return !same;
    });
    this.note(moved);
  }

  /**
   * Writes and flushes everything. Only when all of it is safe does the directory count as left in order, by the
   * incarnation given. Always resolves.
   */
  async close(options: { readonly brokerEpoch?: BrokerEpoch } = {}): Promise<void> {
    this.#rest();
    let clean = this.#directory.failure === undefined;
    await inParallel([...this.#logs], async (log) => {
      await log.close().catch((error: IoError) => {
        clean = false;
        this.#directory.logger.warn('log not closed in order', {
          topic: log.topicName,
          partition: log.partition,
          ...errorFields(error),
        });
      });
    });
    if (!clean || this.#directory.failure !== undefined) return;
    this.checkpoint();
    // Last of all, so that it vouches for everything before.
    const token = [[CLEAN_SHUTDOWN, options.brokerEpoch]] as const;
    await flushed(this.#state, token).catch((error: IoError) => {
      this.#directory.logger.warn('log directory not closed in order', errorFields(error));
    });
  }

  /** Lets go of the files as they are: the next start finds them as after a crash. Always resolves. */
  async abandon(): Promise<void> {
    this.#rest();
    await inParallel([...this.#logs], (log) => log.close(false).catch(() => {}));
  }

  #rest(): void {
    this.#timer?.cancel();
    this.#closing = true;
    for (const go of this.#waitingForTick.splice(0)) go();
    this.#scrubber.stop();
    this.#cleaner.stop();
    this.#directory.removals.close();
  }

  async #open(row: ReplicaRow): Promise<void> {
    const { settings, files, path, logger } = this.#options;
    const { replicas, rows } = this.#directory;
    const isTaken = (row.materialised || row.deleting === true) && (await replicas.isTaken(row));
    if (row.deleting) {
      if (!isTaken) await files.remove(replicas.pathOf(row));
      await rows.remove(row);
      return;
    }
    const recovered = isTaken ? TAKEN : await recoverLog(this.#directory, row, settings['index.interval.bytes']);
    if ('damage' in recovered) {
      const { topicId, topicName: topic, partition } = row;
      const reason = recovered.damage;
      logger.error('replica lost; it will be copied from the others', { topic, partition, reason });
      this.lost.push({ topicId, partition, reason });
      const present = isTaken ? undefined : await files.list(replicas.pathOf(row));
      if (present !== undefined)
        await files.rename(replicas.pathOf(row), this.#directory.pathAside(replicas.pathOf(row), 'stray'));
      await files.syncDirectory(path);
      return;
    }
    const keepAll = { 'retention.ms': -1, 'retention.bytes': -1, 'cleanup.policy': [] };
    const log = new Log(this.#directory, { ...settings, ...keepAll }, recovered);
    this.#logs.set(row.topicId, row.partition, log);
    this.#remember(log, row);
  }

  /** Finishes deletions, and sets aside what no row knows: it may be all there is left, so nobody removes it. */
  async #clearDirectory(rows: readonly ReplicaRow[]): Promise<void> {
    const { files, path, logger } = this.#options;
    const names = (await files.list(path)) ?? [];
    for (const name of this.#directory.replicas.recognise(rows, names)) {
      if (name.endsWith('-delete')) await files.remove(`${path}/${name}`);
      if (!/^.+-\d+$/.test(name)) continue;
      logger.warn('directory of an unknown replica set aside', { path: `${path}/${name}` });
      await files.rename(`${path}/${name}`, this.#directory.pathAside(`${path}/${name}`, 'stray'));
    }
    await files.syncDirectory(path);
  }

  /** In one transaction, before the next checkpoint is due. */
  note(logs: readonly Log[]): void {
    if (this.#directory.failure !== undefined) return;
    const rows = logs.map((log) => log.row);
    this.#directory.rows.write(rows);
    for (const [i, log] of logs.entries()) this.#remember(log, rows[i]!);
  }

  #remember(log: Log, row: ReplicaRow): void {
    if (row.recoveryPoint === 0 && row.highWatermark === 0 && row.logStartOffset === 0) this.#noted.delete(log);
    else this.#noted.set(log, row);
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
    for (const go of this.#waitingForTick.splice(0)) go();
    for (const log of this.#logs) log.tick();
    this.#scrubber.tick();
    this.#directory.room.look();
    this.#retentionClock.look();
    this.#cleaner.tick();
    if (now >= this.#nextCheckpoint) {
      this.#nextCheckpoint = (now + checkpointIntervalMs) as Instant;
      this.checkpoint();
    }
    if (now >= this.#nextRetention) {
      this.#nextRetention = (now + retentionIntervalMs) as Instant;
      this.#retentionClock.note();
      for (const log of this.#logs) {
        if (log.segments.length > 0) log.cleanup.deleteOldSegments(this.#retentionClock.time);
        log.producers.expire(now, this.#options.producerExpirationMs?.() ?? DAY);
      }
    }
  }
}

async function inParallel<Item>(items: readonly Item[], work: (item: Item) => Promise<void>): Promise<void> {
  const rest = items.values();
  const worker = async () => {
    for (const item of rest) await work(item);
  };
  await Promise.all(Array.from({ length: PARALLEL_MAX }, worker));
}
