import type { ConsumerRecord } from '../record.ts';
import type { MemoryBudget } from './memory-budget.ts';
import { allocationOf, copyRecords, memoryBytesOf } from './record-memory.ts';

/**
 * A polled record is a view of its response or its decompressed batch, so a few that wait for long can keep many times
 * their size alive. This class moves such records into memory of their own. It looks at them only after the buffers have
 * freed a number of bytes, and copies only if that frees as many, so records that wait briefly cost nothing.
 */
export class BacklogCompactor {
  readonly #budget: MemoryBudget;
  #checkedAt = 0;

  constructor(budget: MemoryBudget) {
    this.#budget = budget;
  }

  /** Call it after each poll. `waiting` returns the records that no handler has received yet, which keep their identity. */
  compact(waiting: () => Iterable<ConsumerRecord>): void {
    const budget = this.#budget;
    const slack = budget.limits.backlog / 2;
    if (budget.freedBytes - this.#checkedAt < slack) return;
    this.#checkedAt = budget.freedBytes;
    const allocations = new Set<ArrayBufferLike>();
    const records: ConsumerRecord[] = [];
    let wasted = 0;
    for (const record of waiting()) {
      const memory = allocationOf(record);
      if (memory === undefined || budget.holds(memory)) continue;
      if (!allocations.has(memory)) wasted += memory.byteLength;
      allocations.add(memory);
      records.push(record);
      wasted -= memoryBytesOf(record);
    }
    if (wasted < slack) return;
    for (const [index, copy] of copyRecords(records).entries()) Object.assign(records[index]!, copy);
  }
}
