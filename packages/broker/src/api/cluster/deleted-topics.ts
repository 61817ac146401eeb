import type { Clock, Instant } from '@moldau/core';
import type { ImageDelta } from '@moldau/metadata';

const RECENT_MS = 10_000;

/** The names of the topics that were deleted within the last few seconds. */
export class DeletedTopics {
  readonly #clock: Pick<Clock, 'now'>;
  /** The deletion time by topic name, oldest first. */
  readonly #deletedAt = new Map<string, Instant>();

  constructor(clock: Pick<Clock, 'now'>) {
    this.#clock = clock;
  }

  has(name: string): boolean {
    const deletedAt = this.#deletedAt.get(name);
    return deletedAt !== undefined && this.#clock.now() - deletedAt < RECENT_MS;
  }

  imageChanged({ topics }: ImageDelta): void {
    for (const name of this.#deletedAt.keys()) {
      if (this.has(name)) break;
      this.#deletedAt.delete(name);
    }
    for (const { before, after } of topics.values()) {
      if (before === undefined || after !== undefined) continue;
      this.#deletedAt.delete(before.name);
      this.#deletedAt.set(before.name, this.#clock.now());
    }
  }
}
