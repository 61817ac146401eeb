import type { Cluster, Consumer, ConsumerRecord } from '@moldau/client';
import { partitionName } from '@moldau/core';
import type { JobChanges, JobLog, LogRange, WaitingJob } from '@moldau/operations';
import { changelogOf, noScheduler, pushChange, recordLine, unwrapJob, waitingJob } from '@moldau/operations';
import { outageHint } from '../client/moldau-only.ts';
import { CommandFailure } from '../command-failure.ts';
import type { RecordDecoder } from '../records/record-decoder.ts';

/** A poll does not return for a transaction marker, so the reader checks its position this often. */
const POLL_MS = 20;
const SILENCE_MS_MAX = 15_000;
/** The jobs of a page may be far apart. A larger batch is still returned. */
const PAGE_FETCH_BYTES = 16 * 1024;

/** Throws an HttpError if the scheduler has no changelog, and a MoldauError if the user may not describe it. */
export async function openJobLog(cluster: Cluster, scheduler: string, decoder?: RecordDecoder): Promise<JobLog> {
  const topic = changelogOf(scheduler);
  const [found] = (await cluster.admin.metadata({ topics: [topic] })).topics;
  if (found === undefined || found.error?.error === 'UNKNOWN_TOPIC_OR_PARTITION') throw noScheduler(scheduler);
  if (found.error !== undefined) throw found.error;
  return {
    admin: cluster.admin,
    scheduler,
    partitions: found.partitions.length,
    changes: (ranges) => changesOf(cluster, ranges),
    async jobsAt(partition, offsets) {
      const jobs: WaitingJob[] = [];
      for (const job of (await recordsAt(cluster, topic, partition, offsets)).map(unwrapJob)) {
        const [record = job.record] = (await decoder?.decode([job.record])) ?? [];
        jobs.push(waitingJob(job, recordLine(record)));
      }
      return jobs;
    },
  };
}

async function* changesOf(cluster: Cluster, ranges: readonly LogRange[]): AsyncGenerator<JobChanges> {
  for (const range of ranges) {
    await using consumer = openConsumer(cluster, range);
    for await (const { records, next } of polls(cluster, consumer, range)) {
      const changes: number[] = [];
      for (const record of records) pushChange(changes, record);
      yield { partition: range.partition, changes, next };
    }
  }
}

async function recordsAt(
  cluster: Cluster,
  topic: string,
  partition: number,
  offsets: readonly number[],
): Promise<ConsumerRecord[]> {
  const range = { topic, partition, from: offsets[0]!, to: offsets.at(-1)! + 1 };
  await using consumer = openConsumer(cluster, range, { maxPartitionFetchBytes: PAGE_FETCH_BYTES });
  const [wanted, found] = [new Set<number>(offsets), [] as ConsumerRecord[]];
  for await (const { records, next } of polls(cluster, consumer, range)) {
    for (const record of records) if (wanted.has(record.offset)) found.push(record);
    const offset = offsets.find((each) => each >= next) ?? next;
    if (offset > next) consumer.seek({ topic, partition }, { offset });
  }
  return found;
}

function openConsumer(
  cluster: Cluster,
  { topic, partition, from }: LogRange,
  options: { readonly maxPartitionFetchBytes?: number } = {},
): Consumer {
  return cluster.consumer({
    assignments: [{ topic, partition, from: { offset: from } }],
    groupId: '',
    autoOffsetReset: 'earliest',
    isolationLevel: 'read_committed',
    fetchMaxWaitMs: POLL_MS,
    ...options,
  });
}

/** Throws a CommandFailure if the consumer stops advancing before the end of the range. */
async function* polls(
  cluster: Cluster,
  consumer: Consumer,
  { from, to, ...log }: LogRange,
): AsyncGenerator<{ readonly records: readonly ConsumerRecord[]; readonly next: number }> {
  for (let next = from, advancedAt = performance.now(); next < to;) {
    const records = await consumer.poll({ timeoutMs: POLL_MS });
    const position = consumer.position(log) ?? next;
    if (position > next) advancedAt = performance.now();
    else if (performance.now() - advancedAt > SILENCE_MS_MAX)
      throw new CommandFailure('failed', `the jobs in ${partitionName(log)} cannot be read; ${outageHint(cluster)}`);
    next = position;
    yield { records, next };
  }
}
