import { MoldauError } from '@moldau/client';
import { isUsageError, type LibraryClient } from '@moldau/client/internal';
import { pause, retry } from '../retry.ts';
import type { StateDirectory } from '../state/state-file.ts';
import type { Environment } from '../task/environment.ts';
import type { Input } from '../task/input.ts';
import type { Assignment } from './assignment.ts';
import type { Topics } from './topics.ts';

const INTERVAL_MS = 10_000;
/** A task that returns within this time still has its state. */
const UNUSED_STATE_KEPT_MS = 600_000;

export interface MaintenanceParts {
  readonly client: LibraryClient;
  readonly environment: Environment;
  readonly topics: Topics;
  readonly assignment: Assignment;
  readonly directory: StateDirectory;
}

/** The work of a run that no record waits for. */
export class Maintenance {
  readonly #parts: MaintenanceParts;
  readonly #purgedTo = new WeakMap<Input, number>();
  #hasWarned = false;

  constructor(parts: MaintenanceParts) {
    this.#parts = parts;
  }

  /** It only ends by rejecting: when the run ends, or must end. */
  async run(): Promise<never> {
    const { environment, topics, directory } = this.#parts;
    for (let isSuspect = false; ; ) {
      await pause(environment.ports, INTERVAL_MS, environment.ending);
      await directory.removeUnused(UNUSED_STATE_KEPT_MS);
      try {
        await retry(environment, environment.ending, () => topics.refresh());
        isSuspect = false;
        await this.#purge();
      } catch (error) {
        if (isSuspect || !isUsageError(error)) throw error;
        isSuspect = true; // The broker's metadata may be stale.
      }
    }
  }

  /** Deletes the records of repartition topics whose processing is committed. */
  async #purge(): Promise<void> {
    const { client, environment, assignment } = this.#parts;
    const purged = environment.layout.plan.sources.filter(({ isPurged }) => isPurged);
    const inputs = assignment.running
      .flatMap((task) => purged.flatMap(({ topic }) => task.inputs.get(topic.name) ?? []))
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
