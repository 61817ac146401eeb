import { getOrCreate, runAfter } from '@moldau/core';
import { ResourceType } from '@moldau/metadata';
import type { JobLog, WaitingJob } from '@moldau/operations';
import { changelogOf, HttpError, JobIndex, noScheduler } from '@moldau/operations';
import { sieveOf } from '../api/records.ts';
import type { RequestContext } from '../api/route.ts';
import { acquireSlot } from '../concurrency-slots.ts';
import type { ConsoleNode } from '../console-node.ts';
import { perNode } from '../per-node.ts';
import { slicerOf } from '../time-slicer.ts';
import type { Extent } from './shown-line.ts';
import { TopicReader } from './topic-reader.ts';

/** An unused index is dropped after this time. */
const KEPT_MS = 120_000;
/** The indexes of one node take up to 90 MB with this many jobs. */
const JOBS_MAX = 2_500_000;
const CHANGES = { jobs: 'changes', keep: 'first', take: 0 } as const;
const LINES = { jobs: 'lines', keep: 'first' } as const;

interface Cached {
  readonly index: JobIndex;
  expiry?: { cancel(): void };
}

/** By the id of the changelog. All users share them, so each request must be authorized first. */
const indexesOf = perNode((_: ConsoleNode) => new Map<string, Cached>());

/** Calls `work` with the scheduler's index, and with its changelog as the user reads it. */
export async function readJobs<Result>(
  context: RequestContext,
  scheduler: string,
  extent: Extent,
  work: (index: JobIndex, log: JobLog) => Promise<Result>,
): Promise<Result> {
  const { node, user, signal } = context;
  const topic = changelogOf(scheduler);
  user.authorize('read', 'topic', topic);
  if (node.image.topicNamed(topic) === undefined) throw noScheduler(scheduler);
  acquireSlot(node, 'reads of jobs', signal);
  const reader = new TopicReader(context, sieveOf(topic, { exact: true }));
  const { id, partitions } = reader.topic;
  const [indexes, slicer] = [indexesOf(node), slicerOf(node)];
  const cached = getOrCreate(indexes, id, (): Cached => ({ index: new JobIndex() }));
  cached.expiry?.cancel();
  cached.expiry = runAfter(node, KEPT_MS, () => indexes.get(id) === cached && indexes.delete(id));
  return await work(cached.index, {
    admin: context.cluster.admin,
    scheduler,
    partitions: partitions.length,
    staleness: { clock: node.clock, afterMs: tombstonesKeptMs(node, topic) / 2 },
    async *changes(ranges) {
      const unread = new Map(ranges.map((range) => [range.partition, range]));
      while (unread.size > 0) {
        limitMemory(indexes, cached.index);
        // The worker scans one partition while the other is fetched.
        const reads = [...unread.values().take(2)].map((range) => reader.read([range], { ...CHANGES, extent }));
        for (const { partition, changes = '', next } of (await Promise.all(reads)).flat()) {
          const range = unread.get(partition)!;
          if (next < range.to) unread.set(partition, { ...range, from: next });
          else unread.delete(partition);
          const doubles = new Float64Array(changes.length / Float64Array.BYTES_PER_ELEMENT);
          Buffer.from(doubles.buffer).write(changes, 'latin1');
          yield { partition, changes: doubles, next };
        }
      }
    },
    async jobsAt(partition, wanted) {
      const jobs: WaitingJob[] = [];
      for (let offsets = wanted; offsets.length > 0;) {
        const range = { partition, from: offsets[0]!, to: offsets.at(-1)! + 1 };
        const [read] = await reader.read([range], { ...LINES, take: wanted.length, extent, offsets });
        for (const { line } of read?.matches ?? []) jobs.push(JSON.parse(line));
        offsets = offsets.filter((offset) => offset >= (read?.next ?? 0));
      }
      return jobs;
    },
    pause: () => (slicer.isOver ? slicer.next() : undefined),
  });
}

function tombstonesKeptMs({ image: { configs }, configuration }: ConsoleNode, topic: string): number {
  const setting = 'log.cleaner.delete.retention.ms';
  const own = configs.of(ResourceType.TOPIC, topic).get('delete.retention.ms');
  return Number(own ?? configs.of(ResourceType.BROKER, '').get(setting) ?? configuration[setting]);
}

/** Drops the other indexes if all together are too large. Throws an HttpError if this one alone is. */
function limitMemory(indexes: Map<string, Cached>, own: JobIndex): void {
  if (indexes.values().reduce((sum, { index }) => sum + index.size, 0) > JOBS_MAX)
    for (const [id, { index }] of indexes) if (index !== own) indexes.delete(id);
  if (own.size <= JOBS_MAX) return;
  const why = `it has had more than ${JOBS_MAX} waiting jobs`;
  throw new HttpError(413, 'TOO_LARGE', 'the scheduler is too large for the console', why, 'use moldau jobs');
}
