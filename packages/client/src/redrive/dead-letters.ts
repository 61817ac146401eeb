import { partitionName } from '@moldau/core';
import type { Consumer } from '../consumer.ts';
import type { LibraryClient } from '../library-client.ts';
import type { ConsumerRecord, TopicPartition } from '../record.ts';
import { type LetterTopic, offsetOf, type Progress } from './redrive-progress.ts';
import { RedriveStoppedError } from './redrive-stopped-error.ts';

/** The timeout for closing after a failure, when the cluster may be unreachable. */
export const LEAVE_MS = 5000;
/** The poll timeout. It is short, because a read ends only after a poll that returns no wanted record. */
const POLL_MS = 200;
/** After this many polls without a record the cluster is checked. */
const POLLS_PER_CHECK = 15;
/** After this many polls without a record the read fails, even if the cluster responds. */
const EMPTY_POLLS_MAX = 40 * POLLS_PER_CHECK;

/**
 * The range of dead letters to redrive. Later records are left for the next run, because this run may have caused them.
 */
export interface PendingRange extends LetterTopic {
  /** By partition, the log start offset. */
  readonly starts: readonly number[];
  /** By partition, the first offset to send, and the end offset when the plan was made. */
  readonly from: readonly number[];
  readonly to: readonly number[];
}

/** Returns the range that the group has not redriven yet. Throws a MoldauError if a partition has no leader. */
export async function findPending(
  client: LibraryClient,
  { topic, topicId }: LetterTopic,
  partitions: number,
  progress: Progress,
): Promise<PendingRange> {
  const topicPartitions = Array.from({ length: partitions }, (_, partition) => ({ topic, partition }));
  const offsetsAt = async (at: 'beginning' | 'end') => {
    const found = await client.admin.listOffsets(
      topicPartitions.map((entry) => ({ ...entry, at })),
      { readCommitted: true },
    );
    return found.map(({ offset, error }) => {
      if (error !== undefined) throw error;
      return offset as number;
    });
  };
  const [starts, to] = await Promise.all([offsetsAt('beginning'), offsetsAt('end')]);
  const from = starts.map((start, partition) => Math.max(start, offsetOf(progress.get(partition) ?? [])));
  return { topic, topicId, starts, from, to };
}

/** Returns a line for each partition in which an open transaction hides the later letters. */
export async function heldBackWarnings({ admin }: LibraryClient, { topic, to }: PendingRange): Promise<string[]> {
  const queries = to.map((_, partition) => ({ topic, partition, at: 'end' as const }));
  // In this order, a letter that arrives between the lookups is not mistaken for a hidden one.
  const ends = await admin.listOffsets(queries);
  if (ends.every(({ partition, offset }) => offset <= to[partition]!)) return [];
  const stable = await admin.listOffsets(queries, { readCommitted: true });
  return stable
    .filter(({ offset, error }, partition) => error === undefined && offset < ends[partition]!.offset)
    .map(
      (first) =>
        `the letters from ${positionOf(first)} on are left out, because a transaction is open there; redrive again when it has ended`,
    );
}

/** Yields the records of the range, without joining a group. */
export async function* readPending(
  client: LibraryClient,
  { topic, from, to }: PendingRange,
): AsyncGenerator<readonly ConsumerRecord[], void> {
  const assignments = from.flatMap((offset, partition) =>
    offset < to[partition]! ? [{ topic, partition, from: { offset } }] : [],
  );
  if (assignments.length === 0) return;
  const consumer = client.consumer({ assignments });
  try {
    yield* readUpTo(client, consumer, { to });
  } finally {
    await consumer.close({ timeoutMs: LEAVE_MS });
  }
}

export function positionOf({ topic, partition, offset }: TopicPartition & { readonly offset: number }): string {
  return `${topic}-${partition} offset ${offset}`;
}

export interface ReadOptions {
  /** By partition, the offset at which to stop. */
  readonly to: readonly number[];
  /** The consumer's group, if it has one. */
  readonly group?: string;
  readonly signal?: AbortSignal | undefined;
  /** Called from time to time while no record arrives. It throws if none will. */
  readonly check?: () => Promise<void>;
}

/**
 * Yields the records before `to` from all partitions that the consumer is assigned. A consumer retries forever, so this
 * throws if the cluster stops serving it.
 */
export async function* readUpTo(
  client: LibraryClient,
  consumer: Consumer,
  options: ReadOptions,
): AsyncGenerator<readonly ConsumerRecord[], void> {
  const { to, group, signal } = options;
  const isUnread = ({ topic, partition }: TopicPartition) =>
    (consumer.position({ topic, partition }) ?? 0) < (to[partition] ?? 0);
  let emptyPolls = 0;
  while (signal?.aborted !== true) {
    const records = await consumer.poll({ timeoutMs: POLL_MS, ...(signal && { signal }) });
    const wanted = records.filter(({ partition, offset }) => offset < (to[partition] ?? 0));
    emptyPolls = records.length === 0 ? emptyPolls + 1 : 0;
    if (wanted.length > 0) yield wanted;
    else if (consumer.assignment.length > 0 && !consumer.assignment.some(isUnread)) return;
    else if (emptyPolls > 0 && emptyPolls % POLLS_PER_CHECK === 0) {
      const unread = consumer.assignment.filter(isUnread);
      await options.check?.();
      await checkReachable(client, unread, options);
      // Without assigned partitions, wait indefinitely, because another redrive in the group may be working on them.
      if (group !== undefined && unread.length === 0) emptyPolls = 0;
      if (emptyPolls >= EMPTY_POLLS_MAX) throw stalled(unread);
    }
  }
}

/** Throws a MoldauError if the coordinator or a leader does not respond within the timeout of admin calls. */
async function checkReachable(
  { admin }: LibraryClient,
  unread: readonly TopicPartition[],
  { group }: ReadOptions,
): Promise<void> {
  const results = await Promise.all([
    unread.length === 0 ? [] : admin.listOffsets(unread.map((partition) => ({ ...partition, at: 'end' }))),
    group === undefined ? [] : admin.describeGroups([group]),
  ]);
  for (const { error } of results.flat()) if (error !== undefined && error.error !== 'GROUP_ID_NOT_FOUND') throw error;
}

function stalled(unread: readonly TopicPartition[]): RedriveStoppedError {
  const names = unread.map(partitionName).join(', ') || 'the topic';
  const seconds = (EMPTY_POLLS_MAX * POLL_MS) / 1000;
  return new RedriveStoppedError(
    `no record arrived from ${names} for ${seconds} s; check that its partitions have leaders`,
  );
}
