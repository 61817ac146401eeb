import { IdMap } from '@moldau/coordinator';
import { getOrCreate } from '@moldau/core';

/** The limit of docs/reference/limits.md. */
const REPEATS_MAX = 10;

/**
 * Counts how often one request names a resource. Each repeat adds the whole description of that resource to the
 * response, so without a limit a small request could demand any amount of memory.
 */
export class RepeatLimit {
  readonly #counts = new IdMap<number>();
  readonly #scopes = new IdMap<RepeatLimit>();

  /** Counts one more occurrence, and returns whether it is beyond the limit. */
  isExceededBy(key: string | number): boolean {
    const count = (this.#counts.get(String(key)) ?? 0) + 1;
    this.#counts.set(String(key), count);
    return count > REPEATS_MAX;
  }

  /** Returns the limit for the parts of a resource, such as the partitions of a topic. */
  within(name: string): RepeatLimit {
    return getOrCreate(this.#scopes, name, () => new RepeatLimit());
  }
}
