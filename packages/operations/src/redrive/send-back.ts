import type { Cluster, ConsumerRecord, ProducerRecord, TopicDescription } from '@moldau/client';
import { isRecordError, type MoldauError } from '@moldau/core';
import { describeOmission, redrivenRecord } from '../records/redrive.ts';
import { positionOf, readUpTo } from './dead-letters.ts';
import { RedriveStopped } from './redrive-stopped.ts';

export interface RedriveJob {
  /** The dead-letter topic. */
  readonly topic: string;
  /** The consumer group whose offsets track the progress. */
  readonly group: string;
  /** By partition, the offset at which to stop. */
  readonly to: readonly number[];
  readonly destinationOf: (record: ConsumerRecord) => TopicDescription;
  /** Stops the redrive after the records in flight. */
  readonly signal: AbortSignal;
  /** Receives a line for each record that is skipped, and while a destination does not respond. */
  readonly notify?: (line: string) => void;
}

/** The number of records per commit. That many may be sent twice if the process is killed. */
const RECORDS_PER_COMMIT = 500;
const RECORD_BYTES_MAX = 64 * 1024 * 1024;
/** The timeout for leaving the group after a failure, when the cluster may be unreachable. */
const LEAVE_MS = 5000;
const YEAR_MS = 365 * 86_400_000;
/**
 * The retention of the group's offsets. Dead letters can outlive `offsets.retention.minutes`, and would be sent again
 * if the offsets expired.
 */
const PROGRESS_KEPT_MS = 100 * YEAR_MS;

/**
 * The number of records that were sent, and of those that were rejected. Rejected ones are reported and
 * skipped.
 */
export interface RedriveOutcome {
  readonly sent: number;
  readonly rejected: number;
}

/** Throws a RedriveStopped if a send fails for a reason other than its record. The next run resumes at that record. */
export async function sendBack(cluster: Cluster, job: RedriveJob): Promise<RedriveOutcome> {
  const { topic, group, to, destinationOf, signal, notify = () => {} } = job;
  // Group membership assigns each partition to one consumer, so concurrent redrives share the work.
  const consumer = cluster.consumer({
    group,
    topics: [topic],
    from: 'beginning',
    enableAutoCommit: false,
    maxPollRecords: RECORDS_PER_COMMIT,
  });
  const send = sender(cluster, notify);
  const outcome = { sent: 0, rejected: 0 };
  try {
    for await (const records of readUpTo(cluster, consumer, { to, group, signal })) {
      const failures = new Map<ConsumerRecord, MoldauError>();
      const whole = records.filter((record) => {
        const omission = describeOmission(record);
        if (omission !== undefined) notify(`moldau: ${positionOf(record)} was skipped: ${omission}`);
        return omission === undefined;
      });
      outcome.rejected += records.length - whole.length;
      const deliveries = whole.map((record) => {
        const { name, partitions } = destinationOf(record);
        return send(redrivenRecord(record, name, partitions.length)).catch((error) => failures.set(record, error));
      });
      await Promise.all(deliveries);
      outcome.sent += whole.length - failures.size;
      for (const [record, error] of failures) {
        if (!isRecordError(error)) continue;
        notify(`moldau: ${positionOf(record)} was skipped: ${error.message}`);
        outcome.rejected++;
        failures.delete(record);
      }
      await consumer.commit(offsetsToCommit(records, failures));
      if (failures.size > 0) throw stopped(records, failures);
    }
  } catch (error) {
    await consumer.close({ timeoutMs: LEAVE_MS });
    await keepProgress(cluster, job).catch(() => {}); // the first error names the cause
    throw error;
  }
  await consumer.close();
  await keepProgress(cluster, job);
  return outcome;
}

/**
 * Returns a send function. It retries a record that is too large with compression, because the original may have fit
 * only when compressed.
 */
function sender(cluster: Cluster, notify: (line: string) => void): (record: ProducerRecord) => Promise<unknown> {
  const [plain, compressing] = [{}, { compressionType: 'zstd', maxRequestSize: RECORD_BYTES_MAX } as const].map(
    (options) =>
      cluster
        .producer(options)
        .on('error', () => {}) // the caller reports the record
        .on('stalled', ({ message }) => notify(`still trying: ${message}`)),
  );
  return (record) =>
    plain!.send(record).catch((error: MoldauError) => {
      if (error.error !== 'MESSAGE_TOO_LARGE') throw error;
      return compressing!.send(record);
    });
}

type Failures = ReadonlyMap<ConsumerRecord, MoldauError>;

/**
 * Returns the offset to commit in each partition: that of the first failed record, or the one after the last record.
 */
function offsetsToCommit(records: readonly ConsumerRecord[], failures: Failures) {
  return Array.from(Map.groupBy(records, ({ partition }) => partition).values(), (its) => {
    const failed = its.find((record) => failures.has(record));
    const { topic, partition, offset } = its.at(-1)!;
    return { topic, partition, offset: failed?.offset ?? offset + 1 };
  });
}

function stopped(records: readonly ConsumerRecord[], failures: Failures): RedriveStopped {
  const first = records.find((record) => failures.has(record))!;
  const behind = records.filter(({ partition, offset }) => partition === first.partition && offset > first.offset);
  const again = behind.some((record) => !failures.has(record))
    ? '; the next run will send some later records a second time'
    : '';
  return new RedriveStopped(`the redrive stopped at ${positionOf(first)}: ${failures.get(first)!.message}${again}`);
}

/**
 * Extends the retention of the group's offsets. While another redrive is in the group this fails, and is left to it.
 */
async function keepProgress(cluster: Cluster, { topic, group }: RedriveJob): Promise<void> {
  const offsets = (await cluster.admin.groupOffsets(group)).filter((entry) => entry.topic === topic);
  await cluster.admin.alterGroupOffsets(group, offsets, { retentionMs: PROGRESS_KEPT_MS }).catch((error) => {
    if (error.error !== 'UNKNOWN_MEMBER_ID') throw error;
  });
}
