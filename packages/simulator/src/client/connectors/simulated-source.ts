import type { Source, SourceBatch, SourceContext } from '@moldau/connectors/internal';
import { CHANGES } from './connector-names.ts';
import type { DatabaseLink } from './database-link.ts';

/** The value of its record, or undefined for a change in a table that is not captured. */
export type Change = string | undefined;

interface Slot {
  /** The position of a change is its index plus one. */
  readonly changes: Change[];
  confirmed: number;
  readonly waiting: Set<() => void>;
}

const BATCH_CHANGES_MAX = 3;

/**
 * A database with a log of changes for each partition. As with a replication slot, no read can begin below the
 * confirmed position. Unlike a slot it admits several readers, so only the runner fences a former owner.
 */
export class SimulatedSource {
  onConfirm: ((partition: number, position: number) => void) | undefined;
  readonly #slots: readonly Slot[];

  constructor(partitions: number) {
    this.#slots = Array.from({ length: partitions }, () => ({ changes: [], confirmed: 0, waiting: new Set() }));
  }

  append(partition: number, changes: readonly Change[]): void {
    const slot = this.#slots[partition]!;
    for (const change of changes) slot.changes.push(change);
    for (const wake of slot.waiting) wake();
  }

  connect(link: DatabaseLink): Source<number> {
    return { partitions: this.#slots.length, topics: [CHANGES.name], read: (context) => this.#read(link, context) };
  }

  async *#read(link: DatabaseLink, context: SourceContext<number>): AsyncGenerator<SourceBatch<number>> {
    const { partition, signal } = context;
    const slot = this.#slots[partition]!;
    let position = context.position ?? 0;
    const confirmed = await link.call(() => slot.confirmed);
    if (confirmed > position)
      throw new Error(`the slot of partition ${partition} is at ${confirmed}, ahead of the position ${position}`);
    while (!signal.aborted) {
      if (position === slot.changes.length) await nextChange(slot, signal);
      // The call also returns control to this process, which may be paused.
      const end = await link.call(() => slot.changes.length);
      while (position < end && !signal.aborted) {
        const batch = this.#batch(partition, position, Math.min(position + BATCH_CHANGES_MAX, end));
        position = batch.position;
        yield batch;
      }
    }
  }

  #batch(partition: number, from: number, position: number): SourceBatch<number> {
    const slot = this.#slots[partition]!;
    const records = slot.changes.slice(from, position).flatMap((value, index) => {
      return value === undefined ? [] : { topic: CHANGES.name, partition, key: String(from + index + 1), value };
    });
    const committed = () => {
      slot.confirmed = Math.max(slot.confirmed, position);
      this.onConfirm?.(partition, position);
    };
    return { records, position, committed };
  }
}

async function nextChange({ waiting }: Slot, signal: AbortSignal): Promise<void> {
  const { promise, resolve } = Promise.withResolvers<void>();
  const wake = () => {
    waiting.delete(wake);
    signal.removeEventListener('abort', wake);
    resolve();
  };
  waiting.add(wake);
  signal.addEventListener('abort', wake);
  await promise;
}
