import type { Cluster, ConsumerRecord } from '@moldau/client';
import { partitionName } from '@moldau/core';
import type { JobLog, LogRange, WaitingJob } from '@moldau/operations';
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
    async *changes(ranges) {
      for (const range of ranges)
        for await (const { records, next } of read(cluster, range)) {
          const changes: number[] = [];
          for (const record of records) pushChange(changes, record);
          yield { partition: range.partition, changes, next };
        }
    },
    async jobsAt(partition, offsets) {
      const [jobs, wanted] = [[] as WaitingJob[], new Set(offsets)];
      const range = { topic, partition, from: offsets[0]!, to: offsets.at(-1)! + 1 };
      for await (const { records } of read(cluster, range, offsets))
        for (const job of records.filter(({ offset }) => wanted.has(offset)).map(unwrapJob)) {
          const [record = job.record] = (await decoder?.decode([job.record])) ?? [];
          jobs.push(waitingJob(job, recordLine(record)));
        }
      return jobs;
    },
  };
}

/** It skips ahead to each of the `offsets`. Throws a CommandFailure if it stops advancing before the range's end. */
async function* read(
  cluster: Cluster,
  { from, to, ...log }: LogRange,
  offsets?: readonly number[],
): AsyncGenerator<{ readonly records: readonly ConsumerRecord[]; readonly next: number }> {
  await using consumer = cluster.consumer({
    assignments: [{ ...log, from: { offset: from } }],
    groupId: '',
    autoOffsetReset: 'earliest',
    isolationLevel: 'read_committed',
    fetchMaxWaitMs: POLL_MS,
    ...(offsets && { maxPartitionFetchBytes: PAGE_FETCH_BYTES }),
  });
  for (let next = from, advancedAt = performance.now(); next < to;) {
    const records = await consumer.poll({ timeoutMs: POLL_MS });
    const position = consumer.position(log) ?? next;
    if (position > next) advancedAt = performance.now();
    else if (performance.now() - advancedAt > SILENCE_MS_MAX)
      throw new CommandFailure('failed', `the jobs in ${partitionName(log)} cannot be read; ${outageHint(cluster)}`);
    next = offsets?.find((offset) => offset >= position) ?? position;
    if (next > position) consumer.seek(log, { offset: next });
    yield { records, next };
  }
}
