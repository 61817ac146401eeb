import type { Cluster, MoldauError, QueuePartitionDescription } from '@moldau/client';
import { INT32_MAX } from '@moldau/core';
import { CommandFailure } from '../command-failure.ts';
import { heldBack, type PrintOptions, write } from '../records/print-records.ts';
import { printNotice } from '../terminal/print.ts';
import { throwExplainedForQueue } from './explain-queue-error.ts';

export interface PrintJobsOptions extends Pick<PrintOptions, 'format' | 'maxMessages' | 'timeoutMs'> {
  readonly group: string;
  readonly topic: string;
  /** Receives the function that closes the worker, for the case that the command must exit at once. */
  readonly beforeExit: (leave: () => Promise<void>) => void;
}

/** Records that are not printed in the end are returned, which does not count as a delivery. */
const PREFETCH = 500;
const LEAVE_MS = 5000;
/** How long the command waits beyond its timeout for records that are ready, or behind an open transaction. */
const READY_WAIT_MS = 15_000;
const RECHECK_MS = 250;

/**
 * Prints the records of a queue, and accepts each one after it is written. Throws a CommandFailure if fewer than
 * `maxMessages` arrive, if the timeout leaves stored records unprinted, or if an acknowledgement fails.
 */
export async function printJobs(cluster: Cluster, options: PrintJobsOptions): Promise<void> {
  const { group, topic, format, maxMessages = Infinity, timeoutMs } = options;
  // A worker would create a group with a mistyped id.
  const atStart = await partitionsOf(cluster, options).catch(throwExplainedForQueue(group));
  if (maxMessages === 0) return;
  const stop = new AbortController();
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.once(signal, () => stop.abort());
  const queue = cluster.queue({
    group,
    topics: [topic],
    prefetch: Math.min(PREFETCH, maxMessages - 1),
    signal: stop.signal,
  });
  const lost: MoldauError[] = [];
  queue.on('lockLost', ({ error }) => lost.push(error));
  queue.on('stalled', ({ error }) => printNotice(`still trying: ${error.message}`));
  const leave = () => queue.close({ timeoutMs: LEAVE_MS });
  options.beforeExit(leave);
  const idle = new IdleTimer(cluster, options, atStart, () => stop.abort());
  let printed = 0;
  try {
    for await (const job of queue) {
      idle.stop();
      if (!(await write(await format([job.record]), stop.signal))) break;
      void job.ack();
      if (++printed === maxMessages) break;
      idle.start();
    }
  } finally {
    idle.stop();
    await leave();
  }
  if (idle.failure !== undefined) throw idle.failure;
  if (lost.length > 0)
    throw new CommandFailure(
      'failed',
      `${lost.length} records were not acknowledged, the first because ${lost[0]!.message}`,
    );
  if (idle.hasExpired && Number.isFinite(maxMessages))
    throw new CommandFailure('failed', `${printed} of ${maxMessages} records arrived, then none for ${timeoutMs} ms`);
}

/** Expires when no record has arrived for `timeoutMs`, once the brokers confirm that none is left to wait for. */
class IdleTimer {
  hasExpired = false;
  failure: unknown;
  readonly #cluster: Cluster;
  readonly #options: PrintJobsOptions;
  /** By partition, the high watermark at the start of the command. */
  readonly #ends: ReadonlyMap<number, number>;
  readonly #expired: () => void;
  #timer: NodeJS.Timeout | undefined;

  constructor(
    cluster: Cluster,
    options: PrintJobsOptions,
    atStart: readonly QueuePartitionDescription[],
    expired: () => void,
  ) {
    this.#cluster = cluster;
    this.#options = options;
    this.#ends = new Map(atStart.flatMap((each) => (each.error ? [] : [[each.partition, each.highWatermark]])));
    this.#expired = expired;
    this.start();
  }

  start(): void {
    const { timeoutMs } = this.#options;
    if (timeoutMs !== undefined) this.#checkAfter(timeoutMs, performance.now() + timeoutMs + READY_WAIT_MS);
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  #checkAfter(ms: number, giveUpAt: number): void {
    const timer = setTimeout(
      async () => {
        const found = await this.#unprinted().catch((error: unknown) => ({ error }));
        if (this.#timer !== timer) return;
        if (found instanceof CommandFailure && performance.now() < giveUpAt)
          return this.#checkAfter(RECHECK_MS, giveUpAt);
        this.failure = found instanceof CommandFailure ? found : found?.error;
        this.hasExpired = true;
        this.#expired();
      },
      Math.min(ms, INT32_MAX),
    );
    this.#timer = timer;
  }

  /** Returns the failure to report if the records that the command still waits for do not arrive. */
  async #unprinted(): Promise<CommandFailure | undefined> {
    const { group, maxMessages } = this.#options;
    const partitions = await partitionsOf(this.#cluster, this.#options);
    for (const { error } of partitions) if (error !== undefined) throw error;
    const ready = partitions.reduce((sum, each) => sum + each.ready, 0);
    if (ready > 0) return notDelivered(group, ready);
    // A transaction that began after the command does not count, or a busy producer would keep it running.
    const held = partitions.filter(
      (each) => each.stall === 'open-transaction' && firstUnread(each) < (this.#ends.get(each.partition) ?? Infinity),
    );
    return held.length > 0 && maxMessages === undefined ? heldBack(held) : undefined;
  }
}

async function partitionsOf({ admin }: Cluster, options: PrintJobsOptions): Promise<QueuePartitionDescription[]> {
  const { partitions } = await admin.describeQueue(options.group, { ages: false });
  return partitions.filter(({ topic }) => topic === options.topic);
}

/** The first offset that was never delivered, in a partition without ready records. */
function firstUnread({ highWatermark, lag, inflight, delayed, archiving }: QueuePartitionDescription): number {
  return highWatermark - (lag - inflight - delayed - archiving);
}

function notDelivered(group: string, ready: number): CommandFailure {
  return new CommandFailure(
    'failed',
    `${ready} records are ready but none arrives; run moldau queues describe ${group}`,
  );
}
