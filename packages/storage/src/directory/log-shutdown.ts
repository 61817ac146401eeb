import { errorFields, type Instant, type IoError, mapConcurrently, within } from '@moldau/core';
import type { Log } from '../log/log.ts';
import { LOGS_AT_ONCE, type LogDirectory } from './log-directory.ts';
import { sharedName } from './replica-directories.ts';

/** How long a shutdown waits for the deletions whose directory names new replicas need. */
const DELETION_WAIT_MS = 3000;

/** Closes the logs of a node in two steps, between which the `LogManager` records the clean shutdown. */
export class LogShutdown {
  /** The number of steps that logs have completed. */
  steps = 0;
  readonly #byDirectory: readonly (readonly [LogDirectory, Log[]])[];
  readonly #flushed = new Set<Log>();

  constructor(logs: Iterable<Log>) {
    this.#byDirectory = [...Map.groupBy(logs, ({ directory }) => directory)];
  }

  /** Stops every log. Resolves to whether all their written records are flushed in their segments. */
  async flush(): Promise<boolean> {
    let isClean = true;
    const flushLog = async (log: Log) => {
      if (log.hasDeferredWrite) await log.directory.journal?.ballast.release();
      await log.flushAndStop().then(
        () => this.#flushed.add(log),
        (error: IoError) => {
          isClean = false;
          const fields = { topic: log.topicName, partition: log.partition, ...errorFields(error) };
          log.directory.logger.warn('log was not closed cleanly at shutdown', fields);
        },
      );
      this.steps++;
    };
    // A stalled disk must not keep the logs of the other directories from being flushed.
    const flushDirectory = async (directory: LogDirectory, logs: readonly Log[]) => {
      directory.flusher.useAllThreads();
      const { ready = [], waiting = [] } = Object.groupBy(logs, (log) => (deletionBefore(log) ? 'waiting' : 'ready'));
      const flushWaiting = async () =>
        mapConcurrently(await afterDeletions(directory, waiting), LOGS_AT_ONCE, flushLog);
      await Promise.all([mapConcurrently(ready, LOGS_AT_ONCE, flushLog), flushWaiting()]);
    };
    await Promise.all(this.#byDirectory.map(([directory, logs]) => flushDirectory(directory, logs)));
    return isClean;
  }

  /**
   * Closes the files. Until `saveUntil` it first saves indexes and snapshots, beginning with the logs for which the
   * next start would scan the most. Resolves to the number of logs for which no time was left.
   */
  async close(saveUntil: Instant): Promise<number> {
    let unsaved = 0;
    const closeLog = async (log: Log) => {
      const { clock, failure } = log.directory;
      // Recovery cannot rebuild the producers of segments that were deleted on a full disk.
      const isOptional = log.files.unsavedStartSnapshot === undefined;
      if (isOptional && clock.now() >= saveUntil) unsaved += Math.sign(log.unsavedBytes);
      else if (this.#flushed.has(log) && failure === undefined) await log.saveSidecars();
      await log.files.close();
      this.steps++;
    };
    const largestFirst = (logs: readonly Log[]) => logs.toSorted((a, b) => b.unsavedBytes - a.unsavedBytes);
    await Promise.all(this.#byDirectory.map(([, logs]) => mapConcurrently(largestFirst(logs), LOGS_AT_ONCE, closeLog)));
    return unsaved;
  }
}

/** The deletion of an earlier replica that must end before this log can create its directory. */
function deletionBefore(log: Log): Promise<void> | undefined {
  return log.hasFiles ? undefined : log.directory.replicas.leaving.get(sharedName(log));
}

/** Resolves to the logs whose deletions end in time. It stops the others, which have written and acknowledged nothing. */
async function afterDeletions(directory: LogDirectory, logs: readonly Log[]): Promise<Log[]> {
  if (logs.length === 0) return [];
  await within(directory, DELETION_WAIT_MS, Promise.allSettled(logs.map(deletionBefore)));
  const { ready = [], stalled = [] } = Object.groupBy(logs, (log) => (deletionBefore(log) ? 'stalled' : 'ready'));
  for (const log of stalled) log.stop();
  if (stalled.length > 0)
    directory.logger.warn('the shutdown no longer waits for the deletion of replicas whose topic was created again', {
      topic: stalled[0]!.topicName,
      replicas: stalled.length,
    });
  return ready;
}
