import { MoldauError, type TopicPartition } from '@moldau/client';
import { partitionName } from '@moldau/core';
import { mayPass } from '../runtime/retry.ts';
import type { EndQuery } from '../task/catch-up.ts';
import type { Task } from '../task/task.ts';
import type { RunParts } from './run-parts.ts';

const STALL_MS = 10_000;
/** A partition without a leader delays the lookup of the others for this long. It doubles while all brokers are slower. */
const LOOKUP_TIMEOUT_MS = 1000;

/** Serves the tasks whose records wait for other inputs: it looks up high watermarks for them, and reports a long wait. */
export class OrderWaits {
  /** The lookup that is in flight. It never rejects. */
  lookup: Promise<object> | undefined;
  readonly #parts: RunParts;
  #hasNews = false;
  #timeoutMs = LOOKUP_TIMEOUT_MS;
  #retryAt = 0;
  #stalledSince: number | undefined;

  constructor(parts: RunParts) {
    this.#parts = parts;
  }

  /** Called after each round. */
  serve(tasks: readonly Task[]): void {
    const now = this.#parts.client.ports.clock.now();
    const queries =
      this.lookup === undefined && now >= this.#retryAt ? tasks.flatMap(({ endQueries }) => endQueries) : [];
    if (queries.length > 0)
      this.lookup = this.#lookUp(queries).then(() => {
        [this.lookup, this.#hasNews] = [undefined, true];
        return {};
      });
    this.#watch(tasks, now);
  }

  /** Whether a lookup has ended since the last call. */
  takeNews(): boolean {
    const hasNews = this.#hasNews;
    this.#hasNews = false;
    return hasNews;
  }

  async #lookUp(queries: readonly EndQuery[]): Promise<void> {
    const { client, environment, fail } = this.#parts;
    const wanted = distinct(queries.flatMap(({ partitions }) => partitions));
    const ends = new Map<string, number>();
    try {
      const options = { readCommitted: false, signal: environment.ending, timeoutMs: this.#timeoutMs };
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
    const longerMs = Math.min(2 * this.#timeoutMs, client.configuration['request.timeout.ms']);
    this.#timeoutMs = Math.max(ends.size === 0 ? longerMs : 0, LOOKUP_TIMEOUT_MS);
    if (ends.size < wanted.length) this.#retryAt = client.ports.clock.now() + client.configuration['retry.backoff.ms'];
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
      reporter.stalled(new MoldauError('OFFSET_NOT_AVAILABLE', what, { hint, isLocal: true }), partitions);
    } else reporter.recovered(now - this.#stalledSince);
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
