import {
  errorFields,
  exponentialBackoffMs,
  type IoError,
  type PartStatus,
  runAfter,
  type StoppedParts,
} from '@moldau/core';
import type { LogDirectory } from '../directory/log-directory.ts';
import { sharedName } from '../directory/replica-directories.ts';
import { isRetriable } from '../log/is-retriable.ts';
import type { Log } from '../log/log.ts';
import { type Pace, ReplicaCopy } from './replica-copy.ts';

/** What a move needs from `ReplicaMoves`. */
export interface MoveHost {
  readonly pace: Pace;
  readonly stoppedParts: StoppedParts;
  sleep(ms: number): Promise<void>;
  /** Whether a cleaning pass of this log is running. Its files are in the old directory. */
  isCleaning(log: Log): boolean;
}

/** The log's writes are held once this little is left to copy, or after `ROUNDS_MAX` attempts to get there. */
const TAIL_BYTES = 1024 * 1024;
const ROUNDS_MAX = 20;
const CLEANER_WAIT_MS = 1000;
/** A slow target must not hold the log's writes until its replica drops out of the ISR. */
const HOLD_MS_MAX = 5000;
/** A move that waits notices a cancellation or a new rate at least this often. */
export const SLEEP_MS_MAX = 200;
/** Each attempt copies the whole log, and may hold its writes. */
const RETRY_FIRST_MS = 1000;
const RETRY_MAX_MS = 300_000;
/** A full disk needs an operator, and a move that waited for one would keep its log from being compacted. */
const PASSING_ERRORS: ReadonlySet<string> = new Set(['EMFILE', 'ENFILE', 'ETIMEDOUT']);
const NO_SPACE: IoError = { code: 'ENOSPC', message: 'the target has too little free space for the replica' };
const SOURCE_FULL: IoError = {
  code: 'ENOSPC',
  message: 'the source has no space for its last write; free a few megabytes there, and move the replica again',
};
const TOO_SLOW: IoError = { code: 'ETIMEDOUT', message: `the last part was not copied within ${HOLD_MS_MAX} ms` };

/**
 * Moves a log to another log directory while it serves requests. It copies the files, holds the log's writes for the
 * last part, flushes, changes the directory in the replica's checkpoint, and only then deletes the source. So after a
 * crash the checkpoint names a complete copy (O13).
 */
export class ReplicaMove {
  readonly log: Log;
  readonly target: LogDirectory;
  readonly copy: ReplicaCopy;
  readonly #host: MoveHost;
  /** Where the log was, once it uses the target. */
  #source: { readonly directory: LogDirectory; readonly path: string | undefined } | undefined;
  #installing: Promise<unknown> | undefined;

  constructor(log: Log, target: LogDirectory, host: MoveHost) {
    this.log = log;
    this.target = target;
    this.copy = new ReplicaCopy(log, target);
    this.#host = host;
  }

  /** Whether the log is still in its old directory, and is meant to leave it. */
  get isPending(): boolean {
    return this.#source === undefined && this.copy.obstacle === undefined;
  }

  /** Never rejects. After an error that may pass, the move stays pending, and starts over after a backoff. */
  async run(): Promise<void> {
    const { log, target } = this;
    const fields = { topic: log.topicName, partition: log.partition, from: log.directory.path, to: target.path };
    const status = this.#host.stoppedParts.track('replica move', `${log.topicName}-${log.partition}`);
    let error = await this.#attempt(status);
    for (let failures = 1; error !== undefined && this.isPending; failures++) {
      const pauseMs = exponentialBackoffMs(RETRY_FIRST_MS, RETRY_MAX_MS, failures);
      for (let ms = 0; ms < pauseMs && this.isPending; ms += SLEEP_MS_MAX) await this.#host.sleep(SLEEP_MS_MAX);
      error = await this.#attempt(status);
    }
    status.clear();
    const result = error === undefined ? 'completed' : error.code === 'ECANCELED' ? 'canceled' : 'failed';
    target.metrics.count('log_dir_moves_total', 1, { result });
    if (result === 'completed') target.logger.info('replica moved to another log directory', fields);
    else if (result === 'failed')
      target.logger.warn('cannot move the replica to another log directory', { ...fields, ...errorFields(error) });
  }

  /** Resolves to the error, if there was one. The copy is then removed. */
  async #attempt(status: PartStatus): Promise<IoError | undefined> {
    const ended = Promise.withResolvers<void>();
    try {
      // The moves that were ahead of this one may have taken the space.
      if (this.isPending && this.log.bytes > this.target.reserve.availableBytes) throw NO_SPACE;
      do await this.#catchUp();
      while (!(await this.#switch(ended.promise)));
      await this.#deleteSource();
      return undefined;
    } catch (error) {
      if (!PASSING_ERRORS.has((error as IoError).code)) this.copy.isCanceled = true;
      if (this.isPending) status.stopped(error);
      await this.#installing;
      if (this.#source === undefined) await this.copy.remove().catch(() => {});
      return error as IoError;
    } finally {
      ended.resolve();
    }
  }

  /** Only the first round is throttled, so that a move also ends if producers write faster than its rate. */
  async #catchUp(): Promise<void> {
    const { log, copy } = this;
    const host = this.#host;
    await this.target.replicas.leaving.get(sharedName(log));
    while (host.isCleaning(log) && this.isPending) await host.sleep(CLEANER_WAIT_MS);
    await copy.catchUp(host.pace);
    for (let round = 0; round < ROUNDS_MAX && copy.isCurrent && copy.bytesLeft > TAIL_BYTES; round++)
      await copy.catchUp(() => Promise.resolve());
  }

  /** Returns false if the copy is out of date. The writer runs the job again from its start if a disk is full. */
  async #switch(ended: Promise<void>): Promise<boolean> {
    const { log, target, copy } = this;
    const result = await log.runExclusive(async (): Promise<boolean | IoError> => {
      if (this.#source === undefined) {
        if (!copy.isCurrent || this.#host.isCleaning(log)) return false;
        try {
          await log.leaveJournal();
        } catch (error) {
          // Retries would hold up the jobs that can free the space.
          if (log.hasDeferredWrite && isRetriable(error as IoError)) return SOURCE_FULL;
          throw error;
        }
        await log.flushSegments();
        await log.files.removeUnfinishedSegment();
        await log.files.saved();
        target.replicas.occupy(log, ended);
        // An error of the target is returned, because a thrown one would fail the log's present directory.
        const error = (await this.#install()) ?? copy.obstacle;
        if (error !== undefined) return error;
        this.#source = { directory: log.directory, path: log.hasFiles ? log.files.path : undefined };
        log.relocate(target);
      }
      await target.checkpoints.flush(log.checkpoint);
      return true;
    });
    if (typeof result === 'object') throw result;
    return result;
  }

  #install(): Promise<IoError | undefined> {
    return new Promise((resolve) => {
      const timer = runAfter(this.target, HOLD_MS_MAX, () => {
        this.copy.isInterrupted = true;
        resolve(TOO_SLOW);
      });
      this.#installing = this.copy
        .install()
        .then(() => this.target.checkMounted()) // Otherwise the last flush may have reached another disk.
        .then(() => resolve(undefined), resolve)
        .finally(() => timer.cancel());
    });
  }

  /** If the target has just failed, the source is kept as a stray replica. */
  async #deleteSource(): Promise<void> {
    const { directory, path } = this.#source!;
    if (path === undefined || directory.failure !== undefined) return;
    const isNeeded = this.target.failure !== undefined;
    const retired = directory.retiredPath(path, isNeeded ? 'stray' : 'delete');
    try {
      await directory.files.rename(path, retired);
      await directory.files.syncDirectory(directory.path);
      if (!isNeeded) directory.removals.add([retired], this.log.settings['file.delete.delay.ms'], this.log.bytes);
    } catch (error) {
      directory.logger.warn('cannot delete the old copy of a moved replica', { path, ...errorFields(error) });
    }
  }
}
