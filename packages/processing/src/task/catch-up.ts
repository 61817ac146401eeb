import type { ConsumerRecord, TopicPartition } from '@moldau/client';
import { partitionName } from '@moldau/core';
import type { Input } from './input.ts';

/**
 * Proves that nothing which was acknowledged before a waiting record is still on its way. It notes the records that the
 * task knows of, and only then are the high watermarks of the other inputs looked up. An input that has been processed up
 * to them has caught up with all those records. This compares offsets, so it needs no clock and no regular reports.
 */
export class CatchUp {
  /** The high watermarks by partition name. */
  readonly ends: Map<string, number> = new Map();
  readonly #known: ReadonlyMap<Input, number>;

  constructor(inputs: readonly Input[]) {
    this.#known = new Map(inputs.map((input) => [input, input.knownEnd]));
  }

  covers(input: Input, { offset }: ConsumerRecord): boolean {
    return offset < this.#known.get(input)!;
  }

  isReached(partition: string, offset: number | undefined): boolean {
    return (offset ?? -1) >= (this.ends.get(partition) ?? Number.POSITIVE_INFINITY);
  }

  lacks(partition: TopicPartition): boolean {
    return !this.ends.has(partitionName(partition));
  }
}

/** The partitions whose high watermarks the task's owner must look up from now on, and add to `catchUp.ends`. */
export interface EndQuery {
  readonly catchUp: CatchUp;
  readonly partitions: readonly TopicPartition[];
}
