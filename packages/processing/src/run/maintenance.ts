import { MoldauError } from '@moldau/client';
import { isUsageError } from '@moldau/client/internal';
import { Backoff, mayPass, sleepUnlessAborted } from '../runtime/retry.ts';
import type { Input } from '../task/input.ts';
import type { Assignment } from './assignment.ts';
import type { RunParts } from './run-parts.ts';

const INTERVAL_MS = 10_000;
/** A task that returns within this time still has its state. */
const UNUSED_STATE_KEPT_MS = 600_000;

/** The work of a run that no record waits for. */
export class Maintenance {
  readonly #parts: RunParts;
  readonly #assignment: Assignment;
  readonly #purgedTo = new WeakMap<Input, number>();
  #hasWarned = false;

  constructor(parts: RunParts, assignment: Assignment) {
    this.#parts = parts;
    this.#assignment = assignment;
  }

  /** It only ends by rejecting: when the run ends, or must end. */
  async run(): Promise<never> {
    const { environment, topics, directory } = this.#parts;
    const backoff = new Backoff(environment);
    for (let isSuspect = false; ;) {
      await sleepUnlessAborted(environment.ports, INTERVAL_MS, environment.ending);
      await directory.removeUnused(UNUSED_STATE_KEPT_MS);
      try {
        await topics.refresh();
        isSuspect = false;
        backoff.succeeded();
      } catch (error) {
        if (mayPass(error)) await backoff.failed(error as MoldauError, environment.ending);
        else if (isSuspect || !isUsageError(error)) throw error;
        else isSuspect = true; // The broker's metadata may be stale.
      }
      if (!isSuspect) await this.#purge();
    }
  }

  /** Deletes the records of repartition topics whose processing is committed. */
  async #purge(): Promise<void> {
    const { client, environment } = this.#parts;
    const purged = environment.layout.plan.sources.filter(({ isPurged }) => isPurged);
    const inputs = this.#assignment.running
      .flatMap((task) =>
        purged.flatMap(({ topic }) => [...task.inputs.values()].filter((input) => input.topic === topic.name)),
      )
      .filter((input) => input.committedOffset > (this.#purgedTo.get(input) ?? 0));
    if (inputs.length === 0) return;
    const offsets = inputs.map(({ topic, partition, committedOffset: offset }) => ({ topic, partition, offset }));
    const results = await client.admin.deleteRecords(offsets, { signal: environment.ending }).catch((error) => {
      if (error instanceof MoldauError) return [{ error }];
      throw error;
    });
    for (const [index, { error }] of results.entries())
      if (error === undefined) this.#purgedTo.set(inputs[index]!, offsets[index]!.offset);
      else if (!this.#hasWarned && !error.retriable && error.error !== 'BROKER_NOT_AVAILABLE') {
        this.#hasWarned = true;
        environment.ports.warn?.(`${inputs[index]!.topic} grows, because it cannot be purged: ${error.message}`);
      }
  }
}
