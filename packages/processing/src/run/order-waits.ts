import { MoldauError, type TopicPartition } from '@moldau/client';
import { partitionName } from '@moldau/core';
import { mayPass } from '../runtime/retry.ts';
import type { EndQuery } from '../task/catch-up.ts';
import type { Task } from '../task/task.ts';
import type { RunParts } from './run-parts.ts';

const STALL_MS = 10_000;
/** A slow or missing leader delays the lookup of the other partitions for this long, once. */
const LOOKUP_TIMEOUT_MS = 1000;

/** Serves the tasks whose records wait for other inputs: it looks up high watermarks for them, and reports a long wait. */
export class OrderWaits {
  /** The shared lookup that is in flight. It never rejects. */
  lookup: Promise<object> | undefined;
  readonly #parts: RunParts;
  /** The partitions that have missed a lookup, and when each may begin one of its own. A quick response removes it. */
  readonly #slow = new Map<string, number>();
  #hasNews = false;
  #stalledSince: number | undefined;

  constructor(parts: RunParts) {
    this.#parts = parts;
  }

  /** Called after each round. */
  serve(tasks: readonly Task[]): void {
    const now = this.#parts.client.ports.clock.now();
    if (this.lookup === undefined)
      this.#start(
        tasks.flatMap(({ endQueries }) => endQueries),
        now,
      );
    this.#watch(tasks, now);
  }

  /** Whether a lookup has ended since the last call. */
  takeNews(): boolean {
    const hasNews = this.#hasNews;
    this.#hasNews = false;
    return hasNews;
  }

  #start(queries: readonly EndQuery[], now: number): void {
    if (queries.length === 0) return;
    const shared: TopicPartition[] = [];
    for (const partition of distinct(queries.flatMap(({ partitions }) => partitions))) {
      const retryAt = this.#slow.get(partitionName(partition));
      if (retryAt === undefined) shared.push(partition);
      else if (now >= retryAt) {
        this.#slow.set(partitionName(partition), Number.POSITIVE_INFINITY);
        void this.#lookUp(queries, [partition], this.#parts.client.configuration['request.timeout.ms']);
      }
    }
    if (shared.length > 0)
      this.lookup = this.#lookUp(queries, shared, LOOKUP_TIMEOUT_MS).then(() => {
        this.lookup = undefined;
        return {};
      });
  }

  async #lookUp(queries: readonly EndQuery[], wanted: readonly TopicPartition[], timeoutMs: number): Promise<void> {
    const { client, environment, fail } = this.#parts;
    const began = client.ports.clock.now();
    const ends = new Map<string, number>();
    try {
      const options = { readCommitted: false, signal: environment.ending, timeoutMs };
      const results = await client.admin.listOffsets(
        wanted.map((partition) => ({ ...partition, at: 'end' })),
        options,
      );
      // The consumer and the check of the topics report what is wrong with a partition.
      for (const [index, { offset, error }] of results.entries())
        if (error === undefined) ends.set(partitionName(wanted[index]!), offset);
    } catch (error) {
      if (!mayPass(error) && !environment.ending.aborted) fail(error);
    }
    const now = client.ports.clock.now();
    for (const name of wanted.map(partitionName))
      if (!ends.has(name)) this.#slow.set(name, now + client.configuration['retry.backoff.ms']);
      else if (now - began < LOOKUP_TIMEOUT_MS) this.#slow.delete(name);
      else if (this.#slow.has(name)) this.#slow.set(name, now);
    this.#hasNews = true;
    for (const { catchUp, partitions } of queries)
      for (const name of partitions.map(partitionName)) if (ends.has(name)) catchUp.ends.set(name, ends.get(name)!);
  }

  #watch(tasks: readonly Task[], now: number): void {
    const { reporter } = this.#parts.environment;
    const long = tasks.flatMap(({ waits }) => waits).filter(({ since }) => now - since >= STALL_MS);
    if (long.length > 0 === (this.#stalledSince !== undefined)) return;
    if (this.#stalledSince === undefined) {
      const partitions = distinct(long.map(({ partition }) => partition));
      const what = `records wait for earlier ones that ${partitions.map(partitionName).join(', ')} may have`;
      const hint = 'look for an open transaction in that partition, a missing leader, or a task that is not running';
      const error = new MoldauError('OFFSET_NOT_AVAILABLE', what, { hint, isLocal: true });
      reporter.stalls.set(this, error);
      reporter.stalled(error, partitions);
    } else {
      reporter.stalls.delete(this);
      reporter.recovered(now - this.#stalledSince);
    }
    this.#stalledSince = long[0]?.since;
  }
}

function distinct(partitions: readonly TopicPartition[]): TopicPartition[] {
  return [
    ...new Map(
      partitions.map(({ topic, partition }) => [partitionName({ topic, partition }), { topic, partition }]),
    ).values(),
  ];
}
