import type { Cluster, ConsumerRecord, ProducerRecord, TopicDescription } from '@moldau/client';
import type { MoldauError } from '@moldau/core';
import { describeOmission, redrivenRecord } from '@moldau/operations';
import { CommandFailure } from '../command-failure.ts';
import { printNotice } from '../terminal/print.ts';
import { readUpTo } from './dead-letters.ts';

export interface Errand {
  /** Of the dead letters. */
  readonly topic: string;
  /** Keeps what has been sent back. */
  readonly group: string;
  /** By partition, where to stop. */
  readonly to: readonly number[];
  readonly destinationOf: (record: ConsumerRecord) => TopicDescription;
  /** Stops after what is under way. */
  readonly signal: AbortSignal;
}

/** Sent at once, and sent again if this process is killed before it has committed them. */
const TOGETHER = 500;
const RECORD_BYTES_MAX = 64 * 1024 * 1024;
/** For leaving the group after a failure, when the cluster may be gone. */
const LEAVE_MS = 5000;
const YEAR_MS = 365 * 86_400_000;
/** Dead letters may lie for years, longer than offsets that nobody uses. */
const PROGRESS_KEPT_MS = 100 * YEAR_MS;

/** How many records were sent, and how many their topics do not take: those are named on stderr, and stay where they are. */
export interface Outcome {
  readonly sent: number;
  readonly refused: number;
}

/** Throws a CommandFailure where a record may be sent later. */
export async function sendBack(cluster: Cluster, errand: Errand): Promise<Outcome> {
  const { topic, group, to, destinationOf, signal } = errand;
  // As a member it has its partitions alone: two of these at the same time share the work.
  const consumer = cluster.consumer({
    group,
    topics: [topic],
    from: 'beginning',
    enableAutoCommit: false,
    maxPollRecords: TOGETHER,
  });
  const send = sender(cluster);
  const outcome = { sent: 0, refused: 0 };
  try {
    for await (const records of readUpTo(cluster, consumer, { to, group, signal })) {
      const failures = new Map<ConsumerRecord, MoldauError>();
      const whole = records.filter((record) => {
        const omission = describeOmission(record);
        if (omission !== undefined) printNotice(`moldau: ${placeOf(record)} stays: ${omission}`);
        return omission === undefined;
      });
      outcome.refused += records.length - whole.length;
      const deliveries = whole.map((record) => {
        const { name, partitions } = destinationOf(record);
        return send(redrivenRecord(record, name, partitions.length)).catch((error) => failures.set(record, error));
      });
      await Promise.all(deliveries);
      outcome.sent += whole.length - failures.size;
      for (const [record, { retriable, message }] of failures) {
        if (retriable) continue;
        printNotice(`moldau: ${placeOf(record)} stays: ${message}`);
        outcome.refused++;
        failures.delete(record);
      }
      await consumer.commit(offsetsBehind(records, failures));
      if (failures.size > 0) throw stopped(records, failures);
    }
  } catch (error) {
    await consumer.close({ timeoutMs: LEAVE_MS });
    await keepProgress(cluster, errand).catch(() => {}); // the first error names the cause
    throw error;
  }
  await consumer.close();
  await keepProgress(cluster, errand);
  return outcome;
}

/** A record that is too large is sent again with compression, because its original may have fitted only that way. */
function sender(cluster: Cluster): (record: ProducerRecord) => Promise<unknown> {
  const [plain, compressing] = [{}, { compressionType: 'zstd', maxRequestSize: RECORD_BYTES_MAX } as const].map(
    (options) =>
      cluster
        .producer(options)
        .on('error', () => {}) // the caller reports the record
        .on('stalled', ({ message }) => printNotice(`still trying: ${message}`)),
  );
  return (record) =>
    plain!.send(record).catch((error: MoldauError) => {
      if (error.error !== 'MESSAGE_TOO_LARGE') throw error;
      return compressing!.send(record);
    });
}

type Failures = ReadonlyMap<ConsumerRecord, MoldauError>;

function placeOf({ topic, partition, offset }: ConsumerRecord): string {
  return `${topic}-${partition} offset ${offset}`;
}

/** In each partition behind the last record, or at the first that failed. */
function offsetsBehind(records: readonly ConsumerRecord[], failures: Failures) {
  return Array.from(Map.groupBy(records, ({ partition }) => partition).values(), (its) => {
    const failed = its.find((record) => failures.has(record));
    const { topic, partition, offset } = its.at(-1)!;
    return { topic, partition, offset: failed?.offset ?? offset + 1 };
  });
}

function stopped(records: readonly ConsumerRecord[], failures: Failures): CommandFailure {
  const first = records.find((record) => failures.has(record))!;
  const behind = records.filter(({ partition, offset }) => partition === first.partition && offset > first.offset);
  const again = behind.some((record) => !failures.has(record)) ? '; the next time some records behind it go twice' : '';
  return new CommandFailure('failed', `${placeOf(first)}: ${failures.get(first)!.message}${again}`);
}

/** Another one that is still at work does this at its end. */
async function keepProgress(cluster: Cluster, { topic, group }: Errand): Promise<void> {
  const offsets = (await cluster.admin.groupOffsets(group)).filter((place) => place.topic === topic);
  await cluster.admin.alterGroupOffsets(group, offsets, { retentionMs: PROGRESS_KEPT_MS }).catch((error) => {
    if (error.error !== 'UNKNOWN_MEMBER_ID') throw error;
  });
}
