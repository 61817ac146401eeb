import type { TopicPartition } from '@moldau/client';
import { partitionName } from '@moldau/core';
import type { Environment } from './environment.ts';
import { needsReset } from './task-records.ts';

/** Notices when compaction has removed a tombstone that a table join needs, because its row would then stay forever. */
export class TableDeletions {
  readonly #environment: Environment;
  readonly #partition: TopicPartition;
  #mark: number | undefined;
  /** The run has accepted the loss of the tombstones below this offset. */
  #acceptedTo = 0;

  constructor(environment: Environment, partition: TopicPartition, mark: number | undefined) {
    this.#environment = environment;
    this.#partition = partition;
    this.#mark = mark;
  }

  /** The deletion mark (core/src/log-position.ts). Every seek passes it to the consumer, and every commit stores it. */
  get compactedTo(): number | undefined {
    return this.#mark === undefined ? undefined : Math.max(this.#mark, this.#acceptedTo);
  }

  /** Called with the consumer's findings, before the records of its poll are added. Throws INVALID_CONFIG for a loss. */
  observe(mark: number | undefined, removedTo = 0): void {
    this.#mark = mark ?? this.#mark;
    if (removedTo <= this.#acceptedTo) return;
    const { layout, acceptDataLoss, ports } = this.#environment;
    const what = `${partitionName(this.#partition)} was compacted up to offset ${removedTo} before '${layout.plan.name}' read that far, so its table may have rows that were deleted`;
    if (!acceptDataLoss)
      throw needsReset(
        what,
        `to load the table again, rename its joins and list their former names in dropSteps; to keep those rows, run once with acceptDataLoss: true; or `,
      );
    ports.warn?.(`${what}; it continues with them`);
    this.#acceptedTo = removedTo;
  }
}
