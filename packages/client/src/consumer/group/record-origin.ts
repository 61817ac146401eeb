import type { ConsumerRecord } from '../../record.ts';
import type { Generation } from './partition-progress.ts';

/** A constructor that returns its argument lets a subclass add private fields to an existing object. */
class ExistingObject {
  constructor(target: object) {
    // biome-ignore lint/correctness/noConstructorReturn: see above
    return target;
  }
}

/**
 * Remembers under which assignment, and between which rewinds, a record was delivered, so that a commit of a stale
 * record can be rejected. The link is a private field added to the record: it is invisible to comparisons and JSON, and
 * costs far less than a WeakMap entry.
 */
export class RecordOrigin extends ExistingObject {
  readonly #generation: Generation;

  private constructor(record: ConsumerRecord, generation: Generation) {
    super(record);
    this.#generation = generation;
  }

  static set(record: ConsumerRecord, generation: Generation): void {
    new RecordOrigin(record, generation);
  }

  /** Undefined for a copy of a record, and for a record that no poll of a group consumer delivered. */
  static of(record: object): Generation | undefined {
    return #generation in record ? record.#generation : undefined;
  }
}
