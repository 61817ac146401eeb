import { fstatSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Cluster, Consumer, ConsumerRecord, OffsetResult, TopicPartition } from '@moldau/client';
import { partitionName } from '@moldau/core';
import { outageHint } from '../client/moldau-only.ts';
import { CommandFailure } from '../command-failure.ts';

export interface PrintOptions {
  readonly cluster: Cluster;
  readonly format: (records: readonly ConsumerRecord[]) => Buffer | Promise<Buffer>;
  readonly maxMessages: number | undefined;
  /** Stop if no record arrives for this long. */
  readonly timeoutMs: number | undefined;
  /** Whether the consumer is in a group, where other members may own all partitions. */
  readonly isMember: boolean;
  /** Called when the consumer gets no partitions. Rejects if that is because the group has no coordinator. */
  readonly checkCoordinator?: () => Promise<unknown>;
  /** The partitions in which the timeout must not end the output at a transaction that is open at the start. */
  readonly awaitsTransactionsIn: readonly TopicPartition[];
  /** Stops the printing. */
  readonly signal: AbortSignal;
}

/** How long a partition may have no reachable leader, including at the start, or wait for its stored records. */
const LEADER_TIMEOUT_MS = 15_000;
/** The time that a program such as `head` needs to exit after it has read its lines. */
const READER_MS = 200;
const DESCRIBE = { timeoutMs: 5000 };

/**
 * Prints records until `maxMessages`, the timeout or the signal. Returns the records printed from the last poll, which
 * the caller must still commit. Throws a CommandFailure if fewer than `maxMessages` arrive.
 */
export async function printRecords(consumer: Consumer, options: PrintOptions): Promise<readonly ConsumerRecord[]> {
  const { format, maxMessages = Number.POSITIVE_INFINITY, timeoutMs, isMember, signal } = options;
  let readerMayExit = timeoutMs === undefined && !Number.isFinite(maxMessages) && isPipe();
  let unservedSince: number | undefined;
  const ends = endsBehindTransactions(options);
  for (let left = maxMessages; left > 0;) {
    const records = await consumer.poll({ signal, ...(timeoutMs !== undefined && { timeoutMs }) });
    if (records.length === 0) {
      if (signal.aborted) return [];
      const behind = unfinished(consumer);
      const held = isServed(consumer)
        ? (await ends).filter((end) => (consumer.position(end) ?? Infinity) < end.offset)
        : [];
      if (behind.length > 0 || held.length > 0 || !isServed(consumer)) {
        unservedSince ??= performance.now();
        const isWithinTimeout = performance.now() - unservedSince <= LEADER_TIMEOUT_MS;
        if (isWithinTimeout) continue;
        if (behind.length > 0) throw await notArriving(behind, consumer, options.cluster);
        if (held.length > 0) throw heldBack(held);
        if (!isMember || consumer.unserved.length > 0) throw unserved(consumer, options.cluster);
        await options.checkCoordinator?.();
      }
      if (!Number.isFinite(left)) return [];
      throw new CommandFailure(
        'failed',
        `${maxMessages - left} of ${maxMessages} records arrived, then none for ${timeoutMs} ms`,
      );
    }
    unservedSince = undefined;
    let wanted = records.length > left ? records.slice(0, left) : records;
    left -= wanted.length;
    if (readerMayExit && consumer.lag() === 0) {
      // Only a failed write reveals that `| head -5` has exited, and no more records may arrive. So hold back the last
      // record until such a reader has had time to exit.
      await write(await format(wanted.slice(0, -1)), signal);
      await sleep(READER_MS);
      wanted = wanted.slice(-1);
      readerMayExit = false;
    }
    if (!(await write(await format(wanted), signal))) return [];
    if (left === 0) return wanted;
  }
  return [];
}

/** The high watermarks that are above their last stable offsets now. The consumer itself reports a missing leader. */
async function endsBehindTransactions({
  cluster,
  awaitsTransactionsIn,
  signal,
}: PrintOptions): Promise<OffsetResult[]> {
  if (awaitsTransactionsIn.length === 0) return [];
  const queries = awaitsTransactionsIn.map((partition) => ({ ...partition, at: 'end' as const }));
  const list = (readCommitted: boolean) =>
    cluster.admin.listOffsets(queries, { readCommitted, signal, timeoutMs: LEADER_TIMEOUT_MS }).catch(() => []);
  const [ends, stable] = await Promise.all([list(false), list(true)]);
  return ends.filter(({ offset }, index) => offset > (stable[index]?.offset ?? -1));
}

export function heldBack(partitions: readonly TopicPartition[]): CommandFailure {
  return new CommandFailure(
    'failed',
    `an open transaction holds back records of ${partitions.map(partitionName).join(', ')}, so the output may be incomplete; repeat the command when it has ended, and see moldau transactions list and moldau transactions find-hanging`,
  );
}

function isPipe(): boolean {
  const stdout = fstatSync(1);
  return stdout.isFIFO() || stdout.isSocket();
}

/**
 * Whether every assigned partition has a reachable leader. Only then does an empty poll mean that there are no records.
 */
function isServed({ assignment, unserved }: Consumer): boolean {
  return assignment.length > 0 && unserved.length === 0;
}

/**
 * The partitions that are not known to be read to their end. A leader sends no records while it throttles the client or
 * downloads them from the object store.
 */
function unfinished(consumer: Consumer): TopicPartition[] {
  return isServed(consumer) ? consumer.assignment.filter((partition) => consumer.lag(partition) !== 0) : [];
}

async function notArriving(
  partitions: readonly TopicPartition[],
  consumer: Consumer,
  { admin, protocol }: Cluster,
): Promise<CommandFailure> {
  const described = protocol === 'kafka' ? [] : await admin.describeReplicas(partitions, DESCRIBE).catch(() => []);
  const tiered = described.filter(
    ({ topic, partition, remote }) => (consumer.position({ topic, partition }) ?? 0) < (remote?.localStartOffset ?? 0),
  );
  const subject = (all: readonly TopicPartition[]) => `the next records of ${all.map(partitionName).join(', ')}`;
  return new CommandFailure(
    'failed',
    tiered.length > 0
      ? `${subject(tiered)} do not arrive from the object store, so the output is incomplete; run moldau storage status and moldau storage check`
      : `${subject(partitions)} do not arrive, so the output is incomplete; check this client's quota, and raise --timeout`,
  );
}

function unserved(consumer: Consumer, cluster: Cluster): CommandFailure {
  const names = consumer.unserved.map(partitionName).join(', ');
  return new CommandFailure(
    'failed',
    `no leader is reachable for ${names || 'the topic'}, so the output may be incomplete; ${outageHint(cluster)}`,
  );
}

/** Resolves to true when the lines are written, and to false if the write fails or `signal` aborts first. */
export function write(lines: Buffer, signal?: AbortSignal): Promise<boolean> {
  return new Promise((resolve) => {
    const stop = () => resolve(false);
    signal?.addEventListener('abort', stop);
    process.stdout.write(lines, (error) => {
      signal?.removeEventListener('abort', stop);
      resolve(!error);
    });
  });
}
